package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.GroupRestartPolicy;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.LogDirectoryChange;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import io.groundwork.controller.component.kafka.cluster.MinInsyncReplicas;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.logins.ProviderAnswers;
import io.groundwork.controller.component.kafka.partitions.BrokersCanStop;
import io.groundwork.controller.component.kafka.partitions.PartitionStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lets brokers of one rack restart together. The rack only proposes them: topics that are older
 * than the racks, or were placed by hand, may have several replicas in one rack.
 *
 * <p>Brokers go together if each partition with two or more replicas on them keeps its
 * min.insync.replicas on other brokers. That also holds for topics that the inventory accepts as
 * unprotected, so a group never interrupts more than its brokers would one by one.
 */
record RackRestart(Brokers brokers, PlanContext planContext) implements GroupRestartPolicy {

  @Override
  public String groupOf(String host) {
    return "rack " + brokers.brokerOn(host).settings().rackOrProperty();
  }

  @Override
  public @Nullable String obstacle(Set<String> hosts, NodeQueries nodeQueries) {
    if (isMigrating()) {
      return "brokers go one at a time during the migration from ZooKeeper";
    }
    for (String host : hosts) {
      if (hosts.size() > 1 && brokers.brokerOn(host).settings().combined()) {
        return host + " is a controller, too";
      }
      LogDirectoryChange change = brokers.brokerOn(host).logDirectories();
      if (change.lacksData() || !change.dropped().isEmpty()) {
        return host + " starts without the data of a log directory";
      }
    }
    try {
      return obstacleInCluster(brokers.ids(hosts), nodeQueries);
    } catch (UnreadableException e) {
      return "the replicas cannot be read: " + e.why();
    }
  }

  @Override
  public List<Gate> stopGates(Set<String> hosts) {
    List<Gate> gates = new ArrayList<>();
    for (String host : new TreeSet<>(hosts)) {
      gates.addAll(ProviderAnswers.before(planContext, brokers.brokerOn(host)));
    }
    gates.add(new BrokersCanStop(brokers, brokers.ids(hosts)));
    return gates;
  }

  private boolean isMigrating() {
    return brokers.involvesControllers()
        && brokers.all().stream()
            .flatMap(broker -> Stream.of(brokers.stage(), broker.process().stage()))
            .anyMatch(stage -> stage != null && stage.usesZooKeeper());
  }

  private @Nullable String obstacleInCluster(Set<Integer> ids, NodeQueries nodeQueries)
      throws UnreadableException {
    MinInsyncReplicas minimums = MinInsyncReplicas.read(brokers, nodeQueries);
    PartitionStatus state =
        PartitionStatus.readWithMinimums(
            brokers, new BrokerSet(List.copyOf(ids), false), nodeQueries);
    if (ids.containsAll(state.counted().registeredBrokers())) {
      return "no other broker would serve";
    }
    int controller = state.counted().controller();
    // The others need it to hand over their partitions while they stop.
    if (brokers.metadataStore() instanceof MetadataStore.InZooKeeper && ids.contains(controller)) {
      return "broker " + controller + " is the active controller";
    }
    Predicate<PartitionHealth> falls =
        health ->
            health.replicas() - health.remainingReplicas() > 1
                && health.remainingInSync() < minimums.of(health);
    return state.count(falls) == 0
        ? null
        : "partitions would fall below min.insync.replicas: "
            + state.examples(
                falls, partition -> partition + " is on brokers " + partition.replicas())
            + ". 'groundwork rebalance' spreads replicas over the racks";
  }
}
