package io.groundwork.controller.command.reset;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.Baseline;
import io.groundwork.controller.component.shared.service.KernelRepair;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.plan.AdoptedMember;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.ClusterPlan.Item;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.engine.plan.ResetPlan;
import io.groundwork.controller.engine.review.ChangeReview;
import io.groundwork.controller.engine.review.ChangingCommand;
import io.groundwork.controller.engine.review.ConfirmedChange;
import io.groundwork.controller.engine.review.DataDecisions;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.controller.engine.review.ReviewedChange;
import io.groundwork.controller.engine.review.Target;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reverts what Groundwork installed, and nothing else. Shows the changes first and asks for
 * consent. Refuses to reset some members of a cluster while the others serve; use {@code groundwork
 * remove} for that. An adopted cluster is first handed back to its former installation.
 */
public final class ResetOperation implements Operation {
  private final boolean writes;
  private final @Nullable String data;
  private final boolean mayHandBack;
  private final UserConsent consent;
  private Map<String, String> accepted = Map.of();
  private DataDecisions decisions = DataDecisions.NONE;

  /**
   * @param writes false to show the changes only
   * @param data the cluster whose data and logs are deleted, too; null to keep them
   * @param mayHandBack false to stop an adopted cluster instead; one that is deleted always stops
   * @param consent is requested after the changes have been shown
   */
  public ResetOperation(
      boolean writes, @Nullable String data, boolean mayHandBack, UserConsent consent) {
    this.writes = writes;
    this.data = data;
    this.mayHandBack = mayHandBack && data == null;
    this.consent = consent;
  }

  /** Accepts what these values of the former installation delete in a hand-back, by property. */
  public ResetOperation accepting(Map<String, String> values) {
    accepted = Map.copyOf(values);
    return this;
  }

  /** Lets the deletion go on without the disks of these directories, each as HOST:PATH. */
  public ResetOperation losing(Set<String> directories) {
    decisions = new DataDecisions(Set.copyOf(directories), Set.of());
    return this;
  }

  @Override
  public void run(RunContext context) {
    String cluster = context.runInputs().inventory().cluster();
    if (data != null && !data.equals(cluster)) {
      throw new InvalidInputException(
          "--delete-data " + data,
          "the cluster in the inventory is " + cluster,
          "Nothing was changed. Give the name of the cluster whose data you want to delete.");
    }
    PlanContext planContext =
        new ClusterReader(context)
            .forChange(writes ? Access.REVERT : Access.READ, Absence.NO_CHANGE)
            .hosts();
    context.throwIfCancelled();
    List<AdoptedMember> members = AdoptedMember.all(context.runInputs(), planContext);
    HandBackChecks checks = new HandBackChecks(context, planContext, members);
    boolean handsBack =
        mayHandBack
            && members.stream().anyMatch(checks::isSelected)
            && members.stream().anyMatch(each -> each.isTaken() || each.runsFormerProcess());
    ChangeReview review =
        new ChangeReview(
            context,
            handsBack ? ChangingCommand.HAND_BACK : ChangingCommand.RESET,
            new Target(context.changeableHosts(), context.selectedComponents(), data != null),
            decisions);
    ReviewedChange<Reset> reviewed = review.require(planContext, hosts -> plan(checks, handsBack));
    Reset reset = reviewed.change();
    HandBackPlan handBack = reset.handBack();
    List<AdoptedMember> adopted =
        handBack.isEmpty() ? members : members.stream().map(AdoptedMember::handedBack).toList();
    ResetPlan resetPlan =
        ResetPlan.of(
            context,
            planContext,
            withLeftOverTimers(context, planContext, reset.install()),
            whole(context, planContext),
            data != null,
            adopted);
    ClusterPlan plan = new Planner(context).plan(resetPlan.phaseList(), planContext);
    resetPlan.leftInPlace().forEach((host, left) -> note(context, host, "left unchanged: ", left));
    plan.itemsByHost()
        .forEach((host, items) -> note(context, host, "kept: ", left(context, host, items)));
    adopted.forEach(member -> noteFormerInstallation(context, member));
    if (!writes) {
      handBack.plans().forEach(each -> each.report(context, true));
    }
    plan.report(context, !writes);
    if (handBack.isEmpty()) {
      plan.markUnchanged(context);
    }
    if (!writes) {
      return;
    }
    if (!plan.hasDrift() && handBack.isEmpty()) {
      reviewed.confirm(UserConsent.GIVEN).recordRemoval();
      return;
    }
    for (ClusterPlan each : handBack.plans()) {
      each.itemsByHost().forEach((host, items) -> note(context, host, "to do: ", changes(items)));
    }
    plan.itemsByHost().forEach((host, items) -> note(context, host, "to do: ", tasks(items)));
    String first =
        handBack.isEmpty()
            ? "Reset "
            : "Hand the cluster back to its former installation, and reset ";
    String too = data == null ? "" : " and delete all data and logs";
    ConfirmedChange confirmed =
        reviewed.confirm(
            consent, List.of(first + String.join(", ", plan.itemsByHost().keySet()) + too + "?"));
    handBack.apply(context);
    new StageRunner(context, new GateRunner(context, reset.install())).finish(plan);
    confirmed.recordRemoval();
  }

