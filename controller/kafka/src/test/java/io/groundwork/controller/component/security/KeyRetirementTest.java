package io.groundwork.controller.component.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.component.kafka.topics.TopicPhases;
import io.groundwork.controller.fixture.RecordingRun;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Plans and carries out the restarts that lock old keys out. */
@Timeout(60)
class KeyRetirementTest {
  private static final Finding RISK =
      new Finding(
          null,
          MemberChecklist.RESTART,
          Level.ERROR,
          "a has one replica",
          "why",
          "Add one.",
          false);

  private final List<Phase> applied = new ArrayList<>();
  private EncryptedCluster cluster;
  private RecordingRun run;
  private KeyRetirement keys;

  @BeforeEach
  void install(@TempDir Path folder) {
    cluster = EncryptedCluster.kafka4(folder);
    run =
        new RecordingRun(
            cluster.hosts(),
            (host, query) -> {
              throw new AssertionError(query);
            });
    run.onApply =
        (planned, phases) -> {
          applied.addAll(phases);
          restart(planned);
        };
    keys = new KeyRetirement(run);
  }

  private void restart(PlanContext planned) {
    cluster.hosts().hosts().forEach(host -> cluster.start(planned, host));
  }

  private void renew() {
    cluster.hosts().set("/components/security/renewal", "2");
  }

  private PlanContext target() {
    return keys.target(cluster.hosts().planContext());
  }

  private void assertPostponed(String words) {
    assertThat(ClusterKeys.of(target()).acceptsFormer()).isFalse();
    run.runAll(keys, Timing.FOLLOW_UP);
    assertThat(run.begun).isEmpty();
    assertThat(run.events).singleElement().asString().contains("WARNING", "still valid", words);
  }

  @Test
  void theFirstRestartJoinsThePlanAndTheSecondFollows() {
    renew();
    cluster.hosts().set("/components/kafka/topics", "{orders: {partitions: 1}}");
    PlanContext target = target();
    assertThat(ClusterKeys.of(target).acceptsFormer()).isTrue();
    assertThat(run.events).singleElement().asString().contains("two rolling restarts");
    List<Stage> expected = keys.expect(target, List.of(), 1);

    restart(target);
    run.runAll(keys, Timing.FOLLOW_UP);

    assertThat(run.begun).containsExactly(expected.get(0).text()).hasSameSizeAs(expected);
    assertThat(cluster.keys().due()).isNull();
    assertThat(applied).isNotEmpty().noneMatch(phase -> phase.has(KafkaTopics.class));
    assertThat(run.events)
        .contains(new Event.Note(null, "security", "members refuse the old keys now"));
  }

  @Test
  void theRecordOfAHostFromAnotherClusterCostsNoMoreThanTwoRestarts() {
    cluster.hosts().facts("node3").file(RetiredKeys.REQUEST, "format=1\ngeneration=3");

    restart(target());
    run.runAll(keys, Timing.FOLLOW_UP);

    assertThat(run.begun).hasSize(1);
    assertThat(cluster.keys().due()).isNull();
  }

  @Test
  void anInterruptedLockOutIsResumed() {
    renew();
    cluster.start(target(), "node1");
    run.hasDrift = true;
    run.onApply = run.onApply.andThen((planned, phases) -> run.hasDrift = false);

    new KeyRetirement(run).resumeLockOut(cluster.hosts().planContext());

    assertThat(cluster.keys().due()).isNull();
  }

  @Test
  void bothRestartsFollowATransition() {
    renew();
    run.hasTransitions = true;
    assertThat(ClusterKeys.of(target()).acceptsFormer()).isFalse();
    assertThat(run.events).singleElement().asString().contains("keys out: kafka, kafka-controller");
    run.runAll(keys, Timing.FOLLOW_UP);
    assertThat(run.begun).hasSize(2);
    assertThat(cluster.keys().due()).isNull();
  }

  @Test
  void oldKeysStayAcceptedWhileAMemberLacksItsNewOne() {
    renew();
    cluster.start(target(), "node1");
    assertThatThrownBy(() -> run.runAll(keys, Timing.FOLLOW_UP))
        .hasMessageContaining("have not restarted with their new keys");
    assertThat(applied).isEmpty();
  }

  @Test
  void aRenewalIsRefusedIfItsRestartsInterruptClients() {
    renew();
    run.availabilityRisks.add(RISK);
    run.hasTransitions = true;
    var _ = target();
    assertThatThrownBy(() -> run.runAll(keys, Timing.FOLLOW_UP)).hasMessageContaining(RISK.seen());
    assertThat(applied).isEmpty();
  }

  @Test
  void otherRestartsThatInterruptClientsAreLeftToALaterInstall() {
    cluster.ofFirstRelease();
    run.availabilityRisks.add(RISK);
    assertPostponed(RISK.seen());
  }

  @Test
  void aRunForSomeHostsSaysThatTheOldKeysStayValid() {
    renew();
    run.hosts = Set.of("node1");
    assertPostponed("--limit");
  }

  @Test
  void aRunForSomeComponentsSaysThatTheOldKeysStayValid() {
    renew();
    run.components = Set.of("kafka");
    assertPostponed("--only");
  }

  @Test
  void aMemberThatCannotBeReachedIsNotLockedOut() {
    cluster.ofFirstRelease().hosts().unreachable("node3");
    assertPostponed("node3");
  }

  @Test
  void whatARebuildLeavesToInstallDoesNotCountAsAnotherChange() {
    cluster
        .hosts()
        .set(
            "/components/kafka/topics",
            "{orders: {partitions: 1, retention: 1d, accept: [retention/1d]}}");
    cluster.retireGeneration();

    keys.lockOut(cluster.hosts().planContext());

    assertThat(applied).isNotEmpty().noneMatch(TopicPhases::changesTopics);
  }

  @Test
  void anotherCommandLocksKeysOutOnlyIfNothingElseWouldChange() {
    cluster.retireGeneration();
    run.hasDrift = true;
    keys.lockOut(cluster.hosts().planContext());
    assertThat(run.begun).isEmpty();

    run.hasDrift = false;
    keys.lockOut(cluster.hosts().planContext());
    assertThat(run.begun).hasSize(2);
    assertThat(cluster.keys().due()).isNull();
  }
}
