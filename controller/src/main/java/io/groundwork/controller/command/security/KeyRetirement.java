package io.groundwork.controller.command.security;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.topics.TopicPhases;
import io.groundwork.controller.component.security.ClusterKeys;
import io.groundwork.controller.component.security.ClusterKeys.Reason;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.engine.Cancellation.RunAbortedException;
import io.groundwork.controller.engine.ClusterPlan;
import io.groundwork.controller.engine.PendingStages;
import io.groundwork.controller.engine.PhaseList;
import io.groundwork.controller.engine.PhaseScheduler;
import io.groundwork.controller.engine.PlanEffects;
import io.groundwork.controller.engine.Planner;
import io.groundwork.controller.engine.Preflight;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes members refuse retired keys of hosts, with two rolling restarts. In the first, every host
 * gets a new key; in the second, members stop accepting the old ones. A run that was interrupted
 * continues from what the members were started with.
 *
 * <p>Restarts that would interrupt clients are left to a later install, with a warning. Only a
 * higher security.renewal is refused then, like every edit of the inventory that needs a restart.
 */
public final class KeyRetirement {
  private static final String COMPONENT = SecuritySettings.NAME;

  private final RunContext context;
  private boolean hasBegun;

  /** Why the restarts cannot happen now, and what the user can do. */
  private record Obstacle(String why, String action) {}

  public KeyRetirement(RunContext context) {
    this.context = context;
  }

  /**
   * Returns the context to plan with: with the next rolling restart if one is due, so that members
   * restart for it together with the other changes. Changes nothing.
   */
  public PlanContext begin(PlanContext planContext) {
    hasBegun = false;
    ClusterKeys keys = ClusterKeys.of(planContext);
    Reason reason = keys.due();
    if (reason == null || isPostponed(reason, absentMembers(keys, planContext))) {
      return planContext;
    }
    if (keys.isRestarting() || new PendingStages(context, planContext).hasTransitions()) {
      hasBegun = true;
      note("after these changes, further rolling restarts may follow to lock the old keys out");
      return planContext;
    }
    PlanContext next = keys.nextStage();
    if (reason != Reason.RENEWAL && isPostponed(reason, risks(new Planner(context).plan(next)))) {
      return planContext;
    }
    hasBegun = true;
    note(describe(keys));
    return next;
  }

  /** Carries out what is left once the plan from {@link #begin} has been applied. */
  public void finish(PlanContext planContext) {
    ClusterKeys.of(planContext).recordWithoutMembers().ifPresent(file -> write(planContext, file));
    if (hasBegun) {
      restartWhileDue(refresh(planContext));
    }
  }

  /** Carries out all rolling restarts that are due, unless they would change anything else. */
  public void lockOut(PlanContext planContext) {
    if (!SecuritySettings.wanted(planContext.inventory()).isEncrypted()) {
      return;
    }
    PlanContext present = refresh(planContext);
    ClusterKeys keys = ClusterKeys.of(present);
    Reason reason = keys.due();
    if (reason != null
        && !isPostponed(reason, absentMembers(keys, present))
        && !isPostponed(reason, otherChanges(keys, present))) {
      restartWhileDue(present);
    }
  }

  private void restartWhileDue(PlanContext first) {
    PlanContext present = first;
    while (true) {
      ClusterKeys keys = ClusterKeys.of(present);
      Reason reason = keys.due();
      if (reason == null) {
        note(
            keys.canBeRefused()
                ? "members refuse the old keys now"
                : "hosts have new keys, but the old ones are still valid at the brokers");
        return;
      }
      if (keys.isRestarting()) {
        throw context.refuse(
            null,
            reason.text(),
            "some members have not restarted with their new keys",
            "Run install, which continues from there.");
      }
      ClusterPlan plan = plan(keys, keys.nextStage());
      if (reason == Reason.RENEWAL) {
        context.stopAtError(
            new PlanEffects(plan, context.sessionPool(), Map.of()).availabilityRisks());
      } else if (isPostponed(reason, risks(plan))) {
        return;
      }
      note(describe(keys));
      restart(plan, reason);
      present = refresh(present);
    }
  }

