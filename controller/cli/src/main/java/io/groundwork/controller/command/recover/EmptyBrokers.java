package io.groundwork.controller.command.recover;

import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.BrokerRegistered;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.recovery.ControllerOnly;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Brings back the combined brokers that have lost partitions. They first vote as {@link
 * ControllerOnly}. Each starts its broker once that can no longer lead without data.
 */
record EmptyBrokers(RunContext context, RecoverOptions options) {

  /** Returns what stands against that, and a warning for a loss that is accepted. */
  List<Finding> findings(PlanContext hosts) {
    ControllerOnly members = new ControllerOnly(hosts);
    List<Finding> findings = new ArrayList<>();
    members.needed().forEach(host -> shortReplicas(hosts, host).ifPresent(findings::add));
    firstBroker(hosts)
        .ifPresent(host ->
            findings.add(
                loss(
                    host,
                    members.damagedDirectories(host),
                    "no broker has all its partitions, so this one must start first, without all data of ")));
    return findings;
  }

  /** Once its controller runs, nothing shows any more that such a replica is not complete. */
  private Optional<Finding> shortReplicas(PlanContext hosts, Host host) {
    Set<String> names = new BrokerData(host, hosts.facts(host)).lackingNames();
    try {
      names.retainAll(PartitionDirectories.query(host, context.sessionPool()).names());
    } catch (UnreadableException e) {
      throw RecoverOperation.unreadable(context, host.name(), e.why());
    }
    names.removeIf(name -> !LogDirectoryChange.isPartition(name));
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.error(
                host.name(),
                KafkaChecklist.RECOVERY,
                "its log directories have only a part of " + String.join(", ", names),
                "such a replica could lead, and the complete ones would be truncated",
                "Put all their files back, or move these folders out of the log directories. Then run the command again."));
  }

  /**
   * Only a running broker can say who is in sync. Without a whole one, the least damaged starts.
   */
  private static Optional<Host> firstBroker(PlanContext hosts) {
    ControllerOnly members = new ControllerOnly(hosts);
    return hosts.hostsWith(Broker.NAME).stream().anyMatch(members::isWhole)
        ? Optional.empty()
        : members.needed().stream()
            .filter(host -> !members.isSet(host))
            .min(
                Comparator.comparingInt(
                    host -> PartitionDirectories.unmarked(host, hosts.facts(host)).size()));
  }

  private Finding loss(Host host, Set<String> names, String seen) {
    DataLoss loss =
        new DataLoss(
            Finding.error(
                host.name(),
                KafkaChecklist.PARTITIONS_LOST,
                seen + LogDirectoryChange.some(names),
                "it may lead with empty partitions, and their other replicas would be truncated",
                Advice.when(
                        Premise.DATA_ELSEWHERE,
                        HostTask.RESTORE_DATA.on(
                            host.name(), Broker.settings(host).logDirs().get(0)),
                        AdviceStep.again())
                    .or(Premise.LOSS_ACCEPTED, options.againLosing(names))),
            names);
    return options.acceptedLosses().containsAll(names) ? loss.accepted() : loss.finding();
  }

  /** Must come before they get the metadata, with which their directories look intact. */
  void holdBack(PlanContext hosts, RecoveryMarks marks) {
    ControllerOnly members = new ControllerOnly(hosts);
    List<Host> held = new ArrayList<>(members.needed());
    if (!held.isEmpty()) {
      marks.write(List.of(), held.stream().map(Host::name).toList());
      firstBroker(hosts).ifPresent(held::remove);
      new StageRunner(context).applyIfDrifted(hosts, List.of(members.begin(held)));
    }
  }

  /** Starts their brokers one by one, and returns the facts afterwards. */
  PlanContext release(PlanContext before) {
    PlanContext hosts = before;
    for (int left = new ControllerOnly(before).present().size(); left > 0; left--) {
      Host next = next(hosts);
      Phase start =
          new Phase(
              Broker.NAME,
              "Start",
              Map.of(next.name(), List.of(MemberPhases.running(Broker.UNIT))));
      StageRunner stages = new StageRunner(context);
      stages.applyIfDrifted(hosts, List.of(new ControllerOnly(hosts).end(next)));
      stages.applyIfDrifted(hosts, List.of(start));
      Brokers brokers = Brokers.of(hosts).orElseThrow();
      new GateRunner(context)
          .requireOpen(List.of(new BrokerRegistered(brokers, brokers.brokerOn(next.name()))));
      hosts = new ClusterReader(context).refresh(hosts);
    }
    return hosts;
  }

  /** A broker that endangers nothing comes before the elections: it may have a newer replica. */
  private Host next(PlanContext hosts) {
    List<Host> held = new ControllerOnly(hosts).present();
    PartitionRepair partitions = partitions(hosts);
    for (Host host : held) {
      if (endangered(partitions, host).isEmpty()) {
        return host;
      }
    }
    if (!partitions.lost().all().isEmpty()) {
      partitions.run(false);
    }
    PartitionRepair elected = partitions(hosts);
    Host next =
        Collections.min(held, Comparator.comparingInt(host -> endangered(elected, host).size()));
    Set<String> topics = endangered(elected, next);
    if (!topics.isEmpty()) {
      context.stopAtError(
          List.of(loss(next, topics, "its broker can be elected without the data of ")));
    }
    return next;
  }

  private PartitionRepair partitions(PlanContext hosts) {
    return PartitionRepair.read(context, hosts, options)
        .orElseThrow(() ->
            RecoverOperation.unreadable(
                context, null, "no broker with all its partitions can start"));
  }

  private Set<String> endangered(PartitionRepair partitions, Host host) {
    try {
      return partitions.lost().endangeredBy(host, context.sessionPool());
    } catch (UnreadableException e) {
      throw RecoverOperation.unreadable(context, host.name(), e.why());
    }
  }
}
