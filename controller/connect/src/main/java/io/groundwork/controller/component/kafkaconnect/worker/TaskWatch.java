package io.groundwork.controller.component.kafkaconnect.worker;

import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Instance;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.report.Format;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Follows connectors and tasks through one rolling restart. Before the first worker stops, it
 * records those that do not run; they never block. All others must run on a member of the group
 * again after each restart, for some seconds, because a task may fail right after its start.
 */
final class TaskWatch {
  private static final Duration STEADY = Duration.ofSeconds(3);

  /** How long a task that is starting at the first look may take to count as running. */
  private static final Duration SETTLING = Duration.ofSeconds(30);

  /** Begins the key of a task, as opposed to that of a connector. */
  private static final String TASK = "task ";

  private final Workers workers;
  private final LongSupplier nanos;

  private @Nullable Long firstLook;

  /** Null before the record is made. */
  private @Nullable Set<String> idleBefore;

  private List<Object> lastSeen = List.of();
  private long steadyFrom;
  private final Set<String> excused = new HashSet<>();
  private BiPredicate<String, ConnectorState> isIgnored = (name, state) -> false;

  TaskWatch(Workers workers, LongSupplier nanos) {
    this.workers = workers;
    this.nanos = nanos;
  }

  /**
   * Lets these connectors fail without closing a gate. Their tasks start with new secrets and their
   * former settings, until the connectors change after the restarts.
   */
  synchronized void excuse(Set<String> connectors) {
    excused.addAll(connectors);
  }

  /**
   * Does not wait for these connectors. Without its brokers, MirrorMaker neither starts nor fails
   * for minutes.
   */
  synchronized void ignore(BiPredicate<String, ConnectorState> connectors) {
    isIgnored = connectors;
  }

  synchronized boolean hasBegun() {
    return idleBefore != null;
  }

  /** Looks at the tasks once. The first verdict that passes makes the record. */
  synchronized Verdict check(WorkerGroup group, NodeQueries nodeQueries) {
    QueryResult<ConnectAnswer.Connectors> connectors = workers.connectors(nodeQueries);
    if (!connectors.isAnswered()) {
      return new Verdict.NotYet(connectors.why());
    }
    Map<String, Instance> working = instances(connectors.answer());
    Map<String, Instance> idle = new TreeMap<>(working);
    idle.values().removeIf(each -> works(each, group));
    working.keySet().removeAll(idle.keySet());
    long now = nanos.getAsLong();

    if (idleBefore == null) {
      firstLook = firstLook == null ? now : firstLook;
      boolean isSettled = idle.values().stream().allMatch(each -> each.state() == State.FAILED);
      if (!isSettled && now - firstLook < SETTLING.toNanos()) {
        return waiting(idle);
      }
      idleBefore = Set.copyOf(idle.keySet());
      lastSeen = List.of(group, working);
      steadyFrom = now;
    }
    idle.keySet().removeAll(idleBefore);
    working.keySet().removeAll(idleBefore);
    // A restarted worker has another id in the group, even if it gets the same tasks.
    List<Object> seen = List.of(group, working);
    if (!seen.equals(lastSeen)) {
      lastSeen = seen;
      steadyFrom = working.isEmpty() ? now : now + STEADY.toNanos();
    }
    if (!idle.isEmpty()) {
      return failure(idle).orElseGet(() -> waiting(idle));
    }
    return now - steadyFrom < 0
        ? new Verdict.NotYet("the tasks have only just started")
        : new Verdict.Pass(proof(working, idleBefore));
  }

  private Map<String, Instance> instances(ConnectAnswer.Connectors connectors) {
    Map<String, Instance> all = new TreeMap<>();
    connectors
        .byName()
        .forEach((name, state) -> {
          if (state.connector().state() != State.STOPPED
              && !isIgnored.test(name, state)
              && !(state.hasFailure() && excused.contains(name))) {
            all.put("connector " + name, state.connector());
            for (int id = 0; id < state.tasks().size(); id++) {
              all.put(TASK + id + " of " + name, state.tasks().get(id));
            }
          }
        });
    return all;
  }

  private static boolean works(Instance instance, WorkerGroup group) {
    return (instance.state() == State.RUNNING || instance.state() == State.PAUSED)
        && instance.worker() != null
        && group.has(instance.worker());
  }

  private static Optional<Verdict> failure(Map<String, Instance> idle) {
    return idle.entrySet().stream()
        .filter(each -> each.getValue().state() == State.FAILED)
        .findFirst()
        .map(each ->
            new Verdict.Never(
                "%s ran before the restart, and has failed on %s: %s. No further worker restarts. Take the change back, or run the command again to go on without it"
                    .formatted(
                        each.getKey(),
                        each.getValue().worker(),
                        Objects.requireNonNullElse(
                            each.getValue().cause(), "no cause is stored"))));
  }

  private static Verdict waiting(Map<String, Instance> idle) {
    return new Verdict.NotYet("not running yet: " + Format.shortList(List.copyOf(idle.keySet())));
  }

  private static String proof(Map<String, Instance> working, Set<String> idleBefore) {
    int tasks =
        (int)
            working.entrySet().stream()
                .filter(each ->
                    each.getKey().startsWith(TASK) && each.getValue().state() == State.RUNNING)
                .count();
    return Format.count(tasks, "task")
        + " running"
        + (idleBefore.isEmpty()
            ? ""
            : "; not running before: " + Format.shortList(idleBefore.stream().sorted().toList()));
  }
}
