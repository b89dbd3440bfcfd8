package io.groundwork.controller.lab.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.groundwork.controller.lab.FailingDisk;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.MonitoredSites;
import io.groundwork.controller.lab.NumberedTopics;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Prometheus;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.ZooKeeperFlood;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import io.groundwork.controller.report.page.FirefoxTab;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Causes the fault behind each alert, and watches it in Prometheus and in Firefox. */
@Tag(Suite.MONITORING)
@OnLab(own = true)
class MonitoringIT {
  private static final Duration SETTLED = Duration.ofMinutes(2);

  private final Lab lab;
  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  @TempDir Path folder;
  private MonitoredSites sites;
  private FailingDisk sourceDisk;
  private FailingDisk ext4;
  private FailingDisk xfs;
  private Prometheus prod;
  private Prometheus standby;
  private Map<String, Object> client;
  private Admin admin;
  private FirefoxTab tab;

  MonitoringIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void everyAlertFiresAndEndsAndTheConsoleNamesTheCause() throws Exception {
    install();
    assertAll(
        this::everyGraphHasData,
        this::aZooKeeperMemberStops,
        this::theSourceHangs,
        this::aBrokerStops,
        () -> standby.awaitEnd("MirrorBehind"),
        this::aWorkerHangsAndATaskFails,
        this::twoDisksDie,
        this::zooKeeperWaitsForItsQuorum);
    prod.awaitEnd("ServiceRestarted");
    // Only a fault of Kafka leaves a transaction open beyond its timeout. For the others, HealthIT
    // reads the metrics, and AlertRulesIT tests the rules. StatusMetricsIT fires the last five.
    List<String> elsewhere =
        List.of(
            "KafkaTransactionHangs",
            "ServiceCrashed",
            "KafkaPartitionsUncleanable",
            "KafkaCleanerDead",
            "StatusNeedsAttention",
            "StatusStale",
            "ConsumerLagGrows",
            "ConsumerOvertaken",
            "CertificateExpires");
    assertThat(Stream.concat(prod.ended().stream(), standby.ended().stream()))
        .hasSameElementsAs(
            standby.alertNames().stream().filter(name -> !elsewhere.contains(name)).toList());
    // Firefox asks for an icon by itself, which the policy of the page forbids.
    assertThat(tab.console()).allMatch(message -> message.contains("/favicon.ico"));
  }

  private <T extends AutoCloseable> T closedAtTheEnd(T resource) {
    opened.push(resource);
    return resource;
  }

  @AfterEach
  void close() {
    assertAll(opened.stream().map(resource -> resource::close));
  }

  private void install() throws Exception {
    sites = new MonitoredSites(lab.up("6"), folder);
    sourceDisk = closedAtTheEnd(new FailingDisk(lab, "node1", "/data", "ext4", folder));
    ext4 = closedAtTheEnd(new FailingDisk(lab, "node5", "/ext4", "ext4", folder));
    xfs = closedAtTheEnd(new FailingDisk(lab, "node5", "/xfs", "xfs", folder));
    sites.run(0, sites.prod, "install");
    sites.run(0, sites.standby, "install");
    prod = closedAtTheEnd(sites.prometheus(sites.prod));
    standby = closedAtTheEnd(sites.prometheus(sites.standby));
    client = sites.standbyClient();
    admin = closedAtTheEnd(Admin.create(client));
    tab = closedAtTheEnd(new FirefoxTab(folder));
  }

  /** Does not wait for the broker's answer. */
  private void writeAnOrder() throws Exception {
    new NumberedTopics(
            Map.of("bootstrap.servers", MirrorSites.address(sites.prod) + ":9092", "acks", "0"))
        .write("orders", 1, Duration.ZERO);
  }

