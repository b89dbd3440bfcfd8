package io.groundwork.controller.lab.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.Migrations;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Rebuilds;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Loses a machine between ZooKeeper and {@code metadata: migrating}, under load. */
@UnderLoad
@Tag(Suite.MIGRATION)
@OnLab(LabState.INSTALLED)
class MigrationRebuildIT {
  private final Lab lab;

  MigrationRebuildIT(Lab lab) {
    this.lab = lab;
  }

  private HostsYaml inventory(String metadata) {
    return Migrations.withControllers(lab.inventory(), metadata);
  }

  @Test
  void aMachineThatIsLostAfterTheCopyIsRebuiltAndTheWayBackStaysOpen() throws Exception {
    Migrations.underLoad(lab, Migrations.connection(lab), "lost-machine", this::loseAndContinue);

    assertThat(
            Groundwork.run("plan", "-i", inventory("migrating").write().toString())
                .expectExit(0)
                .out())
        .contains("migrating: the controllers lead");
    assertThat(metaProperties()).contains("version=1");

    Migrations.underLoad(
        lab,
        Migrations.connection(lab),
        "way-back",
        () -> Migrations.install(inventory("zookeeper")));

    assertThat(metaProperties()).contains("version=0", "broker.id=", "directory.id=");
    Groundwork.run("plan", "-i", inventory("zookeeper").write().toString()).expectExit(0);
  }

  private String metaProperties() {
    return lab.asRoot("node1", "cat /var/lib/kafka/meta.properties");
  }

  private CommandOutput loseAndContinue() throws InterruptedException {
    RunningCommand first = Migrations.start(inventory("migrating"));
    first.awaitOutput(Pattern.compile("stage \\d of \\d: the brokers leave ZooKeeper"));
    first.kill();
    first.await(Migrations.LIMIT);
    lab.script("reimage", "node1").expectExit(0);

    assertThat(rebuild("zookeeper").expectExit(3).out()).contains("Set kafka.metadata: migrating");
    rebuild("migrating").expectExit(0);
    return Migrations.install(inventory("migrating"));
  }

  private CommandOutput rebuild(String metadata) {
    return new Rebuilds(lab, inventory(metadata)).rebuildWithNewKey("node1");
  }
}
