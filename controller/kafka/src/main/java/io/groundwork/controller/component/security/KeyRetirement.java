package io.groundwork.controller.component.security;

import io.groundwork.agent.resource.KafkaAcceptances;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaTopics;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.RunControl.PlannedPhases;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.component.security.ClusterKeys.Reason;
import io.groundwork.controller.report.Check;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Makes members refuse retired keys of hosts. A single key joins their {@link RefusedKeys}. All
 * keys, or one where a member cannot read such a list, take two rolling restarts: in the first,
 * every host gets a new key; in the second, members stop accepting the old ones. A run that was
 * interrupted continues from what the members were started with.
 *
 * <p>Restarts that would interrupt clients are left to a later install, with a warning. Only a
 * higher security.renewal is refused then, like every edit of the inventory that needs a restart.
 */
public final class KeyRetirement implements LiveStages {
  private static final String COMPONENT = SecuritySettings.NAME;
  private static final String FIRST =
      "locking old keys out takes two rolling restarts; in the first, every host gets a new key";
  private static final String SECOND =
      "second rolling restart to lock old keys out: members stop accepting them";

  private static final String SINGLE =
      "locking an old key out restarts the members that still use it, or that read no list of refused keys yet";
  private static final String LISTS = "the members add the old key to their lists of refused keys";

  /** Stands for the second restart until the first has ended. */
  private static final Stage EXPECTED_SECOND =
      Stage.live(Timing.FOLLOW_UP, SECOND, Set.of(), () -> {});

  private final RunControl run;
  private boolean hasBegun;
  private boolean hasRecorded;
  private Map<String, List<Resource>> writtenLists = Map.of();

  /** Why the restarts cannot happen now, and what the user can do. */
  private record Obstacle(String why, String action) {}

  public KeyRetirement(RunControl run) {
    this.run = run;
  }

  @Override
  public PlanContext target(PlanContext present) {
    ClusterKeys keys = ClusterKeys.of(present);
    Reason reason = keys.due();
    if (reason == null || isPostponed(reason, absentMembers(keys, present))) {
      return present;
    }
    if (keys.isRestarting() || run.hasTransitions(present)) {
      hasBegun = true;
      note(
          "after these changes, further rolling restarts may follow to lock the old keys out: "
              + String.join(", ", keys.services()));
      return present;
    }
    PlanContext next = keys.nextStage();
    List<Phase> all = run.phases(next, run.changeableHosts(), run.selectedComponents());
    if (reason != Reason.RENEWAL && isPostponed(reason, risks(run.plan(next, all)))) {
      return present;
    }
    hasBegun = true;
    note(nextRestart(keys));
    return next;
  }

  private static String nextRestart(ClusterKeys keys) {
    if (keys.due() == Reason.SINGLE_KEY) {
      return SINGLE;
    }
    return keys.acceptsFormer() ? SECOND : FIRST;
  }

  @Override
  public List<Stage> expect(PlanContext target, Collection<Resource> drifted, long bytesPerSecond) {
    List<Stage> stages = new ArrayList<>(returnedHosts(target));
    stages.addAll(lists(target));
    if (hasBegun && ClusterKeys.of(target).acceptsFormer()) {
      stages.add(EXPECTED_SECOND);
    }
    return stages;
  }

  @Override
  public List<Stage> due(Timing timing, PlanContext present) {
    if (timing != Timing.FOLLOW_UP) {
      return List.of();
    }
    List<Stage> files = new ArrayList<>(returnedHosts(present));
    files.addAll(lists(present));
    return files.isEmpty() && hasBegun ? restarts(present) : files;
  }

  /** Completes the lists, and carries out the restarts that are due unless they change more. */
  public void lockOut(PlanContext planContext) {
    if (!SecuritySettings.wanted(planContext.inventory()).isEncrypted()) {
      return;
    }
    PlanContext present = run.refreshFacts(planContext);
    ClusterKeys keys = ClusterKeys.of(present);
    Reason reason = keys.due();
    writeLists(present);
    if (reason == null) {
      if (keys.hasRetiredHostKeys() && !warnOfMissingLists(keys, present)) {
        note("members refuse the old keys now, without a restart");
      }
      return;
    }
    present = writtenLists.isEmpty() ? present : run.refreshFacts(present);
    if (!isPostponed(reason, absentMembers(keys, present))
        && !isPostponed(reason, otherChanges(keys, present))) {
      hasBegun = true;
      hasRecorded = true;
      run.followUp(COMPONENT, this, present);
    }
  }

