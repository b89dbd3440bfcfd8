package io.groundwork.controller.component.zookeeper;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.ServiceAddress;
import io.groundwork.controller.component.StartedProperties;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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
  private static final Pattern SERVER =
      Pattern.compile("(\\[.+]|[^:]+):([0-9]{1,5}):([0-9]{1,5})(?:[:;].*)?");

  static RunningMember of(Facts facts) {
    return new RunningMember(
        StartedProperties.of(facts, ZooKeeper.UNIT, ZooKeeperPhases.CFG),
        ServerLists.isRunning(facts));
  }

  /** Returns the paths on each member's host whose state is needed. */
  static List<String> evidence() {
    return StartedProperties.evidence(ZooKeeper.UNIT, ZooKeeperPhases.CFG, LINES);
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

  /** Returns where it expects a member's peer port and election port; empty if it has no such. */
  List<ServiceAddress> addressesOf(int id) {
    Matcher line = SERVER.matcher(properties.values().getOrDefault("server." + id, ""));
    return line.matches()
        ? Stream.of(line.group(2), line.group(3))
            .flatMap(port -> ServiceAddress.parse(line.group(1) + ":" + port).stream())
            .toList()
        : List.of();
  }
}
