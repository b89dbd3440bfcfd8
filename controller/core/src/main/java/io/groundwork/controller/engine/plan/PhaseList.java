package io.groundwork.controller.engine.plan;

import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Takeover;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ClusterMember;
import io.groundwork.controller.component.shared.installed.LoopbackMembers;
import io.groundwork.controller.engine.Playbook;
import io.groundwork.controller.engine.Playbook.Play;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/** The phases of a run, in order, limited to the selected hosts and components. */
public record PhaseList(List<Phase> phases) {
  public PhaseList {
    phases = List.copyOf(phases);
  }

  /**
   * A phase on one host.
   *
   * @param index the position of the phase in the phase list
   */
  public record HostPhase(int index, Phase phase, String host, List<Resource> resources) {}

  /** Returns the phases of everything that the run may change. */
  public static PhaseList of(RunContext context, PlanContext planContext) {
    return of(context, planContext, context.changeableHosts(), context.selectedComponents());
  }

  /** Returns the phases of some components on some hosts. */
  public static PhaseList of(
      RunContext context, PlanContext planContext, Set<String> hosts, Set<String> components) {
    return of(
        context.runInputs().playbook(),
        context.runInputs().components(),
        planContext,
        hosts,
        components);
  }

  /**
   * Creates the phase list from the playbook.
   *
   * @param changeableHosts names of the hosts that may be changed
   * @param selectedComponents names of the selected components
   */
  public static PhaseList of(
      Playbook playbook,
      Map<String, Component> components,
      PlanContext planContext,
      Set<String> changeableHosts,
      Set<String> selectedComponents) {
    return of(
        playbook,
        components,
        component -> component.phases(planContext),
        planContext,
        changeableHosts,
        selectedComponents);
  }

  /**
   * Returns the phases that start a clustered service, each after those that it needs.
   *
   * @param as returns the one resource that is left of a host's phase, given its service
   */
  public PhaseList services(BiFunction<String, Service, Resource> as) {
    Map<String, Phase> byComponent = new LinkedHashMap<>();
    for (Phase phase : phases) {
      // A second phase of the same component starts the same services.
      if (phase.rollingRestartPolicy() != null && !byComponent.containsKey(phase.component())) {
        Map<String, List<Resource>> work = new LinkedHashMap<>(phase.resourcesByHost());
        work.replaceAll((host, resources) ->
            resources.stream()
                .filter(Service.class::isInstance)
                .map(resource -> as.apply(host, (Service) resource))
                .toList());
        byComponent.put(phase.component(), phase.with(work));
      }
    }
    return new PhaseList(List.copyOf(byComponent.values()));
  }

  /** Returns the {@link #services}, each after the gates that guard every start of them. */
  public PhaseList guardedServices(BiFunction<String, Service, Resource> as) {
    List<Phase> all = new ArrayList<>();
    for (Phase start : services(as).phases()) {
      List<Gate> guards =
          phases.stream()
              .flatMap(phase -> phase.gates().stream())
              .filter(gate -> gate.guardsEveryStart() && gate.component().equals(start.component()))
              .toList();
      if (!guards.isEmpty() && !start.resourcesByHost().isEmpty()) {
        all.add(new Phase(start.component(), "Review", Map.of()).withGates(guards));
      }
      all.add(start);
    }
    return new PhaseList(all);
  }

  /** Lets services restart after an update of Java's package. In a repair, that waits. */
  public PhaseList followingJava(PlanContext hosts) {
    return hosts.isRepair()
        ? this
        : new PhaseList(phases.stream().map(PhaseList::followJava).toList());
  }

  private static Phase followJava(Phase phase) {
    Map<String, List<Resource>> work = new LinkedHashMap<>(phase.resourcesByHost());
    work.replaceAll((host, resources) ->
        resources.stream()
            .map(each -> each instanceof Service service ? service.followingJava() : each)
            .toList());
    return phase.with(work);
  }

  /** Leaves out the components that have a gate before every start. */
  public PhaseList withoutGuardedComponents() {
    List<String> guarded =
        phases.stream()
            .flatMap(phase -> phase.gates().stream())
            .filter(Gate::guardsEveryStart)
            .map(Gate::component)
            .toList();
    return new PhaseList(
        phases.stream().filter(phase -> !guarded.contains(phase.component())).toList());
  }

