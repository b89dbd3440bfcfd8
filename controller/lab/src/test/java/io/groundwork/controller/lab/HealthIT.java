package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.load.KafkaLoad;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Causes faults that the gates alone do not explain. Each test leaves a healthy cluster. */
@Tag(Suite.HEALTH)
@OnLab(own = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class HealthIT {
  private static final String BROKER = "$(systemctl show -p MainPID --value kafka)";
  private final Lab lab;

  HealthIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeAll
  void install() throws InterruptedException {
    lab.up("3", "--repository");
    run(0, "install");
    KafkaLoad.fill(lab.brokers(), LabState.TOPIC);
    lab.asRoot("node1", "apt-get -qq update; apt-get -qq install -y nftables");
  }

  /** Ends the faults that a failed test has left. */
  @AfterEach
  void repair() {
    Lab.NODES.forEach(
        node ->
            lab.asRoot(
                node,
                "set +e; nft flush ruleset; systemctl stop hang; umount -l /var/lib/kafka /var/lib/groundwork; systemctl kill -s CONT kafka; systemctl start kafka"));
    lab.brokers().forEach(lab::awaitPort);
  }

  private String run(int exit, String command) {
    CommandOutput output =
        Groundwork.run(
            Stream.concat(
                    Stream.of(command.split(" ")),
                    Stream.of("-i", lab.kafka4Inventory().write().toString()))
                .toArray(String[]::new));
    System.out.println(output.out());
    return output.expectExit(exit).out();
  }

  @Test
  void aShareGroupKeepsItsTopicUntilItsWorkerStops() throws Exception {
    try (ClusterReplicas cluster = new ClusterReplicas(lab);
        var worker =
            new KafkaShareConsumer<>(
                Map.<String, Object>of(
                    "bootstrap.servers", lab.brokers().get(0), "group.id", "workers"),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer())) {
      cluster.set(
          new ConfigResource(ConfigResource.Type.GROUP, "workers"),
          "share.auto.offset.reset",
          "earliest");
      ClusterReplicas.get(
          cluster.admin.createTopics(List.of(new NewTopic("jobs", 1, (short) 3))).all());
      cluster.append("jobs", 1);
      worker.subscribe(List.of("jobs"));
      assertThat(worker.poll(Duration.ofMinutes(2))).hasSize(1);
      worker.commitSync();
      cluster.append("jobs", 9);

      assertThat(run(3, "remove --topic jobs --yes")).contains("members of workers read it");
      assertThat(run(0, "status")).contains("workers (9 messages, most in jobs)");
    }
    assertThat(run(0, "remove --topic jobs --yes")).contains("workers (no member reads it");
  }

  @Test
  void rejectedConnectionsAndLostPacketsAreNamed() {

    filter("tcp dport 9092 tcp flags == syn reject with icmpx admin-prohibited");
    assertThat(run(3, "status"))
        .contains("node1 connection · new connections to port 9092 from node2, node3: rejected");

    filter("tcp dport != 22 meta length gt 1400 drop");
    assertThat(run(3, "check"))
        .contains("node1 · mtu", "from node2, node3")
        .doesNotContain("node2 · mtu");
    assertThat(run(3, "status")).contains("node1 mtu");

    lab.asRoot("node1", "nft flush ruleset");
    run(0, "verify");
    assertThat(lab.asRoot("node1", "journalctl -u kafka -u kafka-controller"))
        .doesNotContain("InvalidReceiveException", "Unexpected error from");
  }

  private void filter(String rule) {
    lab.asRoot(
        "node1",
        "nft flush ruleset; nft add table inet t; nft add chain inet t i '{type filter hook input priority 0;}'; nft add rule inet t i iif != lo "
            + rule);
  }

  @Test
  void aCrashIsToldUntilTheRestartOfTheThenFrozenBroker() {
    lab.asRoot("node2", "pid=" + BROKER + "; kill -KILL $pid; tail --pid $pid -f /dev/null");
    lab.awaitPort(lab.brokers().get(1));
    assertThat(run(0, "verify")).contains("kafka.service crashed at", "SIGKILL");
    run(0, "rebalance --yes");

    lab.asRoot(
        "node2",
        "pid="
            + BROKER
            + "; n=$(($(ls /proc/$pid/fd | wc -l) + 20)); setpriv --reuid kafka --regid kafka --clear-groups prlimit --pid $pid --nofile=$n:; kill -STOP $pid");
    String advice = "restart --only kafka --limit node2";
    assertThat(run(3, "status"))
        .contains("node2 frozen", advice, "node2 crashed", "file descriptors")
        .doesNotContain("firewall");
    run(0, advice);
    assertThat(run(0, "status")).doesNotContain("crashed", "file descriptors");
  }

  /** A FUSE mount hangs while its server reads no request, and fails once that has ended. */
  @Test
  void aBrokerStopsOnAHostWhoseDisksHaveFailed() {
    lab.asRoot(
        "node1",
        """
    [ -e /dev/fuse ] || mknod /dev/fuse c 10 229
    systemd-run --unit hang bash -c 'exec 3<>/dev/fuse; mount -i -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0,allow_other hang /var/lib/kafka; sleep 300'
    timeout 20 bash -c 'until grep -q ^hang /proc/mounts; do sleep 0.1; done'
    """);
    assertThat(run(3, "status"))
        .contains(
            "node1 hanging disk · /var/lib/kafka: no answer", "kafka-controller · members · 3 of 3")
        .doesNotContain("data-gone");

    // Without its agent, the host is as a new version of Groundwork finds it.
    lab.asRoot(
        "node1",
        "systemctl stop hang; cd /var/lib; rm -r groundwork/{agent,probe}/*; mount -o bind,ro groundwork groundwork");
    lab.asRoot(
        "node3",
        "cd /var/lib; cp -a groundwork /root/; rm -rf /root/groundwork/{agent,probe,lock,*-reserve.*}; mount -t tmpfs -o size=20m full groundwork; cp -a /root/groundwork .; ! cat /dev/zero >groundwork/filler");
    run(0, "stop --only kafka --limit node1");
    assertThat(run(3, "status"))
        .contains(
            "node1 dead disk",
            "kafka · node1 away",
            "/var/lib/groundwork is read-only",
            "node3 system disk · /var/lib/groundwork is 100 % full")
        .doesNotContain("data-gone");

    lab.asRoot("node1", "umount -l /var/lib/kafka /var/lib/groundwork");
    lab.asRoot("node3", "umount -l /var/lib/groundwork");
    run(0, "start");
    assertThat(lab.asRoot("node1", "cat /proc/mounts")).doesNotContain("groundwork-agent");
  }

  @Test
  void aGroupThatStandsAtAnOpenTransactionIsNamed() throws Exception {
    try (ClusterReplicas cluster = new ClusterReplicas(lab);
        var producer =
            new KafkaProducer<>(
                Map.<String, Object>of(
                    "bootstrap.servers",
                    lab.brokers().get(0),
                    "transactional.id",
                    "till",
                    "transaction.timeout.ms",
                    900_000),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
      ClusterReplicas.get(
          cluster.admin.createTopics(List.of(new NewTopic("pay", 1, (short) 3))).all());
      producer.initTransactions();
      producer.beginTransaction();
      ClusterReplicas.get(producer.send(new ProducerRecord<>("pay", new byte[1])));
      ClusterReplicas.get(
          cluster
              .admin
              .alterConsumerGroupOffsets(
                  "payer", Map.of(new TopicPartition("pay", 0), new OffsetAndMetadata(0)))
              .all());

      assertThat(run(0, "status"))
          .contains("open transaction · these groups stand at one: payer (1 message");
      producer.commitTransaction();
    }
  }
}
