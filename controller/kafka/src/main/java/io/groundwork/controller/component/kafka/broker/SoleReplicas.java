package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.Answer.AssignedPartitions;
import io.groundwork.agent.query.DamagedFiles.Content;
import io.groundwork.agent.query.DamagedFiles.Part;
import io.groundwork.controller.component.MemberRecovery.SoleCopy;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionAssignments;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the damaged replicas of a broker that no other serving broker has in sync. */
record SoleReplicas(KafkaMemberRecovery recovery) {

  List<SoleCopy> among(List<Part> parts, NodeQueries nodeQueries) {
    List<Part> replicas = parts.stream().filter(each -> each.content() == Content.REPLICA).toList();
    if (replicas.isEmpty()) {
      return List.of();
    }
    try {
      Map<String, String> topics =
          topicsOfSole(
              PartitionAssignments.read(recovery.others(), recovery.ownIds(), nodeQueries));
      return replicas.stream()
          .filter(part -> topics.containsKey(part.name()))
          .map(part ->
              new SoleCopy(
                  part,
                  "no other serving broker has " + part.name() + " in sync",
                  topics.get(part.name())))
          .toList();
    } catch (UnreadableException e) {
      return replicas.stream()
          .map(part -> new SoleCopy(part, "the other replicas are unknown: " + e.why(), null))
          .toList();
    }
  }

  private Map<String, String> topicsOfSole(AssignedPartitions state) {
    List<Integer> serving =
        state.registeredBrokers().stream().filter(id -> !recovery.ownIds().contains(id)).toList();
    Map<String, String> topics = new HashMap<>();
    state.partitions().stream()
        .filter(each -> each.inSync().stream().noneMatch(serving::contains))
        .forEach(each -> topics.put(each.toString(), each.topic()));
    return topics;
  }
}
