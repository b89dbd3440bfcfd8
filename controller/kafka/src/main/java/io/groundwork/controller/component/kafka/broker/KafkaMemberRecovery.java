package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.PartitionLayout;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.MemberRecovery.DataLoss;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerId;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import io.groundwork.controller.component.kafka.cluster.PartitionDirectories;
import io.groundwork.controller.component.kafka.cluster.TopicDefaults;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionAssignments;
import io.groundwork.controller.component.kafka.partitions.PartitionStatus;
import io.groundwork.controller.component.kafka.partitions.TopicList;
import io.groundwork.controller.component.shared.setting.MemberIds;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.component.zookeeper.ZooKeeperListeners;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Checks whether a broker can rejoin after its machine was reinstalled, or be removed. With an
 * empty disk, a broker must not lead a partition before it has copied it, so no partition may count
 * it as in sync when it starts. A partition that no other broker has in sync is lost with the disk.
 *
 * @param others the other brokers, and the ensemble without this host
 */
public record KafkaMemberRecovery(Host host, Brokers others) implements MemberRecovery {
  private static final int LAYOUT_MILLIS = 30_000;
  private static final int SHOWN = 20;

  /**
   * Maximum number of topics that can be accepted as lost by name, limited by the length of a
   * command line.
   */
  private static final int GIVEN_UP = 2000;

  public static KafkaMemberRecovery of(Inventory all, PlanContext rest, Host host) {
    Inventory inventory = rest.inventory();
    List<Host> hosts = inventory.with(Broker.NAME);
    List<Broker> others = new ArrayList<>();
    KafkaListeners listeners = KafkaListeners.of(rest);
    for (Host other : hosts) {
      Integer id = BrokerId.of(other, rest.facts(other)).id();
      if (id != null) {
        others.add(Broker.of(other, id, rest.facts(other), listeners));
      }
    }
    others.sort(Comparator.comparingInt(Broker::id));
    List<Host> askers = hosts.isEmpty() ? inventory.with(ZooKeeper.NAME) : hosts;
    // If the only ensemble is on this machine, it may serve although the broker's disk is gone.
    Inventory asked = inventory.with(ZooKeeper.NAME).isEmpty() ? all : inventory;
    return new KafkaMemberRecovery(
        host,
        new Brokers(
            List.copyOf(others),
            Broker.settings(host).stage(),
            store(asked, Broker.settings(host), ZooKeeperListeners.of(rest)),
            askers.isEmpty() ? host.name() : Brokers.queryHost(askers),
            BrokerSet.NONE,
            TopicDefaults.of(hosts, rest.facts())));
  }

  private static MetadataStore store(
      Inventory asked, KafkaSettings settings, ZooKeeperListeners listeners) {
    String connect = String.join(",", ZooKeeper.endpoints(asked.with(ZooKeeper.NAME), listeners));
    return settings.stage().hasZooKeeperBrokers()
        ? new MetadataStore.InZooKeeper(connect, settings.zookeeperPath())
        : new MetadataStore.InControllers();
  }

  /** Returns the broker's id; while it is unknown, every id that no other broker has. */
  BrokerSet ownIds() {
    Integer id = Broker.settings(host).id();
    return id != null
        ? new BrokerSet(List.of(id), false)
        : new BrokerSet(others.all().stream().map(Broker::id).toList(), true);
  }

  @Override
  public String component() {
    return Broker.NAME;
  }

  @Override
  public List<Gate> othersHealthyGates() {
    return List.of(new OtherBrokersInSync(this));
  }

  @Override
  public List<Gate> deregisteredGates() {
    return List.of(new BrokerSessionExpired(this));
  }

  /**
   * Does not require that replicas on other brokers are in sync, because an earlier run may have
   * started to move them.
   */
  @Override
  public List<Gate> removalGates() {
    return List.of(new BrokerSessionExpired(this), new NoSoleReplicas(this));
  }

  @Override
  public OptionalLong bytesToCopy(NodeQueries nodeQueries) {
    KafkaQuery.Layout query =
        new KafkaQuery.Layout(
            others.endpoints(), List.of(), KafkaQuery.Layout.Selection.UNHEALTHY, LAYOUT_MILLIS);
    return nodeQueries
        .ask(others.queryHost(), query)
        .map(Answer.Layout::partitions)
        .mapOrElse(
            all -> OptionalLong.of(all.stream().mapToLong(this::bytesToCopy).sum()),
            OptionalLong.empty());
  }

