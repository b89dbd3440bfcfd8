package io.groundwork.controller.lab.tiered;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LoopDisks;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs the plug-in from a tar.gz, on a class path of its own. */
@Tag(Suite.TIERED)
@OnLab(own = true)
class TieredClassPathIT {
  private static final String CLASS_PATH =
      TieredCluster.PROPERTIES + "/remote.log.storage.manager.class.path";

  private final Lab lab;
  @TempDir private Path folder;

  TieredClassPathIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aPlaybookUnpacksItAndAWrongPathStopsNoBroker() throws Exception {
    TieredCluster cluster = new TieredCluster(lab, folder);
    Path jar = ConnectWorkers.artifact("org.apache.kafka:kafka-storage:4.4.0:jar:test-fixtures");
    LoopDisks.here(
        "cd $0; mkdir core-1; cp %s core-1; tar -czf core.tgz core-1; sha256sum core.tgz >core.tgz.sha256"
            .formatted(jar),
        folder);
    Path playbook =
        Files.writeString(
            folder.resolve("tiered.yaml"),
            "plays: [{play: Plug-in, hosts: kafka, resources: [{archive: {path: /opt/tiered/core, source: core.tgz}}]}]\n");
    HostsYaml inventory =
        cluster
            .switchOn(
                ConnectWorkers.withOneBroker(lab.kafka4Inventory()), "4.4.0:jar:test-fixtures")
            .remove("/components/kafka/plugins")
            .set("/components/playbook/files", "[" + playbook + "]")
            .set(CLASS_PATH, "/opt/tiered/core/*:/opt/tiered/s3/*")
            .set(TieredCluster.EVENTS + "/replicas", "1")
            .set("/components/kafka/unprotected", "[events, __remote_log_metadata]");
    assertThat(Groundwork.install(inventory).expectExit(0).out())
        .contains("remote.log.storage.manager found", "remote log ready");
    String process = "systemctl show kafka -p MainPID";
    String before = lab.asRoot("node1", process);

    inventory.set(CLASS_PATH, "/opt/tiered/core");
    assertThat(Groundwork.install(inventory).expectExit(3).out())
        .contains("which is not in /opt/tiered/core.");
    assertThat(lab.asRoot("node1", process)).isEqualTo(before).isNotEqualTo("MainPID=0");
  }
}
