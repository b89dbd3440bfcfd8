package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.fixture.FakeZnodes;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks when members of a cluster may be stopped. Brokers 0, 2, 1 are on node1, node2, node3. */
class StopGatesTest {
  private final FakeZnodes znodes = new FakeZnodes();
  private final Map<String, String> modes = new HashMap<>();
  private final Set<String> refusing = new HashSet<>();
  private boolean configReadable = true;
  private boolean partitionsReadable = true;
  private PlanContextBuilder cluster = PlanContextBuilder.threeNodes().brokersHaveRun();

  private final NodeQueries nodeQueries =
      (host, query) -> {
        if (query instanceof NodeQuery.ZkTree tree
            && tree.roots().contains("/kafka/config/brokers")
            && !configReadable) {
          return new Answer.Failure("no answer in time", false);
        }
        if (query instanceof KafkaQuery.Partitions && !partitionsReadable) {
          return new Answer.Failure("only 7 znodes were read within 30000 ms", false);
        }
        Answer ofZooKeeper = znodes.answer(query);
        if (ofZooKeeper != null) {
          return ofZooKeeper;
        }
        if (query instanceof NodeQuery.Connect to) {
          return refusing.contains(to.host())
              ? new Answer.Failure("connection refused", false)
              : new Answer.Text("");
        }
        String mode = modes.get(host);
        return mode == null
            ? new Answer.Failure("connection refused", false)
            : new Answer.Text("Zxid: 0x1\nMode: " + mode + "\n");
      };

