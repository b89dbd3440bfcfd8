package io.groundwork.controller.engine.review;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.takeover.DataPlace;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Prerequisites;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.HandBackValues;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.facts.GatherConditions;
import io.groundwork.controller.engine.facts.TakeoverChecks;
import io.groundwork.controller.engine.facts.UnreadableParts;
import io.groundwork.controller.engine.plan.AdoptedMember;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.preflight.NodeConditions;
import io.groundwork.controller.preflight.PreflightChecks;
import io.groundwork.controller.preflight.PrerequisiteChecks;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks all components for their findings. Commands that change something get them through {@link
 * ChangeReview}; only {@code check} and {@code verify} pick single ones.
 */
public record ComponentChecks(RunContext context) {
  /** Reports whether the machines are the cluster's and fit the inventory; true if they do. */
  public boolean reportMachines(PlanContext hosts) {
    // In this order, because after an error the advice of the later checks would mislead.
    return context.report(new ClusterNameCheck(context, null).check(hosts))
        && context.report(formerMembers(hosts))
        && context.report(requirements(hosts));
  }

  /** Checks the processes of former installations. */
  List<Finding> formerMembers(PlanContext hosts) {
    return new TakeoverChecks(context, hosts).check().all();
  }

  /** Checks the inventory against the facts of the machines. */
  List<Finding> requirements(PlanContext hosts) {
    List<Finding> unstated = context.runInputs().settled().unstated();
    if (!unstated.isEmpty()) {
      return unstated;
    }
    UnreadableParts parts = new UnreadableParts(context, hosts);
    return context.components().stream()
        .sorted(Comparator.comparing(Component::plansOthers))
        .flatMap(each -> parts.preflight(each).stream())
        .toList();
  }

  /** Reports edits and members of the selected components, for a run that changes nothing. */
  public void reportClusters(PlanContext hosts) {
    context.report(edits(hosts, context::isSelected));
    context.report(inScope(members(hosts, context::isSelected)));
    context.report(protection(hosts));
  }

  /** Finds the protection that the inventory states, but that the hosts do not enforce. */
  public List<Finding> protection(PlanContext hosts) {
    return new UnenforcedProtection(context).findings(new IntendedChange.InCluster(hosts, false));
  }

  /** Finds the edits of the inventory that the running clusters cannot follow. */
  List<Finding> edits(PlanContext hosts) {
    return edits(hosts, each -> isGuarded(each, hosts));
  }

  private List<Finding> edits(PlanContext hosts, Predicate<Component> asked) {
    return inScope(live(hosts, asked, LiveCheck.EDITS));
  }

  /** Finds members that the inventory lacks, or that are not ready for a migration. */
  List<Finding> members(PlanContext hosts, UnansweredChecks unanswered) {
    List<Findings> all = members(hosts, each -> isGuarded(each, hosts));
    all.forEach(each -> each.unanswered().forEach(unanswered::add));
    return inScope(all);
  }

  /** Returns those checks of members that can be repeated, as these facts require them. */
  List<DeferredCheck> deferrable(PlanContext hosts) {
    return members(hosts, each -> isGuarded(each, hosts)).stream()
        .flatMap(each -> each.deferrable().stream())
        .toList();
  }

  private List<Findings> members(PlanContext hosts, Predicate<Component> asked) {
    return live(hosts, asked, LiveCheck.MEMBERS);
  }

  /**
   * Components read each other's settings, so an edit can reach one that --only leaves out. Only a
   * service that no host has ever run is safe from that.
   */
  private boolean isGuarded(Component component, PlanContext hosts) {
    String unit = component.schema().name() + ".service";
    return context.isSelected(component)
        || !(component instanceof MemberComponent)
        || hosts.facts().values().stream()
            .anyMatch(
                facts -> new InstalledMachine(facts).hasStarted(unit) || facts.isListening(unit));
  }

  private List<Findings> live(
      PlanContext hosts, Predicate<Component> asked, LiveCheck.Moment<NodeQueries> moment) {
    List<Consumer<Findings>> checks = new ArrayList<>();
    for (Component component : context.components()) {
      if (asked.test(component) && !hosts.hostsWith(component.schema().name()).isEmpty()) {
        checks.addAll(component.liveChecks(hosts).at(moment, context.sessionPool()));
      }
    }
    return run(checks);
  }

