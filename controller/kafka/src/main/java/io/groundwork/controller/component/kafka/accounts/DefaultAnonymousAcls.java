package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.ConnectNames;
import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Connection;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Owner;
import io.groundwork.controller.component.kafka.ownership.AnonymousClients;
import io.groundwork.controller.component.kafka.tiered.MetadataClient;
import io.groundwork.controller.component.security.AnonymousSettings;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The ACLs of clients without a login, for an inventory without {@code security.anonymous}. These
 * clients may use all topics, groups and transactions, except the internal ones of Kafka and
 * Connect. They may describe the cluster, but not change it.
 */
record DefaultAnonymousAcls(PlanContext planContext) {
  private static final String ALL = "ALL";
  private static final String TOPIC = "TOPIC";
  private static final String GROUP = "GROUP";
  private static final List<String> CHANGES = List.of("WRITE", "DELETE", "ALTER", "ALTER_CONFIGS");

  List<KafkaAcl> all() {
    List<KafkaAcl> acls = new ArrayList<>();
    Stream.of(TOPIC, GROUP, "TRANSACTIONAL_ID").forEach(type -> acls.add(acl(ALL, type, "*")));
    // CREATE on the cluster would override the denial for a topic.
    for (String operation : List.of("DESCRIBE", "DESCRIBE_CONFIGS", "IDEMPOTENT_WRITE")) {
      acls.add(acl(operation, "CLUSTER", "kafka-cluster"));
    }
    Stream.concat(ofKafka(), ofConnect()).distinct().forEach(each -> acls.add(each.denied()));
    return acls;
  }

  /** Applications also have topics that begin with two underscores, so there is no prefix. */
  private Stream<KafkaAcl> ofKafka() {
    boolean sharesPrincipal = brokers().anyMatch(MetadataClient::lacksLogin);
    return TopicState.INTERNAL.stream()
        .filter(name -> !(sharesPrincipal && name.equals(TopicState.REMOTE_METADATA)))
        .sorted()
        .map(name -> acl(ALL, TOPIC, name));
  }

  /**
   * Workers get their login after the brokers have changed, so these denials wait for them. Their
   * topics are also denied without workers: later ones would run the connectors stored there.
   */
  private Stream<KafkaAcl> ofConnect() {
    KafkaOwnership owned = KafkaOwnership.known(planContext);
    Brokers brokers = Brokers.of(planContext).orElse(null);
    if (brokers != null
        && owned.connections().stream()
            .anyMatch(each -> each.isWorker() && AnonymousClients.isPlain(each, brokers))) {
      return Stream.of();
    }
    Stream<KafkaAcl> ofWorkers =
        Stream.of(acl(ALL, TOPIC, ConnectNames.GROUP + "-*"), acl(ALL, GROUP, ConnectNames.GROUP));
    return Stream.concat(
        ofWorkers,
        owned.topics().stream()
            .filter(topic -> !topic.name().startsWith(ConnectNames.GROUP + "-"))
            .filter(topic -> logsIn(topic.owner(), owned))
            .flatMap(topic -> ofConnector(topic.name())));
  }

  /** A topic that a mirror to another cluster can select stays readable for that mirror. */
  private static Stream<KafkaAcl> ofConnector(String topic) {
    return (MirrorSelection.isExcluded(topic) ? List.of(ALL) : CHANGES)
        .stream().map(operation -> acl(operation, TOPIC, topic));
  }

  /** A connector's own client, as for a schema history, may still be one without a login. */
  private boolean logsIn(Owner connector, KafkaOwnership owned) {
    return owned.connections().stream()
        .filter(each -> each.owner().name().equals(connector.name()))
        .map(Connection::servers)
        .allMatch(servers -> !servers.isEmpty() && servers.stream().allMatch(this::needsLogin));
  }

  private boolean needsLogin(ServiceAddress server) {
    return brokers()
        .map(KafkaListeners::settings)
        .anyMatch(
            each -> List.of(each.scramPort(), each.certificatePort()).contains(server.port()));
  }

  private Stream<Host> brokers() {
    return planContext.inventory().with(Broker.NAME).stream();
  }

  private static KafkaAcl acl(String operation, String type, String name) {
    return new KafkaAcl(AnonymousSettings.USER, operation, type, name);
  }
}
