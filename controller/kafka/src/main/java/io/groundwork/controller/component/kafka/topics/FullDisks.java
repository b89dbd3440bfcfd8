package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.resource.DiskReserve;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.topics.RetentionPolicy;
import io.groundwork.controller.component.HostData;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.controller.VoterLogs;
import io.groundwork.controller.component.kafka.partitions.UncleanElections;
import io.groundwork.controller.component.kafka.partitions.UncleanRestarts;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The brokers with full disks. Members start with the files that they have, and only if their data
 * is intact.
 */
public record FullDisks(RunControl run, PlanContext hosts, Brokers brokers, List<FullBroker> full) {
  /** The policy of a topic that is deleted. */
  public static final RetentionPolicy KEEP_NOTHING =
      new RetentionPolicy(RetentionPolicy.UNLIMITED, 0, "delete");

  /** Empty if no broker that the run may change has a full disk. */
  public static Optional<FullDisks> of(RunControl run, PlanContext hosts) {
    return Brokers.of(hosts)
        .filter(brokers -> run.selectedComponents().contains(Broker.NAME))
        .map(brokers ->
            new FullDisks(
                run,
                hosts,
                brokers,
                startable(run, hosts, brokers)
                    .map(FullBroker::of)
                    .filter(each -> !each.directories().isEmpty())
                    .toList()))
        .filter(disks -> !disks.full.isEmpty());
  }

  private static Stream<Broker> startable(RunControl run, PlanContext hosts, Brokers brokers) {
    return brokers.reachable().stream()
        .filter(each -> run.changeableHosts().contains(each.name()) && !each.process().isForeign())
        .filter(each -> BrokerData.of(each).state() == BrokerData.State.INTACT)
        .filter(each -> !new VoterLogs(hosts, run.nodeQueries()).areLost(each.host(), Broker.UNIT));
  }

  /** Returns the hosts, for messages. */
  public String names() {
    return Format.shortList(full.stream().map(FullBroker::host).toList());
  }

  /**
   * Plans the restarts.
   *
   * @param policies what each broker is sure to lose before it starts
   */
  public FullBrokerRestarts restarts(
      Function<FullBroker, Map<String, RetentionPolicy>> policies, Set<String> deletedTopics)
      throws UnreadableException {

    Set<Integer> returning = new HashSet<>();
    for (FullBroker each : full) {
      if (!each.expiredBytes(policies.apply(each), run.nodeQueries()).isEmpty()) {
        returning.add(each.id());
      }
    }
    return restarts(unclean(deletedTopics), returning, deletedTopics);
  }

  private FullBrokerRestarts restarts(
      UncleanRestarts unclean, Set<Integer> returning, Set<String> deletedTopics) {
    unclean.review();
    ServedPartitions served = ServedPartitions.read(this, returning, deletedTopics);
    served.warning().ifPresent(run::report);
    return new FullBrokerRestarts(this, served, unclean);
  }

  /**
   * Plans the restarts if all these brokers get room.
   *
   * @param withOthers whether {@link #startOthers} comes first
   */
  FullBrokerRestarts restartsOfAll(boolean withOthers) {
    List<Broker> own = full.stream().map(FullBroker::broker).toList();
    return restarts(
        withOthers
            ? unclean(Set.of())
            : new UncleanRestarts(run, new UncleanElections(hosts, brokers), own, Set.of()),
        own.stream().map(Broker::id).collect(Collectors.toSet()),
        Set.of());
  }

  Optional<FullDisks> only(Predicate<FullBroker> isWanted) {
    return Optional.of(new FullDisks(run, hosts, brokers, full.stream().filter(isWanted).toList()))
        .filter(disks -> !disks.full.isEmpty());
  }

  private UncleanRestarts unclean(Set<String> deletedTopics) {
    List<Broker> starting =
        startable(run, hosts, brokers)
            .filter(each ->
                !each.process().isListening() || !FullBroker.of(each).directories().isEmpty())
            .toList();
    return new UncleanRestarts(run, new UncleanElections(hosts, brokers), starting, deletedTopics);
  }

