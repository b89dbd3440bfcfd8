package io.groundwork.controller.lab.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.groundwork.controller.docs.Page;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LoopDisks;
import io.groundwork.controller.lab.NumberedTopics;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.OperatorFolder;
import io.groundwork.controller.lab.PackedRelease;
import io.groundwork.controller.lab.Prometheus;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.Viewer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sets up the guide's timer on a host, and fires the alerts that read its file. The host is among
 * Prometheus' targets, whose own labels must not hide those of the file.
 */
@Tag(Suite.MONITORING)
@OnLab(own = true)
class StatusMetricsIT {
  private static final String HOST = "node1";
  private static final String DIRECTORY = "/var/lib/prometheus/node-exporter";
  private static final String FILE = DIRECTORY + "/prod.prom";

  private final Lab lab;
  @TempDir Path folder;
  private OperatorFolder operator;
  private Prometheus prometheus;
  private NumberedTopics topics;

  StatusMetricsIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void theTimerOfTheGuideFiresEachAlert() throws Exception {
    install();
    topics = new NumberedTopics(operator.client("admin"));
    topics.write("orders", 10, Duration.ZERO);
    topics.commit("billing", "orders", 0);
    prepareTheUser();
    followTheGuide();
    Path rules = folder.resolve("monitoring");
    operator.expect(0, "metrics -o " + rules);
    try (Prometheus started = new Prometheus(rules)) {
      prometheus = started;
      prometheus.awaitData("groundwork_kafka_lag_messages{consumer_group='billing'} == 10");
      System.out.println(lab.asRoot(HOST, "cat " + FILE));
      readWithoutPause();
      assertAll(
          () -> prometheus.awaitFiring("CertificateExpires: a certificate on node1"),
          this::aGroupFallsBehind,
          this::aWatchWritesBesideAnotherCluster,
          this::theBrokerAndThenItsHostGo,
          this::theTimerStopsAndItsFileGoes);
    } finally {
      System.out.println(lab.asRoot(HOST, "journalctl -u prod-status -n 40 --no-pager"));
    }
  }

  /** The cluster's CA has 20 days left. */
  private void install() throws IOException {
    String exporter = LoopDisks.here("$0", Lab.sources().resolve("vagrant/node-exporter/pack"));
    HostsYaml inventory =
        lab.up("1")
            .kafka4Inventory()
            .set("/cluster", "prod")
            .set("/hosts/node1/roles", "[kafka, kafka-controller, node-exporter]")
            .set("/components/node-exporter/archive", exporter)
            .set(
                "/components/node-exporter/version",
                exporter.replaceAll(".*node_exporter-|\\.linux.*", ""))
            .set(
                "/components/node-exporter/arguments",
                "[--collector.textfile.directory=" + DIRECTORY + "]")
            .set(
                "/components/security",
                "{encryption: required, users: {admin: {administrator: true}}}")
            .set("/components/kafka/topics", "{orders: {partitions: 1}}");
    Viewer.create(folder, "monitor").addTo(inventory);
    operator = new OperatorFolder(lab, folder.resolve("prod"), inventory);
    LoopDisks.here(
        """
        cd $0
        for key in authority passwords; do
          openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out $key.key
        done
        openssl req -x509 -key authority.key -subj /CN=prod -days 20 -out authority.crt
        """,
        Files.createDirectories(operator.folder().resolve("prod-authority")));
    operator.expect(0, "install");
  }

  /** Gives the host Groundwork's package, and a user with only the inventory and a viewer's key. */
  private void prepareTheUser() {
    String deb = LoopDisks.here("ls $0/*.deb", PackedRelease.in(folder));
    lab.copy(Path.of(deb), HOST, "/root/groundwork.deb");
    LoopDisks.here(
        "cd $0; cp monitor %s/known_hosts prod; tar -cf prod.tar prod/{hosts.yaml,monitor,known_hosts}"
            .formatted(lab.directory()),
        folder);
    lab.copy(folder.resolve("prod.tar"), HOST, "/root/prod.tar");
    lab.asRoot(
        HOST,
        """
        dpkg -i /root/groundwork.deb
        useradd -m ops
        tar -xf /root/prod.tar -C /home/ops
        sed -i 's|%s|/home/ops/prod|' /home/ops/prod/hosts.yaml
        chown -R ops: /home/ops
        """
            .formatted(lab.directory()));
  }