  /**
   * What a reset does.
   *
   * @param install the phases that it reverts
   */
  private record Reset(
      HandBackPlan handBack, PhaseList install, Removal removal, boolean deletesData)
      implements IntendedChange {
    @Override
    public ClusterPlan plan() {
      return ClusterPlan.join(removal.planContext(), handBack.plans());
    }
  }

  private Reset plan(HandBackChecks checks, boolean handsBack) {
    RunContext context = checks.context();
    PlanContext planContext = checks.planContext();
    Set<String> hosts = context.changeableHosts();
    Set<String> components = context.selectedComponents();
    PhaseList install = PhaseList.installed(context.runInputs(), planContext, hosts, components);
    new ResetPreconditions(context, planContext).requireNoDependents(whole(context, planContext));
    HandBackPlan handBack = HandBackPlan.NONE;
    if (handsBack) {
      checks.requireHandBack();
      handBack = HandBackPlan.of(context, planContext, install, checks.members(), accepted);
    } else if (!mayHandBack) {
      checks.requireUninstall();
    }
    return new Reset(
        handBack,
        install,
        new IntendedChange.Removal(planContext, hosts, components),
        data != null);
  }

  private void noteFormerInstallation(RunContext context, AdoptedMember member) {
    String host = member.host().name();
    if (!context.changeableHosts().contains(host)
        || !context.selectedComponents().contains(member.component())) {
      return;
    }
    if (member.state() == AdoptedMember.State.FORMER) {
      note(context, host, "left to the former installation: ", member.target().directories());
    } else if (member.former() != null) {
      String text = "the former installation of " + member.component() + ", switched off";
      note(context, host, "kept: ", List.of(text));
    }
  }

  /** Returns the resources that will change, each with all that will happen. */
  private static List<String> changes(List<Item> items) {
    return items.stream()
        .filter(Item::hasDrift)
        .map(item ->
            item.drift().differences().stream()
                .map(each -> each.seen() + " -> " + each.wanted())
                .collect(Collectors.joining("; ", item.resource().id() + " (", ")")))
        .toList();
  }

  /**
   * Returns what the reset leaves in place. Only the node knows this: what existed before the
   * install, and what has come into use since.
   */
  private static List<String> left(RunContext context, String host, List<Item> items) {
    return context
        .sessionPool()
        .session(host)
        .findLeftovers(items.stream().map(Item::resource).toList());
  }

  private static List<String> tasks(List<Item> items) {
    return items.stream().filter(Item::hasDrift).map(item -> item.resource().id()).toList();
  }

  private static void note(RunContext context, String host, String what, List<String> items) {
    if (!items.isEmpty()) {
      context.note(host, "", what + String.join(", ", items));
    }
  }

  /** The baseline also takes back a timer whose kernel settings the inventory no longer has. */
  private static PhaseList withLeftOverTimers(
      RunContext context, PlanContext planContext, PhaseList install) {
    if (!context.selectedComponents().contains(Baseline.NAME)) {
      return install;
    }
    PhaseList whole = whole(context, planContext);
    Map<String, List<Resource>> timers = new LinkedHashMap<>();
    for (Host host : planContext.hostsWith(Baseline.NAME)) {
      List<Resource> planned =
          whole.hostPhases(host.name()).stream()
              .flatMap(each -> each.resources().stream())
              .toList();
      List<Resource> timer = KernelRepair.leftOver(planContext.facts(host), planned);
      if (!timer.isEmpty() && context.changeableHosts().contains(host.name())) {
        timers.put(host.name(), timer);
      }
    }
    List<Phase> phases = new ArrayList<>(install.phases());
    if (!timers.isEmpty()) {
      phases.add(new Phase(Baseline.NAME, "Kernel timer", timers));
    }
    return new PhaseList(phases);
  }

  private static PhaseList whole(RunContext context, PlanContext planContext) {
    RunInputs runInputs = context.runInputs();
    return PhaseList.installed(
        runInputs,
        planContext,
        runInputs.inventory().hosts().keySet(),
        runInputs.components().keySet());
  }
}
