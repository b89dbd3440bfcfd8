package io.groundwork.controller.command.remove;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.HelmRelease;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.hosts.HostsComponent;
import io.groundwork.controller.component.hosts.HostsRepair;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.apply.StageRunner;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.plan.AdoptedMember;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.engine.plan.ResetPlan;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Reverts on a leaving host what its cluster membership installed there, in the same way as a
 * reset: units, files and programs of the components to remove. If the host has no other role, the
 * names of the other hosts and its firewall openings are removed, too. Its own name stays, because
 * services that use the machine later would stall without it. Files that were changed by hand are
 * kept next to their original path; files that Groundwork did not install stay.
 *
 * <p>Data, logs and their users stay, unless the user wants them deleted. They are deleted last,
 * because a repeated run may need an id that is stored only on the disk.
 */
final class HostCleanup {
  private static final String LOGS = "/var/log/";
  private final RunContext context;
  private final HostRemoval hostRemoval;
  private final PlanContext planContext;
  private final PlanContext own;
  private final PhaseList install;

  /**
   * @param planContext the plan context of all hosts, including the leaving one
   */
  HostCleanup(RunContext context, HostRemoval hostRemoval, PlanContext planContext) {
    this.context = context;
    this.hostRemoval = hostRemoval;
    this.planContext = planContext;
    Map<String, Facts> facts = Map.of(hostRemoval.name(), planContext.facts(hostRemoval.host()));
    this.own = new PlanContext(planContext.inventory(), facts, planContext.archives());
    this.install = phases(planContext, hostRemoval.componentsToRemove().components());
  }

  /**
   * Returns the phases of the cleanup, from the last service to the JDK.
   *
   * @param data whether to delete data and logs
   */
  PhaseList phases(boolean data) {
    List<AdoptedMember> adopted = AdoptedMember.all(context.runInputs(), own);
    ResetPlan resetPlan = ResetPlan.of(context, own, install, staying(), data, adopted);
    List<Phase> phases = new ArrayList<>(resetPlan.phaseList().phases());
    if (!hostRemoval.componentsToRemove().stays()) {
      phases.addAll(machine());
    }
    return new PhaseList(phases);
  }

  private PhaseList staying() {
    return phases(
        planContext, new TreeSet<>(hostRemoval.componentsToRemove().host().settings().keySet()));
  }

  /** Shows what the cleanup would do in the current state. */
  void report(boolean data) {
    plan(phases(data)).report(context, true);
  }

  /** Lists what the cleanup will do, before the user is asked for consent. */
  void announce(boolean data) {
    List<String> tasks = plan(phases(data)).drifted().map(item -> item.resource().id()).toList();
    if (!tasks.isEmpty()) {
      String left =
          hostRemoval.role() == null ? "the host has left its clusters" : "the role has left";
      String text = "to do after " + left + ": " + String.join(", ", tasks);
      context.note(hostRemoval.name(), "", text);
    }
  }

  /**
   * Cleans up the host.
   *
   * @param data whether to delete data and logs
   */
  void run(boolean data) {
    context.hostOutcomes().markIncomplete(Set.of(hostRemoval.name()));
    PhaseList phaseList = phases(data);
    ClusterPlan plan = plan(phaseList);
    if (plan.hasDrift()) {
      new StageRunner(context, new GateRunner(context, install)).finish(plan);
    }
    context.throwIfCancelled();
  }

  /** Returns the directories with data and logs. */
  Set<String> places() {
    Set<String> places = new TreeSet<>();
    directories(install)
        .filter(directory -> directory.data() || directory.path().startsWith(LOGS))
        .forEach(directory -> places.add(directory.path()));
    return places;
  }

  /**
   * Checks that the directories to delete do not overlap with data of components that stay.
   *
   * @throws InvalidInputException if they do
   */
  void requireSeparateDirectories() {
    for (Directory other : directories(staying()).filter(Directory::data).toList()) {
      for (String place : places()) {
        if (isWithin(other.path(), place) || isWithin(place, other.path())) {
          throw new InvalidInputException(
              "--delete-data",
              place + " overlaps with " + other.path() + ", which is kept",
              "Nothing was changed. Run the command without --delete-data, and delete the data"
                  + " by hand.");
        }
      }
    }
  }

  private static boolean isWithin(String path, String directory) {
    return path.equals(directory) || path.startsWith(directory + "/");
  }

  private PhaseList phases(PlanContext of, Set<String> components) {
    RunInputs runInputs = context.runInputs();
    Set<String> host = Set.of(hostRemoval.name());
    return new PhaseList(
        PhaseList.installed(runInputs, of, host, components).phases().stream()
            .map(this::revertible)
            .toList());
  }

  /** What is on a failed disk stays as it is, and so do the objects of a Kubernetes cluster. */
  private Phase revertible(Phase phase) {
    Facts facts = planContext.facts(hostRemoval.host());
    Map<String, List<Resource>> work = new LinkedHashMap<>(phase.resourcesByHost());
    work.replaceAll((host, resources) ->
        resources.stream()
            .filter(each ->
                !(each instanceof Directory directory && facts.isUnreadable(directory.path())))
            .filter(each -> !(each instanceof KubernetesObjects || each instanceof HelmRelease))
            .filter(each -> !(each instanceof File file && facts.isUnreadable(file.path())))
            .toList());
    return phase.with(work);
  }

  /** Returns the phases that reduce host names and firewall openings to those of a single host. */
  private List<Phase> machine() {
    Map<String, io.groundwork.inventory.Host> alone =
        Map.of(hostRemoval.name(), hostRemoval.componentsToRemove().host());
    Inventory all = planContext.inventory();
    Inventory inventory =
        new Inventory(all.file(), all.cluster(), alone, all.secrets()).withBundle(all.bundle());
    Set<String> everywhere = new TreeSet<>();
    for (Component component : context.components()) {
      if (component.schema().isOnEveryHost()) {
        everywhere.add(component.schema().name());
      }
    }
    PlanContext solo = new PlanContext(inventory, own.facts(), planContext.archives());
    List<Phase> phases = new ArrayList<>();
    if (everywhere.contains(HostsComponent.NAME)) {
      for (Phase phase : new HostsComponent().phases(own)) {
        List<Resource> planned =
            phase.resourcesByHost().getOrDefault(hostRemoval.name(), List.of());
        phases.add(phase.with(Map.of(hostRemoval.name(), HostsRepair.removal(planned))));
      }
    }
    for (Phase phase : phases(solo, everywhere).phases()) {
      List<Resource> peers =
          phase.resourcesByHost().getOrDefault(hostRemoval.name(), List.of()).stream()
              .filter(r -> r instanceof HostsFile || r instanceof Firewall)
              .toList();
      if (!peers.isEmpty()) {
        phases.add(phase.with(Map.of(hostRemoval.name(), peers)));
      }
    }
    return phases;
  }

  private ClusterPlan plan(PhaseList phaseList) {
    return new Planner(context).plan(phaseList, own);
  }

  private static Stream<Directory> directories(PhaseList phaseList) {
    return phaseList.phases().stream()
        .flatMap(phase -> phase.resourcesByHost().values().stream().flatMap(List::stream))
        .filter(Directory.class::isInstance)
        .map(Directory.class::cast);
  }
}