  /**
   * Checks whether brokers with room can say who uses the partitions of a topic that have a leader.
   */
  public boolean canShowClients(String topic) {
    if (brokers.reachable().stream()
        .map(FullBroker::of)
        .noneMatch(FullBroker::servesFromOtherDisks)) {
      return false;
    }
    try {
      var _ = ClusterTopics.reader(brokers, run.nodeQueries()).measureOnline(List.of(topic));
      return true;
    } catch (IOException e) {
      // Only several full disks explain that: the quorum may have stopped with them.
      return full.size() == 1 && brokers.all().size() > 1;
    }
  }

  /** Returns the bytes that these policies would delete from all full disks, by topic. */
  public Map<String, Long> expiredBytes(Function<FullBroker, Map<String, RetentionPolicy>> policies)
      throws UnreadableException {
    Map<String, Long> all = new TreeMap<>();
    for (FullBroker each : full) {
      each.expiredBytes(policies.apply(each), run.nodeQueries())
          .forEach((topic, bytes) -> all.merge(topic, bytes, Long::sum));
    }
    return all;
  }

  /** Checks whether brokers with room serve all partitions of these topics. */
  public boolean areServed(Collection<String> topics) {
    return brokers.reachable().stream()
            .anyMatch(
                each -> each.process().isListening() && FullBroker.of(each).directories().isEmpty())
        && new TopicsMeasurable(brokers, List.copyOf(topics), List.copyOf(topics))
                .check(run.nodeQueries())
            instanceof Verdict.Pass;
  }

  /**
   * Returns the release of one more file of each reserve, by host; none for one that is used up.
   */
  Map<String, List<Resource>> releases() {
    Map<String, List<Resource>> releases = new TreeMap<>();
    for (FullBroker each : full) {
      for (int kept = DiskReserve.FILES - 1;
          kept >= 0 && !releases.containsKey(each.host());
          kept--) {
        Map<String, List<Resource>> release =
            Map.of(each.host(), List.of(new DiskReserve.Released(each.directories(), kept)));
        if (plan(release).hasDrift()) {
          releases.putAll(release);
        }
      }
    }
    return releases;
  }

  /** Uses a part of the reserve, and starts the stopped members that the full brokers may need. */
  public void startOthers(Set<String> deletedTopics) {
    apply(releases());
    Map<String, List<Resource>> starts = new TreeMap<>();
    for (String quorum : List.of(ZooKeeper.NAME, Controllers.NAME)) {
      String unit = quorum + ".service";
      MetadataStage stage = brokers.stage();
      if (quorum.equals(ZooKeeper.NAME) ? stage.usesZooKeeper() : stage.hasControllers()) {
        hosts.hostsWith(quorum).stream()
            .filter(host ->
                run.changeableHosts().contains(host.name())
                    && run.selectedComponents().contains(quorum)
                    && !hosts.isAway(host, quorum))
            .filter(host ->
                new InstalledMachine(hosts.facts(host)).hasStarted(unit)
                    && hosts.facts(host).pendingTakeover(unit) == null
                    && !HostData.of(hosts.facts(host)).isGuardClosed(unit))
            .filter(host -> hasItsLogs(host, unit))
            .forEach(host ->
                starts
                    .computeIfAbsent(host.name(), name -> new ArrayList<>())
                    .add(new Service.ServiceRestarted(unit, 0)));
      }
    }
    apply(starts);
    unclean(deletedTopics).reviewAfterQuorum();
    apply(
        startable(run, hosts, brokers)
            .filter(each -> FullBroker.of(each).directories().isEmpty())
            .collect(
                Collectors.toMap(
                    Broker::name, each -> List.of(new Service.ServiceRestarted(Broker.UNIT, 0)))));
  }

  private boolean hasItsLogs(Host host, String unit) {
    boolean areLost = new VoterLogs(hosts, run.nodeQueries()).areLost(host, unit);
    if (areLost) {
      run.note(
          host.name(),
          "",
          unit + " may lack a log, and stays down; 'groundwork start' says what it needs");
    }
    return !areLost;
  }

  private RunControl.PlannedPhases plan(Map<String, List<Resource>> work) {
    return run.plan(hosts, List.of(new Phase(Broker.NAME, "Free space", work)));
  }

  void apply(Map<String, List<Resource>> work) {
    if (!work.isEmpty()) {
      plan(work).apply();
    }
  }
}