  /**
   * Finds what the changes of a plan would cost.
   *
   * @param losses receives the sentences for the question
   */
  List<? extends Event> changes(ClusterPlan plan, Collection<String> losses) {
    Event.Failed obstacle = new HandBackObstacles(context.runInputs(), plan).first().orElse(null);
    if (obstacle != null) {
      return List.of(obstacle);
    }
    List<Finding> stopped = new QuorumChecks(context, plan.planContext()).omitted(plan);
    if (!stopped.isEmpty()) {
      return stopped;
    }
    List<Consumer<Findings>> checks = new ArrayList<>();
    for (Component component : context.components()) {
      Map<Resource, Drift> drifted = plan.drifted(component.schema().name());
      if (!drifted.isEmpty()) {
        LiveChecks own = component.liveChecks(plan.planContext());
        var changes =
            new LiveCheck.Changes(
                drifted, (name, host) -> has(plan, name, host), context.sessionPool());
        checks.add(found -> {
          own.run(LiveCheck.CHANGES, changes, found);
          if (appliesEdits(plan)) {
            own.run(LiveCheck.DEPENDANTS, changes, found);
          }
          found.notes().forEach(text -> context.note(null, component.schema().name(), text));
        });
      }
    }
    List<Findings> all = run(checks);
    all.forEach(each -> losses.addAll(each.losses()));
    return inScope(all);
  }

  /** A plan that only starts and stops services applies no edit of the inventory. */
  private static boolean appliesEdits(ClusterPlan plan) {
    return plan.phaseList().phases().stream().anyMatch(each -> each.rollingRestartPolicy() == null);
  }

  private static boolean has(ClusterPlan plan, String component, String host) {
    return plan.items(host).stream().anyMatch(item -> item.component().equals(component));
  }

  /** Finds the services that would not start after a plan, and the files that it deletes. */
  public List<Finding> start(ClusterPlan plan) {
    List<Consumer<Findings>> checks = new ArrayList<>();
    for (Component component : context.components()) {
      for (Host host : plan.planContext().hostsWith(component.schema().name())) {
        List<String> deleted = DeletedFiles.on(plan, host.name());
        // Two components may run from the same files.
        boolean isAffected = context.isSelected(component) || !deleted.isEmpty();
        var start = new LiveCheck.Start(host, deleted, context.sessionPool());
        List<Consumer<Findings>> own =
            component.liveChecks(plan.planContext()).at(LiveCheck.START, start);
        if (isAffected
            && context.isInScope(host.name())
            && !own.isEmpty()
            && !plan.planContext().isAway(host, component.schema().name())
            && !plan.bringsPrograms(host.name(), deleted)) {
          checks.addAll(own);
        }
      }
    }
    return Stream.concat(inScope(run(checks)).stream(), DeletedFiles.findings(plan).stream())
        .toList();
  }

  /**
   * Runs the slow checks: the conditions of the machines, then the packages, modules and images
   * that they must get.
   *
   * @param measuresDisks whether to write to the data disks to measure their speed
   * @param canPlan whether the machines fit the inventory, so that their resources are known
   */
  public List<Finding> conditions(PlanContext hosts, boolean measuresDisks, boolean canPlan) {
    NodeConditions conditions =
        new GatherConditions(context, measuresDisks).gatherConditions(hosts);
    Findings findings = context.newFindings();
    PreflightChecks.check(hosts, conditions, context.components(), findings);
    inScope(run(new SupplyChecks(context, hosts, canPlan).all(conditions))).forEach(findings::add);
    return findings.all();
  }

  /** Finds the hosts where something else uses what is uninstalled, or where data would be lost. */
  List<Event.Failed> removal(IntendedChange change) {
    IntendedChange.Removal removal = Objects.requireNonNull(change.removal());
    PlanContext hosts = removal.planContext();
    List<Event.Failed> refusals = new ArrayList<>();
    for (Component component : context.components()) {
      String name = component.schema().name();
      for (Host host : hosts.hostsWith(name)) {
        Issue refusal =
            removal.components().contains(name) && removal.hosts().contains(host.name())
                ? component.revertBlockedBy(
                    hosts, host, change.deletesData() || change.keepsCluster(name))
                : null;
        if (refusal != null) {
          refusals.add(refusal.failure(host.name()));
        }
      }
    }
    return refusals;
  }

