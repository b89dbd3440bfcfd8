package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.topics.ClusterTopics;
import io.groundwork.controller.component.kafkaconnect.cluster.ConnectStep;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.connectors.ClusterConnectors;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorRemoval;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a cluster has of one mirror, and the steps that delete it. The record goes first after the
 * stop: from then on, install refuses to copy into the topics again.
 *
 * @param stored null if the cluster has no record of it
 * @param connectors those that exist
 * @param topics those of MirrorMaker's own that exist
 */
public record MirrorRemoval(
    Workers workers,
    MirrorSelection selection,
    @Nullable MirrorRecord stored,
    List<String> connectors,
    List<String> topics) {
  /** Reads it. The inventory need not list the mirror any more. */
  public static MirrorRemoval read(Workers workers, String name, NodeQueries nodeQueries)
      throws IOException {
    MirrorSelection selection = MirrorSelection.named(name);
    Brokers brokers = workers.brokers();
    MirrorRecord stored = new StandbyQueries(workers, nodeQueries).stored(name).orElse(null);
    Set<String> connectors = ClusterConnectors.read(workers, nodeQueries).byName().keySet();
    Set<String> topics =
        ClusterTopics.reader(brokers, nodeQueries)
            .locate(List.of(selection.pairsTopic(), selection.checkpointsTopic()))
            .byName()
            .keySet();
    return new MirrorRemoval(
        workers,
        selection,
        stored,
        Stream.of(selection.messagesConnector(), selection.groupsConnector())
            .filter(connectors::contains)
            .toList(),
        topics.stream().sorted().toList());
  }

  public boolean isEmpty() {
    return stored == null && connectors.isEmpty() && topics.isEmpty();
  }

  /** Returns the phases that delete it, with the secrets of its connectors. */
  public List<Phase> phases(NodeQueries nodeQueries) throws IOException {
    Brokers brokers = workers.brokers();
    ClusterConnectors cluster = ClusterConnectors.read(workers, nodeQueries);
    List<Step> steps = new ArrayList<>();
    List<String> deleted = new ArrayList<>(connectors);
    String messages = selection.messagesConnector();
    if (!connectors.contains(messages)) {
      // Connect keeps the offsets of a deleted connector, and can reset them only if it exists.
      steps.add(
          new ConnectStep(
              messages + " created, to delete its positions",
              cluster.host(),
              new ConnectQuery.Put(
                  cluster.port(),
                  messages,
                  MirrorConnectors.placeholder(selection, workers),
                  ConnectorState.Target.STOPPED,
                  Mirror.QUERY_MILLIS)));
      deleted.add(0, messages);
    }
    steps.addAll(ConnectorRetirement.of(workers, selection));
    if (stored != null) {
      steps.add(ConnectStep.store("record deleted", brokers, selection.name(), null));
    }
    for (String connector : deleted) {
      // A new mirror of this name would continue at these positions.
      steps.add(
          new ConnectStep(
              "positions of " + connector + " deleted",
              cluster.host(),
              new ConnectQuery.DeleteOffsets(cluster.port(), connector, Mirror.QUERY_MILLIS)));
      steps.add(
          new ConnectStep(
              connector + " deleted",
              cluster.host(),
              new ConnectQuery.Delete(cluster.port(), connector, Mirror.QUERY_MILLIS)));
    }
    List<Phase> phases =
        new ArrayList<>(List.of(new Phase(Worker.NAME, "Remove", Map.of()).withSteps(steps)));
    for (String connector : List.of(selection.messagesConnector(), selection.groupsConnector())) {
      phases.add(new ConnectorRemoval(workers, connector).secrets(nodeQueries));
    }
    phases.add(
        new Phase(Worker.NAME, "Remove", Map.of())
            .withSteps(
                topics.stream()
                    .<Step>map(topic ->
                        new ConnectStep(
                            topic + " deleted",
                            brokers.queryHost(),
                            new TopicQuery.Delete(brokers.servers(), topic, Mirror.QUERY_MILLIS)))
                    .toList()));
    return phases;
  }
}
