package io.groundwork.controller.command.connector;

import static io.groundwork.controller.component.kafkaconnect.connectors.ConnectorCluster.FAILED;
import static io.groundwork.controller.component.kafkaconnect.connectors.ConnectorCluster.POSTGRES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Instance;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorCluster;
import io.groundwork.controller.component.kafkaconnect.connectors.OffsetReset;
import io.groundwork.controller.component.kafkaconnect.connectors.SecretsFile;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.LiveCheckRunner;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectorCommandsTest {
  private static final Resource NO_SECRETS = new File.Reverted(SecretsFile.path("shop"), "a=b");

  private final ConnectorCluster cluster = new ConnectorCluster();
  private final RunScenario scenario = new RunScenario(cluster.hosts);
  private final List<Resource> applied = new CopyOnWriteArrayList<>();

  @BeforeEach
  void runShop() {
    cluster.runs(
        "shop",
        Map.of("connector.class", POSTGRES, "database.hostname", "db1", "slot.name", "shop_slot"),
        FAILED);
    scenario.exit = new ExitCodes(ExitCodes.WOULD_CHANGE);
    scenario.nodes.forEach((host, node) -> {
      node.answers =
          query ->
              query instanceof NodeQuery.ConfigurationText file
                      && file.path().equals(SecretsFile.path("shop"))
                  ? new Answer.Text("a=b")
                  : cluster.answer(query);
      node.differs(NO_SECRETS, "present");
      node.onApplied = applied::add;
    });
  }

  private int run(Operation operation) {
    scenario.run(operation);
    return scenario.exit();
  }

  private String notes() {
    return String.join(
        "\n", scenario.events(Event.Note.class).stream().map(Event.Note::text).toList());
  }

  @Test
  void removeSaysWhatStaysBeforeItAsksAndDeletesTheSecretsToo() {
    UserConsent informed =
        question -> {
          assertThat(notes())
              .contains(
                  "stays behind: its offsets", "on db1", "pg_drop_replication_slot('shop_slot')");
          return true;
        };

    assertThat(run(new RemoveConnectorOperation("shop", false, informed))).isZero();
    assertThat(cluster.present).isEmpty();
    assertThat(applied).containsExactly(NO_SECRETS, NO_SECRETS);
    assertThat(scenario.events(Event.Finding.class))
        .map(Event.Finding::seen)
        .containsExactly("the inventory lists shop");
  }

  @Test
  void neitherADryRunNorARefusedQuestionDeletes() {
    assertThat(run(new RemoveConnectorOperation("shop", true, UserConsent.GIVEN))).isEqualTo(2);
    assertThat(run(new RemoveConnectorOperation("shop", false, question -> false))).isEqualTo(3);
    assertThat(cluster.present).containsKey("shop");
    assertThat(applied).isEmpty();
  }

  @Test
  void anInterruptedRemovalContinuesWithTheSecrets() {
    cluster.present.clear();
    assertThat(run(new RemoveConnectorOperation("shop", false, UserConsent.GIVEN))).isZero();
    assertThat(applied).containsExactly(NO_SECRETS, NO_SECRETS);
  }

  @Test
  void aMistypedNameGetsTheNearestOne() {
    for (Operation operation :
        List.of(
            new RemoveConnectorOperation("shpo", false, UserConsent.GIVEN),
            new RestartConnectorOperation("shpo", false, UserConsent.GIVEN))) {
      assertThatThrownBy(() -> run(operation))
          .isInstanceOfSatisfying(
              InvalidInputException.class,
              e ->
                  assertThat(e.failure().toString())
                      .contains("no such connector", "Did you mean shop?"));
    }
  }

  @Test
  void aRestartSucceedsOnlyIfTheTasksRunAfterwards() {
    assertThat(run(new RestartConnectorOperation("shop", true, UserConsent.GIVEN))).isZero();
    assertThat(cluster.queries).noneMatch(ConnectQuery.Restart.class::isInstance);

    assertThat(run(new RestartConnectorOperation("shop", false, UserConsent.GIVEN))).isZero();
    assertThat(cluster.queries).filteredOn(ConnectQuery.Restart.class::isInstance).hasSize(1);

    cluster.awaited = new Answer.Failure("task 0 has failed", true);
    assertThat(run(new RestartConnectorOperation("shop", false, UserConsent.GIVEN))).isEqualTo(3);
  }

  private int reset(String name, UserConsent consent) {
    scenario.exit = new ExitCodes(ExitCodes.FAILED);
    return run(new ResetOffsetsOperation(name, false, consent));
  }

  private List<String> changes() {
    return cluster.queries.stream()
        .filter(query -> query instanceof ConnectQuery && !(query instanceof NodeQuery.ReadOnly))
        .map(query ->
            query instanceof ConnectQuery.SetState set
                ? set.state().name()
                : query.getClass().getSimpleName())
        .toList();
  }

  private void addSink(String name, State state, Map<String, String> settings) {
    Instance own = new Instance(state, "10.77.0.21:8083", null);
    cluster.present.put(name, new ConnectorState("sink", settings, own, List.of()));
    cluster.offsets.add(
        new ConnectAnswer.Position(Map.of("kafka_topic", "rows"), Map.of("kafka_offset", "70")));
  }

  @Test
  void aResetAsksWithWhatItRepeatsAndChangesNothingWithoutConsent() {
    addSink("file", State.RUNNING, Map.of());
    List<String> questions = new ArrayList<>();

    assertThat(run(new ResetOffsetsOperation("file", true, UserConsent.GIVEN))).isEqualTo(2);
    assertThat(reset("file", question -> !questions.add(question))).isEqualTo(3);
    assertThat(reset("shop", question -> !questions.add(question))).isEqualTo(3);

    assertThat(questions.get(0))
        .contains("consumer group connect-file", "up to 70 messages of rows");
    assertThat(questions.get(1))
        .contains("to its topics a second time", "the connector is running");
    assertThat(changes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "shop, RUNNING, RUNNING",
    "shop, PAUSED, PAUSED",
    "shop, STOPPED, RUNNING",
    "shop, FAILED, RUNNING",
    "unlisted, STOPPED, STOPPED"
  })
  void aResetKeepsTheStateUnlessAListedConnectorIsStoppedOrFailed(
      String name, State before, String after) {
    addSink(name, before, Map.of());
    assertThat(reset(name, UserConsent.GIVEN)).isZero();
    assertThat(changes()).containsExactly("STOPPED", "DeleteOffsets", after);
  }

  @Test
  void aConnectorThatKeepsItsOffsetsIsResumedAndTheResetFails() {
    addSink("file", State.RUNNING, Map.of());
    cluster.keepsOffsets = true;

    assertThat(reset("file", UserConsent.GIVEN)).isEqualTo(3);

    assertThat(changes()).endsWith("DeleteOffsets", "RUNNING");
    assertThat(scenario.events(Event.Failed.class))
        .map(Event.Failed::what)
        .contains("the offsets of connector file were not reset");
  }

  @Test
  void aSinkThatWouldBeginAtTheEndIsNotResetUntilItBeginsAtTheOldestMessage() {
    addSink("file", State.RUNNING, Map.of(OffsetReset.START, "latest"));
    assertThat(reset("file", UserConsent.GIVEN)).isEqualTo(3);
    cluster.hosts.set(
        "/components/kafka-connect/properties", "{consumer.auto.offset.reset: latest}");
    addSink("file", State.RUNNING, Map.of());
    assertThat(reset("file", UserConsent.GIVEN)).isEqualTo(3);
    assertThat(changes()).isEmpty();

    addSink("file", State.RUNNING, Map.of(OffsetReset.START, "earliest"));
    assertThat(reset("file", UserConsent.GIVEN)).isZero();
  }

  @Test
  void theConnectorOfAMirrorIsNotReset() {
    assertThatThrownBy(() -> reset("mirror-east-messages", UserConsent.GIVEN))
        .isInstanceOfSatisfying(
            InvalidInputException.class,
            e -> assertThat(e.failure().toString()).contains("remove --mirror east"));
  }

  @ParameterizedTest
  @CsvSource({"kafka, 3", "kafka-controller, 3", "kafka-connect, 3", "jdk, 0"})
  void aFailedTaskEndsAChangeOfAnyPartOfItsCluster(String only, int exit) {
    scenario.only = List.of(only);

    int ended =
        run(context ->
            new LiveCheckRunner(context)
                .checkAfterChange(
                    ClusterPlan.join(new ClusterReader(context).read(Access.VERIFY), List.of())));

    assertThat(scenario.events(Event.Finding.class))
        .filteredOn(each -> each.id().equals("connector-failed"))
        .hasSize(exit == 0 ? 0 : 1);
    assertThat(ended).isEqualTo(exit);
  }
}
