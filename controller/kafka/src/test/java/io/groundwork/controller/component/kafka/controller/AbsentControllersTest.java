package io.groundwork.controller.component.kafka.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.fixture.FakeQuorum;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import org.junit.jupiter.api.Test;

class AbsentControllersTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4().unreachable("node3");
  private final FakeQuorum quorum = FakeQuorum.of(3000, 3001, 3002).active(-1).silent("10.77.0.13");

  private Verdict check() {
    return new ActiveController(Controllers.of(cluster.planContext()).orElseThrow()).check(quorum);
  }

  @Test
  void aDeadMachineIsNamedBeforeTheClusterIsAsked() {
    assertThat(cluster.preflight("kafka-controller"))
        .extracting(Finding::seen)
        .contains("the machine of controller 3002 cannot be reached");
  }

  @Test
  void anElectionIsAwaitedWhileAMajorityIsLeft() {
    assertThat(check()).isInstanceOf(Verdict.NotYet.class);
    assertThat(check().why()).startsWith("no answer from the machine of controller 3002 (node3)");
  }

  @Test
  void noElectionIsAwaitedWithoutAMajority() {
    cluster.unreachable("node2");
    assertThat(check()).as("only SSH fails on node2").isInstanceOf(Verdict.NotYet.class);

    quorum.silent("10.77.0.12");
    assertThat(check()).isInstanceOf(Verdict.Never.class);
    assertThat(check().why()).contains("1 of 3 controllers cannot elect an active one");
  }
}
