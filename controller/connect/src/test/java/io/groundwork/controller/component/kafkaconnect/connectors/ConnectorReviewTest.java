package io.groundwork.controller.component.kafkaconnect.connectors;

import static io.groundwork.controller.component.kafkaconnect.connectors.ConnectorCluster.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectAnswer.SettingError;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaConnector;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectorReviewTest {
  private final ConnectorCluster cluster = new ConnectorCluster();
  private final Findings findings = new Findings();

  /** Reviews a plan that changes one aspect of shop, and the secrets of these workers. */
  private List<String> review(String aspect, boolean changesPlugins, String... workers) {
    Map<Resource, Drift> drifted =
        new HashMap<>(Map.of(cluster.shop(), Drift.of(aspect, "a", "b")));
    List.of(workers)
        .forEach(each -> drifted.put(cluster.secrets(each), Drift.of("content", "a", "b")));
    new ConnectorReview(cluster.connectors(), cluster, findings)
        .checkChanges(drifted, changesPlugins);
    return findings.all().stream()
        .map(f -> f.seen() + " · " + f.why() + " · " + f.action())
        .toList();
  }

  private List<String> review(boolean changesPlugins) {
    return review("database.hostname", changesPlugins, "c1", "c2");
  }

  private void refuses(String setting, String message) {
    cluster.verdict =
        new ConnectAnswer.Validation(List.of(new SettingError(setting, message)), List.of());
  }

  @Test
  void thePluginValidatesWithTheNewPasswordBeforeAnyFileHasIt() {
    assertThat(review(false)).isEmpty();
    assertThat(findings.notes()).containsExactly("connector shop: validated by its plug-in");
    assertThat(cluster.queries)
        .anyMatch(query ->
            query instanceof ConnectQuery.Validate v && v.settings().containsValue("hunter2"));
  }

  @Test
  void aDatabaseThatRefusesIsAnErrorAlsoWhileAnotherPluginIsAdded() {
    refuses("database.hostname", "FATAL: authentication failed");
    assertThat(review(true))
        .singleElement()
        .asString()
        .startsWith(
            "connector shop is not valid · the setting database.hostname is refused: FATAL: authentication failed · Correct kafka-connect.connectors.shop");
    assertThat(findings.all()).extracting(Finding::level).containsExactly(Level.ERROR);
  }

  @ParameterizedTest
  @CsvSource({"key.converter", "value.converter", "header.converter"})
  void theSettingsOfAConverterNeedItsClass(String converter) {
    cluster.hosts.set(SHOP + "/properties/" + converter + ".encoding", "UTF-16");
    assertThat(cluster.hosts.validate(Worker.NAME).messagesWithHint())
        .singleElement()
        .asString()
        .contains("ignores " + converter + ".encoding of connector shop");

    cluster.hosts.set(SHOP + "/properties/" + converter, "a.TextConverter");
    assertThat(cluster.hosts.validate(Worker.NAME).messagesWithHint()).isEmpty();
  }

  @Test
  void aValidationThatHangsIsAnError() {
    cluster.verdict = new Answer.Failure("no answer within 60000 ms", false);
    assertThat(review(false))
        .singleElement()
        .asString()
        .contains("has not finished the validation");
  }

  @Test
  void aConnectorCanBePausedWhileItsDatabaseRefuses() {
    refuses("database.hostname", "FATAL: authentication failed");
    assertThat(review(KafkaConnector.STATE, false)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "io.debezium.connector.postgresql.PostgressConnector, Did you mean io.debezium.connector.postgresql.PostgresConnector?",
    "io.debezium.PostgresConnector, Did you mean io.debezium.connector.postgresql.PostgresConnector?",
    "io.debezium.connector.mysql.MySqlConnector, Add its plug-in",
    "JsonConverter, Add its plug-in"
  })
  void anUnknownClassIsRefused(String name, String next) {
    cluster.hosts.set(SHOP + "/class", name);
    assertThat(review(false))
        .singleElement()
        .asString()
        .contains("connector shop: the class " + name + " is unknown", next);
  }

  @Test
  void whatAComingPluginMayBringIsValidatedLater() {
    refuses("transforms.a.type", "Invalid value b.C: Class b.C could not be found.");
    assertThat(review(true)).isEmpty();
    cluster.hosts.set(SHOP + "/class", "a.Sink");
    assertThat(review(true)).isEmpty();
    assertThat(findings.notes())
        .hasSize(2)
        .allMatch(note -> note.contains("will be validated after"));
  }

  @Test
  void aRestartOfTheWorkersWarnsOfARunningConnectorThatCouldNotStartAgain() {
    cluster.runs("shop", Map.of(), ConnectorCluster.RUNNING);
    refuses("database.hostname", "FATAL: authentication failed");
    Resource service = cluster.hosts.resource(Service.class, Worker.NAME, "c1");
    new ConnectorReview(cluster.connectors(), cluster, findings)
        .checkChanges(Map.of(service, Drift.of(Drift.RESTART, "a", "b")), false);

    assertThat(findings.all())
        .singleElement()
        .asString()
        .contains("WARNING", "may fail when its worker restarts");
  }

  @Test
  void aSinkMayReadWhatASourceHasYetToCreate(@TempDir Path folder) {
    cluster.encrypt(folder);
    cluster.hosts.set(SHOP + "/topics", "{shop.*: [create, write]}");
    cluster.hosts.set(SHOP + "-copy", "{class: a.Sink, topics: {shop.rows: [read], shpo: [read]}}");
    KafkaAccounts accounts = cluster.hosts.resource(KafkaAccounts.class, "kafka", "node1");
    Drift.Collector drift = new Drift.Collector();
    accounts.rights().forEach(right -> drift.compare(right, "", "granted"));

    PlanContextBuilder.component("kafka")
        .liveChecks(cluster.hosts.planContext())
        .run(
            LiveCheck.CHANGES,
            new LiveCheck.Changes(Map.of(accounts, drift.drift()), (name, each) -> true, cluster),
            findings);

    assertThat(findings.all())
        .extracting(Finding::seen)
        .containsExactly("ACLs that match no topic: connect-shop-copy may READ topic shpo");
  }

  @Test
  void newSecretsMustReachEveryWorker() {
    assertThat(review(KafkaConnector.STATE, false, "c1"))
        .singleElement()
        .asString()
        .contains("--limit leaves out c2");
  }

  @Test
  void anUnreachableWorkerThatMissesNewSecretsIsNamed() {
    cluster.hosts.unreachable("c2");
    assertThat(review("database.password", false, "c1"))
        .singleElement()
        .asString()
        .contains("cannot reach c2");
    assertThat(findings.all()).extracting(Finding::level).containsExactly(Level.WARNING);
  }

  @Test
  void encryptionIsRefusedWhileAnUnlistedConnectorWouldGetNoAccount(@TempDir Path folder) {
    cluster.runs("old", Map.of(), ConnectorCluster.RUNNING);
    cluster.encrypt(folder);
    String started = ServiceStartRecord.copyPath(Worker.UNIT, Worker.PROPERTIES);
    cluster.hosts.facts("c1").file(started + "#listeners=", "listeners=http://10.77.0.21:8083");

    assertThat(cluster.hosts.checkEdits(Worker.NAME, cluster))
        .singleElement()
        .asString()
        .contains("ERROR", "they need an account");
  }

  @Test
  void anUnlistedConnectorStaysAndMustNotLoseItsAccount(@TempDir Path folder) {
    String login = PlannedConnector.LOGINS.get(0);
    cluster.runs("old", Map.of(login, SecretsFile.reference("old", login)));
    cluster.encrypt(folder);
    assertThat(cluster.hosts.checkEdits(Worker.NAME, cluster))
        .extracting(Finding::level)
        .containsExactly(Level.WARNING);

    cluster.hosts.set("/components/security/other_users", "remove");
    assertThat(cluster.hosts.checkEdits(Worker.NAME, cluster))
        .singleElement()
        .asString()
        .contains("ERROR", "lose their accounts", "remove --connector old");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          /components/kafka-connect/connectors/a b | {class: a.B} | 'a b' is not a valid name of a connector
          /components/kafka-connect/connectors/shop/class | a.B.jar/c | not the name of a Java class
          /components/kafka-connect/connectors/shop/properties/tasks.max | 2 | use tasks
          /components/kafka-connect/connectors/shop/properties/name | other | set by Groundwork
          /components/kafka-connect/connectors/shop/properties/url | 'a://$${v:u}/?password=hunter3' | both a secret and a reference
          /components/kafka-connect/connectors/shop/properties/url | 'a://$${v:user}:$${v:pw}@db1' | one for the whole value
          /components/kafka-connect/connectors/shop/properties/a.sasl.jaas.config | 'a.B required password="$${v:pw}";' | one for the whole value
          /components/kafka-connect/connectors/shop/topics | {a*b: [read]} | not a valid topic
          /components/kafka-connect/connectors/shop/topics | {} | has no ACLs on any topic
          /components/kafka-connect/connectors/shop/properties/topics | 'shop.a, b' | may not read b
          /components/kafka-connect/properties | {exactly.once.source.support: enabled} | not supported in a cluster with TLS
          /components/security/users | {connect-shop: {}} | like a user
          /hosts/c2/kafka-connect | {connectors: {shop: {tasks: 2}}} | different connectors
          """)
  void anInvalidInventoryIsExplained(
      String path, String value, String message, @TempDir Path folder) {
    cluster.encrypt(folder);
    cluster.hosts.set(SHOP + "/topics", "{shop.*: [read]}").set(path, value);
    assertThat(cluster.hosts.validate(Worker.NAME).messagesWithHint())
        .singleElement()
        .asString()
        .contains(message);
  }
}
