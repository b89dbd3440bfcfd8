package io.groundwork.controller.lab.recovery;

import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Recoveries;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovers the controllers of a cluster with TLS and logins, while clients use it. */
@UnderLoad
@Tag(Suite.RECOVERY)
@OnLab(LabState.KAFKA_4_DEFAULT)
class RecoverEncryptedIT {
  private static final String DATA = "/var/lib/kafka-controller";

  @Test
  void messagesOffsetsAndLoginsOutliveTheLossOfTwoControllersOfAllThreeAndOfTwoMachines(
      Lab lab, @TempDir Path folder) throws Exception {
    Path inventory = lab.defaultInventory().write();
    Path files = folder.resolve("admin");
    Groundwork.run("client", "admin", "-i", inventory.toString(), "-o", files.toString())
        .expectExit(0);
    Recoveries cluster = new Recoveries(lab, inventory, ClientSettings.read(files));

    try (KafkaLoad load = KafkaLoad.start(cluster.connection(), LoadSettings.of("load"))) {
      cluster.fill("first");
      cluster.wipe("kafka-controller", DATA, "node1", "node2");
      cluster.recoverKilledAt("metadata of kafka-controller").expectExit(0);
      cluster.assertResumes("first");

      cluster.fill("second");
      cluster.wipe("kafka-controller", DATA, "node1", "node2", "node3");
      cluster.recoverKilledAt("service kafka-controller").expectExit(0);
      cluster.assertResumes("second");
      lab.endWithoutRefusal(load, "recovery of the controllers");
    }

    cluster.fill("third");
    String keys = cluster.reinstall("node1", "node2");
    cluster.run("recover", "--yes", "--host-key", keys).expectExit(0);
    cluster.assertResumes("third");
    cluster.assertFinished();
  }
}
