package io.groundwork.controller.explorer;

import io.groundwork.controller.explorer.Violation.Check;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.NullNode;

/**
 * Takes the steps of one sequence, and checks each. A command may leave the cluster unfinished, so
 * that the next one meets that state. After two such commands in a row, the operator recovers.
 */
final class Operator {
  private static final int UNFINISHED_COMMANDS = 2;

  /** The state of the cluster, from the best to the worst. */
  private enum Condition {
    /** It is what the verified inventory says. */
    VERIFIED,
    /** All members serve, but an edit may be applied in part. */
    SERVING,
    /** Members may be down, or still starting. */
    DISTURBED
  }

  private final ExploredCluster cluster;
  private final List<InventoryVersion> inventories = new ArrayList<>();

  /** The inventories that commands have used since the verified one, the newest first. */
  private final Deque<InventoryVersion> used = new ArrayDeque<>();

  private InventoryVersion verified;
  private Condition condition = Condition.VERIFIED;
  private @Nullable String interrupted;
  private boolean hasSavedPlan;
  private boolean hasFailedOver;

  Operator(World world, ExploredCluster cluster) {
    this.cluster = cluster;
    verified = world.inventory();
    inventories.addAll(world.installs());
  }

  /** Returns all versions of the inventory. The last is the present one. */
  List<InventoryVersion> inventories() {
    return List.copyOf(inventories);
  }

  InventoryVersion verified() {
    return verified;
  }

  /** A fail-over ends a sequence, because it stops the mirror for good. */
  boolean hasFailedOver() {
    return hasFailedOver;
  }

  boolean isAcceptedByPlan(InventoryVersion inventory) throws IOException {
    return run(inventory, "plan").exit() <= 2;
  }

  /** Takes a step, and returns its outcome in a few words. */
  String take(Step step) throws IOException, InterruptedException {
    if (needsRecoveryBefore(step)) {
      recover();
    }
    inventories.add(present().with(step.edits()));
    if (step.run() == null) {
      return "edit only";
    }
    used.addFirst(present());
    RunResult result = runAndCompare(step);
    if (result.exit() == 0) {
      inventories.add(present().with(step.then()));
    }
    if (step.runs("failover") && (result.faulted() || !result.isRefusal())) {
      finishFailover(step, result);
    } else {
      judge(step, result);
      HealthCheck.run(cluster, present());
    }
    if (result.hasInvalidInventory()
        || (step.runs("install") && result.isRefusal() && condition == Condition.VERIFIED)) {
      // The next steps would only repeat the errors of the file.
      inventories.add(verified);
      used.removeFirst();
    }
    if (!hasFailedOver && used.size() >= UNFINISHED_COMMANDS) {
      recover();
    }
    return (result.faulted() ? step.fault().type() + " and " : "")
        + (result.isRefusal() ? "refused" : "exit " + result.exit());
  }

  /** Takes a step that a verified cluster must allow, whatever its history. */
  void takeSuccessfully(Step step) throws IOException, InterruptedException {
    inventories.add(present().with(step.edits()));
    RunResult result = runAndCompare(step);
    if (result.exit() != 0) {
      throw new Violation(Check.FUTURE, "the cluster cannot go on: " + step.kind() + "\n" + result);
    }
    requireVerified(result);
  }

  /** Keeps faults within what the replicas tolerate, and the mirror's topics known. */
  private boolean needsRecoveryBefore(Step step) {
    Fault fault = step.fault();
    if (step.runs("failover") || (fault != null && fault.costsReplicas())) {
      return condition != Condition.VERIFIED;
    }
    return fault != null && fault.type() != Fault.Type.KILL && condition == Condition.DISTURBED;
  }

  private RunResult runAndCompare(Step step) throws IOException, InterruptedException {
    boolean serves = condition != Condition.DISTURBED;
    RunResult plan = plan(step);
    ClusterState hosts = cluster.hostState();
    ClusterState kafka = serves ? cluster.kafkaState() : null;
    RunResult result = cluster.runUnderLoad(present(), step).requireRegularExit();
    if (result.faulted()) {
      return result;
    }
    ClusterState after = cluster.hostState();
    if (result.isRefusal() || (serves && plan != null && plan.isRefusal() && result.exit() != 0)) {
      Violation.requireNone(
          Check.REFUSAL,
          result + "\nchanged in spite of the refusal",
          serves
              ? hosts.and(kafka).changesTo(after.and(cluster.kafkaState()))
              : hosts.withoutProcesses().changesTo(after.withoutProcesses()));
    } else if (serves && plan != null && !plan.isRefusal()) {
      Violation.requireNone(
          Check.RESTARTS,
          "started without notice in the plan",
          hosts.unannouncedStarts(after, plan));
    }
    return result;
  }

  /** Plans an install. One of a saved plan gets this plan, unless an earlier step has saved one. */
  private @Nullable RunResult plan(Step step) throws IOException {
    hasSavedPlan |= step.runs("plan");
    if (!step.runs("install")) {
      return null;
    }
    boolean saves = step.runs("install <plan>") && !hasSavedPlan;
    hasSavedPlan &= !step.runs("install <plan>");
    return run(present(), saves ? "plan --out <plan>" : "plan" + step.scope());
  }