  /**
   * Does the same, but first completes a rolling restart of it that was interrupted. The caller
   * must know that the inventory has no edits that the members lack.
   */
  public void resumeLockOut(PlanContext planContext) {
    PlanContext present = run.refreshFacts(planContext);
    ClusterKeys keys = ClusterKeys.of(present);
    Reason reason = Objects.requireNonNullElse(keys.due(), Reason.UNFINISHED);
    if (SecuritySettings.wanted(present.inventory()).isEncrypted()
        && absentMembers(keys, present) == null) {
      PlannedPhases rest = plan(keys, present);
      if (rest.hasDrift()) {
        run.stopAtError(rest.membersWithoutData());
        if (isPostponed(reason, risks(rest))) {
          return;
        }
        note("continuing the rolling restart that locks old keys out");
        restart(rest, reason);
      }
    }
    lockOut(present);
  }

  private List<Stage> returnedHosts(PlanContext present) {
    Resource record =
        hasRecorded ? null : ClusterKeys.of(present).recordWithoutMembers().orElse(null);
    if (record == null) {
      return List.of();
    }
    Runnable write =
        () -> {
          hasRecorded = true;
          PlannedPhases plan = planRecord(present, record);
          if (plan.hasDrift()) {
            plan.finish();
          }
        };
    String text = "the members record that a removed host has joined again";
    return List.of(Stage.live(Timing.FOLLOW_UP, text, Set.of(), write));
  }

  private List<Stage> lists(PlanContext present) {
    Map<String, List<Resource>> files = changeableLists(present);
    return files.isEmpty() || files.equals(writtenLists)
        ? List.of()
        : List.of(Stage.live(Timing.FOLLOW_UP, LISTS, files.keySet(), () -> writeLists(present)));
  }

  private Map<String, List<Resource>> changeableLists(PlanContext present) {
    ClusterKeys keys = ClusterKeys.of(present);
    Map<String, List<Resource>> files = new TreeMap<>(keys.outdatedLists());
    files.keySet().retainAll(run.changeableHosts());
    return run.selectedComponents().containsAll(keys.services()) ? files : Map.of();
  }

  /** Completes the lists of refused keys on the members that this run may change. */
  void writeLists(PlanContext present) {
    writtenLists = changeableLists(present);
    if (!writtenLists.isEmpty()) {
      run.plan(present, List.of(new Phase(COMPONENT, "Lock out", writtenLists))).finish();
    }
  }

  /** Warns if a member may lack a key on its list, and returns whether one may. */
  private boolean warnOfMissingLists(ClusterKeys keys, PlanContext before) {
    Set<String> behind = new TreeSet<>(keys.outdatedLists().keySet());
    behind.removeAll(writtenLists.keySet());
    keys.members().stream().filter(host -> !before.facts().containsKey(host)).forEach(behind::add);
    return !behind.isEmpty()
        && isPostponed(
            Reason.HOST_LEFT,
            new Obstacle(
                "this run could not give the list of refused keys to "
                    + Format.shortList(List.copyOf(behind)),
                "Run install when all hosts can be reached."));
  }

  private List<Stage> restarts(PlanContext present) {
    ClusterKeys keys = ClusterKeys.of(present);
    Reason reason = keys.due();
    if (reason == null) {
      if (!keys.hasRetiredHostKeys() || !warnOfMissingLists(keys, present)) {
        note(
            keys.canBeRefused() || keys.hasRetiredHostKeys()
                ? "members refuse the old keys now"
                : "hosts have new keys, but the old ones are still valid at the brokers");
      }
      return List.of();
    }
    if (keys.isRestarting()) {
      throw run.refuse(
          null,
          reason.text(),
          "some members have not restarted with their new keys",
          "Run install, which continues from there.");
    }
    PlannedPhases plan = plan(keys, keys.nextStage());
    if (reason == Reason.RENEWAL) {
      run.stopAtError(plan.availabilityRisks());
    } else if (isPostponed(reason, risks(plan))) {
      return List.of();
    }
    String text = nextRestart(keys);
    Stage next =
        Stage.live(
            Timing.FOLLOW_UP, text, Set.copyOf(restarting(keys)), () -> restart(plan, reason));
    return keys.acceptsFormer() || reason == Reason.SINGLE_KEY
        ? List.of(next)
        : List.of(next, EXPECTED_SECOND);
  }

