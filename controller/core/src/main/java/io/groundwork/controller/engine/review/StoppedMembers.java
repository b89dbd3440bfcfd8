package io.groundwork.controller.engine.review;

import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ClusterMember;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.facts.UnreadableParts;
import io.groundwork.controller.engine.gate.DamageSearch;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the members of clusters that do not run, and what keeps each of them from starting. */
public final class StoppedMembers {
  static final String CHECK = "member-down";

  private final RunContext context;
  private final PlanContext hosts;
  private final UnreadableParts unreadable;

  /** Each takes a whole preflight of its component. */
  private final Map<MemberComponent, List<Finding>> diskErrors = new HashMap<>();

  /** Each takes a query to the hosts. */
  private final Map<MemberComponent, List<Finding>> lostLogs = new HashMap<>();

  public StoppedMembers(RunContext context, PlanContext hosts) {
    this.context = context;
    this.hosts = hosts;
    this.unreadable = new UnreadableParts(context, hosts);
  }

  /**
   * A member whose host answers.
   *
   * @param hasRun whether it was ever started on this system
   * @param gone its directories that lack their data
   * @param diskErrors such as a full disk, or a lost log
   */
  record Stopped(
      ClusterMember member,
      boolean hasRun,
      List<MissingData.GoneDirectory> gone,
      List<Finding> diskErrors) {
    boolean canStart() {
      return hasRun && gone.isEmpty() && diskErrors.isEmpty();
    }

    /** Returns the errors, except for the directories that an option names. */
    List<Finding> damage(DataDecisions decisions) {
      return Stream.concat(
              gone.stream()
                  .filter(
                      each ->
                          !decisions.lost().contains(each.name())
                              && !decisions.moved().contains(each.name()))
                  .map(each -> each.finding(Level.ERROR)),
              diskErrors.stream())
          .toList();
    }

    /** Describes one without damage. */
    Finding finding() {
      String host = member.host();
      return Finding.error(
          host,
          CHECK,
          member.component() + (hasRun ? " does not run" : " has never run on this system"),
          "its cluster lacks a member",
          hasRun
              ? Advice.of(AdviceStep.run("start", "--limit", host))
              : Advice.when(Premise.REINSTALLED, AdviceStep.run("rebuild", "--host", host))
                  .or(Premise.NEW_HOST, AdviceStep.run("install")));
    }
  }

  /** Returns the components with members, those of a quorum first. */
  List<MemberComponent> components() {
    return context.components(MemberComponent.class).stream()
        .sorted(Comparator.comparing(each -> !each.isQuorum()))
        .toList();
  }

  /** Returns none for a component that has never run: a first installation is no damage. */
  List<Stopped> of(MemberComponent component) {
    String name = component.schema().name();
    String unit = name + ".service";

    List<Host> stopped =
        hosts.hostsWith(name).stream()
            .filter(host -> hosts.facts(host).pendingTakeover(unit) == null)
            .filter(host -> !unreadable().on(host.name()).contains(name))
            .filter(host -> !hosts.facts(host).isListening(unit))
            .toList();
    if (stopped.isEmpty() || !(hasRun(name) || (component.isDispensable() && isRecorded(name)))) {
      return List.of();
    }
    List<Finding> errors = new ArrayList<>(diskErrors(component));
    errors.addAll(
        lostLogs.computeIfAbsent(
            component,
            key ->
                stopped.stream()
                    .flatMap(
                        host ->
                            new DamageSearch(context).lostLog(hosts, host.name(), unit).stream())
                    .toList()));
    MissingData missing = new MissingData(context, hosts);
    return stopped.stream()
        .map(
            host ->
                new Stopped(
                    new ClusterMember(host.name(), name),
                    hasRun(name, host),
                    missing.on(host).stream()
                        .filter(each -> each.declared().component().equals(name))
                        .toList(),
                    errors.stream().filter(each -> host.name().equals(each.host())).toList()))
        .toList();
  }

  UnreadableParts unreadable() {
    return unreadable;
  }

  /** Checks whether the disk of a member keeps it from starting. */
  public boolean isDamaged(String host, String component) {
    return unreadable().on(host).contains(component)
        || (context.runInputs().components().get(component) instanceof MemberComponent member
            && of(member).stream()
                .anyMatch(
                    each ->
                        each.member().host().equals(host)
                            && !each.damage(DataDecisions.NONE).isEmpty()));
  }

  /** Returns the errors about the disks of its members, whether they run or not. */
  List<Finding> diskErrors(MemberComponent component) {
    return hasRun(component.schema().name())
        ? diskErrors.computeIfAbsent(
            component,
            key ->
                new ComponentChecks(context)
                    .requirements(hosts, component).stream()
                        .filter(RepairScope::isDiskError)
                        .toList())
        : List.of();
  }

  /** The only member has lost its own record with its system. */
  private boolean isRecorded(String component) {
    return hosts.hostsWith(component).stream()
        .anyMatch(host -> InstalledCluster.of(hosts).host(host).roles().contains(component));
  }

  private boolean hasRun(String component) {
    return hosts.hostsWith(component).stream().anyMatch(host -> hasRun(component, host));
  }

  private boolean hasRun(String component, Host host) {
    return new InstalledMachine(hosts.facts(host)).hasStarted(component + ".service");
  }

  /**
   * Returns the commands that start every intact member of a component, those of a quorum first.
   * Returns none if these would be no majority.
   */
  public List<AdviceStep> starts(BiPredicate<MemberComponent, String> isWantedOn) {
    List<AdviceStep> steps = new ArrayList<>();
    for (MemberComponent component : components()) {
      List<String> intact =
          of(component).stream()
              .filter(Stopped::canStart)
              .map(each -> each.member().host())
              .filter(host -> isWantedOn.test(component, host))
              .toList();
      int down = of(component).size() - intact.size();
      if (component.isQuorum()
          && !intact.isEmpty()
          && down > unreadable().spareMembers(component)) {
        return List.of();
      }
      if (!intact.isEmpty()) {
        steps.add(
            AdviceStep.run(
                "start", "--only", component.schema().name(), "--limit", String.join(",", intact)));
      }
    }
    return steps;
  }

  /**
   * Returns the hosts with a stopped member that has lost its data or its system.
   *
   * @param ignored components whose members do not count
   */
  public Set<String> hostsNeedingRebuild(Set<String> ignored) {
    return components().stream()
        .filter(each -> !ignored.contains(each.schema().name()))
        .flatMap(each -> of(each).stream())
        .filter(each -> !each.hasRun() || !each.gone().isEmpty())
        .map(each -> each.member().host())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns what keeps the members on all hosts but one from starting. */
  public List<Finding> damageBesides(String host) {
    return components().stream()
        .flatMap(each -> of(each).stream())
        .filter(each -> !each.member().host().equals(host))
        .flatMap(
            each ->
                each.hasRun()
                    ? each.damage(DataDecisions.NONE).stream()
                    : Stream.of(each.finding()))
        .toList();
  }
}
