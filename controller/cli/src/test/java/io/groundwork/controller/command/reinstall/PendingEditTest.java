package io.groundwork.controller.command.reinstall;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.report.Event;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PendingEditTest extends ReinstallScenario {

  @Test
  void aHostRejoinsWithoutWaitingForAnEditThatOnlyInstallApplies() {
    Phase prepare = broker.phases.get(0);
    broker.phases.add(
        new Phase("broker", "Accounts", Map.of("c", prepare.resourcesByHost().get("c")))
            .withGates(List.of(new AwaitedEdit(new Verdict.Never("not applied")))));
    scenario.limit = List.of("b");

    assertThat(reinstall()).as(this::output).isZero();
    assertThat(scenario.events(Event.GateChecked.class).toString()).contains("left to install");
  }

  private record AwaitedEdit(Verdict verdict) implements Gate {
    @Override
    public String name() {
      return "edit";
    }

    @Override
    public String component() {
      return "broker";
    }

    @Override
    public Duration timeout() {
      return Duration.ZERO;
    }

    @Override
    public Gate withoutChanges() {
      return new AwaitedEdit(new Verdict.Pass("left to install"));
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return verdict;
    }
  }
}