  /** Runs the checks at the same time, each with findings of its own. */
  private List<Findings> run(List<Consumer<Findings>> checks) {
    return context.executor().map(checks, Findings::of);
  }

  private List<Finding> inScope(List<Findings> all) {
    return all.stream()
        .flatMap(each -> each.all().stream())
        .filter(finding -> context.isInScope(finding.host()))
        .distinct()
        .toList();
  }

  /** Finds the members of a hand-back that their former installation can no longer run. */
  private record HandBackObstacles(RunInputs runInputs, ClusterPlan plan) {

    /** Returns the refusal for the first one; empty if there is none, or nothing is handed back. */
    Optional<Event.Failed> first() {
      if (runInputs.components().keySet().stream()
          .allMatch(component -> HandBackValues.handBack(plan.drifted(component)).isEmpty())) {
        return Optional.empty();
      }
      for (AdoptedMember member : AdoptedMember.all(runInputs, plan.planContext())) {
        String change = changeSinceTakeover(member);
        if (change != null) {
          return Optional.of(
              new Issue(
                      "reset refused",
                      "the former installation can no longer run "
                          + member.component()
                          + ": "
                          + change,
                      "Nothing was changed. Take the change back with install, if that is possible."
                          + " To stop the cluster and remove Groundwork's installation, add"
                          + " --no-hand-back.")
                  .failure(member.host().name()));
        }
      }
      return Optional.empty();
    }

    private @Nullable String changeSinceTakeover(AdoptedMember member) {
      FormerMember former = member.former();
      if (member.state() != AdoptedMember.State.TAKEN_OVER || former == null) {
        return null;
      }
      String change =
          runInputs.components().get(member.component()) instanceof ClusteredComponent clustered
              ? clustered.changeSinceTakeover(plan.planContext(), member.host(), former)
              : null;
      Set<String> then = new TreeSet<>(former.data().stream().map(DataPlace::wanted).toList());
      return change != null || then.equals(Set.copyOf(member.target().directories()))
          ? change
          : "it was taken over with its data in "
              + String.join(", ", then)
              + ", but the inventory has other directories";
    }
  }

  /** Checks whether each host can get and start what the selected components bring. */
  private static final class SupplyChecks {
    private final RunContext context;
    private final PlanContext hosts;
    private final boolean canPlan;
    private @Nullable PhaseList phases;

    SupplyChecks(RunContext context, PlanContext hosts, boolean canPlan) {
      this.context = context;
      this.hosts = hosts;
      this.canPlan = canPlan;
    }

    /** Returns checks that can run at the same time. */
    List<Consumer<Findings>> all(NodeConditions conditions) {
      List<Consumer<Findings>> checks = new ArrayList<>();
      Map<String, Prerequisites> byHost = new HashMap<>();
      for (Component component : context.components()) {
        for (Host host : context.selectedHosts(hosts, component)) {
          byHost.merge(host.name(), component.prerequisites(hosts, host), Prerequisites::and);
          checks.add(
              found -> component.preflightSources(hosts, host, context.sessionPool(), found));
        }
      }
      for (Host host : hosts.inventory().hosts().values()) {
        Prerequisites needed = byHost.get(host.name());
        Condition condition = conditions.byHost().get(host.name());
        if (needed != null && condition != null) {
          checks.add(found ->
              new PrerequisiteChecks(hosts, host, needed, condition.hardening(), found)
                  .check(context.sessionPool(), () -> canPlan ? resources(host) : List.of()));
        }
      }
      return checks;
    }

    private synchronized List<Resource> resources(Host host) {
      if (phases == null) {
        phases = PhaseList.of(context, hosts);
      }
      return phases.hostPhases(host.name()).stream()
          .flatMap(phase -> phase.resources().stream())
          .toList();
    }
  }
}
