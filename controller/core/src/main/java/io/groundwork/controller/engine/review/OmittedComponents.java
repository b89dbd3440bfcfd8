package io.groundwork.controller.engine.review;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.JavaLink;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.NamedPaths;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.ClusterPlan.Item;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Refuses a plan whose services could not start, because {@code --only} leaves out a component with
 * programs that they need, such as the JDK, or with a file that their settings name. Other drift of
 * omitted components does not stop a run.
 */
final class OmittedComponents {
  private final RunContext context;
  private final ClusterPlan plan;

  OmittedComponents(RunContext context, ClusterPlan plan) {
    this.context = context;
    this.plan = plan;
  }

  /** Checks the hosts that would change. Asks them nothing if no needed component is left out. */
  List<Finding> findings() {
    List<Host> hosts =
        plan.planContext().inventory().hosts().values().stream()
            .filter(host -> plan.hasDrift(host.name()))
            .toList();
    return Stream.concat(missingPrograms(hosts).stream(), missingFiles(hosts)).toList();
  }

  private Stream<Finding> missingFiles(List<Host> hosts) {
    List<Phase> phases = new ArrayList<>();
    for (Host host : hosts) {
      for (Component other : context.components(host)) {
        if (!context.isSelected(other) && !plan.planContext().isAway(host, other.schema().name())) {
          List<Resource> read =
              other.beforeServices(plan.planContext(), host).stream()
                  .filter(each -> isRead(each, host))
                  .toList();
          phases.add(new Phase(other.schema().name(), "Files", Map.of(host.name(), read)));
        }
      }
    }
    String only = String.join(",", new TreeSet<>(context.selectedComponents()));
    return new Planner(context)
        .plan(new PhaseList(phases), plan.planContext())
        .items()
        .filter(item -> item.drift().has("present"))
        .map(item ->
            Finding.error(
                item.host(),
                ProgramChecklist.NEEDED_COMPONENTS,
                item.resource().id() + " is missing, and a service's settings name it",
                "--only " + only + " leaves it out",
                "Run install without --only, or with --only "
                    + item.component()
                    + ","
                    + only
                    + "."));
  }

  private boolean isRead(Resource resource, Host host) {
    return (resource instanceof File || resource instanceof Archive)
        && context.components(host).stream()
            .filter(context::isSelected)
            .map(each -> each.requirements(plan.planContext().inventory(), host))
            .flatMap(each -> each.namedPaths().inputs().stream())
            .anyMatch(path ->
                PathFileSystem.isWithin(path, NamedPaths.createdBy(resource).orElseThrow()));
  }

  private List<Finding> missingPrograms(List<Host> hosts) {
    Set<String> omitted = new TreeSet<>();
    hosts.forEach(host -> omitted.addAll(omittedNeeds(host)));
    if (omitted.isEmpty()) {
      return List.of();
    }
    ClusterPlan omittedPlan = planOf(omitted);
    List<Finding> findings = new ArrayList<>();
    for (Host host : hosts) {
      Set<String> missing = withMissingPrograms(omittedPlan.items(host.name()));
      missing.retainAll(omittedNeeds(host));
      if (!missing.isEmpty()) {
        findings.add(finding(host, missing, omitted));
      }
    }
    return findings;
  }

  /** Returns the components that are not selected, but that the selected ones need on a host. */
  private Set<String> omittedNeeds(Host host) {
    Set<String> selected = context.selectedComponents();
    Set<String> needs = new TreeSet<>();
    for (Component component : context.components()) {
      String name = component.schema().name();
      if (selected.contains(name) && host.has(name)) {
        needs.addAll(component.needs(host));
      }
    }
    needs.removeAll(selected);
    return needs;
  }

  private ClusterPlan planOf(Set<String> components) {
    List<Phase> phases =
        PhaseList.of(context, plan.planContext(), context.changeableHosts(), components).phases();
    return new Planner(context).plan(new PhaseList(phases), plan.planContext());
  }

  private static Set<String> withMissingPrograms(List<Item> items) {
    Set<String> components = new TreeSet<>();
    for (Item item : items) {
      boolean isProgram =
          item.resource() instanceof Archive
              || item.resource() instanceof ProgramFile
              || item.resource() instanceof JavaLink;
      if (isProgram && item.drift().has("present")) {
        components.add(item.component());
      }
    }
    return components;
  }

  private Finding finding(Host host, Set<String> missing, Set<String> omitted) {
    String only = String.join(",", new TreeSet<>(context.selectedComponents()));
    return Finding.error(
        host.name(),
        ProgramChecklist.NEEDED_COMPONENTS,
        "not installed in the inventory's version: " + String.join(", ", missing),
        "--only " + only + " leaves this out, and the services cannot start without it",
        "Run the command without --only, or with --only "
            + String.join(",", omitted)
            + ","
            + only
            + ".");
  }
}
