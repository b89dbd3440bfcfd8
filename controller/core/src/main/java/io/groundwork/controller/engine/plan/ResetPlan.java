package io.groundwork.controller.engine.plan;

import io.groundwork.agent.facts.FactAnswer;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.resource.DataDisk;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.FoundRecord;
import io.groundwork.agent.resource.NfsMountTable;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.RevertContext;
import io.groundwork.agent.resource.SeLinux;
import io.groundwork.agent.resource.User;
import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ClusterMember;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.PhaseList.HostPhase;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reverses the phases of an install. On every host, the last phase is reverted first. A component
 * that others depend on is reverted only when their services have stopped on all hosts. What
 * several components need, such as a user, is reverted with the last of them.
 */
public final class ResetPlan {
  private final PhaseList install;
  private final PhaseList allPhases;
  private final boolean deletesData;
  private final List<AdoptedMember> adopted;
  private Map<ClusterMember, List<Resource>> unplanned = Map.of();
  private final Map<String, List<Resource>> kept = new TreeMap<>();
  private final Map<String, FoundRecord> found = new TreeMap<>();
  private final Set<String> hostsWithRecords = new TreeSet<>();

  ResetPlan(
      PhaseList install, PhaseList allPhases, boolean deletesData, List<AdoptedMember> adopted) {
    this.install = install;
    this.allPhases = allPhases;
    this.deletesData = deletesData;
    this.adopted = adopted;
  }

  /**
   * Returns the plan, or refuses the run if it would delete more than the cluster's own data.
   *
   * @param install the install phases of the selected hosts and components
   * @param allPhases the install phases of all hosts and components, to keep what the others need
   * @param deletesData whether to delete data and logs, too
   * @param adopted the members whose former installation must stay whole
   */
  public static ResetPlan of(
      RunContext context,
      PlanContext planContext,
      PhaseList install,
      PhaseList allPhases,
      boolean deletesData,
      List<AdoptedMember> adopted) {
    ResetPlan plan = new ResetPlan(install, allPhases, deletesData, adopted);
    for (Host host : planContext.reached()) {
      var facts = planContext.facts(host);
      if (facts.exists(ServiceStartRecord.FOLDER) || new InstalledMachine(facts).isInstalled()) {
        plan.hostsWithRecords.add(host.name());
      }
      FactAnswer record = facts.answer(FileLines.all(FoundRecord.PATH));
      try {
        plan.found.put(host.name(), FoundRecord.parse(record.optionalText().orElse("")));
      } catch (IOException e) {
        throw context.refuse(
            host.name(), FoundRecord.PATH, ResourceErrors.describe(e), "Nothing was changed.");
      }
      plan.kept.put(
          host.name(),
          context.components(host).stream()
              .flatMap(each -> each.keptByReset(planContext, host).stream())
              .toList());
    }
    if (deletesData) {
      new FormerInstallation(adopted).requireDeletable(context, planContext, install);
      plan.unplanned = new UnplannedData(context, planContext, install).deletions();
    }
    return plan;
  }

  /** Returns the phases of the reset. */
  public PhaseList phaseList() {
    List<Phase> phases = new ArrayList<>();
    for (int i = install.phases().size() - 1; i >= 0; i--) {
      phases.add(reverse(i));
    }
    return new PhaseList(phases);
  }

  /** Returns the resources that are left in place, by host. */
  public Map<String, List<String>> leftInPlace() {
    Map<String, List<String>> left = new TreeMap<>();
    for (Phase phase : install.phases()) {
      phase
          .resourcesByHost()
          .forEach((host, work) ->
              left.computeIfAbsent(host, h -> new ArrayList<>()).addAll(leftInPlace(host, work)));
    }
    left.values().removeIf(List::isEmpty);
    return left;
  }

  private List<String> leftInPlace(String host, List<Resource> resources) {
    List<Resource> reverted = withoutKept(host, resources);
    List<String> left = new ArrayList<>(revert(host).leftInPlace(reverted));
    resources.stream()
        .filter(each -> !reverted.contains(each))
        .forEach(each -> left.add(each.id()));
    keptServices(host, new FoundResources(reverted)).forEach(each -> left.remove(each.id()));
    return left;
  }

  private List<Resource> withoutKept(String host, List<Resource> resources) {
    return resources.stream()
        .filter(each -> !kept.getOrDefault(host, List.of()).contains(each))
        .toList();
  }

  private Phase reverse(int index) {
    Phase phase = install.phases().get(index);
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    phase
        .resourcesByHost()
        .forEach((host, resources) -> {
          Set<String> needed = new TreeSet<>(neededByOthers(index, host));
          keptServices(host, ofComponent(phase, host)).forEach(each -> needed.add(each.id()));
          List<Resource> own =
              withoutKept(host, resources).stream().filter(r -> !needed.contains(r.id())).toList();
          List<Resource> back = reverse(phase, host, own);
          restore(index, host, back);
          work.put(host, new FormerInstallation(adopted).spare(phase, host, back));
        });
    return new Phase(phase.component(), "Take back " + phase.title(), work).withGates(gates(phase));
  }

  /** Directories return before their user goes, and services after all files of their component. */
  private void restore(int index, String host, List<Resource> back) {
    Phase phase = install.phases().get(index);
    int user = (int) back.stream().takeWhile(each -> !(each instanceof User.Reverted)).count();
    List<Resource> resources = phase.resourcesByHost().getOrDefault(host, List.of());
    back.addAll(user, new FoundResources(resources).restoredDirectories(found(host)));
    if (phasesOfComponent(phase, host).noneMatch(each -> each.index() < index)) {
      back.addAll(ofComponent(phase, host).restoredUnits(found(host)));
    }
  }