  private void followTheGuide() {
    String guide =
        Page.read("docs/guides/status-metrics.md").section("Run status every minute").text();
    List<String> steps = Page.matches("(?ms)^```\\w*\n(.*?)^```", guide.replaceAll("(?m)^ +", ""));
    String unit = "cat >/etc/systemd/system/prod-status.%s <<'END'\n%s\nEND";
    lab.asRoot(HOST, steps.get(0));
    lab.asRoot(HOST, unit.formatted("service", steps.get(1)));
    lab.asRoot(HOST, unit.formatted("timer", steps.get(2)));
    lab.asRoot(HOST, steps.get(3));
  }

  /** The alerts' waiting times are shortened, so the readings must come faster, too. */
  private void readWithoutPause() {
    lab.asRoot(
        HOST,
        """
        printf '[Timer]\\nOnUnitInactiveSec=3s\\n' >>/etc/systemd/system/prod-status.timer
        systemctl daemon-reload
        systemctl restart prod-status.timer
        """);
  }

  private void aGroupFallsBehind() throws Exception {
    ExecutorService writer = Executors.newSingleThreadExecutor();
    try {
      var writing =
          writer.submit(() -> {
            while (!writer.isShutdown()) {
              topics.write("orders", 1, Duration.ZERO);
              Thread.sleep(2000);
            }
            return null;
          });
      prometheus.awaitFiring("ConsumerLagGrows: the group billing is ");
      writer.shutdown();
      writing.get();
    } finally {
      writer.shutdownNow();
    }
    topics.expire("orders", 4);
    prometheus.awaitFiring("ConsumerOvertaken: 4 messages were deleted before the group billing");
    topics.commit("billing", "orders", topics.written("orders"));
    prometheus.awaitEnd("ConsumerOvertaken", "ConsumerLagGrows");
  }

  private void aWatchWritesBesideAnotherCluster() throws Exception {
    Path file = folder.resolve("watched.prom");
    RunningCommand watch =
        Groundwork.start(
            "status", "--watch", "--metrics", file.toString(), "-i", folder + "/prod/hosts.yaml");
    try {
      watch.awaitOutput(Pattern.compile("Healthy"));
      Files.delete(file);
      watch.awaitOutput(Pattern.compile("(?s)Healthy.*Healthy"));
    } finally {
      watch.kill();
      watch.await(Duration.ofMinutes(1));
    }
    assertThat(LoopDisks.here("promtool check metrics <$0 2>&1", file)).isEmpty();

    Files.writeString(file, Files.readString(file).replace("\"prod\"", "\"staging\""));
    lab.copy(file, HOST, "/root/staging.prom");
    lab.asRoot(HOST, "install -m 644 /root/staging.prom " + DIRECTORY);
    prometheus.awaitData("count(groundwork_kafka_lag_messages == 0) == 2");
    prometheus.awaitData("node_textfile_scrape_error == 0");
  }

  private void theBrokerAndThenItsHostGo() throws Exception {
    lab.asRoot(HOST, "systemctl stop kafka");
    prometheus.awaitFiring("StatusNeedsAttention: kafka on node1 needs attention: away");
    prometheus.awaitData("absent(groundwork_kafka_lag_messages{groundwork_cluster='prod'})");

    lab.asRoot(HOST, "systemctl stop ssh");
    prometheus.awaitFiring("StatusNeedsAttention: status on node1 needs attention: unreachable");
    assertThat(lab.asRoot(HOST, "systemctl show -P Result prod-status")).isEqualTo("success");
  }

  private void theTimerStopsAndItsFileGoes() throws Exception {
    lab.asRoot(HOST, "systemctl stop prod-status.timer prod-status.service; rm " + FILE);
    prometheus.awaitFiring("StatusStale");
    lab.asRoot(HOST, "systemctl enable --now prod-status.timer; systemctl start prod-status");
    prometheus.awaitEnd("StatusStale");
  }
}
