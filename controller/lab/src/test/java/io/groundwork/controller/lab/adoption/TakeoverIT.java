package io.groundwork.controller.lab.adoption;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.FaultScenario;
import io.groundwork.controller.lab.HandmadeCluster;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Takes over the cluster of the widespread tutorials, whose units have Groundwork's names. */
@Tag(Suite.ADOPTION)
@OnLab(LabState.BARE)
@UnderLoad
class TakeoverIT {
  private static final String FORMER_FILES =
      "cd /home/kafka/kafka && find bin config libs -type f | sort | xargs sha256sum | sha256sum";

  private final Lab lab;

  TakeoverIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void clientsAreServedThroughAFailedStartAndAKilledRun() throws Exception {
    HandmadeCluster cluster = HandmadeCluster.make(lab, "tutorial");
    String formerFiles = lab.asRoot("node1", FORMER_FILES);
    Map<String, String> values = valuesInForce(cluster);
    cluster.adopt().expectExit(0);
    assertThat(cluster.run("plan").expectExit(2).out())
        .contains(
            "/home/kafka/zookeeper of uid",
            "renamed to /etc/systemd/system/kafka.service.before-takeover");
    try (KafkaLoad load = cluster.load("load")) {
      failToStart(cluster);
      killBetweenStopAndStart(cluster);
      cluster.run("install").expectExit(0);
      lab.endWithoutRefusal(load, "take-over");
    }
    assertThat(valuesInForce(cluster)).isEqualTo(values);
    assertThat(lab.asRoot("node1", FORMER_FILES)).isEqualTo(formerFiles);
    cluster.assertOursAfterReboot("kafka", "zookeeper");
  }

  private void failToStart(HandmadeCluster cluster) throws IOException {
    String written = Files.readString(cluster.inventory());
    String broken =
        written.replaceFirst("(?m)^  kafka:.*\n", "$0    jvm_options: [-XX:+NoSuchOption]\n");
    assertThat(broken).isNotEqualTo(written);
    Files.writeString(cluster.inventory(), broken);
    assertThat(cluster.run("install").expectExit(3).out())
        .contains("the member is left to the former installation");
    Files.writeString(cluster.inventory(), written);
    lab.brokers().forEach(lab::awaitPort);
    for (String node : Lab.NODES) {
      assertThat(cluster.servers(node)).as(node).containsExactly("former", "former");
      assertThat(lab.asRoot(node, "systemctl is-enabled kafka; systemctl cat kafka"))
          .startsWith("enabled")
          .doesNotContain("Groundwork");
    }
  }

  private void killBetweenStopAndStart(HandmadeCluster cluster) throws InterruptedException {
    RunningCommand run = cluster.start("install");
    // The agent completes the resource at hand, which is the stop, and begins no other.
    while (Lab.NODES.stream()
        .allMatch(node ->
            lab.asRoot(node, "ls /var/lib/groundwork/taken-over 2>/dev/null || true").isBlank())) {
      assertThat(run.endsWithin(Duration.ofMillis(100))).as(run::outputSoFar).isFalse();
    }
    run.kill();
    for (String node : Lab.NODES) {
      lab.asRoot(
          node, FaultScenario.waitUntil("! pgrep -f " + FaultScenario.AGENT + " >/dev/null"));
    }
    assertThat(Lab.NODES.stream().flatMap(node -> cluster.servers(node).stream()))
        .hasSize(5)
        .containsOnly("former");
  }

  private static Map<String, String> valuesInForce(HandmadeCluster cluster) throws Exception {
    List<ConfigResource> brokers =
        Stream.of("1", "2", "3")
            .map(id -> new ConfigResource(ConfigResource.Type.BROKER, id))
            .toList();
    Map<String, String> values = new TreeMap<>();
    try (Admin admin = Admin.create(cluster.client())) {
      admin
          .describeConfigs(brokers)
          .all()
          .get()
          .forEach((broker, config) ->
              config
                  .entries()
                  .forEach(entry -> values.put(broker.name() + " " + entry.name(), entry.value())));
    }
    // Kafka 2 reports no value for the listener that it opens by default.
    values.replaceAll((name, value) ->
        name.endsWith(" listeners") && value == null ? "PLAINTEXT://:9092" : value);
    return values;
  }
}
