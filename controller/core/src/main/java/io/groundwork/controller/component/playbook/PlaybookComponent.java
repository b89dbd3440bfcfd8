package io.groundwork.controller.component.playbook;

import com.google.auto.service.AutoService;
import io.groundwork.agent.facts.FactAnswer;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.resource.ConditionalCommand;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Prerequisites;
import io.groundwork.controller.component.UsesLocalFiles;
import io.groundwork.controller.component.baseline.PackageSupply;
import io.groundwork.controller.component.playbook.PlaybookFiles.ParsedPlay;
import io.groundwork.controller.component.playbook.PlaybookFiles.PlayEntry;
import io.groundwork.controller.component.playbook.UserPlaybook.UserArchive;
import io.groundwork.controller.component.shared.check.ActiveUnits;
import io.groundwork.controller.component.shared.service.KernelRepair;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problem.Severity;
import io.groundwork.inventory.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Applies the user's playbooks. Their entries become the same resources that other components have,
 * so that plan, verify and reset include them.
 */
@AutoService(Component.class)
public final class PlaybookComponent implements UsesLocalFiles {
  private static final String NAME = PlaybookSettings.COMPONENT;

  private final PlaybookFiles files = new PlaybookFiles();

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(NAME, PlaybookSettings.class, false, true, List.of());
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    new PlaybookValidation(new HostPlaybooks(inventory, files)).check(problems);
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    HostPlaybooks playbooks = new HostPlaybooks(inventory, files);
    // Facts are read with a time limit, so a mount that hangs is known before a plan touches it.
    HostRequirements requirements =
        new HostRequirements()
            .request(playbooks.paths(host).stream().map(FactRequest.FileReadable::new).toList());
    for (ParsedPlay play : playbooks.plays(host)) {
      for (PlayEntry entry : play.entries()) {
        requirements.packages(entry.content().packages(), entry.content().packages());
        UserArchive archive = entry.content().archive();
        if (archive != null) {
          requirements.archive(
              new ArchiveSpec(
                      NAME,
                      null,
                      location(entry, archive),
                      archive.sha512(),
                      archive.sha256(),
                      host.name())
                  .downloadedOn(archive.download()));
        }
      }
    }
    return requirements;
  }

  @Override
  public List<Path> localFiles(Inventory inventory) {
    HostPlaybooks playbooks = new HostPlaybooks(inventory, files);
    return inventory.with(NAME).stream()
        .flatMap(host -> playbooks.localFiles(host).stream())
        .toList();
  }

  static boolean isUrl(String source) {
    return source.matches("(?i)[a-z]+:.*");
  }

  private static String location(PlayEntry entry, UserArchive archive) {
    return isUrl(archive.source())
        ? archive.source()
        : HostResources.local(entry, archive.source()).toString();
  }

  private Map<PlayEntry, List<Resource>> resources(PlanContext planContext, Host host) {
    return new HostPlaybooks(planContext.inventory(), files)
        .resources(
            host,
            (entry, archive) -> planContext.archive(location(entry, archive)),
            problem -> {
              if (problem.severity() == Severity.WARNING) {
                return; // The validation has reported it.
              }
              throw new InvalidInputException(
                  problem.file() + ":" + problem.line(),
                  problem.message(),
                  problem.hint() == null ? "Correct the playbook." : problem.hint());
            });
  }

  @Override
  public boolean plansOthers() {
    return true;
  }

  /**
   * Refuses entries that change what another component of the host manages, and warns of files that
   * come too late.
   */
  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    Map<String, Map<String, Managed>> managed = managed(planContext);
    for (Host host : planContext.hostsWith(NAME)) {
      Map<String, Managed> others = managed.getOrDefault(host.name(), Map.of());
      HostCheck check = new HostCheck(findings, host.name(), ProgramChecklist.PLAYBOOK);
      resources(planContext, host)
          .forEach((entry, own) ->
              own.forEach(resource -> {
                Managed other = others.get(ResourcePlaces.of(resource));
                if (other != null && !other.resource().equals(resource)) {
                  refuse(check, entry, resource, other);
                }
                others.values().stream()
                    .filter(o -> o.contains(resource))
                    .forEach(o -> refuse(check, entry, resource, o));
              }));
      for (EarlyEntries.LateFile late : earlyEntries(planContext, host).lateFiles()) {
        if (planContext.facts(host).answer(new FactRequest.FileReadable(late.path()))
            instanceof FactAnswer.Absent) {
          check.warning(
              "a service's settings name " + late.path() + ", which comes after the services",
              "it needs the command at " + late.command().place() + ", and commands run last",
              "Add 'before: services' to the play of that command.");
        }
      }
    }
  }

  private static void refuse(HostCheck check, PlayEntry entry, Resource resource, Managed other) {
    check.error(
        entry.place() + ": " + resource.id() + " belongs to the component " + other.component(),
        "both would change it back and forth (" + other.resource().id() + ")",
        "Remove it from the playbook, and use the settings of " + other.component() + ".");
  }

  /** What the other components manage, by host and place. */
  private static Map<String, Map<String, Managed>> managed(PlanContext planContext) {
    Map<String, Map<String, Managed>> managed = new LinkedHashMap<>();
    for (Component component : Components.of(planContext.inventory())) {
      String name = component.schema().name();
      if (name.equals(NAME) || planContext.hostsWith(name).isEmpty()) {
        continue;
      }
      for (Phase phase : phases(component, planContext)) {
        phase
            .resourcesByHost()
            .forEach((host, resources) ->
                resources.forEach(resource ->
                    managed
                        .computeIfAbsent(host, h -> new LinkedHashMap<>())
                        .putIfAbsent(ResourcePlaces.of(resource), new Managed(name, resource))));
      }
    }
    return managed;
  }

  private static List<Phase> phases(Component component, PlanContext planContext) {
    try {
      return component.phases(planContext);
    } catch (IllegalArgumentException e) {
      return List.of(); // It cannot be planned; its own preflight reports why.
    }
  }

  /** A resource of another component. */
  private record Managed(String component, Resource resource) {

    /** Checks whether the resource writes into a directory that belongs to this one alone. */
    boolean contains(Resource other) {
      String tree = ResourcePlaces.tree(resource);
      return !tree.isEmpty() && ResourcePlaces.of(other).startsWith(tree + "/");
    }
  }

  @Override
  public Prerequisites prerequisites(PlanContext planContext, Host host) {
    // A command may unmask the units that follow it.
    List<Resource> first =
        inOrder(planContext, host)
            .takeWhile(each -> !(each instanceof ConditionalCommand))
            .toList();
    return new Prerequisites(List.of(), Prerequisites.of(first).units(), List.of());
  }

  @Override
  public List<String> loggedUnits(PlanContext planContext, Host host) {
    return Prerequisites.of(inOrder(planContext, host).toList()).units();
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return ActiveUnits.of(host -> loggedUnits(planContext, host));
  }

  /** Only warns, because an earlier entry or component may add the repository. */
  @Override
  public void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {
    Findings found = new Findings();
    new PackageSupply(planContext, host, nodeQueries, found)
        .check(Prerequisites.of(inOrder(planContext, host).toList()).packages());
    found
        .all()
        .forEach(each ->
            findings.add(each.level() == Level.ERROR ? each.withLevel(Level.WARNING) : each));
  }

  private Stream<Resource> inOrder(PlanContext planContext, Host host) {
    return resources(planContext, host).values().stream().flatMap(List::stream);
  }

  @Override
  public List<Resource> beforeServices(PlanContext planContext, Host host) {
    return host.has(NAME)
        ? earlyEntries(planContext, host)
            .first(new HostPlaybooks(planContext.inventory(), files).entries(host))
        : List.of();
  }

  private EarlyEntries earlyEntries(PlanContext planContext, Host host) {
    return new EarlyEntries(
        new HostPlaybooks(planContext.inventory(), files), host, resources(planContext, host));
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    HostPlaybooks playbooks = new HostPlaybooks(planContext.inventory(), files);
    Map<ParsedPlay, Map<String, EarlyEntries>> plays = new LinkedHashMap<>();
    List<Host> hosts = planContext.hostsWith(NAME);
    hosts.stream()
        .flatMap(host -> playbooks.playbooks(host).stream())
        .flatMap(file -> files.playbook(file).plays().stream())
        .forEach(play -> plays.putIfAbsent(play, new LinkedHashMap<>()));
    for (Host host : hosts) {
      EarlyEntries entries = earlyEntries(planContext, host);
      for (ParsedPlay play : playbooks.plays(host)) {
        plays.computeIfAbsent(play, p -> new LinkedHashMap<>()).put(host.name(), entries);
      }
    }
    List<Phase> phases = new ArrayList<>();
    plays.forEach((play, byHost) -> {
      phases.add(phase(play, byHost, EarlyEntries::first).precedingServices());
      phases.add(phase(play, byHost, EarlyEntries::last));
    });
    phases.add(kernelRepair(planContext));
    phases.removeIf(phase -> phase.resourcesByHost().isEmpty());
    return phases;
  }

  private Phase kernelRepair(PlanContext planContext) {
    Map<String, List<Resource>> work = new LinkedHashMap<>();
    for (Host host : planContext.hostsWith(NAME)) {
      List<Resource> own = inOrder(planContext, host).toList();
      work.put(host.name(), KernelRepair.resources(own));
    }
    work.values().removeIf(List::isEmpty);
    return new Phase(NAME, "Kernel", work);
  }

  private static Phase phase(
      ParsedPlay play,
      Map<String, EarlyEntries> byHost,
      BiFunction<EarlyEntries, List<PlayEntry>, List<Resource>> part) {
    Map<String, List<Resource>> resources = new LinkedHashMap<>();
    byHost.forEach((host, entries) -> resources.put(host, part.apply(entries, play.entries())));
    resources.values().removeIf(List::isEmpty);
    return new Phase(NAME, play.content().play(), resources).withGates(gates(resources));
  }

  private static List<Gate> gates(Map<String, List<Resource>> resources) {
    List<Gate> gates = new ArrayList<>();
    resources.forEach((host, own) ->
        own.stream()
            .filter(Service.class::isInstance)
            .map(service -> new UnitRunning(host, ((Service) service).unit()))
            .forEach(gates::add));
    return gates;
  }
}
