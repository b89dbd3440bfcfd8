package io.groundwork.agent.resource;

import io.groundwork.agent.facts.Facts.Listener;
import io.groundwork.agent.facts.HexAddress;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The ports that a service opens at a DNS name, which it resolves once. If the name led to loopback
 * then, the process serves no other host until it starts again.
 *
 * @param isNameCorrected whether the same run takes the name off loopback
 */
public record NamedPorts(List<Integer> ports, boolean isNameCorrected) {
  /** The kernel lists the listening sockets first. */
  private static final int MOST = 1 << 20;

  private static final String LISTEN = "0A";

  /** Returns a socket on loopback, if its port is open nowhere else. */
  public Optional<Listener> onLoopback(List<Listener> listeners) {
    return listeners.stream()
        .filter(each -> ports.contains(each.port()))
        .filter(each ->
            listeners.stream()
                .filter(other -> other.port() == each.port())
                .allMatch(other -> HostsFile.isLoopback(other.address())))
        .findFirst();
  }

  /**
   * Returns why a running process counts as one that does not run.
   *
   * @param started a file that was written at its start
   */
  Optional<Difference> observe(NodeView node, int pid, String started) throws IOException {
    List<Listener> listeners = listeners(node, pid);
    if (listeners.isEmpty() && isNameCorrected) {
      // A broker opens its ports only once it has a quorum, and Java remembers the former address.
      PathStatus start = node.stat(started);
      PathStatus names = node.stat(HostsFile.PATH);
      return start != null && names != null && start.mtimeMillis() < names.mtimeMillis()
          ? Optional.of(new Difference(Drift.RUNNING, "with its name on loopback", "active"))
          : Optional.empty();
    }
    return onLoopback(listeners)
        .map(each -> new Difference(Drift.RUNNING, "only on " + each.address(), "active"));
  }

  private List<Listener> listeners(NodeView node, int pid) throws IOException {
    List<Listener> found = new ArrayList<>();
    for (String table : List.of("tcp", "tcp6")) {
      for (String line : node.textIfFile("/proc/" + pid + "/net/" + table, MOST).split("\n", -1)) {
        String[] words = line.strip().split("[ :]+", -1);
        if (words.length > 5
            && words[5].equals(LISTEN)
            && ports.contains(Integer.parseInt(words[2], 16))) {
          String address = HexAddress.hostOrder(words[1]);
          found.add(new Listener(address, Integer.parseInt(words[2], 16), pid, "", ""));
        }
      }
    }
    return found;
  }
}
