package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Takeover;
import io.groundwork.agent.takeover.FormerMember.Stage;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Plans the take-over of one machine with Apache's sample files, which name localhost. */
class SingleMachineTakeoverTest {
  private final PlanContextBuilder cluster =
      PlanContextBuilder.nodes(1)
          .set("/components/kafka/adopted", "true")
          .set("/components/kafka/chroot", "/")
          .set("/components/kafka/properties", "{listeners: 'PLAINTEXT://:9092'}")
          .set("/components/zookeeper/adopted", "true");

  private void runs(String zookeeperLines) {
    String kafka = Broker.settings(cluster.host("node1")).version().toString();
    String zookeeper = ZooKeeper.settings(cluster.host("node1")).version().toString();
    FormerProcessBuilder broker =
        FormerProcessBuilder.kafka(
            kafka, "log.dirs=/var/lib/kafka\nzookeeper.connect=localhost:2181");
    FormerProcessBuilder server =
        FormerProcessBuilder.zookeeper(zookeeper, 1, "dataDir=/var/lib/zookeeper\nclientPort=2181")
            .identity("myid", "")
            .with(zookeeperLines);
    cluster
        .facts("node1")
        .former(Broker.UNIT, Stage.FOUND, broker.build())
        .former(ZooKeeper.UNIT, Stage.FOUND, server.build())
        .listener(9092, Broker.UNIT)
        .listener(2181, ZooKeeper.UNIT);
  }

  private List<String> errors() {
    return Stream.of(Broker.NAME, ZooKeeper.NAME)
        .flatMap(component -> FindingText.problems(cluster.preflight(component)).stream())
        .filter(problem -> problem.startsWith("E"))
        .toList();
  }

  @Test
  void aStandaloneZooKeeperWithoutAnIdAndABrokerWithoutListenersAreNotRefused() {
    runs("");

    assertThat(errors()).isEmpty();
  }

  @Test
  void aTransactionLogAmongTheTextLogsIsTakenOverAsData() {
    String logs = "/var/log/zookeeper";
    cluster.set("/components/zookeeper/properties", "{dataLogDir: " + logs + "}");
    runs("dataLogDir=" + logs);

    assertThat(errors()).isEmpty();
    Takeover takeover = cluster.resource(Takeover.class, ZooKeeper.NAME, "node1");
    assertThat(takeover.target().directories()).contains(logs);
    assertThat(takeover.directories()).doesNotContain(logs);
  }
}
