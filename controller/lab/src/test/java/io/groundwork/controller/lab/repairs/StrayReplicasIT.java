package io.groundwork.controller.lab.repairs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.LoopDisks;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TopicClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Topics are deleted with Kafka's own client while the broker on node2 is down. */
@Tag(Suite.REPAIRS)
@OnLab(value = LabState.BARE, eachTest = true)
class StrayReplicasIT {
  private static final String DISK = "/data/k";

  private final Lab lab;
  private Map<String, Object> client;
  private HostsYaml inventory;
  private TopicClients clients;
  private String device;

  StrayReplicasIT(Lab lab) {
    this.lab = lab;
  }

  /** Root's share of this ext4 is larger than the reserve, as by default. */
  @BeforeEach
  void mountASmallDisk(@TempDir Path folder) {
    device =
        LoopDisks.here(
            "truncate -s 400M $0; mkfs.ext4 -q $0; losetup --find --show $0",
            folder.resolve("disk"));
    lab.asRoot(
        "node2",
        "mknod %1$s b %2$s; mkdir -p /data; mount %1$s /data"
            .formatted(device, LoopDisks.here("stat -c '%Hr %Lr' $0", device)));
    client = Map.of("bootstrap.servers", lab.brokers().get(0));
    clients = new TopicClients(client);
  }

  @AfterEach
  void close() {
    clients.close();
    LoopDisks.here("losetup --detach $0", device);
  }

  @Test
  void deletedTopicsLeaveTheDiskWithKraft() throws Exception {
    install(lab.kafka4Inventory());
    create("again", 60);
    create("junk", 60);
    aBrokerThatNeverSawTheDeletionIsFreed("again", "junk");
    aServingBrokerIsFreedWithoutARestart();
    aNewTopicOfTheSameNameStays();
    filesOfRootAreBlamedIfTheReserveFreesNothing();
  }

  @Test
  void aDeletionThatWaitsInZooKeeperEnds() throws Exception {
    install(lab.inventory());
    aBrokerThatNeverSawTheDeletionIsFreed();
    run(0, "install");
    clients.assertKept("orders", 300);
  }

  private void aBrokerThatNeverSawTheDeletionIsFreed(String... others) throws Exception {
    create("logs", 60);
    stopAndFill();
    List<String> deleted = Stream.concat(Stream.of("logs"), Stream.of(others)).toList();
    // With ZooKeeper, the answer may wait for the stopped broker.
    var _ = clients.admin.deleteTopics(deleted);
    clients.awaitGone("logs");

    assertThat(run(3, "plan"))
        .contains("disk-full", "stray replica", "logs", "--stray")
        .doesNotContain("largest topic");
    run(0, "remove", "--topic", "logs", "--yes");

    assertThat(replicas()).contains("orders-0").doesNotContain("logs-0");
    assertThat(freeMegabytes()).isGreaterThan(20);
  }

  private void aServingBrokerIsFreedWithoutARestart() {
    String process = lab.asRoot("node2", "systemctl show -p MainPID kafka");
    long before = freeMegabytes();
    assertThat(replicas()).containsPattern("junk-0\\.\\w+-stray");

    run(0, "remove", "--topic", "junk", "--yes");

    assertThat(replicas()).doesNotContain("junk-0");
    assertThat(freeMegabytes() - before).isGreaterThan(45);
    assertThat(run(0, "status")).contains("1 stray replica of again (54");
    assertThat(lab.asRoot("node2", "systemctl show -p MainPID kafka")).isEqualTo(process);
  }

  private void aNewTopicOfTheSameNameStays() throws Exception {
    create("again", 3);
    stopAndFill();

    assertThat(run(3, "plan"))
        .contains("remove --topic again --stray")
        .doesNotContain("largest topic");
    run(0, "remove", "--topic", "again", "--stray", "--yes");

    assertThat(replicas()).contains("again-0").doesNotContain("-stray");
    clients.assertKept("again", 3);
  }

  private void filesOfRootAreBlamedIfTheReserveFreesNothing() throws Exception {
    clients
        .admin
        .createTopics(
            List.of(
                new NewTopic("alone", Map.of(0, List.of(1)))
                    .configs(Map.of("min.insync.replicas", "1"))))
        .all()
        .get();
    clients.write("alone", 100, Duration.ofDays(2));
    stopAndFill();
    inventory.set("/components/kafka/topics/alone", "{retention: 1d, accept: [retention/1d]}");

    assertThat(run(3, "install"))
        .contains("the user kafka still has none", "files of root must go");

    lab.asRoot("node2", "find /data -xdev -user root -size +10M -delete");
    run(0, "start");
    run(0, "install");
    clients.assertKept("orders", 300);
  }

  private void install(HostsYaml hosts) throws Exception {
    inventory =
        hosts
            .set("/hosts/node2/kafka/log_dirs", "[" + DISK + "]")
            .set("/components/kafka/topics", "{orders: {partitions: 1}}");
    Groundwork.install(inventory).expectExit(0);
    clients.write("orders", 300, Duration.ZERO);
  }

  /** Creates a topic on all brokers, with messages of 900 kB. */
  private void create(String topic, int messages) throws Exception {
    clients.admin.createTopics(List.of(new NewTopic(topic, 1, (short) 3))).all().get();
    try (var producer =
        new KafkaProducer<>(client, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (int sent = 0; sent < messages; sent++) {
        producer.send(new ProducerRecord<>(topic, new byte[900_000])).get();
      }
    }
  }

  private void stopAndFill() {
    lab.asRoot("node2", "systemctl stop kafka; cat /dev/zero >>/data/other || sync -f /data");
    assertThat(freeMegabytes()).isZero();
  }

  /** Lists the segments with messages: ZooKeeper's controller may create an empty one again. */
  private String replicas() {
    return lab.asRoot("node2", "find " + DISK + " -ignore_readdir_race -name '*.log' -size +0");
  }

  private long freeMegabytes() {
    return Long.parseLong(
        lab.asRoot("node2", "sync -f /data; df -m --output=avail /data | tail -n 1").strip());
  }

  private String run(int exit, String... arguments) {
    CommandOutput output =
        Groundwork.run(
            Stream.concat(Stream.of(arguments), Stream.of("-i", inventory.write().toString()))
                .toArray(String[]::new));
    System.out.println(output.out());
    return output.expectExit(exit).out();
  }
}