  private void judge(Step step, RunResult result) throws IOException {
    if (!result.faulted() && (result.isRefusal() || step.runs("plan", "backup"))) {
      checkData();
    } else if (result.exit() == 0 && promisesVerifiedCluster(step, result)) {
      requireVerified(result);
    } else if (result.exit() != 0 || result.faulted() || step.runs("stop", "reset")) {
      condition = Condition.DISTURBED;
      interrupted =
          result.exit() != 0
                  && step.runs(
                      "remove --host",
                      "remove --mirror",
                      "remove --connector",
                      "reboot",
                      "rebuild",
                      "recover",
                      "reinstall",
                      "reset")
              ? step.run()
              : interrupted;
      checkData();
    } else {
      condition = condition == Condition.VERIFIED ? Condition.SERVING : condition;
      checkData();
      if (step.runs("install")) {
        requireSuccess(result, "plan" + step.scope());
      }
    }
  }

  private boolean promisesVerifiedCluster(Step step, RunResult result) {
    if (result.faulted() && (step.fault().event() > 0 || step.fault().second() != null)) {
      // The fault may have come after the command's last look at the host, and a repair of one host
      // leaves the second one.
      return false;
    }
    if (step.runs("install")) {
      return step.scope().isEmpty();
    } else if (result.faulted() && !step.scope().isEmpty()) {
      // The damaged member may be outside of the command's scope.
      return false;
    }
    boolean leavesDrift = step.leavesDrift() || (result.faulted() && !step.fault().costsReplicas());
    return !leavesDrift && condition == Condition.VERIFIED && used.getFirst().equals(verified);
  }

  private void finishFailover(Step step, RunResult first) throws IOException {
    hasFailedOver = true;
    RunResult last = first;
    if (first.faulted() && first.exit() != 0) {
      run(verified, "start");
      last = run(verified, "failover east");
    }
    if (last.exit() != 0 && verified.has("kafka-connect/mirrors/east")) {
      throw new Violation(Check.STUCK, step.run() + " has begun, and does not finish\n" + last);
    }
    cluster.checkFailover(verified.mirroredTopics());
  }

  private void checkData() {
    try {
      cluster.checkData();
    } catch (KafkaException e) {
      if (condition != Condition.DISTURBED) {
        throw new Violation(Check.DATA, "the cluster should serve, but cannot be read: " + e);
      }
      System.out.println("    the data cannot be read before the recovery: " + e);
    }
  }

  private void requireVerified(RunResult success) throws IOException {
    condition = Condition.VERIFIED;
    verified = present();
    used.clear();
    interrupted = null;
    checkData();
    requireSuccess(success, "plan");
    requireSuccess(success, "verify");
    cluster.checkClients(verified, success);
  }

  private void requireSuccess(RunResult success, String command) throws IOException {
    RunResult result = run(present(), command);
    if (result.exit() != 0) {
      throw new Violation(
          Check.CONVERGENCE, success.arguments() + " succeeded, but then " + result);
    }
  }

  /** Tries the present inventory and the former ones. */
  private void recover() throws IOException {
    Set<InventoryVersion> candidates = new LinkedHashSet<>(List.of(present()));
    candidates.addAll(used);
    candidates.add(verified);
    // A mirror that was removed cannot come back.
    if (used.stream().anyMatch(each -> !each.has("kafka-connect/mirrors"))) {
      candidates.add(verified.with(Map.of("kafka-connect/mirrors", NullNode.instance)));
    }
    Recovery.Installed installed = new Recovery(cluster, interrupted).install(candidates);
    inventories.add(installed.inventory());
    requireVerified(installed.result());
  }

  /** Ends the sequence with a verified cluster. */
  void finish() throws IOException {
    if (!hasFailedOver && (condition != Condition.VERIFIED || !present().equals(verified))) {
      recover();
    }
  }

  /** Installs the last inventory on blank hosts, and compares the two clusters. */
  void compareWithFreshInstall() throws IOException {
    boolean cannotBeNew =
        Stream.of(inventories.get(0), verified)
                .anyMatch(each -> each.has("kafka/adopted") || each.has("zookeeper/adopted"))
            || (verified.has("zookeeper") && !verified.hostsWith("kafka-controller").isEmpty());
    if (hasFailedOver || cannotBeNew) {
      return;
    }
    ClusterState grown = cluster.hostState().and(cluster.kafkaState());
    cluster.erase();
    RunResult install = run(verified, "install");
    if (install.exit() != 0) {
      throw new Violation(Check.FRESH_INSTALL, install.toString());
    }
    Violation.requireNone(
        Check.FRESH_INSTALL,
        "only in a fresh install (-), or only after the steps (+)",
        grown.differencesFromFresh(cluster.hostState().and(cluster.kafkaState()), verified));
  }

  private RunResult run(InventoryVersion inventory, String arguments) throws IOException {
    return cluster.run(inventory, arguments).requireRegularExit();
  }

  InventoryVersion present() {
    return inventories.get(inventories.size() - 1);
  }
}
