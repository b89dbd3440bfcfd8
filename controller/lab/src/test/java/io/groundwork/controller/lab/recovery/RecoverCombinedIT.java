package io.groundwork.controller.lab.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.HandmadeCluster;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Recoveries;
import io.groundwork.controller.lab.Suite;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recovers an adopted cluster with static voters, whose brokers are its controllers. */
@Tag(Suite.RECOVERY)
@OnLab(LabState.BARE)
class RecoverCombinedIT {
  @Test
  void oneDiskOutlivesTheSystemsOfAllMachines(Lab lab) throws Exception {
    HandmadeCluster adopted = HandmadeCluster.make(lab, "combined");
    adopted.adopt().expectExit(0);
    adopted.run("install").expectExit(0);
    Recoveries cluster = new Recoveries(lab, adopted.inventory(), adopted.client());
    cluster.fill("later");
    String data = lab.asRoot("node1", "sed -n 's/^log.dirs=//p' /etc/kafka/server.properties");
    List.of("node3", "node2", "node1").forEach(lab::kill);
    lab.script("reimage", "node1", "--keep-data", data).expectExit(0);
    String keys = cluster.reinstall("node2", "node3") + ",node1=" + lab.sshFingerprint("node1");

    CommandOutput recovered = cluster.run("recover", "--yes", "--host-key", keys).expectExit(0);

    assertThat(recovered.out()).contains("controller-only.properties");
    adopted.assertContents();
    cluster.assertResumes("later");
    cluster.assertFinished();
  }
}
