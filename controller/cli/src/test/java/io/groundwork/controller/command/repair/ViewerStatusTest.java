package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.command.status.StatusOperation;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.ViewerScenario;
import io.groundwork.controller.fixture.Damage;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.history.RunLogs;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares a viewer's status with an operator's, through the real guard. */
class ViewerStatusTest {
  static Stream<Arguments> damages() {
    return Stream.of(Mode.values())
        .flatMap(mode ->
            Stream.of(
                    Damage.MACHINE_DOWN,
                    Damage.SERVICE_STOPPED,
                    Damage.DATA_EMPTIED,
                    Damage.DISK_DEAD,
                    Damage.DISK_FULL,
                    Damage.VOTER_DISK_UNMOUNTED)
                .map(damage -> Arguments.of(mode, damage)));
  }

  @ParameterizedTest
  @MethodSource("damages")
  void aViewerGetsTheSameVerdicts(Mode mode, Damage damage) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    ViewerScenario viewer = new ViewerScenario(cluster.scenario);
    cluster.damage("node1", damage);
    StatusOperation status =
        new StatusOperation(false, new RunLogs(Path.of("/nonexistent"))).withTable(null);
    cluster.scenario.forgetLastRun();
    cluster.scenario.run(status);
    List<String> operators = verdicts(cluster.scenario);
    int exit = cluster.scenario.exit();
    cluster.scenario.forgetLastRun();

    viewer.run(status);

    assertThat(viewer.refused).isEmpty();
    assertThat(verdicts(cluster.scenario)).isEqualTo(operators);
    assertThat(cluster.scenario.exit()).isEqualTo(exit).isNotZero();
  }

  private static List<String> verdicts(RunScenario scenario) {
    return scenario.events(Event.ClusterStatus.class).getFirst().lines().stream()
        .map(line ->
            line.component() + " " + line.host() + " " + line.subject() + " " + line.level())
        .toList();
  }
}
