package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.MigrationQuery.State;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PartitionCounter;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Installs a migration whose last broker does not return to the ISR at once. */
class MigrationTakeoverTest {
  private static final List<Integer> ALL = List.of(0, 1, 2);

  private final DamagedCluster cluster = DamagedCluster.installed(DamagedCluster.Mode.ZOOKEEPER, 3);
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private volatile boolean isHeld;
  private volatile boolean isLeaderStuck;

  @BeforeEach
  void listControllers() {
    RecoverBetweenStagesTest.listControllers(cluster);
    for (SimulatedHost host : cluster.kafka.hosts) {
      host.files.merge(
          SimulatedHost.LOGS + "/meta.properties",
          "\ncluster.id=" + SimulatedCopies.CLUSTER_ID,
          String::concat);
      host.files.put(ServiceUnit.enabledLink(Controllers.UNIT), "");
      host.answers = query -> answer(host, query);
      host.onApplied =
          resource -> {
            if (resource instanceof File file && file.path().equals(Broker.PROPERTIES)) {
              host.files.put(ServiceUnit.record(Broker.UNIT) + file.path(), file.content());
            } else if (resource instanceof Service service
                && service.unit().equals(Controllers.UNIT)) {
              host.files.put("/var/lib/kafka-controller" + SimulatedCopies.METADATA_LOG, "");
            }
          };
    }
  }

  @Test
  void theCopyIsHeldFromBeforeTheFirstRestartUntilAfterTheLast() {
    cluster.expect(0, "install");

    assertThat(requests).startsWith("hold after 0", "release after 3", "message after 3");
  }

  @Test
  void aLaggingReplicaPostponesTheCopyAndTheNextInstallGoesOnAfterARestartByHand() {
    isLeaderStuck = true;
    assertThat(cluster.expect(3, "install").problems()).contains("not in full ISR");
    assertThat(requests).containsExactly("hold after 0");

    // The hold ends with its run.
    isHeld = false;
    assertThat(cluster.expect(3, "install").problems()).contains("not in full ISR");
    cluster.host("node1").stop(Broker.UNIT);
    cluster.host("node1").boot();
    isLeaderStuck = false;

    cluster.expect(0, "install");
    assertThat(brokersWith("process.roles=broker")).isEqualTo(3);
    assertThat(requests).filteredOn(each -> each.startsWith("hold")).hasSize(1);
  }

  private long brokersWith(String setting) {
    synchronized (cluster.kafka) {
      return cluster.kafka.hosts.stream()
          .filter(host -> host.files.get(Broker.PROPERTIES).contains(setting))
          .count();
    }
  }

  private Answer answer(SimulatedHost host, NodeQuery<?> query) {
    long restarted = brokersWith("controller.listener.names");
    boolean isCopied = restarted == 3 && !isHeld;
    if (query instanceof MigrationQuery.HoldCopy || query instanceof MigrationQuery.ReleaseCopy) {
      isHeld = query instanceof MigrationQuery.HoldCopy;
      requests.add((isHeld ? "hold" : "release") + " after " + restarted);
    } else if (query instanceof KafkaQuery.RoundTrip && restarted > 0) {
      requests.add("message after " + restarted);
    } else if (query instanceof MigrationQuery.Log) {
      return new MigrationAnswer.LogState(isCopied ? State.COPIED : State.WAITING, -1);
    } else if (query instanceof MigrationQuery.Znodes) {
      return new MigrationAnswer.ZooKeeperProgress(isCopied ? 100L : null, "");
    } else if (query instanceof MigrationQuery.ListNames) {
      return new MigrationAnswer.Names(List.of(), 0, List.of(), List.of());
    } else if (query instanceof MigrationQuery.Contents) {
      return new MigrationAnswer.Contents(Map.of());
    } else if (query instanceof KafkaQuery.Partitions count && isLeaderStuck && restarted == 3) {
      PartitionCounter counter = new PartitionCounter(count, ALL);
      counter.add(2, List.of(new Answer.PartitionReplicas("orders", 0, ALL, List.of(0, 1))));
      return new Answer.Partitions(ALL, 0, ALL, counter.counts());
    }
    return cluster.kafka.answer(host, query);
  }
}
