package io.groundwork.controller.component.kafka.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.takeover.DataPlace;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A run has ended after it stopped a former broker, and before it started Groundwork's. */
class InterruptedTakeoverTest {
  private static final String WANTED = "/var/lib/kafka";

  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  @Test
  void dataThatHaveYetToMoveAreNotLookedForInTheNewDirectory() {
    cluster.facts("node1").file(WANTED + "/meta.properties", "broker.id=0\n");

    assertThat(startGates("/tmp/kafka-logs")).noneMatch(BrokerDataPresent.class::isInstance);
  }

  @Test
  void dataThatAreInNeitherPlaceAreStillAskedFor() {
    assertThat(startGates("/tmp/kafka-logs")).anyMatch(BrokerDataPresent.class::isInstance);
  }

  @Test
  void dataThatStayAreCompared() {
    cluster.facts("node1").file(WANTED + "/meta.properties", "broker.id=0\n");

    assertThat(startGates(WANTED)).anyMatch(BrokerDataPresent.class::isInstance);
  }

  /** The facts show the files of a directory that moves at its new place. */
  private List<Gate> startGates(String former) {
    for (String host : List.of("node1", "node2", "node3")) {
      cluster
          .facts(host)
          .directory("/var/lib/zookeeper/version-2", "currentEpoch", "log.100000001")
          .listener(2181, "zookeeper.service");
    }
    cluster
        .facts("node1")
        .former(
            new FormerMember(
                new TakeoverTarget("kafka.service", TakeoverTarget.Role.BROKER, List.of(WANTED)),
                FormerMember.Stage.BEGUN,
                "3.9.2",
                Map.of("broker.id", "0", "log.dirs", former),
                List.of(new DataPlace("log.dirs", former, WANTED)),
                null));
    return cluster.rollingRestartPolicy("kafka").startGates("node1");
  }
}