  /** Returns the phases that a reset reverts on these hosts; see {@link #of}. */
  public static PhaseList installed(
      RunInputs runInputs,
      PlanContext planContext,
      Set<String> changeableHosts,
      Set<String> selectedComponents) {
    return of(
        runInputs.playbook(),
        runInputs.components(),
        component -> component.installedPhases(planContext),
        planContext,
        changeableHosts,
        selectedComponents);
  }

  private static PhaseList of(
      Playbook playbook,
      Map<String, Component> components,
      Function<Component, List<Phase>> phasesOf,
      PlanContext planContext,
      Set<String> changeableHosts,
      Set<String> selectedComponents) {
    List<Phase> phases = new ArrayList<>();
    Set<String> preparing = new HashSet<>();
    for (Play play : playbook.plays()) {
      Component component = components.get(play.component());
      if (component != null && selectedComponents.contains(play.component())) {
        if (component.preparesMachine()) {
          preparing.add(play.component());
        }
        for (Phase phase : phasesOf.apply(component)) {
          boolean wantsAll =
              phase.rollingRestartPolicy() != null && phase.rollingRestartPolicy().needsAllHosts();
          if (!wantsAll || changeableHosts.containsAll(phase.resourcesByHost().keySet())) {
            Phase own =
                component instanceof MemberComponent members
                    ? new LoopbackMembers(planContext, members).restartedBy(phase)
                    : phase;
            phases.add(limited(own, play, planContext, changeableHosts));
          }
        }
      }
    }
    return new PhaseList(
        EarlyPhases.inOrder(
            inOrderOfTakeovers(phases), phase -> preparing.contains(phase.component())));
  }

  /**
   * Reverses the order of the components that take members over. The former unit of a service may
   * require the one that it depends on, and would stop with it, past all gates.
   */
  private static List<Phase> inOrderOfTakeovers(List<Phase> phases) {
    Map<String, List<Phase>> byComponent = new LinkedHashMap<>();
    phases.forEach(phase ->
        byComponent.computeIfAbsent(phase.component(), name -> new ArrayList<>()).add(phase));
    List<List<Phase>> taking = byComponent.values().stream().filter(PhaseList::takesOver).toList();
    if (taking.size() < 2) {
      return phases;
    }
    List<Phase> ordered = new ArrayList<>();
    for (List<Phase> own : byComponent.values()) {
      ordered.addAll(takesOver(own) ? taking.get(taking.size() - 1 - taking.indexOf(own)) : own);
    }
    return ordered;
  }

  private static boolean takesOver(List<Phase> phases) {
    return phases.stream()
        .flatMap(phase -> phase.resourcesByHost().values().stream())
        .anyMatch(resources -> confirmation(resources).isPresent());
  }

  private static Phase limited(
      Phase phase, Play play, PlanContext planContext, Set<String> changeableHosts) {
    Predicate<String> isLeftDown =
        host -> planContext.leftDown().contains(new ClusterMember(host, play.component()));
    var work = new LinkedHashMap<String, List<Resource>>();
    phase
        .resourcesByHost()
        .forEach((name, resources) -> {
          Host host = planContext.inventory().hosts().get(name);
          if (host != null
              && play.covers(host)
              && changeableHosts.contains(name)
              && !isLeftDown.test(name)) {
            work.put(name, resources);
          }
        });
    Phase rest =
        phase.withGates(
            phase.gates().stream()
                .filter(gate -> gate.host() == null || !isLeftDown.test(gate.host()))
                .filter(gate -> !gate.isLocal() || work.containsKey(gate.host()))
                .toList());
    return work.isEmpty() ? rest.withoutChanges() : rest.with(work);
  }

  /** Returns the phases of a host in order, without those that have no resources for it. */
  public List<HostPhase> hostPhases(String host) {
    List<HostPhase> steps = new ArrayList<>();
    for (int i = 0; i < phases.size(); i++) {
      List<Resource> resources = phases.get(i).resourcesByHost().getOrDefault(host, List.of());
      if (!resources.isEmpty()) {
        steps.add(new HostPhase(i, phases.get(i), host, resources));
      }
    }
    return steps;
  }

  /** Returns the end of the take-over among resources; empty if they take nothing over. */
  public static Optional<Takeover.Confirmed> confirmation(List<Resource> resources) {
    return resources.stream()
        .filter(Takeover.Confirmed.class::isInstance)
        .map(Takeover.Confirmed.class::cast)
        .findFirst();
  }
}
