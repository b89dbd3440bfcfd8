package io.groundwork.controller.command.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.mirror.GroupPosition.Basis;
import io.groundwork.agent.mirror.MirrorRecord.Failover.Kind;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorClusters;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.report.InvalidInputException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FailoverOperationTest extends MirrorCommands {
  private static final Answer DOWN = new Answer.Failure("it is down", true);
  private static final List<String> STOP =
      List.of("StoreRecord", "Put", "SetState", "Put", "SetState");

  @Test
  void aPlannedFailoverBlocksTheSourceFirstAndSetsTheGroupsAfterTheStop() {
    clusters.encryptSource();

    assertThat(failOver(Kind.PLANNED)).as(output).isZero();

    assertThat(clusters.changes)
        .startsWith("SetBlock")
        .containsSequence(STOP)
        .endsWith("SetPositions", "StoreRecord");
    assertThat(clusters.blocks).singleElement().asString().endsWith(".prod.19700101-000000");
    assertThat(clusters.workers.present.values())
        .allMatch(each -> each.isRetired() && "false".equals(each.settings().get("enabled")));
    assertThat(output)
        .contains(
            "group orders-shop continues at exactly its next unread message", "10.77.0.11:9092");
  }

  @Test
  void aSecondRunLeavesTheGroupsAlone() {
    assertThat(failOver(Kind.PLANNED)).isZero();
    clusters.changes.clear();

    assertThat(failOver(Kind.PLANNED)).isZero();
    assertThat(clusters.changes).isEmpty();
  }

  static Stream<Object[]> obstacles() {
    NameSample orders = NameSample.of(List.of("orders"));
    return Stream.of(
        new Object[] {
          MirrorQuery.WatchClients.class,
          new MirrorAnswer.Clients(
              orders, NameSample.of(List.of("orders-shop")), NameSample.NONE, ""),
          "stop the producers of orders; stop the consumers of the groups orders-shop"
        },
        new Object[] {
          MirrorQuery.ReadBacklog.class,
          new MirrorAnswer.Backlog(5, 1, orders),
          "5 messages left in orders"
        },
        new Object[] {
          MirrorQuery.Translate.class,
          MirrorClusters.positions(0, 7, Basis.INCOMPLETE),
          "have not read, up to 7 messages: orders-shop in orders-0 (7)"
        },
        new Object[] {MirrorQuery.Translate.class, DOWN, "it is down"},
        new Object[] {MirrorQuery.StoreRecord.class, DOWN, "it is down"});
  }

  @ParameterizedTest
  @MethodSource("obstacles")
  void anErrorBeforeTheMirrorStopsLiftsTheBlock(Class<?> query, Answer answer, String named) {
    clusters.encryptSource();
    clusters.answers.put(query, answer);

    assertThat(failOver(Kind.PLANNED)).isEqualTo(3);

    assertThat(output).contains(named);
    assertThat(clusters.changes).containsExactly("SetBlock", "LiftBlock");
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        ConnectQuery.Put.class,
        ConnectQuery.SetState.class,
        MirrorQuery.SetPositions.class,
        MirrorQuery.CheckPositions.class
      })
  void afterALaterErrorTheBlockStaysAndTheNextRunContinues(Class<?> query) {
    clusters.encryptSource();
    clusters.answers.put(query, DOWN);
    assertThat(failOver(Kind.PLANNED)).isEqualTo(3);
    assertThat(run(new RemoveMirrorOperation("prod", false, UserConsent.GIVEN)))
        .as("a removal meanwhile")
        .isEqualTo(3);
    clusters.answers.clear();

    assertThat(failOver(Kind.PLANNED)).as(output).isZero();

    assertThat(clusters.blocks).hasSize(1);
    assertThat(clusters.committed).isNotEmpty();
    assertThat(Objects.requireNonNull(clusters.stored).text()).contains("failover.complete=true");
  }

  @Test
  void aSourceThatIsSwitchedOffAfterTheStopCostsNoProvedPosition() {
    clusters.answersAfterStop.put(MirrorQuery.ReadBacklog.class, DOWN);

    assertThat(failOver(Kind.PLANNED)).as(output).isZero();

    assertThat(clusters.committed).isNotEmpty();
    assertThat(output).contains("the source was not asked for messages that came after the stop");
  }

  @Test
  void neitherARehearsalNorARefusedQuestionChangesAnything() {
    clusters.encryptSource();

    assertThat(run(new FailoverOperation("prod", Kind.PLANNED, true, UserConsent.GIVEN)))
        .isEqualTo(2);
    assertThat(output)
        .contains(
            "repeats 0 messages; if the source were lost, it continues at its last checkpoint, and repeats at most 1,234 messages");
    assertThat(run(new FailoverOperation("prod", Kind.PLANNED, false, question -> false)))
        .isEqualTo(3);
    assertThat(clusters.changes).isEmpty();
  }

  @Test
  void goneIsRefusedUnlessTheSourceIsSilent() {
    assertThat(failOver(Kind.GONE)).isEqualTo(3);
    clusters.answers.put(
        MirrorQuery.ReadSource.class, new Answer.Failure("it refuses the login", true));
    assertThat(failOver(Kind.GONE)).isEqualTo(3);
    clusters.answers.put(
        MirrorQuery.ReadSource.class, new MirrorAnswer.Silence("no broker answers", false));
    assertThat(failOver(Kind.PLANNED)).isEqualTo(3);
    clusters.answers.put(
        MirrorQuery.ReadCopies.class, new MirrorAnswer.Copies(1000L, NameSample.NONE, true));
    assertThat(failOver(Kind.GONE)).as("while other brokers deliver").isEqualTo(3);
    clusters.answers.remove(MirrorQuery.ReadCopies.class);
    assertThat(clusters.changes).isEmpty();

    assertThat(failOver(Kind.GONE)).isZero();
    assertThat(output)
        .contains(
            "the last copied message is from 1970-01-01T00:00:01Z",
            "repeats at most 1,234 messages");
  }

  @Test
  void aSourceTopicThatWasCreatedAgainForbidsAPlannedFailover() {
    MirrorAnswer.Backlog none = new MirrorAnswer.Backlog(0, 0, NameSample.NONE);
    clusters.answers.put(
        MirrorQuery.Compare.class,
        new MirrorAnswer.Readiness(
            1,
            1,
            none,
            Map.of(MirrorAnswer.Flaw.TOPIC_RECREATED, NameSample.of(List.of("orders")))));

    assertThat(failOver(Kind.PLANNED)).isEqualTo(3);
    assertThat(clusters.changes).isEmpty();
    assertThat(output).contains("kafka-connect.mirrors.prod.exclude");
  }

  private void hideOrders() {
    clusters.answers.put(
        MirrorQuery.Compare.class,
        new MirrorAnswer.Readiness(
            0,
            0,
            new MirrorAnswer.Backlog(0, 0, NameSample.NONE),
            Map.of(MirrorAnswer.Flaw.TOPIC_HIDDEN, NameSample.of(List.of("orders")))));
  }

  @Test
  void aSourceTopicThatTheUserMayNoLongerSeeForbidsAPlannedFailover() {
    hideOrders();

    assertThat(clusters.status())
        .contains("ERROR topics that the mirror's user may no longer see in the source: orders");
    assertThat(failOver(Kind.PLANNED)).isEqualTo(3);
    assertThat(clusters.changes).isEmpty();
    assertThat(output).contains("kafka-connect.mirrors.prod.exclude");
  }

  @Test
  void aSourceTopicThatIsHiddenAfterTheQuestionLeavesTheMirrorRunning() {
    UserConsent late =
        text -> {
          hideOrders();
          return true;
        };

    assertThat(run(new FailoverOperation("prod", Kind.PLANNED, false, late))).isEqualTo(3);
    assertThat(clusters.changes).isEmpty();
    assertThat(output).contains("may no longer see orders", "add these to exclude");
  }

  @Test
  void theQuestionSaysWhichWritesTheBlockDoesNotDeny() {
    clusters.encryptSource();
    clusters.answers.put(
        MirrorQuery.PlanBlock.class,
        new MirrorAnswer.BlockScope(
            NameSample.of(List.of("books", "orders")), NameSample.of(List.of("*"))));
    String scope =
        "Writing to books, orders will be denied in old. A topic that is created there later under * will accept writes.";

    assertThat(run(new FailoverOperation("prod", Kind.PLANNED, true, consent))).isEqualTo(2);
    assertThat(output).contains(scope);
    assertThat(failOver(Kind.PLANNED)).isZero();
    assertThat(question).startsWith(scope);
  }

  @Test
  void aRemovalDeletesTheRecordBeforeThePositionsSoThatNoInstallCopiesAgain() {
    assertThat(run(new RemoveMirrorOperation("prod", true, UserConsent.GIVEN))).isEqualTo(2);
    assertThat(clusters.changes).isEmpty();

    assertThat(run(new RemoveMirrorOperation("prod", false, UserConsent.GIVEN)))
        .as(output)
        .isZero();
    assertThat(clusters.changes)
        .endsWith("SetState", "StoreRecord", "DeleteOffsets", "Delete", "DeleteOffsets", "Delete");
    assertThat(output).contains("the inventory lists the mirror prod");
  }

  @Test
  void aRemovalDeletesThePositionsOfAMissingConnector() {
    clusters.workers.present.clear();

    assertThat(run(new RemoveMirrorOperation("prod", false, consent))).as(output).isZero();

    assertThat(clusters.changes).containsExactly("Put", "StoreRecord", "DeleteOffsets", "Delete");
    assertThat(clusters.workers.present).isEmpty();
  }

  @Test
  void theConnectorThatARemovalCreatesNeverRunsAndGoesWithTheNextRun(@TempDir Path folder) {
    clusters.workers.encrypt(folder);
    clusters.workers.present.clear();
    clusters.answers.put(ConnectQuery.DeleteOffsets.class, DOWN);
    assertThat(run(new RemoveMirrorOperation("prod", false, consent))).isEqualTo(3);
    ConnectorState created =
        Objects.requireNonNull(clusters.workers.present.get(MirrorClusters.MESSAGES));
    assertThat(created.isRetired()).isTrue();
    assertThat(created.connector().state()).isEqualTo(ConnectorState.State.STOPPED);
    assertThat(created.settings())
        .containsKeys("source.cluster.alias", "producer.override.sasl.jaas.config");
    clusters.answers.clear();

    assertThat(run(new RemoveMirrorOperation("prod", false, consent))).as(output).isZero();

    assertThat(clusters.changes).containsExactly("Put", "StoreRecord", "DeleteOffsets", "Delete");
  }

  @Test
  void anUnknownMirrorIsBadInput() {
    assertThatThrownBy(
            () -> run(new FailoverOperation("prd", Kind.PLANNED, true, UserConsent.GIVEN)))
        .isInstanceOfSatisfying(
            InvalidInputException.class,
            e -> assertThat(e.failure().nextStep()).isEqualTo("The inventory has: prod."));
  }
}
