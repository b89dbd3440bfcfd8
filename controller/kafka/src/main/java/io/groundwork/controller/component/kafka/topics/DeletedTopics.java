package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.UnservedReplica;
import io.groundwork.agent.query.UnservedReplica.Topic;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.controller.component.JsonField;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.MetaProperties;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The topics that a cluster no longer has. The active controller or ZooKeeper says so: a broker's
 * list may be behind, and lacks what the client may not see.
 */
record DeletedTopics(String clusterId, Set<Topic> topics) {
  private static final int READ_MILLIS = 30_000;

  /** Read the disks first: a topic that is created afterwards would count as deleted. */
  static DeletedTopics among(
      Set<Topic> topics, PlanContext hosts, Brokers brokers, NodeQueries nodeQueries)
      throws UnreadableException {
    if (brokers.metadataStore() instanceof MetadataStore.InZooKeeper zookeeper) {
      return inZooKeeper(topics, zookeeper, brokers, nodeQueries);
    }
    Controllers controllers = Controllers.of(hosts).orElseThrow(DeletedTopics::noController);
    Answer.Quorum quorum = UnreadableException.expect(controllers.quorum(nodeQueries));
    Controller active =
        controllers.reachable().stream()
            .filter(each -> each.id() == quorum.leader() && quorum.highWatermark() > 0)
            .findFirst()
            .orElseThrow(DeletedTopics::noController);
    String directory =
        Objects.requireNonNullElse(
            active.process().metadataDirectory(), active.settings().dataDir());
    ClusterAnswer.StoredTopics stored =
        UnreadableException.expect(
            nodeQueries.ask(active.name(), new KafkaQuery.StoredTopics(directory, READ_MILLIS)));
    MetaProperties identity =
        MetaProperties.of(active.process().facts(), active.settings().dataDir());
    if (identity == null || stored.endOffset() < quorum.highWatermark()) {
      throw new UnreadableException("the metadata log on " + active.name() + " is incomplete");
    }
    Set<String> live = Set.copyOf(stored.idsByName().values());
    Set<Topic> deleted = new HashSet<>(topics);
    deleted.removeIf(each -> each.id() == null || live.contains(each.id()));
    return new DeletedTopics(identity.clusterId(), deleted);
  }

  private static UnreadableException noController() {
    return new UnreadableException("no active controller can be reached");
  }

  /**
   * Here a deletion waits for all brokers, and the name stays taken until then. Another id proves
   * nothing, because old tools have changed the ids of live topics.
   */
  private static DeletedTopics inZooKeeper(
      Set<Topic> topics,
      MetadataStore.InZooKeeper zookeeper,
      Brokers brokers,
      NodeQueries nodeQueries)
      throws UnreadableException {
    if (!zookeeper.controllers().isEmpty()) {
      throw new UnreadableException("ZooKeeper may be behind during this step of the migration");
    }
    Map<String, String> znodes = new HashMap<>();
    for (List<Topic> some : TopicReader.batches(List.copyOf(topics))) {
      List<String> paths = new ArrayList<>(List.of("/cluster/id"));
      some.forEach(each -> paths.addAll(List.of(znode(each), deletionRequest(each))));
      znodes.putAll(zookeeper.read(brokers.queryHost(), paths, 0, nodeQueries));
    }
    Set<Topic> deleted = new HashSet<>(topics);
    boolean followsRequests = brokers.canDeleteTopics();
    deleted.removeIf(each ->
        znodes.containsKey(znode(each))
            && !(followsRequests && znodes.containsKey(deletionRequest(each))));
    return new DeletedTopics(
        JsonField.first("id", znodes.getOrDefault("/cluster/id", ""))
            .orElseThrow(() -> new UnreadableException("ZooKeeper has no Kafka cluster")),
        deleted);
  }

  private static String znode(Topic topic) {
    return "/brokers/topics/" + topic.name();
  }

  private static String deletionRequest(Topic topic) {
    return "/admin/delete_topics/" + topic.name();
  }

  /** Checks whether a replica is of such a topic, and not on the disk of another cluster. */
  boolean include(Broker broker, UnservedReplica replica) {
    MetaProperties disk = MetaProperties.of(broker.process().facts(), replica.directory());
    return disk != null && disk.clusterId().equals(clusterId) && topics.contains(replica.topic());
  }
}