  private void everyGraphHasData() throws Exception {
    writeAnOrder();
    for (Prometheus each : List.of(prod, standby)) {
      each.awaitData("min(up) == 1");
      assertThat(each.dashboardQueries()).isNotEmpty();
      for (String query : each.dashboardQueries()) {
        // These need busy clients, which TrafficMetricsIT has.
        if (!query.startsWith("topk")) {
          each.awaitData(query);
        }
      }
      // The lab's hosts also see the disks of this machine.
      each.awaitData("absent(ALERTS{alertname!='DiskAlmostFull'})");
    }
  }

  private void aZooKeeperMemberStops() throws Exception {
    try (var _ = sites.console(sites.prod, tab)) {
      tab.awaitText(SETTLED, "header", "Healthy", "3 of 3 machines", "partitions");
      assertThat(tab.text("#machines").split("★ leader", -1))
          .as("ZooKeeper's leader, and the controller")
          .hasSize(3);
      lab.asRoot("node2", "systemctl stop zookeeper");
      tab.awaitText(SETTLED, ".problem", "zookeeper · node2 away", "one leader", "must not stop");
      tab.awaitText(SETTLED, "header", "Needs attention: 1 problem");
      prod.awaitFiring("EndpointDown: zookeeper on node2");
    } finally {
      lab.asRoot("node2", "systemctl start zookeeper");
    }
    prod.awaitEnd("EndpointDown");
  }

  /** Kafka's average of idle handlers takes 100 s to fall. Other faults use that time. */
  private void theSourceHangs() throws Exception {
    try (var _ = sourceDisk.hang()) {
      writeAnOrder();
      assertAll(
          this::aDiskFillsUp,
          this::theControllerStops,
          () -> standby.awaitFiring("MirrorStalled: the mirror prod of standby"),
          () -> prod.awaitFiring("KafkaOverloaded: the request handlers of node1"));
    }
    standby.awaitFiring("MirrorBehind: the mirror prod");
    standby.awaitEnd("MirrorStalled");
    prod.awaitEnd("KafkaOverloaded");
  }

  private void zooKeeperWaitsForItsQuorum() throws Exception {
    List<String> others = List.of("node2", "node3");
    try (var flood = new ZooKeeperFlood(MirrorSites.address(sites.prod))) {
      others.forEach(node -> lab.asRoot(node, "systemctl kill --signal STOP zookeeper"));
      flood.sendWrites();
      prod.awaitFiring("ZooKeeperSlow");
    } finally {
      others.forEach(node -> lab.asRoot(node, "systemctl kill --signal CONT zookeeper"));
    }
    prod.awaitEnd("ZooKeeperSlow");
  }

  private void aDiskFillsUp() throws Exception {
    lab.asRoot("node5", "fallocate -l 7500M /xfs/filler");
    standby.awaitFiring("DiskAlmostFull: /xfs of node5");
    lab.asRoot("node5", "rm /xfs/filler");
    standby.awaitEnd("DiskAlmostFull: /xfs of node5");
  }

  private void theControllerStops() throws Exception {
    lab.asRoot("node4", "systemctl stop kafka-controller");
    standby.awaitFiring("KafkaNoController: 0 active");
    lab.asRoot("node4", "systemctl start kafka-controller");
    standby.awaitEnd("KafkaNoController");
  }

  private void aBrokerStops() throws Exception {
    String[] alerts = {
      "EndpointDown: kafka on node5",
      "KafkaPartitionsOffline: 1 ",
      "KafkaPartitionsBelowMinimum: 1 ",
      "KafkaPartitionsLackReplicas"
    };
    admin
        .createTopics(
            List.of(
                new NewTopic("alone", Map.of(0, List.of(4))),
                new NewTopic("strict", 1, (short) 3).configs(Map.of("min.insync.replicas", "3"))))
        .all()
        .get();
    try (var _ = sites.console(sites.standby, tab)) {
      tab.awaitText(SETTLED, "header", "Healthy", "3 of 3 machines", "partitions");
      tab.awaitText(SETTLED, "#clusters", "kafka-connect", "connectors", "mirror prod");
      follow("Topics", "#table-topics", "orders");
      follow("Consumers", "#table-consumers", "connect-file");
      tab.evaluate("location.hash = 'overview'");

      lab.asRoot("node5", "systemctl stop kafka");
      standby.awaitFiring(alerts);
      tab.awaitText(SETTLED, ".problem", "kafka · node5 away", "not in full ISR; offline: 1");

      tab.awaitText(SETTLED, "header", "Needs attention: 1 problem");
      assertThat(tab.text("#problems")).containsOnlyOnce("alone-0");
      follow("Runbook: A broker is down", ".runbook h3", "Symptoms");
    } finally {
      sites.run(0, sites.standby, "start", "--only", "kafka", "--limit", "node5");
      standby.awaitEnd(alerts);
      admin.deleteTopics(List.of("alone", "strict")).all().get();
    }
  }