  private long bytesToCopy(PartitionLayout partition) {
    return partition.replicas().stream()
        .filter(ownIds()::contains)
        .mapToLong(partition::remainingBytes)
        .sum();
  }

  @Override
  public Host withRememberedId(Host host, Facts facts, NodeQueries nodeQueries) {
    BrokerId id = BrokerId.of(host, facts);
    if (id.configured() != null || !id.onDisk().isEmpty()) {
      return host;
    }
    List<Integer> own;
    try {
      own =
          PartitionStatus.read(others, ownIds(), nodeQueries).counted().assignedBrokers().stream()
              .filter(ownIds()::contains)
              .distinct()
              .toList();
    } catch (UnreadableException e) {
      return host; // The preflight checks then ask for the id.
    }
    // With several candidates, some belong to brokers that are not in the inventory.
    return own.size() == 1 ? MemberIds.withId(host, Broker.NAME, own.get(0)) : host;
  }

  @Override
  public List<DataLoss> dataLosses(Facts facts, NodeQueries nodeQueries) {
    List<String> gone = new ArrayList<>(PartitionDirectories.unmarked(host, facts));
    gone.addAll(LogDirectoryChange.of(host, facts).dropped());
    if (gone.isEmpty()) {
      return List.of();
    }
    SortedSet<String> topics;
    try {
      topics = lostTopics(nodeQueries);
    } catch (UnreadableException e) {
      return List.of(untold(gone, e.why()));
    }
    boolean awaits = gone.stream().anyMatch(d -> DataDisks.isNotMountedYet(host, facts, d));
    return topics.isEmpty() ? List.of() : List.of(loss(new TopicList(topics, 0), gone, awaits));
  }

  /**
   * Returns the topics with partitions that only this broker had in sync, and that are missing
   * there. If it had several disks, some may have survived.
   */
  private SortedSet<String> lostTopics(NodeQueries nodeQueries) throws UnreadableException {
    List<PartitionReplicas> alone =
        PartitionAssignments.read(others, ownIds(), nodeQueries).partitions().stream()
            .filter(p -> p.inSync().stream().allMatch(ownIds()::contains))
            .toList();
    SortedSet<String> topics = new TreeSet<>();
    if (!alone.isEmpty()) {
      PartitionDirectories there = PartitionDirectories.query(host, nodeQueries);
      alone.stream().filter(p -> !there.holds(p)).forEach(p -> topics.add(p.topic()));
    }
    return topics;
  }

  @Override
  public Optional<String> soleData(NodeQueries nodeQueries) {
    try {
      TopicList topics =
          PartitionStatus.read(others, ownIds(), nodeQueries)
              .topics(PartitionStatus::hasNoOtherInSyncReplica);
      return topics.isEmpty()
          ? Optional.empty()
          : Optional.of("no other broker has all data of " + topics.examples(SHOWN));
    } catch (UnreadableException e) {
      return Optional.of("cannot determine which data only this broker has: " + e.why());
    }
  }

  private DataLoss untold(List<String> gone, String why) {
    return new DataLoss(
        host.name(),
        "no data in " + String.join(", ", gone) + "; " + why,
        "cannot determine which data only this broker had",
        "Run the command again when ZooKeeper and the machine answer.",
        Set.of());
  }

  /**
   * Describes the lost topics. The setting {@code unprotected} accepts that topics are offline
   * during a restart, not that they are lost; that must be accepted for this rebuild.
   */
  private DataLoss loss(TopicList topics, List<String> gone, boolean awaits) {
    boolean nameable = !topics.isCut(GIVEN_UP);
    return new DataLoss(
        host.name(),
        "no other broker has all data of "
            + (topics.isCut(SHOWN)
                ? topics.examples(SHOWN) + " (" + topics.count() + " topics)"
                : topics.examples(SHOWN))
            + ", and there is no data in "
            + String.join(", ", gone),
        awaits
            ? "the disk for this directory is not mounted: mount it first, so that its data can be"
                + " checked"
            : "the broker would start with empty partitions, out-of-date replicas would be"
                + " truncated to match, and the data of these topics would be lost permanently",
        "Recover the disk if you can. If another broker has an out-of-date replica, you can keep"
            + " most of the data: make that broker the leader first (kafka-leader-election.sh"
            + " --election-type unclean). "
            + (nameable
                ? "To accept the loss, name the topics: --lose " + String.join(",", topics.names())
                : "These are too many topics for --lose ("
                    + GIVEN_UP
                    + " at most): first delete topics that are not needed (kafka-topics.sh"
                    + " --delete)."),
        awaits || !nameable ? Set.of() : topics.names());
  }
}
