package io.groundwork.controller.component.kafka.broker;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.kafka.checklist.AdoptionChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.InterBrokerProtocol;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.Launch;
import io.groundwork.controller.component.kafka.process.KafkaProperties;
import io.groundwork.controller.component.kafka.process.PrincipalBuilder;
import io.groundwork.controller.component.kafka.process.ZooKeeperClient;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.value.Version;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says what an adopted cluster loses on its way from Kafka 2, or from an old protocol, and refuses
 * what would keep a broker from starting. The facts are from Kafka's upgrade notes.
 */
public record UpgradeToKafka3(Brokers brokers, Findings findings) {

  private static final String FORMAT = "log.message.format.version";
  private static final String OLD_AUTHORIZER = "kafka.security.auth.SimpleAclAuthorizer";

  /** Returns what is wrong with a property of Kafka 2 in a later release, or null. */
  static @Nullable Violation validate(KafkaSettings settings, String name) {
    boolean isOld =
        name.equals(ZooKeeperClient.AUTHORIZER_CLASS)
            && settings.properties().getOrDefault(name, "").strip().equals(OLD_AUTHORIZER);
    return isOld && settings.version().atLeast("3.0")
        ? new Violation(
            "Kafka " + settings.version() + " does not have SimpleAclAuthorizer",
            "write " + ZooKeeperClient.AUTHORIZER + ", which reads the same ACLs")
        : null;
  }

  void check() {
    Launch oldest = null;
    for (Broker broker : brokers.reachable()) {
      Launch launch = broker.process().launch();
      if (launch != null && broker.settings().adopted()) {
        if (crosses(launch.version(), broker.settings().version(), "3.0")) {
          checkPrincipalBuilder(broker);
        }
        if (oldest == null || launch.version().compareTo(oldest.version()) < 0) {
          oldest = launch;
        }
      }
    }
    if (oldest != null) {
      Broker first = brokers.brokerOn(brokers.queryHost());
      checkVersion(oldest, first);
      checkProtocol(first.settings().properties());
    }
  }

  private static boolean crosses(Version from, Version to, String release) {
    return !from.atLeast(release) && to.atLeast(release);
  }

  private void checkPrincipalBuilder(Broker broker) {
    broker.settings().properties().entrySet().stream()
        .filter(
            each -> KafkaProperties.withoutListener(each.getKey()).equals(PrincipalBuilder.SETTING))
        .map(each -> each.getValue().strip())
        .filter(PrincipalBuilder::isPlugIn)
        .findFirst()
        .ifPresent(name ->
            AcceptedLimitations.reportLimitation(
                findings,
                broker.host(),
                AdoptionChecklist.PRINCIPAL_BUILDER,
                "principal.builder.class is " + name,
                "Kafka 3 does not start unless this class implements KafkaPrincipalSerde",
                "Remove the property. If the jar in kafka.plugins is built for Kafka 3, keep it."));
  }

  private void checkVersion(Launch oldest, Broker broker) {
    if (crosses(oldest.version(), broker.settings().version(), "3.0")) {
      warn(
          "from Kafka 3 on, kafka-topics.sh and kafka-reassign-partitions.sh have no --zookeeper",
          "scripts that use it fail, and older tools that write to ZooKeeper damage the ids of topics",
          "Change such scripts to --bootstrap-server.");
    }
    boolean hasTls =
        KeptListeners.of(broker.host()).stream()
            .flatMap(kept -> kept.bound().stream().map(each -> "" + kept.protocol(each.name())))
            .anyMatch(protocol -> protocol.endsWith("SSL"));
    if (hasTls && oldest.starter() == Launch.Starter.OTHER && !oldest.version().atLeast("2.5")) {
      warn(
          "Kafka " + oldest.version() + " offers TLS 1.0 and 1.1",
          "current releases of Java refuse both, and so does Kafka from 2.5 on",
          "Make sure that all clients can use TLS 1.2.");
    }
  }

  private void checkProtocol(Map<String, String> properties) {
    InterBrokerProtocol protocol = brokers.protocol();
    String given = properties.get(InterBrokerProtocol.SETTING);
    Version wanted = given == null ? protocol.wanted() : InterBrokerProtocol.majorMinor(given);
    List<Version> spoken = brokers.launches().stream().map(Launch::protocol).sorted().toList();
    if (protocol.needsSecondRound() && !protocol.first().atLeast("1.0")) {
      findings.add(
          Finding.error(
              null,
              AdoptionChecklist.KAFKA_UPGRADE,
              "the brokers use a protocol from before 1.0, and the inventory changes both it and the version",
              "old and new brokers must use exactly the same one while they restart",
              "Change one at a time, with an install for each: kafka.version, or "
                  + InterBrokerProtocol.SETTING
                  + "."));
    }
    if (crosses(spoken.get(0), wanted, "2.1")) {
      warn(
          "the protocol rises from " + spoken.get(0) + " to " + wanted,
          "the format of the consumers' offsets changes, and no broker before 2.1 can read it",
          "No action needed, unless you may go back to such a release.");
    }
    if (crosses(spoken.get(0), wanted, "3.0")) {
      warn(
          "from protocol 3.0 on, "
              + (properties.containsKey(FORMAT)
                  ? FORMAT + "=" + properties.get(FORMAT) + " and "
                  : "")
              + "message.format.version of topics have no effect",
          "new messages get the current format, which the brokers must convert for consumers before 0.11",
          "Upgrade such consumers first. Remove these properties afterwards.");
    }
  }

  private void warn(String seen, String why, String action) {
    findings.add(Finding.warning(null, AdoptionChecklist.KAFKA_UPGRADE, seen, why, action));
  }
}
