package io.groundwork.controller.lab.connect;

import static io.groundwork.controller.lab.ConnectWorkers.SETTINGS;
import static io.groundwork.controller.lab.ConnectWorkers.UNIT;
import static io.groundwork.controller.lab.ConnectWorkers.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.EncryptedRest;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.NumberedRows;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ReleasedVersion;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.lab.UnitHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rows flow from PostgreSQL through Debezium and Kafka into a file, on two workers, while the
 * cluster changes and fails.
 */
@Tag(Suite.CONNECT)
@OnLab(own = true)
@UnderLoad
class ConnectIT {
  private static final List<String> WORKERS = List.of("node2", "node3");
  private static final String SECRET = "for-the-shop-only";

  private static final String CONNECTORS =
      """
      shop:
        class: io.debezium.connector.postgresql.PostgresConnector
        topics: {shop.*: [write]}
        properties:
          database.hostname: node1
          database.dbname: shop
          database.user: shop
          database.password: "${file:%s}"
          plugin.name: pgoutput
          publication.name: shop
          slot.retry.delay.ms: 2000
          slot.max.retries: 30
          topic.prefix: shop
          transforms: row
          transforms.row.type: io.debezium.transforms.ExtractNewRecordState
      file:
        class: FileStreamSink
        topics: {shop.*: [read]}
        properties: {topics: shop.public.rows, file: %s, consumer.override.session.timeout.ms: 10000}
      """;

  private final Lab lab;
  private final Path folder;
  private final NumberedRows rows;
  private final HostsYaml inventory;
  private final Map<String, Duration> pauses = new LinkedHashMap<>();

  ConnectIT(Lab lab, @TempDir Path folder) throws IOException {
    this.lab = lab.up("3", "--include", "postgresql");
    this.folder = folder;
    this.rows = new NumberedRows(lab, WORKERS);
    Path debezium =
        ConnectWorkers.artifact(
            "io.debezium:debezium-connector-postgres:3.7.1.Final:tar.gz:plugin");
    this.inventory =
        ConnectWorkers.add(
                ConnectWorkers.withOneBroker(lab.kafka4Inventory()),
                ConnectWorkers.VERSION,
                WORKERS)
            .set("/components/kafka/topics", "{shop.public.rows: {partitions: 1}}")
            .set(SETTINGS + "/plugins/debezium/archive", debezium.toString())
            .set(
                SETTINGS + "/connectors",
                CONNECTORS.formatted(folder.resolve("password"), NumberedRows.SINK_FILE));
    setPassword("first-" + SECRET);
  }

  @Test
  void everyRowArrivesWithoutEncryption() throws Exception {
    Path agent = ConnectWorkers.artifact("io.prometheus.jmx:jmx_prometheus_javaagent:1.0.1");
    inventory.set("/components/metrics/jmx_agent/file", agent.toString());
    assertThat(install().text()).contains("whoever reaches it can run code");
    assertThat(get(7073, "/metrics", "node2") + get(7073, "/metrics", "node3"))
        .contains("kafka_connect_tasks{connector=\"shop\",state=\"running\"} 1.0")
        .contains("kafka_connect_connector{connector=\"shop\",state=\"running\"} 1.0")
        .contains("kafka_connect_records_total{connector=\"file\",direction=\"sink\"")
        .contains("kafka_connect_rebalancing");

    changeAndBreak(fileConnector());

    assertThat(get(8083, "/connectors/shop", "node2"))
        .contains("database.password")
        .doesNotContain(SECRET);
    assertThat(
            run(inventory, "remove", "--topic", "groundwork-connect-offsets").expectExit(3).text())
        .contains("Kafka Connect keeps the offsets of the source connectors in it");
    // The connector runs, although the inventory no longer lists it.
    inventory.remove(SETTINGS + "/plugins/debezium").remove(SETTINGS + "/connectors/shop");
    CommandOutput refused = run(inventory, "install").expectExit(3);
    assertThat(refused.text())
        .contains("connector shop would lose the class io.debezium.connector");
    assertThat(refused.count("changed")).isZero();
  }

