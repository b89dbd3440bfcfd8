package io.groundwork.controller.command.recover;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ClusterMember;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerRegistered;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.BrokersDeregistered;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.recovery.ControllerOnly;
import io.groundwork.controller.component.kafka.recovery.LostPartitions;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Gives leaders to the partitions whose in-sync replicas are all lost. It needs the quorum. */
record PartitionRepair(RunContext context, RecoverOptions options, LostPartitions lost) {
  private static final int SHOWN = 20;

  /** Returns nothing if no partition is lost, or if no broker runs that could say so. */
  static Optional<PartitionRepair> find(
      RunContext context, PlanContext reached, RecoverOptions options) {
    return read(context, reached, options).filter(each -> !each.lost().all().isEmpty());
  }

  /** Waits until the cluster knows which brokers run. Returns nothing if all do, or none. */
  static Optional<PartitionRepair> read(
      RunContext context, PlanContext reached, RecoverOptions options) {
    Set<ClusterMember> stopped =
        reached.hostsWith(Broker.NAME).stream()
            .filter(host ->
                !reached.facts(host).isListening(Broker.UNIT)
                    || new ControllerOnly(reached).isSet(host))
            .map(host -> new ClusterMember(host.name(), Broker.NAME))
            .collect(Collectors.toSet());
    if (stopped.size() == reached.hostsWith(Broker.NAME).size()) {
      return Optional.empty();
    }
    PlanContext hosts = reached.forRepair(stopped);
    Brokers brokers = Brokers.of(hosts).orElse(null);
    if (brokers == null || brokers.unreachable().ids().isEmpty()) {
      return Optional.empty();
    }
    List<Gate> settled = new ArrayList<>();

    brokers.reachable().forEach(each -> settled.add(new BrokerRegistered(brokers, each)));
    new GateRunner(context).requireOpen(settled);
    new GateRunner(context)
        .requireOpen(
            List.of(new BrokersDeregistered(brokers, Set.copyOf(brokers.unreachable().ids()))));
    try {
      return Optional.of(LostPartitions.read(hosts, brokers, context.sessionPool()))
          .map(found -> new PartitionRepair(context, options, found));
    } catch (UnreadableException e) {
      throw RecoverOperation.unreadable(context, null, e.why());
    }
  }

  /**
   * Elects where that loses nothing. A recovered quorum fences the brokers that were down in any
   * order, so it may keep only an empty one in an ISR that also had a complete one.
   *
   * @param inSync by partition, the complete in-sync replicas before the quorum started
   */
  void electInSync(Map<String, Set<Integer>> inSync) {
    LostPartitions complete = lost.servedBy(inSync);
    if (!complete.all().isEmpty()) {
      new GateRunner(context).run(List.of(complete.electionStep()));
    }
  }

  /** Says what is left of each partition, and aborts the run unless --lose names all topics. */
  void requireAccepted() {
    try {
      List<String> lines = lost.describe(context.sessionPool());
      lines.stream().limit(SHOWN).forEach(line -> context.note(null, Broker.NAME, line));
    } catch (UnreadableException e) {
      throw RecoverOperation.unreadable(context, null, e.why());
    }
    DataLoss loss =
        new DataLoss(
            Finding.error(
                lost.brokers().withId(lost.all().get(0).inSync().get(0)).name(),
                KafkaChecklist.PARTITIONS_LOST,
                "no in-sync replica is left of " + LogDirectoryChange.some(lost.all()),
                "another replica can lead, but the messages that it lacks are lost for good",
                Advice.when(Premise.LOSS_ACCEPTED, options.againLosing(lost.topics()))),
            lost.topics());
    context.stopAtError(
        List.of(
            options.acceptedLosses().containsAll(lost.topics())
                ? loss.accepted()
                : loss.finding()));
  }

  String sentence() {
    return "The newest surviving replicas of "
        + LogDirectoryChange.some(lost.all())
        + " become leaders, and the messages that they lack are lost.";
  }

  /** Reports the elections of a dry run as changes. */
  void report() {
    context.report(
        new Event.ResourceDone(
            lost.brokers().queryHost(),
            Broker.NAME,
            "Recover",
            "leaders of " + LogDirectoryChange.some(lost.all()),
            Event.Outcome.WOULD_CHANGE,
            List.of(),
            0,
            null));
  }

  /**
   * @param isShown whether the plan has described the losses; more may have come since
   */
  void run(boolean isShown) {
    if (!isShown || !options.acceptedLosses().containsAll(lost.topics())) {
      requireAccepted();
    }
    requireAllSurvivors();
    new GateRunner(context).run(List.of(lost.electionStep()));
    context.hostOutcomes().markChanged(lost.brokers().queryHost());
    Set<String> empty = lost.topicsWithoutReplica();
    if (!empty.isEmpty()) {
      String host = new TreeSet<>(options.gone()).first();
      context.report(
          Finding.error(
              null,
              KafkaChecklist.PARTITIONS_LOST,
              "partitions of " + LogDirectoryChange.some(empty) + " have no replica left",
              "they stay offline until one of their brokers is back",
              Advice.when(
                  Premise.MACHINE_LOST,
                  HostTask.REPLACE_MACHINE.on(host),
                  AdviceStep.run("rebuild", "--host", host, "--lose", String.join(",", empty)))));
    }
  }

  private void requireAllSurvivors() {
    String host;
    try {
      host = lost.stoppedSurvivor(context.sessionPool()).orElse(null);
    } catch (UnreadableException e) {
      throw RecoverOperation.unreadable(context, null, e.why());
    }
    if (host != null) {
      context.stopAtError(
          List.of(
              Finding.error(
                  host,
                  KafkaChecklist.PARTITIONS_LOST,
                  "its broker is stopped, and has a replica of a lost partition",
                  "that may be the newest, and the election of another would truncate it",
                  Advice.of(AdviceStep.run("start", "--limit", host), AdviceStep.again()))));
    }
  }
}
