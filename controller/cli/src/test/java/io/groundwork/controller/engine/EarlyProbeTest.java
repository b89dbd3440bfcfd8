package io.groundwork.controller.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaVoter;
import io.groundwork.controller.command.InstallCommand;
import org.junit.jupiter.api.Test;

/** Covers the upload of the probe to hosts whose changes need it. */
class EarlyProbeTest {
  private static final File FILE = RunScenario.file("/first");
  private static final KafkaVoter VOTER =
      new KafkaVoter(1, "CONTROLLER", "a:9093", "/data", "a:9093", "/voter");
  private final RunScenario scenario = new RunScenario();

  @Test
  void theProbeStartsBeforeTheFirstChangeOnlyWhereAChangeNeedsIt() {
    scenario.host("a", "keeper").differs(VOTER, "directory id");
    scenario.host("b", "keeper");
    FakeComponent keeper = scenario.component("keeper", "keepers");
    scenario.phase(keeper, "Configure", FILE);
    scenario.phase(keeper, "Join", VOTER);
    scenario.differs("keeper", FILE, "content");

    scenario.run(new InstallCommand());

    assertThat(scenario.exit()).isZero();
    assertThat(scenario.journal.lines())
        .containsSubsequence("a start probe", "a apply " + FILE.id())
        .doesNotContain("b start probe");
  }
}
