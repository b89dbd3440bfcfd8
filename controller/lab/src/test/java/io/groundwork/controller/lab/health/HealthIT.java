package io.groundwork.controller.lab.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClusterReplicas;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.FaultScenario;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.LoopDisks;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ScriptedOperator;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import io.groundwork.controller.report.StatusLine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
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
  private HostsYaml inventory;

  HealthIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeAll
  void install() throws InterruptedException {
    lab.up("3", "--repository");
    String exporter = LoopDisks.here("$0", Lab.sources().resolve("vagrant/node-exporter/pack"));
    inventory =
        lab.kafka4Inventory()
            .set("/hosts/node2/roles", "[kafka, kafka-controller, node-exporter]")
            .set("/components/node-exporter/archive", exporter)
            .set(
                "/components/node-exporter/version",
                exporter.replaceAll(".*node_exporter-|\\.linux.*", ""))
            .set(
                "/components/metrics/jmx_agent/file",
                ConnectWorkers.artifact("io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1")
                    .toString());
    run(0, "install");
    KafkaLoad.fill(lab.brokers(), LabState.TOPIC);
    lab.asRoot("node2", "apt-get -qq update; apt-get -qq install -y nftables");
  }

  /** Ends the faults that a failed test has left. */
  @AfterEach
  void repair() {
    Lab.NODES.forEach(node ->
        lab.asRoot(
            node,
            "set +e; nft flush ruleset; systemctl stop hang; umount -l /var/lib/kafka /var/lib/groundwork; systemctl kill -s CONT kafka; systemctl start kafka"));
    lab.brokers().forEach(lab::awaitPort);
  }

  private String run(int exit, String command) {
    CommandOutput output =
        Groundwork.run(
            Stream.concat(
                    Stream.of(command.split(" ")), Stream.of("-i", inventory.write().toString()))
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
  void aBusyClusterRaisesNoAlarm() throws Exception {
    LoadSettings heavy = new LoadSettings("busy", 6, 500, 4000, Duration.ofMinutes(10));
    try (KafkaLoad load = KafkaLoad.start(lab.brokers(), heavy)) {
      for (int look = 0; look < 6; look++) {
        String status = run(0, "status");
        // status reports a crash for a week, also one that another test has caused.
        int crashes = status.split(" crashed · ", -1).length - 1;
        assertThat(status)
            .containsPattern("(?m)^" + StatusLine.verdict(0, crashes) + "(?!, [0-9]+ warning)");
      }
      load.requireRunning();
    }
  }

  @Test
  void rejectedConnectionsAndLostPacketsAreNamed() throws Exception {
    filter("tcp dport 9092 tcp flags == syn reject with icmpx admin-prohibited");
    assertThat(run(3, "status"))
        .contains("node2 connection · new connections to port 9092 from node1, node3: rejected");

    lab.asRoot("node2", "nft flush ruleset");
    try (ClusterReplicas cluster = new ClusterReplicas(lab)) {
      create(cluster, "wide", 0, 1, 2);
      filter("tcp dport != 22 meta length gt 1400 drop");
      // It ends when the leader has given up waiting for node2.
      FutureTask<Void> writing =
          new FutureTask<>(() -> {
            cluster.append("wide", 3);
            return null;
          });
      new Thread(writing).start();
      assertThat(new ScriptedOperator(lab, inventory).once("check").expectExit(3).events("finding"))
          .filteredOn(each -> each.path("check").asString("").equals("mtu"))
          .extracting(each -> each.path("host").asString(""))
          .containsExactly("node2");
      assertThat(run(3, "status")).contains("node2 mtu");
      ClusterReplicas.get(writing);
      assertThat(run(3, "verify")).containsPattern("Why: node2 · .* large packets do not arrive");
      lab.asRoot("node2", "nft flush ruleset");
      assertTimeoutPreemptively(
          Duration.ofMinutes(2),
          () -> {
            while (cluster.inSync("wide").get(0).size() < 3) {
              Thread.sleep(200);
            }
          });
    }
    run(0, "verify");
    assertThat(lab.asRoot("node2", "journalctl -u kafka -u kafka-controller"))
        .doesNotContain("InvalidReceiveException", "Unexpected error from");
  }

  @Test
  void aDamagedCopyOnTheLeaderEndsTheWaitAndIsReplaced() throws Exception {
    try (ClusterReplicas cluster = new ClusterReplicas(lab)) {
      create(cluster, "orders", 0, 1, 2);
      cluster.append("orders", 30);
      damage("node1", "orders-0", 200);
      lab.asRoot("node2", "systemctl stop kafka; mv /var/lib/kafka /root/dead");

      String[] why = {
        "Why: node2",
        "orders-0 on its leader node1 is damaged",
        "rebuild --host node1 --replica orders-0"
      };
      assertThat(run(3, "rebuild --host node2 --yes")).contains(why);
      assertThat(run(3, "verify")).contains(why);

      run(0, "rebuild --host node1 --replica orders-0");
      run(0, "rebuild --host node2 --yes");
      run(0, "verify");
      assertThat(lab.asRoot("node1", "cat /var/lib/kafka/orders-0/*.log | grep -ac XXXX || true"))
          .isEqualToIgnoringWhitespace("0");
      cluster.assertMessages("orders", 30);
    }
  }

  @Test
  void aThrottleThatHoldsAReplicaBackIsNamed() throws Exception {
    try (ClusterReplicas cluster = new ClusterReplicas(lab)) {
      create(cluster, "slow", 0, 2);
      cluster.append("slow", 2000);
      cluster.set(ClusterReplicas.topic("slow"), "follower.replication.throttled.replicas", "*");
      cluster.set(ClusterReplicas.broker(1), "follower.replication.throttled.rate", "1000");
      var wider = Optional.of(new NewPartitionReassignment(List.of(0, 2, 1)));
      ClusterReplicas.get(
          cluster
              .admin
              .alterPartitionReassignments(Map.of(new TopicPartition("slow", 0), wider))
              .all());

      String verify = run(3, "verify");
      assertThat(verify)
          .contains("Why: node2", "node2 has follower.replication.throttled.rate=1000");
      String command = verify.replaceFirst("(?s).*run \"(.*)\" as root on node2.*", "$1");
      lab.asRoot("node2", "bash -lc '" + command + "'");
      run(0, "verify");
    }
  }

  /** The rules for the metrics are those of an older release at first. */
  @Test
  void aPartitionThatTheCleanerHasGivenUpIsToldUntilItsCopyIsReplaced() throws Exception {
    try (ClusterReplicas cluster = new ClusterReplicas(lab)) {
      create(cluster, "keys", 0, 1, 2);
      cluster.set(ClusterReplicas.topic("keys"), "segment.bytes", "1048576");
      cluster.append("keys", 250);
      // The cleaner checks no checksum, so this hits the length of the first record.
      damage("node2", "keys-0", 61);
      cluster.set(ClusterReplicas.topic("keys"), "cleanup.policy", "compact");
    }
    lab.asRoot(
        "node2", FaultScenario.waitUntil("grep -q 'as uncleanable' /var/log/kafka/server.log"));
    lab.asRoot(
        "node2",
        "systemctl disable kafka; sed -i /LogCleaner/d /etc/kafka/metrics.yaml /var/lib/groundwork/started/kafka.service/etc/kafka/metrics.yaml; echo "
            + BROKER
            + " > /root/pid");
    assertThat(metrics(7071)).doesNotContain("kafka_uncleanable");
    assertThat(lab.asRoot("node2", "cat /proc/" + BROKER + "/task/*/comm 2>&1 || true"))
        .contains("kafka-log-clean", "kafka-scheduler");

    String advice = "rebuild --host node2 --replica keys-0";
    assertThat(run(0, "status"))
        .contains(
            "node2 log-cleaner · the log cleaner gave up keys-0",
            advice,
            "kafka.service is not enabled");
    run(0, "install");
    lab.asRoot("node2", "[ $(cat /root/pid) = " + BROKER + " ]");
    assertThat(metrics(7071))
        .contains(
            "kafka_uncleanable_partitions{directory=\"/var/lib/kafka\"} 1",
            "kafka_logcleaner_deadthreadcount 0");

    run(0, advice);
    assertThat(run(0, "verify")).doesNotContain("log-cleaner", "not-as-installed");
  }

  private static void create(ClusterReplicas cluster, String topic, Integer... brokers)
      throws Exception {
    ClusterReplicas.get(
        cluster
            .admin
            .createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(brokers)))))
            .all());
  }

  private void damage(String node, String partition, int position) {
    lab.asRoot(
        node,
        "printf XXXX | dd of=/var/lib/kafka/"
            + partition
            + "/00000000000000000000.log bs=1 conv=notrunc seek="
            + position);
  }

  private String metrics(int port) {
    return lab.asRoot(
        "node2",
        "exec 3<>/dev/tcp/node2/%d; printf 'GET /metrics HTTP/1.0\\r\\n\\r\\n' >&3; grep -E '^(kafka_|node_systemd)' <&3"
            .formatted(port));
  }

  private void filter(String rule) {
    lab.asRoot(
        "node2",
        "nft flush ruleset; nft add table inet t; nft add chain inet t i '{type filter hook input priority 0;}'; nft add rule inet t i iif != lo "
            + rule);
  }

  @Test
  void aCrashIsToldUntilTheRestartOfTheThenFrozenBroker() {
    lab.asRoot("node2", "pid=" + BROKER + "; kill -KILL $pid; tail --pid $pid -f /dev/null");
    lab.awaitPort(lab.brokers().get(1));
    assertThat(run(0, "verify")).contains("kafka.service crashed at", "SIGKILL");
    String restarts = "node_systemd_service_restart_total{name=\"kafka.service\"} ";
    assertThat(metrics(9100)).contains(restarts + 1);
    run(0, "rebalance --yes");

    lab.asRoot(
        "node2",
        "pid="
            + BROKER
            + "; n=$(($(ls /proc/$pid/fd | wc -l) + 20)); setpriv --reuid kafka --regid kafka --clear-groups prlimit --pid $pid --nofile=$n:; kill -STOP $pid");
    String advice = "restart --only kafka --limit node2";
    assertThat(run(3, "status"))
        .contains(
            "node2 frozen",
            advice,
            "node2 crashed",
            "file descriptors",
            "kafka · members · 2 of 3 running")
        .doesNotContain("firewall");
    assertThat(run(3, "verify"))
        .containsPattern("Why: node2 · kafka.service runs, but does not answer.*" + advice);
    lab.asRoot(
        "node1",
        "while timeout 2 bash -c ': </dev/tcp/"
            + lab.brokers().get(1).replace(':', '/')
            + "'; do :; done");
    assertThat(run(3, "check"))
        .as("with a full backlog")
        .contains(advice)
        .doesNotContain("Allow TCP");
    run(0, advice);
    assertThat(run(0, "status")).doesNotContain("kafka · node2 crashed", "file descriptors");
    assertThat(metrics(9100)).contains(restarts + 0);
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