  private void follow(String link, String selector, String text) throws InterruptedException {
    tab.tabTo(link);
    tab.pressEnter();
    tab.awaitText(SETTLED, selector, text);
  }

  /**
   * A pipe in place of a connector's secrets blocks the worker, like a store that does not answer.
   */
  private void aWorkerHangsAndATaskFails() throws Exception {
    String secrets = "cd /etc/kafka-connect/secrets; ";
    lab.asRoot(
        "node4",
        secrets
            + "systemctl stop kafka-connect; mv file.properties kept; mkfifo -m 644 file.properties; systemctl start kafka-connect");
    try {
      standby.awaitFiring("ConnectRebalancing: the worker on node4");
    } finally {
      lab.asRoot("node4", secrets + "exec 3<>file.properties; mv kept file.properties");
    }
    standby.awaitEnd("ConnectRebalancing");

    // The pipe has given the task no login, so the worker could not create it.
    standby.awaitFiring("ConnectTaskFailed: connector file");
    sites.run(0, sites.standby, "restart", "--connector", "file");
    standby.awaitEnd("ConnectTaskFailed");

    // The sink's converter refuses this message.
    NumberedTopics topics = new NumberedTopics(client);
    topics.write("jobs", 1, Duration.ZERO);
    standby.awaitFiring("ConnectTaskFailed: connector file");
    topics.expire("jobs", 1);
    sites.run(0, sites.standby, "restart", "--connector", "file");
    standby.awaitEnd("ConnectTaskFailed");
  }

  /**
   * Follows docs/runbooks/runbook-disk.md. Ext4 still answers from its cache; XFS refuses every
   * access.
   */
  private void twoDisksDie() throws Exception {
    try (KafkaLoad load =
        KafkaLoad.start(client, new LoadSettings("load", 9, 20, 100, Duration.ofMinutes(15)))) {
      lab.asRoot(
          "node5", "ls -d /ext4/kafka/load-* /xfs/kafka/load-*; cat /ext4/kafka/meta.properties");
      ext4.die();
      standby.awaitFiring("KafkaDiskFailed: node5 has lost 1");
      assertAll(
          () ->
              assertThat(sites.run(3, sites.standby, "status")).contains("/ext4/kafka is offline"),
          () -> {
            xfs.die();
            standby.awaitFiring("KafkaDiskFailed: node5 has lost 2");
            // XFS shuts down at the next write of its journal.
            lab.asRoot("node5", "while touch /xfs/probe; do sync -f /xfs || sleep 1; done");
            assertThat(sites.run(3, sites.standby, "status"))
                .contains("node5 dead disk", "docs/runbooks/runbook-disk.md");
          },
          () -> {
            sites.standby.set("/hosts/node5/kafka/log_dirs", "[/var/lib/kafka]");
            assertThat(sites.run(0, sites.standby, "install"))
                .contains("from other brokers to /var/lib/kafka");
          });
      lab.end(load, "two disks died");
    }
    standby.awaitEnd("KafkaDiskFailed", "KafkaPartitionsLackReplicas");
    assertThat(sites.run(0, sites.standby, "status")).contains("all in full ISR");
  }
}
