package io.groundwork.controller.lab.moves;

import static io.groundwork.controller.lab.ClusterReplicas.get;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClusterReplicas;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KafkaTools;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.SettingEdits;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Replaces, evens out and loses the log directories of broker 1 on node2. */
@UnderLoad
@Tag(Suite.MOVES)
@OnLab(value = LabState.KAFKA_4, eachTest = true)
class DisksIT {
  private static final String LOG_DIRS = "/hosts/node2/kafka/log_dirs";
  private static final LoadSettings LOAD =
      new LoadSettings("load", 3, 20, 100, Duration.ofMinutes(15));

  private final Lab lab;
  private HostsYaml inventory;
  private ClusterReplicas cluster;

  DisksIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeEach
  void connect() {
    inventory = lab.kafka4Inventory().set("/components/kafka/unprotected", "[alone]");
    cluster = new ClusterReplicas(lab);
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void aDirectoryIsEmptiedAndTheDisksAreEvenedOutUnderLoad() throws Exception {
    cluster.fill("alone", 1, 600, 450, 400, 300, 250, 200, 150, 120, 100, 80, 60, 40, 30, 20);
    try (KafkaLoad load = KafkaLoad.start(lab.brokers(), LOAD)) {
      replaceTheOnlyDirectoryByTwo();
      evenOutTheDisks();
      lab.endWithoutRefusal(load, "a directory emptied, disks evened out");
    }
    cluster.assertMessages("alone", 2800);
    assertThat(cluster.settings("alone")).isEmpty();
  }

  private void replaceTheOnlyDirectoryByTwo() throws Exception {
    inventory.set(LOG_DIRS, "[/data/1, /data/2]");
    assertThat(run(2, "plan").out())
        .contains("log_dirs no longer has /var/lib/kafka: the broker first restarts with the new");

    ClusterReplicas.killInstall(
        inventory, () -> !lab.asRoot("node2", "ls -d /data/*/*-future || true").isEmpty());
    assertThat(cluster.settings("alone"))
        .containsExactlyInAnyOrder(
            "1 replica.alter.log.dirs.io.max.bytes.per.second=100271",
            "1 cordoned.log.dirs=/var/lib/kafka",
            "1 groundwork.cordon=null");
    run(0, "install");

    assertThat(cluster.directories(1)).containsOnlyKeys("/data/1", "/data/2");
    assertThat(lab.asRoot("node2", "ls /var/lib/kafka").lines())
        .noneMatch(name -> name.matches("(alone|load)-[0-9]+"));
    assertThat(cluster.settings("alone")).isEmpty();
  }

  private void evenOutTheDisks() throws Exception {
    run(0, "rebalance", "--by", "bytes", "--yes");

    String tool = "kafka-run-class.sh org.apache.kafka.tools.LogDirsCommand";
    String json = KafkaTools.of(lab).run(tool, "--describe");
    List<Long> shares = new ArrayList<>();
    for (JsonNode broker :
        JsonMapper.builderWithJackson2Defaults()
            .build()
            .readTree(json.substring(json.indexOf('{')))
            .path("brokers")) {
      // The directories of a host share its one disk.
      for (JsonNode directory : broker.path("logDirs")) {
        long bytes = directory.findValues("size").stream().mapToLong(JsonNode::asLong).sum();
        shares.add(bytes * broker.path("logDirs").size());
      }
    }
    assertThat(shares).hasSize(4);
    assertThat(Collections.max(shares))
        .as(shares.toString())
        .isLessThan(Collections.min(shares) * 11 / 10);
    run(0, "rebalance", "--by", "bytes", "--dry-run");
  }

  @Test
  void aBrokerGoesOnWithoutADeadDiskAndTakesANewOne() throws Exception {
    inventory.set(LOG_DIRS, "[/var/lib/kafka, /data/2]");
    run(0, "install");
    KafkaLoad.fill(lab.brokers(), "copied");
    cluster.append("copied", 50, 50, 50);
    int messages = SettingEdits.messages(lab.brokers().get(0), "copied");
    cluster.fill("alone", 1, 5, 5, 5, 5);
    statusNamesGroupsThatAreBehind();
    assertThat(cluster.directories(1).get("/data/2"))
        .anyMatch(name -> name.startsWith("alone-"))
        .anyMatch(name -> name.startsWith("copied-"));

    lab.asRoot(
        "node2",
        "chmod 000 /data/2; timeout 120 bash -c 'until grep -q \"Stopping serving logs in dir\" /var/log/kafka/server.log; do sleep 1; done'; rm -r /data/2");
    inventory.set(LOG_DIRS, "[/var/lib/kafka]");
    assertThat(new SettingEdits(lab).refusal(inventory))
        .contains("data-gone: kafka.log_dirs no longer has /data/2", "alone-");
    get(cluster.admin.deleteTopics(List.of("alone")).all());
    assertThat(run(0, "install", "--throttle=5MB/s", "--output=json").out())
        .contains("from other brokers to /var/lib/kafka; only --throttle", "replicas copied");
    assertThat(cluster.settings("copied")).noneMatch(each -> each.contains("throttled"));
    assertThat(cluster.inSync("copied")).allMatch(brokers -> brokers.size() == 3);

    inventory.set(LOG_DIRS, "[/var/lib/kafka, /data/2]");
    run(0, "install");
    run(0, "rebalance", "--by", "bytes", "--yes");
    assertThat(cluster.directories(1).get("/data/2")).anyMatch(name -> name.startsWith("copied-"));
    cluster.assertMessages("copied", messages);
  }

  private void statusNamesGroupsThatAreBehind() throws Exception {
    TopicPartition first = new TopicPartition("alone", 0);
    for (Map.Entry<String, Integer> group : Map.of("slow", 1, "done", 5).entrySet()) {
      Map<TopicPartition, OffsetAndMetadata> offsets =
          Map.of(first, new OffsetAndMetadata(group.getValue()));
      get(cluster.admin.alterConsumerGroupOffsets(group.getKey(), offsets).all());
    }
    get(cluster.admin.deleteRecords(Map.of(first, RecordsToDelete.beforeOffset(3))).all());

    assertThat(run(0, "status").out())
        .contains(
            "consumer lag · 1 of 2 groups behind: slow (2 messages, most in alone)",
            "groups without members · slow (lag 2), done (lag 0)",
            "deleted before these groups read them: slow (2 messages, most in alone)");
  }

  private CommandOutput run(int exit, String... arguments) {
    CommandOutput output =
        Groundwork.run(
            Stream.concat(Stream.of(arguments), Stream.of("-i", inventory.write().toString()))
                .toArray(String[]::new));
    System.out.println(output.out());
    return output.expectExit(exit);
  }
}