  @Test
  void aBrokerCanStopWhenEveryPartitionKeepsItsMinimum() {
    setUpHealthyCluster();
    partition("t", "[0,1,2]", "[0,1,2]");
    config("topics/t", "2");
    assertThat(kafka("node1")).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void aBrokerWaitsWhileAnotherReplicaIsOutOfSync() {
    setUpHealthyCluster();
    partition("t", "[0,1,2]", "[0,1,2]");
    partition("u", "[1,2]", "[1]");
    assertThat(kafka("node1"))
        .isEqualTo(new Verdict.NotYet("partitions not in full ISR: 1 (u-0 has [1] of [1, 2])"));
  }

  @Test
  void aBrokerThatIsItselfOutOfSyncCanStop() {
    setUpHealthyCluster();
    partition("t", "[0,1,2]", "[1,2]");
    assertThat(kafka("node1")).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void anUnregisteredBrokerCanStopWhileOthersAreOutOfSync() {
    setUpHealthyCluster();
    znodes.remove("/kafka/brokers/ids/0");
    partition("t", "[0,1,2]", "[0]");
    partition("u", "[1,2]", "[1]");
    assertThat(kafka("node1")).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void aTopicWithoutASpareReplicaPreventsTheStop() {
    setUpHealthyCluster();
    partition("t", "[0,1]", "[0,1]");
    config("topics/t", "2");
    Verdict verdict = kafka("node1");
    assertThat(verdict).isInstanceOf(Verdict.Never.class);
    assertThat(((Verdict.Never) verdict).why()).contains("t", "components.kafka.unprotected: [t]");
    assertThat(kafka("node2")).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void aMissingBrokerDoesNotPreventTheStopOfOneThatIsNotNeededToo() {
    setUpHealthyCluster();
    cluster.unreachable("node3");
    znodes.remove("/kafka/brokers/ids/1");
    znodes.put("/kafka/controller", "{\"version\":2,\"brokerid\":2,\"timestamp\":\"1\"}");
    partition("t", "[0,1,2]", "[0,2]");
    config("topics/t", "1");
    assertThat(kafka("node1")).isInstanceOf(Verdict.Pass.class);

    config("topics/t", "2");
    Verdict verdict = kafka("node1");
    assertThat(verdict).isInstanceOf(Verdict.Never.class);
    assertThat(verdict.why()).contains("t", "Bring back the missing brokers first: [1]");
  }

  @Test
  void aServingBrokerOnAnUnreachableMachineCounts() {
    setUpHealthyCluster();
    cluster.unreachable("node3");
    partition("t", "[0,1,2]", "[0,1,2]");
    config("topics/t", "2");
    assertThat(kafka("node1")).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void anUnprotectedTopicDoesNotPreventTheStop() {
    setUpHealthyCluster();
    partition("t", "[0]", "[0]");
    cluster.set("/components/kafka/unprotected", "[t]");
    Verdict verdict = kafka("node1");
    assertThat(verdict).isInstanceOf(Verdict.Pass.class);
    assertThat(((Verdict.Pass) verdict).proof()).contains("temporarily offline, as accepted: t");
  }

  @Test
  void aNewMinimumInTheInventoryAppliesAtOnce() {
    setUpHealthyCluster();
    partition("t", "[0,1]", "[0,1]");
    cluster.set("/components/kafka/properties/min.insync.replicas", "2");
    assertThat(kafka("node1")).isInstanceOf(Verdict.Never.class);
  }

  @Test
  void theMinimumOfTheRunningBrokerAppliesUntilItsRestart() {
    setUpHealthyCluster();
    partition("t", "[0,1]", "[0,1]");
    cluster
        .facts("node2")
        .file(
            "/var/lib/groundwork/started/kafka.service/etc/systemd/system/kafka.service",
            "ExecStart=java -Dgroundwork.min.insync.replicas=2 -cp /opt/kafka/3.9.1/libs/*"
                + " kafka.Kafka");
    assertThat(kafka("node1")).isInstanceOf(Verdict.Never.class);
  }

  @Test
  void aBrokerWaitsWhileThePartitionsCannotBeRead() {
    setUpHealthyCluster();
    partition("t", "[0,1]", "[0,1]");
    partitionsReadable = false;
    assertThat(kafka("node1"))
        .isEqualTo(new Verdict.NotYet("only 7 znodes were read within 30000 ms"));
  }

  @Test
  void theFirstOfManyTopicsAreNamedAndTheRestIsCounted() {
    setUpHealthyCluster();
    for (int i = 0; i < 3000; i++) {
      partition("t" + (10_000 + i), "[0,1]", "[0,1]");
    }
    cluster.set("/components/kafka/properties/min.insync.replicas", "2");
    Verdict.Never verdict = (Verdict.Never) kafka("node1");
    assertThat(verdict.why())
        .contains("t10000, t10001, t10002 ... (about 3000)", "t10049 ...] (about 3000 topics; ")
        .contains("--describe --at-min-isr-partitions")
        .doesNotContain("t10050")
        .hasSizeLessThan(1000);
  }

  @Test
  void aBrokerWaitsWhileTheMinimumCannotBeRead() {
    setUpHealthyCluster();
    partition("t", "[0,1]", "[0,1]");
    config("topics/t", "2");
    configReadable = false;
    assertThat(kafka("node1"))
        .isEqualTo(
            new Verdict.NotYet(
                "min.insync.replicas of the brokers cannot be read: no answer in time"));
  }

  @Test
  void aBrokerWaitsForAController() {
    setUpHealthyCluster();
    partition("t", "[0,1,2]", "[0,1,2]");
    znodes.remove("/kafka/controller");
    assertThat(kafka("node1")).isInstanceOf(Verdict.NotYet.class);
  }

  @Test
  void aBrokerWaitsForARegisteredBrokerThatRefusesConnections() {
    setUpHealthyCluster();
    partition("t", "[0,1,2]", "[0,1,2]");
    refusing.add("10.77.0.13");
    assertThat(kafka("node1"))
        .isEqualTo(new Verdict.NotYet("broker 1 on node3: connection refused"));
  }

  @Test
  void twoBrokersCanStopOnlyWhenTheOthersHoldTheMinimum() {
    setUpHealthyCluster();
    partition("t", "[0,1,2]", "[0,1,2]");
    assertThat(kafka("node1", "node2")).isInstanceOf(Verdict.Pass.class);
    config("topics/t", "2");
    assertThat(kafka("node1", "node2")).isInstanceOf(Verdict.Never.class);
  }

  @Test
  void aMemberCanStopWhileTheOthersAreAMajority() {
    modes.putAll(Map.of("node1", "follower", "node2", "leader", "node3", "follower"));
    assertThat(zookeeper("node1")).isInstanceOf(Verdict.Pass.class);
    assertThat(zookeeper("node1", "node3")).isInstanceOf(Verdict.Never.class);
  }

  @Test
  void aMemberWaitsWhileAnotherIsDown() {
    modes.putAll(Map.of("node1", "follower", "node2", "leader"));
    assertThat(zookeeper("node1")).isInstanceOf(Verdict.NotYet.class);
    assertThat(zookeeper("node3")).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void aMemberWaitsWhileThereIsNoLeader() {
    modes.putAll(Map.of("node1", "follower", "node2", "follower", "node3", "follower"));
    assertThat(zookeeper("node1")).isInstanceOf(Verdict.NotYet.class);
  }

  @Test
  void aSingleMemberCanStopWhereTheInventoryAcceptsIt() {
    cluster = PlanContextBuilder.nodes(1);
    modes.put("node1", "standalone");
    assertThat(zookeeper("node1")).isInstanceOf(Verdict.Never.class);
    cluster.set("/components/zookeeper/unprotected", "[node1]");
    assertThat(zookeeper("node1")).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void onlyTheLastBrokersCountAsGoneWithoutAnAnswer() {
    setUpHealthyCluster();
    ClusteredComponent kafka = (ClusteredComponent) PlanContextBuilder.component("kafka");
    Gate all = kafka.stoppedGates(cluster.planContext(), Set.copyOf(cluster.hosts())).get(0);
    Gate one = kafka.stoppedGates(cluster.planContext(), Set.of("node1")).get(0);
    NodeQueries silent = (host, query) -> new Answer.Failure("no answer in time", false);

    assertThat(all.check(nodeQueries)).isInstanceOf(Verdict.NotYet.class);
    assertThat(one.check(silent)).isInstanceOf(Verdict.NotYet.class);
    assertThat(all.check(silent)).isInstanceOf(Verdict.Pass.class);
  }

  private void setUpHealthyCluster() {
    for (int id = 0; id < 3; id++) {
      znodes.put("/kafka/brokers/ids/" + id, "{\"endpoints\":[\"PLAINTEXT://x:9092\"]}");
    }
    znodes.put("/kafka/controller", "{\"brokerid\":1}");
  }

  private void partition(String topic, String replicas, String inSync) {
    znodes.put("/kafka/brokers/topics/" + topic, "{\"partitions\":{\"0\":" + replicas + "}}");
    znodes.put(
        "/kafka/brokers/topics/" + topic + "/partitions/0/state", "{\"isr\":" + inSync + "}");
  }

  private void config(String of, String minimum) {
    znodes.put(
        "/kafka/config/" + of,
        "{\"version\":1,\"config\":{\"min.insync.replicas\":\"" + minimum + "\"}}");
  }

  private Verdict kafka(String... hosts) {
    return check("kafka", hosts);
  }

  private Verdict zookeeper(String... hosts) {
    return check("zookeeper", hosts);
  }

  private Verdict check(String component, String... hosts) {
    List<Gate> gates =
        ((ClusteredComponent) PlanContextBuilder.component(component))
            .stopGates(cluster.planContext(), Set.of(hosts));
    assertThat(gates).hasSize(1);
    return gates.get(0).check(nodeQueries);
  }
}
