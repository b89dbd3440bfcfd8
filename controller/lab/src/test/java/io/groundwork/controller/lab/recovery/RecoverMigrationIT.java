package io.groundwork.controller.lab.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.Migrations;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Recoveries;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Loses both quorums while the brokers are between ZooKeeper and the controllers. */
@Tag(Suite.RECOVERY)
@OnLab(LabState.INSTALLED)
class RecoverMigrationIT {
  @Test
  void bothQuorumsComeBackAndTheMigrationContinues(Lab lab) throws Exception {
    HostsYaml migrating = Migrations.withControllers(lab.inventory(), "migrating");
    Recoveries cluster = Recoveries.of(lab, migrating);
    cluster.fill("before");
    RunningCommand first = Migrations.start(migrating);
    first.awaitOutput(Pattern.compile("stage \\d of \\d: the brokers leave ZooKeeper"));
    first.kill();
    first.await(Migrations.LIMIT);
    cluster.wipe("kafka-controller", "/var/lib/kafka-controller", "node1", "node2");
    cluster.wipe("zookeeper", "/var/lib/zookeeper", "node1", "node2");

    CommandOutput recovered = cluster.run("recover", "--yes").expectExit(0);

    assertThat(recovered.out()).contains("between two stages");
    cluster.assertResumes("before");
    cluster.run("install", "--yes").expectExit(0);
    cluster.assertFinished();
  }
}
