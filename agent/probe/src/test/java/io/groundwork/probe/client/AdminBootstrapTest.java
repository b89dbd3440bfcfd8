package io.groundwork.probe.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.PortResults.Outcome;
import io.groundwork.agent.query.PortResults.Result;
import org.junit.jupiter.api.Test;

class AdminBootstrapTest {
  private static String kept(Outcome... outcomes) {
    return AdminBootstrap.withoutHanging(
        "a:1,b:2,[::1]:3",
        targets ->
            targets.stream().map(each -> new Result(outcomes[each.port() - 1], "")).toList());
  }

  @Test
  void aFrozenServerIsLeftOutButNotOneThatMayStart() {
    assertThat(kept(Outcome.SILENT, Outcome.REJECTED, Outcome.ANSWERED)).isEqualTo("b:2,[::1]:3");
  }

  @Test
  void allStayIfNoneAnswers() {
    assertThat(kept(Outcome.SILENT, Outcome.REJECTED, Outcome.DROPPED))
        .isEqualTo("a:1,b:2,[::1]:3");
  }
}
