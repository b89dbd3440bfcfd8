package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks what the forms of init write about encryption and users. */
class InitSecurityTest {
  @TempDir private Path folder;

  private int run(String arguments) {
    String line = arguments.replace("FOLDER", folder.toString()) + " -i " + file();
    return CommandLineFactory.run(System.nanoTime(), line.split(" "));
  }

  private Path file() {
    return folder.resolve("hosts.yaml");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "init",
        "init 10.0.0.1",
        "init 10.0.0.1-3 --roles kafka,zookeeper",
        "init 10.0.0.1-3 --roles kafka,kafka-controller,kafka-connect",
        "init --from FOLDER/ansible"
      })
  void kafkaIsClosedAndTheCommentsAreValidSettings(String arguments) throws IOException {
    Files.writeString(folder.resolve("ansible"), "[kafka]\n10.0.0.1\n[zk]\n10.0.0.2\n");
    assertThat(run(arguments)).isZero();
    String text = Files.readString(file()).replaceAll("# (topics|orders):", "$1:");
    for (int i = 1; i <= 3; i++) {
      text = text.replaceFirst("<address>", "10.0.0." + i);
    }
    Files.writeString(
        file(),
        text.replace("<user>", "ops")
            .replaceAll("<such as ([0-9.]+)>", "$1")
            .replaceAll("(archive: )<.*>", "$1/srv/dist/some.tgz"));

    ComponentRegistry registry = new ComponentRegistry();
    var read = InventoryLoader.load(file(), registry.schemas(), SecretSource.ofThisMachine());
    registry.components().values().forEach(each -> each.validate(read.draft(), read.checks()));

    assertThat(read.problems()).isEmpty();
    assertThat(text).contains("encryption: required");
    Host broker = read.inventory().with("kafka").getFirst();
    var users = broker.settings(SecuritySettings.NAME, SecuritySettings.class).users();
    assertThat(users.get("admin").administrator()).isTrue();
    assertThat(users.get("orders").topics()).containsOnlyKeys("orders");
    assertThat(Broker.settings(broker).topics()).containsOnlyKeys("orders");
  }

  @ParameterizedTest
  @ValueSource(strings = {"nfs", "zookeeper", "kubeadm", "kubernetes-kafka"})
  void withoutABrokerOnAHostThereIsNoBlock(String role) {
    assertThat(run("init 10.0.0.1-3 --roles " + role)).isZero();
    assertThat(file()).content().doesNotContain("security:");
  }

  @Test
  void aTarballBesideTheInventoryHasARelativePath() throws IOException {
    Files.createFile(folder.resolve("kafka_2.13-4.4.0.tgz"));
    assertThat(run("init 10.0.0.1 --archives FOLDER")).isZero();
    assertThat(file())
        .content()
        .contains("archive: \"kafka_2.13-{version}.tgz\"")
        .doesNotContain(folder.toString());
  }
}
