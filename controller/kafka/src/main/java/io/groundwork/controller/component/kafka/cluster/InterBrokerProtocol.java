package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.inventory.value.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Determines inter.broker.protocol.version, the protocol that brokers use among themselves.
 *
 * <p>Brokers understand the protocols of their own version and of earlier ones. So an upgrade takes
 * two rolling restarts, as Kafka's upgrade notes describe: first to the new version with the
 * current protocol; then, when every broker runs the new version, to the protocol of that version.
 * Which one is due follows from what the brokers were started with. If the inventory sets the
 * protocol, the user is responsible for raising it, and there is only one rolling restart. Clusters
 * without ZooKeeper have {@link KafkaFeatures} instead.
 *
 * @param spoken the protocol of the first rolling restart; null if there is only one
 * @param wanted the final protocol: the newest that every broker of the inventory understands
 */
public record InterBrokerProtocol(@Nullable Version spoken, Version wanted) {
  public static final String SETTING = "inter.broker.protocol.version";

  public static InterBrokerProtocol of(Brokers cluster) {
    List<Broker> brokers = cluster.all();
    Version wanted =
        brokers.stream()
            .map(b -> b.settings().version().majorMinor())
            .min(Version::compareTo)
            .orElseThrow();
    List<Launch> running = cluster.launches().stream().filter(Launch::isRunning).toList();
    boolean given = brokers.stream().anyMatch(b -> b.settings().properties().containsKey(SETTING));
    boolean old = running.stream().anyMatch(s -> s.version().majorMinor().compareTo(wanted) < 0);

    if (given || !old || cluster.stage().hasControllers()) {
      return new InterBrokerProtocol(null, wanted);
    }
    Version spoken = running.stream().map(Launch::protocol).min(Version::compareTo).orElse(wanted);
    return new InterBrokerProtocol(spoken.compareTo(wanted) < 0 ? spoken : null, wanted);
  }

  /** Checks whether a second rolling restart follows. */
  public boolean needsSecondRound() {
    return spoken != null;
  }

  /** Returns the protocol of the first or only rolling restart. */
  public Version first() {
    return spoken == null ? wanted : spoken;
  }

  /** Returns the major and minor version of a property value: 3.9 for 3.9-IV0. */
  public static Version majorMinor(String value) {
    return Version.parse(value).majorMinor();
  }
}