  private void restart(PlannedPhases plan, Reason reason) {
    try {
      plan.finish();
    } catch (RuntimeException e) {
      warn(reason, new Obstacle("the rolling restart stopped", "Run install, which continues it."));
      throw e;
    }
  }

  /** Plans the components that have keys, without their topics and accounts. */
  private PlannedPhases plan(ClusterKeys keys, PlanContext planContext) {
    return run.plan(
        planContext,
        run.phases(planContext, Set.copyOf(restarting(keys)), keys.services()).stream()
            .map(phase -> isForTopics(phase) ? phase.with(Map.of()) : phase)
            .filter(phase -> !phase.has(KafkaAccounts.class))
            .toList());
  }

  private static List<String> restarting(ClusterKeys keys) {
    return keys.due() == Reason.SINGLE_KEY ? keys.hostsToRestart() : keys.members();
  }

  private static String mustRestart(ClusterKeys keys) {
    return (keys.due() == Reason.SINGLE_KEY
            ? Format.shortList(keys.hostsToRestart())
            : "all members")
        + " must restart";
  }

  /** Only install applies such a phase, so its drift must not postpone the restarts. */
  private static boolean isForTopics(Phase phase) {
    return phase.has(KafkaTopics.class) || phase.has(KafkaAcceptances.class);
  }

  /** A member that kept its old key would be locked out. */
  private @Nullable Obstacle absentMembers(ClusterKeys keys, PlanContext planContext) {
    List<String> absent =
        restarting(keys).stream()
            .filter(host ->
                !planContext.facts().containsKey(host)
                    || planContext.hostsLeftDown().contains(host))
            .toList();
    if (!absent.isEmpty()) {
      return new Obstacle(
          mustRestart(keys) + ", but this run lacks " + Format.shortList(absent),
          "Run install when all hosts can be reached.");
    }
    boolean isComplete =
        run.changeableHosts().containsAll(restarting(keys))
            && run.selectedComponents().containsAll(keys.services());
    return isComplete
        ? null
        : new Obstacle(mustRestart(keys), "Run install without --limit and --only.");
  }

  private @Nullable Obstacle otherChanges(ClusterKeys keys, PlanContext planContext) {
    return plan(keys, planContext).hasDrift()
        ? new Obstacle(
            mustRestart(keys) + ", and some services differ from the inventory in other ways, too",
            "Run plan to see the differences, then install.")
        : null;
  }

  private static @Nullable Obstacle risks(PlannedPhases plan) {
    return plan.availabilityRisks().stream()
        .filter(risk -> risk.level() == Level.ERROR)
        .findFirst()
        .map(risk ->
            new Obstacle(
                "members must restart, which is not safe now: " + risk.seen(),
                risk.action() + " Then run install."))
        .orElse(null);
  }

  /** Warns if there is an obstacle, and returns whether there is one. */
  private boolean isPostponed(Reason reason, @Nullable Obstacle obstacle) {
    if (obstacle != null) {
      warn(reason, obstacle);
    }
    return obstacle != null;
  }

  private void warn(Reason reason, Obstacle obstacle) {
    Check check = SecurityChecklist.RETIRED_KEYS;
    run.report(
        Event.Finding.warning(null, check, reason.text(), obstacle.why(), obstacle.action()));
  }

  /** Plans a record for the members that this run may change. */
  PlannedPhases planRecord(PlanContext planContext, Resource record) {
    Map<String, List<Resource>> resources = new LinkedHashMap<>();
    ClusterKeys.of(planContext).members().stream()
        .filter(planContext.facts()::containsKey)
        .filter(run.changeableHosts()::contains)
        .forEach(host -> resources.put(host, List.of(record)));
    return run.plan(planContext, List.of(new Phase(COMPONENT, "Record", resources)));
  }

  void note(String text) {
    run.note(null, COMPONENT, text);
  }
}