  private void restart(ClusterPlan plan, Reason reason) {
    context.cancellation().throwIfCancelled();
    context.hostOutcomes().markIncomplete(plan.itemsByHost().keySet());
    try {
      new PhaseScheduler(context, context.gateRunner(plan.phaseList())).apply(plan);
    } catch (RunAbortedException e) {
      warn(reason, new Obstacle("the rolling restart stopped", "Run install, which continues it."));
      throw e;
    }
  }

  private static String describe(ClusterKeys keys) {
    return keys.acceptsFormer()
        ? "second rolling restart to lock old keys out: members stop accepting them"
        : "locking old keys out takes two rolling restarts; in the first, every host gets a new key";
  }

  /** Plans the components that have keys, without their topics. */
  private ClusterPlan plan(ClusterKeys keys, PlanContext planContext) {
    RunInputs inputs = context.runInputs();
    PhaseList phases =
        PhaseList.of(
            inputs.playbook(),
            inputs.components(),
            planContext,
            Set.copyOf(keys.members()),
            keys.services());
    return new Planner(context)
        .plan(new PhaseList(TopicPhases.leaveTopics(phases.phases())), planContext);
  }

  private PlanContext refresh(PlanContext planContext) {
    return new Preflight(context).refreshFacts(planContext);
  }

  /** A member that kept its old key would be locked out. */
  private @Nullable Obstacle absentMembers(ClusterKeys keys, PlanContext planContext) {
    List<String> absent =
        keys.members().stream().filter(host -> !planContext.facts().containsKey(host)).toList();
    if (!absent.isEmpty()) {
      return new Obstacle(
          "all members must restart, but this run lacks " + Format.shortList(absent),
          "Run install when all hosts can be reached.");
    }
    boolean isComplete =
        context.scope().changeableHosts().containsAll(keys.members())
            && context.scope().selectedComponents().containsAll(keys.services());
    return isComplete
        ? null
        : new Obstacle("all members must restart", "Run install without --limit and --only.");
  }

  private @Nullable Obstacle otherChanges(ClusterKeys keys, PlanContext planContext) {
    return plan(keys, planContext).hasDrift()
        ? new Obstacle(
            "all members must restart, and some differ from the inventory in other ways, too",
            "Run plan to see the differences, then install.")
        : null;
  }

  private @Nullable Obstacle risks(ClusterPlan plan) {
    return new PlanEffects(plan, context.sessionPool(), Map.of())
        .availabilityRisks().stream()
            .filter(risk -> risk.level() == Level.ERROR)
            .findFirst()
            .map(
                risk ->
                    new Obstacle(
                        "all members must restart, which is not safe now: " + risk.seen(),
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
    context
        .runInputs()
        .events()
        .add(
            new Event.Finding(
                null,
                ClusterKeys.CHECK,
                Level.WARNING,
                reason.text(),
                obstacle.why(),
                obstacle.action(),
                false));
  }

  /** Writes a record on the members that this run may change. */
  void write(PlanContext planContext, Resource record) {
    Map<String, List<Resource>> resources = new LinkedHashMap<>();
    ClusterKeys.of(planContext).members().stream()
        .filter(planContext.facts()::containsKey)
        .filter(context.scope().changeableHosts()::contains)
        .forEach(host -> resources.put(host, List.of(record)));
    PhaseList phases = new PhaseList(List.of(new Phase(COMPONENT, "Record", resources)));
    ClusterPlan plan = new Planner(context).plan(phases, planContext);
    if (plan.hasDrift()) {
      new PhaseScheduler(context, context.gateRunner(phases)).apply(plan);
    }
  }

  void note(String text) {
    context.runInputs().events().add(new Event.Note(null, COMPONENT, text));
  }
}
