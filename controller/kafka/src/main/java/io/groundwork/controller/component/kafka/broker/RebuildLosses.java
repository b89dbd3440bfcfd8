package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer.AssignedPartitions;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionAssignments;
import io.groundwork.controller.component.kafka.partitions.TopicList;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Compares the partitions that are assigned to a broker with those on its disks, before it is
 * rebuilt. A reinstalled machine does not know which directories it had, so this never depends on
 * them.
 */
record RebuildLosses(Brokers others, BrokerSet own, Host host, Facts facts) {
  private static final int SHOWN = 20;

  /**
   * Maximum number of topics that can be accepted as lost by name, limited by the length of a
   * command line.
   */
  private static final int GIVEN_UP = 2000;

  /** Returns the lost topics, and what else stands against the start; that has no names. */
  List<DataLoss> find(NodeQueries nodeQueries) {
    BrokerData data = new BrokerData(host, facts);
    List<String> gone = new ArrayList<>(PartitionDirectories.unmarked(host, facts));
    gone.addAll(LogDirectoryChange.of(host, facts).dropped());
    if (gone.isEmpty() && others.all().isEmpty() && others.metadataStore().needsBroker()) {
      return StoppedBrokers.incomplete(data).map(each -> new DataLoss(each, Set.of())).stream()
          .toList();
    }
    List<DataLoss> losses = new ArrayList<>();
    try {
      AssignedPartitions state = PartitionAssignments.read(others, own, nodeQueries);
      if (state.partitions().isEmpty()) {
        return losses;
      }
      PartitionDirectories there = data.query(nodeQueries);
      ReplicaComparison replicas = new ReplicaComparison(others, own, data);
      Set<String> outdated = replicas.outdated(state, nodeQueries);
      List<PartitionReplicas> lost =
          state.partitions().stream()
              .filter(each -> !there.holds(each) || outdated.contains(each.toString()))
              // One without any in-sync replica may never have had a leader, or a directory.
              .filter(
                  each -> each.inSync().isEmpty() ? !gone.isEmpty() : replicas.mayLead(each, state))
              .toList();
      if (!lost.isEmpty()) {
        losses.add(loss(lost, gone, state));
      }
      new RoomForReplicas(others, host, facts)
          .refusal(state, nodeQueries)
          .ifPresent(each -> losses.add(new DataLoss(each, Set.of())));
    } catch (UnreadableException e) {
      losses.add(
          new DataLoss(
              host.name(),
              "its partitions cannot be compared with its disks: " + e.why(),
              "cannot determine which data only this broker had",
              "Run the command again when the cluster and the machine answer.",
              Set.of()));
    }
    return losses;
  }

  /**
   * The setting {@code unprotected} accepts that topics are offline during a restart, not that they
   * are lost; that must be accepted for this rebuild.
   */
  private DataLoss loss(List<PartitionReplicas> lost, List<String> gone, AssignedPartitions state) {
    List<Integer> down =
        lost.stream()
            .flatMap(each -> each.replicas().stream())
            .filter(id -> !own.contains(id) && !state.registeredBrokers().contains(id))
            .distinct()
            .sorted()
            .toList();
    TopicList topics =
        new TopicList(
            lost.stream()
                .map(PartitionReplicas::topic)
                .collect(Collectors.toCollection(TreeSet::new)),
            0);
    String seen =
        "no other broker has all data of "
            + topics.examples(SHOWN)
            + (topics.isCut(SHOWN) ? " (" + topics.count() + " topics)" : "")
            + (gone.isEmpty()
                ? ", and kafka.log_dirs lack all or part of " + LogDirectoryChange.some(lost)
                : ", and there is no data in " + String.join(", ", gone));
    String why =
        "the broker would start with empty or shorter partitions, and the messages that only it had would be lost permanently"
            + (down.isEmpty()
                ? ""
                : "; so would the replicas on the brokers "
                    + down
                    + ", unless you bring these back first")
            + olderReplicas(lost, state)
            + (topics.names().contains(TopicState.REMOTE_METADATA)
                ? "; without "
                    + TopicState.REMOTE_METADATA
                    + ", tiered topics lose their remote messages, too"
                : "");
    if (topics.isCut(GIVEN_UP)) {
      return new DataLoss(
          host.name(),
          seen,
          why,
          "Recover the disk if you can. These are too many topics for --lose ("
              + GIVEN_UP
              + " at most): first delete topics that are not needed (kafka-topics.sh --delete).",
          Set.of());
    }
    String directory = gone.isEmpty() ? Broker.settings(host).logDirs().get(0) : gone.get(0);
    Advice advice =
        Advice.when(
                Premise.DATA_ELSEWHERE,
                HostTask.RESTORE_DATA.on(host.name(), directory),
                AdviceStep.again())
            .or(
                Premise.LOSS_ACCEPTED,
                AdviceStep.again("--lose", String.join(",", topics.names())));
    return new DataLoss(
        Finding.error(host.name(), DiskChecklist.REBUILD_LOSS, seen, why, advice), topics.names());
  }

  /** Says what an accepted loss would keep. */
  private String olderReplicas(List<PartitionReplicas> lost, AssignedPartitions state) {
    List<PartitionReplicas> surviving =
        lost.stream()
            .filter(each ->
                each.replicas().stream()
                    .anyMatch(id -> !own.contains(id) && state.registeredBrokers().contains(id)))
            .toList();
    return surviving.isEmpty()
        ? "; no running broker has an older replica"
        : "; running brokers have older replicas of "
            + LogDirectoryChange.some(surviving)
            + ", which rebuild keeps";
  }
}
