package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.component.shared.service.StartedProperties;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a member was last started with, which differs from the inventory after an edit until it has
 * restarted.
 *
 * @param properties lines of its zoo.cfg
 */
record RunningMember(StartedProperties properties, boolean isListening) {
  private static final List<String> LINES =
      List.of("clientPort=", "secureClientPort=", "dataDir=", "dataLogDir=", "server.");

  static RunningMember of(Facts facts) {
    return new RunningMember(
        new InstalledMachine(facts).startedWith(ZooKeeper.UNIT, ZooKeeperPhases.CFG),
        ServerLists.isRunning(facts));
  }

  /** Returns what must be known of each member's host. */
  static List<FactRequest<?>> requests() {
    return StartedProperties.requests(ZooKeeper.UNIT, ZooKeeperPhases.CFG, LINES);
  }

  /** Returns the port at which it serves clients of one kind now; null if it does not. */
  @Nullable Integer clientPort(boolean isEncrypted) {
    String port = properties.get(isEncrypted ? "secureClientPort" : "clientPort");
    return isListening && port != null && port.matches("[0-9]{1,5}") ? Integer.valueOf(port) : null;
  }

  /** Returns the directory with its snapshots; null if it was never started. */
  @Nullable String dataDirectory() {
    return properties.get("dataDir");
  }

  /** Returns the directory with its transaction log; null if it was never started. */
  @Nullable String logDirectory() {
    String own = properties.get("dataLogDir");
    return own == null ? dataDirectory() : own;
  }

  /**
   * Returns where it expects a member's peer port and election port; empty if it has no such line,
   * or if the line stands for all of its own addresses.
   */
  List<ServiceAddress> addressesOf(int id) {
    ServerLine line = ServerLine.parse(properties.values().getOrDefault("server." + id, ""));
    return line == null || ServerLine.isWildcard(line.host())
        ? List.of()
        : List.of(
            new ServiceAddress(line.host(), line.peerPort()),
            new ServiceAddress(line.host(), line.electionPort()));
  }
}
