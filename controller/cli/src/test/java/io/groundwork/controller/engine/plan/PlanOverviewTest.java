package io.groundwork.controller.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.ProgramLinks;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.report.ComponentChange;
import io.groundwork.controller.report.ResultEvent.PlannedChanges;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PlanOverviewTest {
  private final RunScenario scenario = new RunScenario();

  @Test
  void theVersionOfAToolIsNotThatOfItsComponent() {
    scenario.host("a", "kubeadm");
    FakeComponent kubeadm = scenario.component("kubeadm", null);
    for (String home : List.of("/opt/kubeadm/1.34.3", "/opt/helm/4.2.0")) {
      Archive archive = RunScenario.archive(home);
      scenario.phase(kubeadm, home, archive, new ProgramLinks(home, home + "-links", List.of()));
      scenario.differs("kubeadm", archive, "present");
    }
    scenario.run(new PlanCommand());

    assertThat(scenario.events(PlannedChanges.class))
        .flatExtracting(PlannedChanges::components)
        .extracting(ComponentChange::text)
        .containsExactly("kubeadm 1.34.3, new on a");
  }
}
