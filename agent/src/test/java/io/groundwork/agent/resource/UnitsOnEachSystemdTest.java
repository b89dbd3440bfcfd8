package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.SystemdRelease;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

@ParameterizedClass
@EnumSource(SystemdRelease.class)
class UnitsOnEachSystemdTest {
  private static final List<String> UNITS =
      List.of("a.timer", "b.timer", "x.service", "c.socket", "d.path", "srv.mount", "y.service");

  @Parameter SystemdRelease systemd;
  @TempDir Path root;

  @Test
  void unitsOfAllTypesHaveNoDriftOnceTheyRun() throws IOException {
    TempMachine machine = new TempMachine(root, systemd);
    Node node = machine.node();
    for (String unit : UNITS) {
      machine.put("/etc/systemd/system/" + unit, "[Unit]\n");
      running(unit).apply(node, running(unit).observe(node));
    }

    LiveView view = machine.view();
    view.preloadUnits(UNITS);

    for (String unit : UNITS) {
      assertThat(running(unit).observe(view)).as(unit).isEqualTo(Drift.NONE);
    }
    assertThat(view.unit("a.timer").mainPid()).isZero();
    assertThat(view.unit("y.service").mainPid()).isEqualTo(machine.systemd.unit("y.service").pid);
  }

  @Test
  void aUnitFromAnInitScriptNeedsNoEnabling() throws IOException {
    String shown =
        """
        LoadState=loaded
        ActiveState=active
        FragmentPath=/run/systemd/generator.late/old.service
        UnitFileState=generated
        """;
    LiveView view = new LiveView(root, (limit, argv) -> systemd.show(argv, unit -> shown));

    assertThat(running("old.service").observe(view)).isEqualTo(Drift.NONE);
    assertThat(new EnabledUnit("old.service").observe(view)).isEqualTo(Drift.NONE);
  }

  private static Service running(String unit) {
    return new Service(unit, List.of(), "", "");
  }
}
