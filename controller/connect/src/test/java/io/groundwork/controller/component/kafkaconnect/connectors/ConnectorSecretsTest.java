package io.groundwork.controller.component.kafkaconnect.connectors;

import static io.groundwork.controller.component.kafkaconnect.connectors.ConnectorCluster.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaConnector;
import io.groundwork.agent.secret.SecretWords;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConnectorSecretsTest {
  private static final String PASSWORD = SHOP + "/properties/database.password";
  private static final String FILE = "${file:/etc/kafka-connect/secrets/shop.properties:";

  private final ConnectorCluster cluster = new ConnectorCluster();

  private Properties file() throws IOException {
    Properties read = new Properties();
    read.load(new StringReader(cluster.secrets("c2").content()));
    return read;
  }

  private String generation() {
    return cluster.shop().settings().get(KafkaConnector.GENERATION);
  }

  @Test
  void connectGetsReferencesAndEveryWorkerTheValues(@TempDir Path folder) throws IOException {
    Path pin = Files.writeString(folder.resolve("pin"), " ü\\4711\nend");
    cluster.hosts.set(SHOP + "/properties/options", "'pin=${file:" + pin + "},fast'");
    cluster.hosts.set(SHOP + "/properties/url", "'db://shop:hunter3@db1'");
    cluster.hosts.set(SHOP + "/properties/token", "'$${vault:shop:token}'");

    assertThat(cluster.shop().settings())
        .isEqualTo(
            Map.of(
                "name", "shop",
                "connector.class", ConnectorCluster.POSTGRES,
                "tasks.max", "1",
                "groundwork.generation", "1",
                "database.hostname", "db1",
                "database.password", FILE + "database.password}",
                "options", FILE + "options}",
                "url", FILE + "url}",
                "token", "${vault:shop:token}"));
    assertThat(file())
        .isEqualTo(
            Map.of(
                "database.password", "hunter2",
                "options", "pin= ü\\4711\nend,fast",
                "url", "db://shop:hunter3@db1"));
    assertThat(cluster.secrets("c1"))
        .extracting(File::owner, File::group, File::mode)
        .containsExactly("root", "kafka-connect", "0640");
  }

  @Test
  void noOutputShowsALiteralPasswordOrADigestOfIt() {
    cluster.hosts.set(SHOP + "/properties/url", "'db://shop:hunter3@db1'");
    File file = cluster.secrets("c1");

    assertThat(
            InventorySecrets.mask(cluster.hosts.inventory()).apply("hunter2 or hunter3 is wrong"))
        .isEqualTo("******** or ******** is wrong");
    assertThat(file.shown(file.content() + "former=hunter1\n"))
        .doesNotContain("hunter")
        .doesNotContainPattern("[0-9a-f]{16}");
    assertThat(SecretWords.mask(file.content().lines().toList().get(1)))
        .isEqualTo("# secrets=********");
  }

  @Test
  void noOutputShowsThePasswordOfTheWorkersConverter() {
    String setting = "/components/kafka-connect/properties/value.converter.basic.auth.user.info";
    cluster.hosts.set(setting, "'shop:hunter4'");
    String former = cluster.hosts.file(Worker.PROPERTIES, Worker.NAME, "c1").content();
    cluster.hosts.set(setting, "'shop:hunter5'");
    File file = cluster.hosts.file(Worker.PROPERTIES, Worker.NAME, "c1");

    assertThat(file.shown(file.content() + former)).contains("user.info").doesNotContain("hunter");
    assertThat(InventorySecrets.mask(cluster.hosts.inventory()).apply("shop:hunter5 is wrong"))
        .isEqualTo("******** is wrong");
  }

  @Test
  void aPasswordThatIsPartOfTheClassLeavesTheClassReadable(@TempDir Path folder)
      throws IOException {
    cluster.hosts.set(
        PASSWORD, "'${file:" + Files.writeString(folder.resolve("p"), "postgres") + "}'");
    assertThat(cluster.shop().settings())
        .containsEntry("connector.class", ConnectorCluster.POSTGRES);
  }

  @Test
  void aChangedPasswordChangesTheConnectorAlsoAfterAKilledRun() {
    cluster.writeSecrets("c1", "c2");
    assertThat(generation()).isEqualTo("1");

    assertThat(cluster.connectors().withNewSecrets()).isEmpty();

    cluster.hosts.set(PASSWORD, "hunter9");
    assertThat(cluster.connectors().withNewSecrets()).containsExactly("shop");
    assertThat(generation()).isEqualTo("2");
    cluster.writeSecrets("c1", "c2");
    assertThat(generation()).isEqualTo("2");

    cluster.hosts.set(PASSWORD, "hunter2");
    assertThat(generation()).isEqualTo("3");
  }

  @Test
  void aFileOfTheFirstFormatKeepsItsGenerationAndItsBytes() throws IOException {
    String stored =
        Files.readString(Path.of("src/test/resources/connector-secrets-1/shop.properties"));
    for (String worker : List.of("c1", "c2")) {
      cluster.hosts.facts(worker).file(SecretsFile.request("shop"), stored.lines().toList().get(1));
    }

    assertThat(generation()).isEqualTo("7");
    assertThat(cluster.secrets("c1").content()).isEqualTo(stored);
  }

  @Test
  void aWorkerThatMissedTheChangeRestartsTheConnectorButANewOneDoesNot() {
    cluster.writeSecrets("c1");
    assertThat(generation()).isEqualTo("2");

    cluster.hosts.reinstall("c2");
    assertThat(generation()).isEqualTo("1");
  }

  @Test
  void secretsArriveBeforeTheWorkersStartAndConnectorsAfterwards() {
    assertThat(cluster.hosts.phases(Worker.NAME))
        .extracting(Phase::title)
        .containsSubsequence("Plug-ins", "Secrets", "Start", "Connectors");
  }

  @Test
  void aSinkMayDeleteItsOwnGroupSoThatItsOffsetsCanBeReset(@TempDir Path folder) {
    cluster.hosts.set(
        "/components/kafka-connect/connectors/file",
        "{class: FileStreamSink, properties: {topics: rows, consumer.override.group.id: own}}");
    cluster.encrypt(folder);

    assertThat(cluster.hosts.resource(KafkaAccounts.class, "kafka", "node1").rights())
        .filteredOn(right -> right.contains("DELETE group"))
        .containsExactly("connect-file may DELETE group own");
  }

  @Test
  void inAnEncryptedClusterAConnectorHasItsOwnAccount(@TempDir Path folder) throws IOException {
    cluster.encrypt(folder);
    cluster.hosts.set(SHOP + "/topics", "{shop.*: [create, write]}");
    KafkaAccounts accounts = cluster.hosts.resource(KafkaAccounts.class, "kafka", "node1");

    assertThat(accounts.rights())
        .filteredOn(right -> right.startsWith("connect-shop "))
        .containsExactlyInAnyOrder(
            "connect-shop may CREATE topic shop.*",
            "connect-shop may WRITE topic shop.*",
            "connect-shop may READ group connect-shop");
    for (String login : PlannedConnector.LOGINS) {
      assertThat(cluster.shop().settings()).containsEntry(login, FILE + login + "}");
      assertThat(file().getProperty(login))
          .endsWith(
              "username=\"connect-shop\" password=\""
                  + accounts.passwords().get("connect-shop")
                  + "\";");
    }
  }
}