  @Test
  void everyRowArrivesWithEncryption() throws Exception {
    inventory.set(
        "/components/security",
        "{encryption: required, authority: " + folder.resolve("authority") + "}");
    assertThat(install().text()).doesNotContain("whoever reaches it can run code");
    assertThat(getEncrypted(lab.asRoot("node3", "cat /etc/kafka-connect/rest.pem")))
        .contains("database.password")
        .doesNotContain(SECRET);
    String superUser = lab.asRoot("node1", "cat /etc/kafka/host.pem");
    assertThatThrownBy(() -> getEncrypted(superUser)).isInstanceOf(IOException.class);
    assertThat(lab.asRoot("node2", "find /etc -name host.pem")).isEmpty();

    changeAndBreak(zipped(fileConnector()));
  }

  @Test
  void aSourceAndASinkStartOverOnceInstallHasGrantedTheAcl() throws Exception {
    inventory.set(
        "/components/security", "{encryption: required, authority: " + folder + "/authority}");
    ReleasedVersion.V1_6_0.run("install", "-i", inventory.write().toString()).expectExit(0);
    rows.awaitFirstRow(1);

    assertThat(resetOffsets("file", "--yes").expectExit(3).text())
        .contains("were not reset", "grants that ACL");
    rows.awaitAll();
    rows.awaitFirstRow(1);

    run(inventory, "install").expectExit(0);

    assertThat(resetOffsets("file", "--dry-run").expectExit(2).text())
        .contains("consumer group connect-file", "shop.public.rows");
    resetOffsets("file").expectExit(5);
    resetOffsets("file", "--yes").expectExit(0);
    rows.awaitFirstRow(2);

    killAResetOfTheSourceAfterItsStop();
    resetOffsets("shop", "--yes").expectExit(0);
    rows.awaitFirstRow(3);

    inventory.set(SETTINGS + "/connectors/file/state", "paused");
    run(inventory, "install").expectExit(0);
    assertThat(resetOffsets("file", "--yes", "--output", "json").expectExit(0).text())
        .contains("connector paused");
    rows.awaitFirstRow(3);
    inventory.set(SETTINGS + "/connectors/file/state", "running");
    run(inventory, "install").expectExit(0);
    rows.awaitFirstRow(5);
    rows.awaitAll();
  }

  private CommandOutput resetOffsets(String connector, String... options) {
    List<String> command = new ArrayList<>(List.of("restart", "--connector", connector));
    command.addAll(List.of("--reset-offsets", "-i", inventory.write().toString()));
    command.addAll(List.of(options));
    CommandOutput output = Groundwork.run(command.toArray(String[]::new));
    System.out.println(output);
    return output;
  }

  private void killAResetOfTheSourceAfterItsStop() throws InterruptedException {
    String file = inventory.write().toString();
    RunningCommand killed =
        Groundwork.start(
            "restart",
            "--connector",
            "shop",
            "--reset-offsets",
            "--yes",
            "-i",
            file,
            "--output",
            "json");
    killed.awaitOutput(Pattern.compile("connector set to stopped"));
    killed.kill();
    killed.await(Duration.ofSeconds(10));
    assertThat(run(inventory, "status").expectExit(3).text())
        .contains("the inventory says running");
  }

  private CommandOutput install() throws InterruptedException {
    CommandOutput installed = run(inventory, "install").expectExit(0);
    rows.awaitAll();
    assertThat(run(inventory, "install").expectExit(0).count("changed")).isZero();
    return installed;
  }

