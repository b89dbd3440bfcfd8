package io.groundwork.controller.component.kafka.partitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.fixture.FakeZnodes;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Broker 2 on node2 has lost one of its disks. */
class OfflineDirectoriesTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
  private final FakeZnodes znodes = new FakeZnodes();
  private final NodeQueries nodes =
      (host, query) ->
          query instanceof NodeQuery.Connect ? new Answer.Text("") : znodes.answer(query);

  @BeforeEach
  void setUp() {
    List.of(0, 1, 2).forEach(id -> znodes.put("/kafka/brokers/ids/" + id, "{}"));
    znodes.put("/kafka/controller", "{\"brokerid\":0}");
    znodes.put("/kafka/brokers/topics/t", "{\"partitions\":{\"0\":[0,1,2]}}");
    znodes.put("/kafka/brokers/topics/t/partitions/0/state", "{\"isr\":[0,1]}");
    znodes.offline(2, "/data/2");
    cluster.hosts().forEach(host -> cluster.facts(host).listener(9092, "kafka.service"));
  }

  private Brokers brokers() {
    return Brokers.of(cluster.planContext()).orElseThrow();
  }

  @Test
  void theDirectoryIsNamedWithItsHost() {
    Findings findings = new Findings();
    new OfflineDirectories(brokers()).check(nodes, findings);

    assertThat(findings.all())
        .filteredOn(finding -> finding.level() == Level.ERROR)
        .extracting(Finding::seen)
        .containsExactly("node2: /data/2 is offline");
  }

  @Test
  void aChangeOfTopicsIsWarnedWithTheRestartUnlessTheDirectoryIsDropped() {
    Findings findings = new Findings();
    new OfflineDirectories(brokers()).warn(nodes, findings);
    assertThat(findings.all()).isEmpty();

    cluster.set("/components/kafka/log_dirs", "[/data/1, /data/2]");
    new OfflineDirectories(brokers()).warn(nodes, findings);

    assertThat(findings.all())
        .singleElement()
        .asString()
        .contains("WARNING", "node2: /data/2 is offline", "restart --only kafka --limit node2");
  }

  @Test
  void gatesDoNotWaitForItsReplicas() {
    for (Gate gate :
        List.of(new PartitionsInSync(brokers()), new BrokersCanStop(brokers(), Set.of(0)))) {
      assertThat(gate.check(nodes))
          .isInstanceOf(Verdict.Never.class)
          .extracting(Verdict::why)
          .asString()
          .startsWith("node2: /data/2 is offline");
    }
  }

  @Test
  void theBrokerItselfMayRestart() {
    assertThat(new BrokersCanStop(brokers(), Set.of(2)).check(nodes))
        .isInstanceOf(Verdict.Pass.class);
  }
}
