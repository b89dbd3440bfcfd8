package io.groundwork.controller.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.history.RunLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A playbook has a command, and after it a service that runs and one that waits for a timer. */
class ActiveUnitsTest {
  private static final String PLAYBOOK =
      """
      plays:
        - play: Own
          resources:
            - command: {run: [touch, /opt/own], creates: /opt/own}
            - unit: {name: own.service, content: "[Service]"}
            - unit: {name: nightly.service, content: "[Service]", start: false}
      """;

  private final PlanContextBuilder cluster =
      PlanContextBuilder.of("{cluster: lab, hosts: {node1: {address: 10.77.0.11}}}");
  private final Path folder;

  ActiveUnitsTest(@TempDir Path folder) throws IOException {
    this.folder = folder;
    Path playbook = Files.writeString(folder.resolve("own.yaml"), PLAYBOOK);
    cluster.set("/components/playbook/files", "['" + playbook + "']");
  }

  private RunScenario status(String state) {
    RunScenario scenario = new RunScenario(cluster);
    scenario.nodes.get("node1").answers =
        query ->
            query instanceof NodeQuery.UnitWork
                ? new HostAnswer.UnitActivity(true, state, state, 0, null, null, "")
                : new Answer.Numeric(0);
    scenario.run(new StatusOperation(false, new RunLogs(folder)));
    return scenario;
  }

  @Test
  void statusNamesTheServiceUntilItRuns() {
    RunScenario failed = status("failed");
    assertThat(failed.exit()).isEqualTo(3);
    assertThat(failed.events.toString())
        .contains("own.service is not active; its state is failed")
        .doesNotContain("nightly");

    assertThat(status("active").exit()).isZero();
  }

  @Test
  void logsReadsTheJournalOfAServiceThatFollowsACommand() {
    assertThat(
            PlanContextBuilder.component("playbook")
                .loggedUnits(cluster.planContext(), cluster.host("node1")))
        .containsExactly("own.service");
  }
}
