package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.takeover.DataPlace;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RollingRestartPolicy;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.AdviceStep.HostTask;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides how the data of stopped brokers is compared. In KRaft mode, only a running broker knows
 * the assignments. So brokers with intact data start first, and the others wait for them. If there
 * are none, each broker's own checkpoints decide.
 */
record StoppedBrokers(Brokers brokers, PlanContext planContext) {
  /** Checks whether a broker waits for {@link BrokerDataPresent} before it starts. */
  boolean needsGate(Broker broker) {
    FormerMember former = broker.process().facts().pendingTakeover(Broker.UNIT);
    if (former != null && former.data().stream().anyMatch(DataPlace::moves)) {
      // The data may still be at their former place, which the facts show and the gate does not.
      return broker.logDirectories().lacksData();
    }
    if (!brokers.metadataStore().needsBroker()
        || brokers.all().stream()
            .anyMatch(each -> each.id() != broker.id() && each.process().isServing())) {
      return true;
    }
    return switch (BrokerData.of(broker).state()) {
      case INTACT -> false;
      // The others may need its vote to start.
      case RESTORED ->
          !broker.settings().combined()
              && brokers.reachable().stream()
                  .anyMatch(each -> BrokerData.of(each).state() == BrokerData.State.INTACT);
      case INCOMPLETE -> brokers.reachable().stream().anyMatch(StoppedBrokers::isWhole);
      case BARE -> true;
    };
  }

  boolean canAsk() {
    return !brokers.metadataStore().needsBroker() || brokers.isServing(planContext);
  }

  static boolean isWhole(Broker broker) {
    BrokerData.State state = BrokerData.of(broker).state();
    return state == BrokerData.State.INTACT || state == BrokerData.State.RESTORED;
  }

  /** Checks whether the run mounts a disk that may contain the missing data. */
  boolean awaitsDisk(String host) {
    Broker broker = brokers.brokerOn(host);
    return broker.settings().logDirs().stream()
        .anyMatch(
            d -> DataDisks.isNotMountedYet(broker.host(), planContext.facts(broker.host()), d));
  }

  /** Finds the brokers that lack data, and that no other broker can start before. */
  List<Finding> unanswered(List<String> starting) {
    boolean mayOneAnswer =
        brokers.all().stream()
            .anyMatch(broker ->
                !broker.logDirectories().lacksData()
                    || awaitsDisk(broker.name())
                    || brokers.unreachable().contains(broker.id()));
    Stream<Broker> all = starting.stream().map(brokers::brokerOn);
    return mayOneAnswer
        ? all.filter(broker -> !needsGate(broker))
            .flatMap(broker -> incomplete(BrokerData.of(broker)).stream())
            .toList()
        : all.filter(broker -> broker.process().launch() != null).map(this::bare).toList();
  }

  static Optional<Finding> incomplete(BrokerData data) {
    String host = data.host().name();
    List<String> lose = new ArrayList<>(List.of("install"));
    data.lacking().keySet().forEach(each -> lose.addAll(List.of("--lose", host + ":" + each)));
    return data.lacking().keySet().stream()
        .findFirst()
        .map(directory ->
            Finding.error(
                host,
                DiskChecklist.DATA_INCOMPLETE,
                "the log directories lack all or part of "
                    + LogDirectoryChange.some(data.lackingNames()),
                "the broker would serve its partitions without these messages, and no broker with all its data can start first",
                Advice.when(
                        Premise.DATA_ELSEWHERE,
                        HostTask.RESTORE_DATA.on(host, directory),
                        AdviceStep.again())
                    .or(Premise.LOSS_ACCEPTED, new AdviceStep.RunCommand(lose))));
  }

  /** Describes a broker without data that has run, while no other broker can answer. */
  private Finding bare(Broker broker) {
    return RollingRestartPolicy.missingData(
        broker.name(),
        "broker "
            + broker.id()
            + " has run here, but there is no meta.properties in "
            + String.join(
                ", ",
                PartitionDirectories.unmarked(broker.host(), planContext.facts(broker.host()))),
        "it would start with empty partitions, and no other broker has data from which it could"
            + " copy them",
        "If a disk is not mounted, mount it. If the data is in another place, correct"
            + " kafka.log_dirs. If you have added a log directory, start the broker without it"
            + " first. If the data is lost, start with an empty cluster: groundwork reset"
            + " --delete-data "
            + planContext.inventory().cluster()
            + ", then groundwork install.");
  }
}
