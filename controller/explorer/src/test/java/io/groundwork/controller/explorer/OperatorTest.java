package io.groundwork.controller.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.explorer.Violation.Check;
import java.util.stream.IntStream;
import org.apache.kafka.common.KafkaException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OperatorTest {
  private static final String CHANGED = "{event: resource, outcome: changed}";
  private static final String NEW_HEAP = "edits: {kafka/heap: 1g}, run: install";

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final Operator operator = new Operator(World.named("standby"), cluster);

  private void take(String step) throws Exception {
    operator.take(Yaml.parse("{kind: any, " + step + "}", Step.class));
  }

  private void fails(Check check, String step) {
    assertThatThrownBy(
            () -> {
              take(step);
              operator.finish();
              operator.compareWithFreshInstall();
            })
        .isInstanceOfSatisfying(
            Violation.class, violation -> assertThat(violation.check).isEqualTo(check));
  }

  @Test
  void aSuccessIsFollowedByPlanVerifyAndTheClients() throws Exception {
    take(NEW_HEAP);
    assertThat(cluster.journal)
        .containsExactly(
            "plan with 1g",
            "install with 1g",
            "plan with 1g",
            "verify with 1g",
            "clients",
            "status with 1g");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 137})
  void anInternalErrorOrACrashFails(int exit) {
    cluster.answer("install", exit);
    fails(Check.EXIT, NEW_HEAP);
  }

  @Test
  void driftAfterASuccessFails() {
    cluster.answer("plan", 2);
    fails(Check.CONVERGENCE, "run: restart");
  }

  @Test
  void aClientMayFailOnlyIfStatusDoes() throws Exception {
    cluster.newClient =
        () -> {
          throw new KafkaException("orders-1 has no leader");
        };
    cluster.answer("status", 3);
    take("run: stop --limit node1");
    fails(Check.HEALTH, "run: start");
  }

  @Test
  void theDataOfACloneIsGivenUpButNoTopic() {
    String advice =
        "{event: failed, advice: [{if: copy-unneeded, steps: [run: [rebuild, --host, node3, --lose, '%s']]}]}";
    assertThat(ScriptedCluster.result("install", 3, advice.formatted("node2:/a,node2:/b")).advice())
        .containsExactly("rebuild --host node3 --lose node2:/a,node2:/b");
    assertThat(ScriptedCluster.result("install", 3, advice.formatted("orders")).advice())
        .containsExactly("rebuild --host node3");
  }

  @Test
  void anEditThatIsNotInstalledIsNoDrift() throws Exception {
    take("edits: {kafka/heap: 1g}");
    take("run: rebalance");
    assertThat(cluster.journal).containsExactly("rebalance with 1g", "status with 1g");
  }

  @Test
  void aChangeDuringARefusalFails() {
    cluster.answer("install", 3);
    cluster.effect = step -> cluster.hosts.add("node1 file /etc/kafka/new = 644");
    fails(Check.REFUSAL, NEW_HEAP);
  }

  @Test
  void onlyTheRestartsOfThePlanMayHappen() throws Exception {
    String plan = "{event: changes, components: [{component: kafka, restarts: [node1]}]}";
    cluster.answer("plan", 2, plan);
    cluster.effect = step -> cluster.hosts.add("node1 process kafka = second");
    take(NEW_HEAP);

    cluster.answer("plan", 2, plan);
    cluster.effect = step -> cluster.hosts.add("node1 process kafka-controller = second");
    fails(Check.RESTARTS, NEW_HEAP);
  }

  @Test
  void aLockOutMayRestartTheComponentsThatThePlanNames() throws Exception {
    String plan =
        "{event: note, text: 'restarts may follow to lock the old keys out: kafka-controller, zookeeper'}";
    cluster.answer("plan", 2, plan);
    cluster.effect = step -> cluster.hosts.add("node1 process zookeeper = second");
    take(NEW_HEAP);

    cluster.answer("plan", 2, plan);
    cluster.effect = step -> cluster.hosts.add("node1 process kafka = second");
    fails(Check.RESTARTS, NEW_HEAP);
  }

  @Test
  void aStoppedClusterMustBeReadableOnlyAfterItsRecovery() throws Exception {
    cluster.dataCheck =
        () -> {
          throw new KafkaException("no broker listens");
        };
    take("run: stop");
    fails(Check.DATA, "run: install");
  }

  @Test
  void theFormerInventoryIsAWayOut() throws Exception {
    cluster.answer("install", 3, CHANGED);
    cluster.answer("install", 3);
    take(NEW_HEAP);
    operator.finish();
    assertThat(cluster.journal)
        .containsSubsequence("install with 1g", "install with 1g", "install with 384m", "clients");
  }

  @Test
  void adviceIsFollowedUnlessItGivesDataUp() throws Exception {
    take("run: stop");
    cluster.answer(
        "install",
        4,
        "{event: failed, do: 'Run groundwork rebuild --host node2, or groundwork reset --delete-data prod.'}");
    operator.finish();
    assertThat(cluster.journal)
        .containsSequence(
            "install with 384m",
            "rebuild --host node2 --host-key <host-key:node2> with 384m",
            "install with 384m");
  }

  @Test
  void aRefusedRestartIsReplacedAsAdvised() throws Exception {
    take("run: stop");
    cluster.answer(
        "install",
        3,
        "{event: failed, advice: [{if: always, steps: [run: [restart]]}, {if: restart-refused, steps: [run: [stop, --limit, node3], run: [install]]}]}");
    cluster.answer("restart", 3);
    operator.finish();
    assertThat(cluster.journal)
        .containsSequence("restart with 384m", "stop --limit node3 with 384m", "install with 384m");
  }

  @Test
  void adviceThatSucceedsAndIsGivenAgainFails() {
    String advice =
        "{event: failed, advice: [{if: data-lost, steps: [run: [rebuild, --host, node2]]}]}";
    cluster.answer("install", 3, advice);
    cluster.answer("install", 3, advice);
    fails(Check.ADVICE, "run: stop");
  }

  @Test
  void theRepairOfOneHostLeavesASecondFaultToTheRecovery() throws Exception {
    take(
        "fault: {type: EMPTY, host: node2, second: {type: EMPTY, host: node3}}, run: rebuild --host node2");
    cluster.answer(
        "install",
        3,
        "{event: failed, advice: [{if: disk-unmounted, steps: [run: [start]]}, {if: data-lost, steps: [run: [rebuild, --host, node3]]}]}");
    operator.finish();
    assertThat(cluster.journal)
        .startsWith(
            "rebuild --host node2 with 384m",
            "status with 384m",
            "install with 384m",
            "rebuild --host node3 with 384m",
            "install with 384m");
  }

  @Test
  void aClusterWithoutAWayOutIsStuck() {
    IntStream.range(0, 20).forEach(each -> cluster.answer("install", 3, CHANGED));
    fails(Check.STUCK, NEW_HEAP);
  }

  @Test
  void aHostIsWipedOnlyInAVerifiedCluster() throws Exception {
    take("run: stop --limit node1");
    take("fault: {type: WIPE, host: node2}, run: rebuild");
    assertThat(cluster.journal).containsSubsequence("verify with 384m", "rebuild with 384m");
  }

  @Test
  void aFailoverMustBringTheInstalledTopicsWhateverTheFileLists() throws Exception {
    take("edits: {kafka-connect/mirrors/east/topics: [books]}, run: failover east");
    assertThat(cluster.journal).endsWith("standby has [books, loans]");
  }

  @Test
  void aFileThatAFreshInstallLacksFails() {
    cluster.hosts.add("node1 file /etc/kafka/left-over = 644");
    fails(Check.FRESH_INSTALL, NEW_HEAP);
  }

  @Test
  void aMigrationIsNotInstalledAfreshEvenIfItsControllersHaveNoSettings() throws Exception {
    Operator migrating = new Operator(World.named("migration"), cluster);
    migrating.take(
        Yaml.parse("{kind: any, edits: {kafka-controller: null}, run: install}", Step.class));
    cluster.journal.clear();

    migrating.compareWithFreshInstall();

    assertThat(cluster.journal).isEmpty();
  }

  @Test
  void aRefusedEditDoesNotHideTheNextStep() throws Exception {
    cluster.answer("install", 3);
    take(NEW_HEAP);
    take("run: restart");
    assertThat(cluster.journal).containsSubsequence("install with 1g", "restart with 384m");
  }
}