  private void changeAndBreak(Path plugin) throws Exception {
    Instant start = Instant.now();
    changeTheHeapWithAnInstallThatIsKilled();
    pauses.put("another heap", rows.longestWaySince(start));

    start = Instant.now();
    inventory.set(SETTINGS + "/plugins/file/archive", plugin.toString());
    assertThat(run(inventory, "install").expectExit(0).text())
        .contains("debezium, file with Kafka");
    assertThat(lab.asRoot("node3", "cat /var/log/kafka-connect/server.log"))
        .containsPattern("Registered loader: .*/opt/kafka-connect-plugins/file-");
    pauses.put("a further plug-in", rows.longestWaySince(start));

    start = Instant.now();
    changeThePassword();
    pauses.put("another password", rows.longestWaySince(start));
    System.out.println("longest way of a row: " + pauses);

    cutOffTheWorkerThatReads();
    run(inventory, "verify").expectExit(0);
    rows.awaitAll();
    for (String node : Lab.NODES) {
      String search =
          "{ grep -rla %s /var/lib/kafka /var/log/kafka*; journalctl -u %s | grep %1$s; } 2>/dev/null || true";
      assertThat(lab.asRoot(node, search.formatted(SECRET, UNIT)))
          .as("secrets on " + node)
          .isEmpty();
    }
  }

  private void changeTheHeapWithAnInstallThatIsKilled() throws InterruptedException {
    int known = UnitHistory.of(lab, UNIT, WORKERS).size();
    inventory.set(SETTINGS + "/heap", "288m");
    RunningCommand killed =
        Groundwork.start("install", "-i", inventory.write().toString(), "--output", "json");
    killed.awaitOutput(RunningCommand.change("service " + UNIT));
    killed.kill();
    killed.await(Duration.ofSeconds(10));

    run(inventory, "install").expectExit(0);

    assertThat(UnitHistory.restartsAfter(lab, UNIT, known)).containsExactlyElementsOf(WORKERS);
    WORKERS.forEach(
        node -> assertThat(UnitHistory.commandLine(lab, UNIT, node)).contains("-Xmx288m"));
  }

  private void changeThePassword() throws IOException {
    List<String> processes = UnitHistory.processes(lab, UNIT, WORKERS);
    setPassword("second-" + SECRET);

    CommandOutput changed = run(inventory, "install").expectExit(0);

    assertThat(changed.text()).doesNotContain(SECRET);
    assertThat(changed.changedResources()).anyMatch(each -> each.endsWith("connector shop"));
    assertThat(changed.changedResources()).noneMatch(each -> each.endsWith("connector file"));
    assertThat(UnitHistory.processes(lab, UNIT, WORKERS)).isEqualTo(processes);
  }

  private void cutOffTheWorkerThatReads() throws InterruptedException {
    String address = rows.reader();
    String node =
        WORKERS.stream()
            .filter(each -> inventory.get("/hosts/" + each + "/address").equals(address))
            .findFirst()
            .orElseThrow();
    lab.disconnect(node);
    rows.awaitAll();
    assertThat(rows.reader()).isNotEqualTo(address);
    lab.reconnect(node);
    // Waits until the worker is in the group again.
    assertThat(run(inventory, "install").expectExit(0).count("changed")).isZero();
  }

  private void setPassword(String password) throws IOException {
    rows.setPassword(password);
    Files.writeString(folder.resolve("password"), password);
  }

  private String get(int port, String path, String node) {
    String address = inventory.get("/hosts/" + node + "/address");
    return lab.asRoot(
        node,
        "exec 3<>/dev/tcp/%s/%d; printf 'GET %s HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3"
            .formatted(address, port, path));
  }

  /** Reads a connector from node2's REST port, as a client with this key. */
  private String getEncrypted(String key) throws Exception {
    return EncryptedRest.ask(
        lab, inventory.get("/hosts/node2/address"), key, "GET /connectors/shop");
  }

  private static Path fileConnector() {
    return ConnectWorkers.artifact("org.apache.kafka:connect-file:" + ConnectWorkers.VERSION);
  }

  /** Packs a jar as vendors do, and sets its digest. */
  private Path zipped(Path jar) throws IOException {
    Path zip = folder.resolve("file-connector.zip");
    try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(zip))) {
      out.putNextEntry(new ZipEntry("file-connector/lib/" + jar.getFileName()));
      Files.copy(jar, out);
    }
    Files.writeString(
        folder.resolve("file-connector.zip.sha256"), HexDigest.sha256(Files.readAllBytes(zip)));
    return zip;
  }
}
