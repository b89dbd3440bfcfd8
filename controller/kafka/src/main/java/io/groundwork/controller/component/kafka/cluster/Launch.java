package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.inventory.value.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a broker or controller was last started. A broker's unit records values that differ from
 * Kafka's defaults as JVM system properties, which Kafka itself ignores; they are read back from
 * the copy of the unit file.
 *
 * @param version of Kafka
 * @param protocol major and minor version of its inter.broker.protocol.version
 * @param minInsyncReplicas its min.insync.replicas
 * @param isListening whether it listens now
 * @param isRunning whether it listens or its unit has processes: a broker that recovers its logs
 *     opens its port minutes after its start
 */
public record Launch(
    Starter starter,
    Version version,
    Version protocol,
    int minInsyncReplicas,
    boolean isListening,
    boolean isRunning) {
  private static final String PROTOCOL = "groundwork.protocol";
  private static final String MINIMUM = "groundwork.min.insync.replicas";

  /** Who started a process. */
  public enum Starter {
    /** One of Groundwork's units. */
    GROUNDWORK,
    /** A unit, script or person of another installation. */
    OTHER
  }

  /** Reads the last start of a unit; null if there was none, or if its record is damaged. */
  static @Nullable Launch of(Facts facts, String unit) {
    ServiceStartRecord record = new InstalledMachine(facts).lastStart(unit).orElse(null);
    Version version = record == null ? null : record.version(Broker.NAME);
    if (record == null || version == null) {
      return null;
    }
    String said = record.property(PROTOCOL);
    Version protocol = said == null ? version : Version.tryParse(said);
    String minimum = record.property(MINIMUM);
    if (protocol == null || (minimum != null && !isMinimum(minimum))) {
      return null;
    }
    boolean listens = facts.isListening(unit);
    return new Launch(
        Starter.GROUNDWORK,
        version,
        protocol.majorMinor(),
        minimum == null ? 1 : Integer.parseInt(minimum),
        listens,
        listens || cgroups(unit).stream().anyMatch(facts::exists));
  }

  /** Describes a process of another installation by its properties. */
  static Launch byOthers(Version version, Map<String, String> properties, boolean isListening) {
    Version protocol =
        Version.tryParse(properties.getOrDefault(InterBrokerProtocol.SETTING, version.text()));
    String minimum = properties.getOrDefault(MinInsyncReplicas.SETTING, "1");
    return new Launch(
        Starter.OTHER,
        version,
        (protocol == null ? version : protocol).majorMinor(),
        isMinimum(minimum) ? Integer.parseInt(minimum) : 1,
        isListening,
        isListening);
  }

  /**
   * Returns the cgroup that systemd keeps while a unit has processes: for cgroups version 2, then
   * version 1 (CentOS 7). A unit that waits for its next automatic restart has none.
   */
  static List<String> cgroups(String unit) {
    return List.of(
        "/sys/fs/cgroup/system.slice/" + unit, "/sys/fs/cgroup/systemd/system.slice/" + unit);
  }

  private static boolean isMinimum(String text) {
    return text.matches("[1-9][0-9]{0,3}");
  }

  /**
   * Returns the JVM options that record the protocol and min.insync.replicas.
   *
   * @param lines all lines of server.properties
   */
  public static List<String> options(Map<String, String> lines) {
    List<String> options = new ArrayList<>();
    String protocol = lines.get(InterBrokerProtocol.SETTING);
    String minimum = lines.get(MinInsyncReplicas.SETTING);
    if (protocol != null) {
      options.add("-D" + PROTOCOL + "=" + InterBrokerProtocol.majorMinor(protocol));
    }
    if (minimum != null && isMinimum(minimum)) {
      options.add("-D" + MINIMUM + "=" + minimum);
    }
    return options;
  }
}
