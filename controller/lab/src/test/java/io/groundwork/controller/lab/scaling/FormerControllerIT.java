package io.groundwork.controller.lab.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.KafkaTarballs;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.OperatorFolder;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Raises the features of a cluster with TLS from which Kafka 4.3 has lost a controller. All five
 * hosts have a controller, the last two a broker.
 */
@Tag(Suite.SCALING)
@OnLab(own = true)
class FormerControllerIT {
  private static final String CONTROLLER = "kafka-controller";
  private static final String KAFKA = "/components/kafka";

  private final Lab lab;
  @TempDir private Path folder;

  FormerControllerIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aRemovedControllerBlocksNeitherTheFeaturesNorItsId() throws Exception {
    HostsYaml inventory = KafkaTarballs.withVersion(lab.up("5").kafka4Inventory(), "4.3.1");
    inventory.set("/components/security/encryption", "required");
    OperatorFolder operator = new OperatorFolder(lab, folder, inventory);
    Lab.NODES.forEach(node ->
        inventory
            .set("/hosts/" + node + "/roles", "[" + CONTROLLER + "]")
            .remove("/hosts/" + node + "/kafka"));
    operator.addRole("node4", CONTROLLER, 3003);
    operator.addRole("node5", CONTROLLER, 3004);
    operator.expect(0, "install");

    String removal = "remove --host node4 --role kafka-controller --yes";
    operator.killAfter("controller has left", removal);
    assertThat(operator.expect(0, "install -v").out()).contains("3000, 3001, 3002, 3003, 3004");
    operator.killAfter("controller has left", removal);
    assertThat(operator.removeRole("node4", CONTROLLER, "").out())
        .contains("until it has the features of 4.4");
    operator.expect(0, "plan");

    HostsYaml newest = lab.kafka4Inventory();
    inventory
        .set(KAFKA + "/version", newest.get(KAFKA + "/version"))
        .set(KAFKA + "/archive", newest.get(KAFKA + "/archive"))
        .set(KAFKA + "/features", "'4.4'");
    assertThat(operator.expect(2, "plan").out()).contains("removed controller 3003");
    operator.killAfter("produce and consume", "install");
    operator.expect(0, "install");
    assertThat(operator.registeredControllers("node1")).containsExactly(3000, 3001, 3002, 3004);

    // Now that Kafka can, a controller is unregistered at once, and its id is free for another
    // host.
    operator.removeRole("node5", CONTROLLER, "--delete-data node5");
    assertThat(operator.registeredControllers("node1")).containsExactly(3000, 3001, 3002);
    operator.addRole("node5", CONTROLLER, 3003);
    operator.expect(0, "install");
    assertThat(operator.registeredControllers("node1")).containsExactly(3000, 3001, 3002, 3003);

    renameAsAdvised(operator);
  }

  private void renameAsAdvised(OperatorFolder operator) throws IOException {
    String former = operator.inventory().get("/cluster");
    operator.inventory().set("/cluster", "shop");
    assertThat(operator.expect(3, "install --renamed-from " + former).out())
        .contains("Rename that folder to " + folder.resolve("shop-authority"));
    Files.move(folder.resolve(former + "-authority"), folder.resolve("shop-authority"));
    assertThat(operator.expect(0, "install --renamed-from " + former).count("changed")).isZero();
  }
}