  private List<Resource> keptServices(String host, FoundResources resources) {
    boolean isInherited = found(host).isInherited(hostsWithRecords.contains(host));
    return resources.keptServices(found(host), isInherited);
  }

  private FoundRecord found(String host) {
    return found.getOrDefault(host, new FoundRecord(Map.of()));
  }

  private FoundResources ofComponent(Phase phase, String host) {
    return new FoundResources(
        phasesOfComponent(phase, host).flatMap(each -> each.resources().stream()).toList());
  }

  private Stream<HostPhase> phasesOfComponent(Phase phase, String host) {
    return install.hostPhases(host).stream()
        .filter(each -> each.phase().component().equals(phase.component()));
  }

  private List<Resource> reverse(Phase phase, String host, List<Resource> resources) {
    List<Resource> back = new ArrayList<>(revert(host).revert(resources));
    for (Resource stays : kept.getOrDefault(host, List.of())) {
      String path = stays.startupFile();
      back.replaceAll(r -> r instanceof File.Reverted file && file.path().equals(path) ? stays : r);
    }
    if (resources.stream()
        .anyMatch(each -> each instanceof Directory directory && directory.data())) {
      // First, because they are recognized by the other directories and by the records.
      back.addAll(0, unplanned.getOrDefault(new ClusterMember(host, phase.component()), List.of()));
    }
    if (resources.stream().anyMatch(Packages.class::isInstance)) {
      for (HostPhase hostPhase : phasesOfComponent(phase, host).toList()) {
        back.addAll(HostRevert.removeEmptyDirectories(withoutKept(host, hostPhase.resources())));
      }
    }
    return back;
  }

  /**
   * Returns the ids of the resources that another component on the host needs, too, and that stay
   * with it: it is not reset, or it is reverted after this phase.
   */
  private Set<String> neededByOthers(int index, String host) {
    String component = install.phases().get(index).component();
    Set<String> reverted = new TreeSet<>();
    List<HostPhase> others = new ArrayList<>();
    for (HostPhase hostPhase : install.hostPhases(host)) {
      String other = hostPhase.phase().component();
      reverted.add(other);
      if (hostPhase.index() < index && !other.equals(component)) {
        others.add(hostPhase);
      }
    }
    allPhases.hostPhases(host).stream()
        .filter(hostPhase -> !reverted.contains(hostPhase.phase().component()))
        .forEach(others::add);
    return others.stream()
        .flatMap(hostPhase -> hostPhase.resources().stream())
        .map(Resource::id)
        .collect(Collectors.toSet());
  }

  private static List<Gate> gates(Phase phase) {
    List<Resource> all = phase.resourcesByHost().values().stream().flatMap(List::stream).toList();
    if (all.stream().anyMatch(r -> r instanceof Firewall || r instanceof SeLinux)) {
      return phase.gates();
    }
    // A client can only unmount while its server answers.
    return all.stream().anyMatch(Resource::servesOtherHosts) || phase.has(NfsMountTable.class)
        ? List.of(new HostBarrier(phase.component(), phase.resourcesByHost().size()))
        : List.of();
  }

  private HostRevert revert(String host) {
    List<Resource> put = new ArrayList<>();
    install
        .hostPhases(host)
        .forEach(hostPhase -> put.addAll(withoutKept(host, hostPhase.resources())));
    return new HostRevert(put, keep(host, put), deletesData);
  }

  /** Returns the packages that other resources need, and the tools for disks that stay mounted. */
  private List<String> keep(String host, List<Resource> put) {
    Set<String> keep = new TreeSet<>();
    for (HostPhase hostPhase : allPhases.hostPhases(host)) {
      for (Resource resource : hostPhase.resources()) {
        if (resource instanceof Packages packages && !put.contains(resource)) {
          packages.wanted().forEach(one -> keep.add(one.name()));
        } else if (resource instanceof DataDisk disk) {
          keep.add(DataDisk.tools(disk.type()));
        }
      }
    }
    return List.copyOf(keep);
  }

  /**
   * A gate that always passes. It makes later phases wait until all hosts have completed this one,
   * so that its services have stopped everywhere.
   */
  private record HostBarrier(String component, int hosts) implements Gate {
    @Override
    public String name() {
      return "ended everywhere";
    }

    @Override
    public Duration timeout() {
      return Duration.ZERO;
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      return new Verdict.Pass("on " + hosts + (hosts == 1 ? " host" : " hosts"));
    }
  }

  /** Determines the resources that revert an install on one host. */
  record HostRevert(RevertContext revertContext) {

    /**
     * @param put all resources that the inventory assigns to the host, in the order of an install
     * @param keep packages that other resources on the host still need
     * @param data whether to delete data and logs, too
     */
    HostRevert(List<Resource> put, List<String> keep, boolean data) {
      this(new RevertContext(put, keep, data));
    }

    /**
     * Returns the resources that revert the given ones, in reverse order.
     *
     * @param resources some of those that were installed
     */
    List<Resource> revert(List<Resource> resources) {
      List<Resource> back = new ArrayList<>();
      for (int i = resources.size() - 1; i >= 0; i--) {
        back.addAll(resources.get(i).revert(revertContext));
      }
      back.addAll(RevertContext.withoutRecords(resources));
      return back;
    }

    /** Returns the ids of the resources that are left in place. */
    List<String> leftInPlace(List<Resource> resources) {
      return resources.stream().filter(r -> r.isLeft(revertContext)).map(Resource::id).toList();
    }

    /**
     * Returns the removal of a component's directories that may have contained files from packages.
     */
    static List<Resource> removeEmptyDirectories(List<Resource> own) {
      List<Resource> all = new ArrayList<>();
      for (Resource resource : own) {
        if (resource instanceof Directory directory) {
          all.add(0, new Directory.Reverted(directory.path(), false));
        }
      }
      return all;
    }
  }
}
