package io.groundwork.controller.engine.review;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Refuses the deletion of a data directory that contains one of a component that stays, such as an
 * export above a broker's log directory.
 */
record NestedDirectories(RunContext context, IntendedChange.Removal removal) {
  List<Finding> findings() {
    MissingData data = new MissingData(context, removal.planContext());
    List<Finding> findings = new ArrayList<>();
    for (Host host : removal.planContext().reached()) {
      for (Declared each : data.declared(host)) {
        if (removal.hosts().contains(host.name())
            && removal.components().contains(each.component())) {
          findings.addAll(within(host, each.directory().path()));
        }
      }
    }
    return findings;
  }

  private List<Finding> within(Host host, String deleted) {
    Facts facts = removal.planContext().facts(host);
    return context.components().stream()
        .filter(component -> !removal.components().contains(component.schema().name()))
        .flatMap(component ->
            directories(host, component)
                .filter(path -> isWithin(facts, path, deleted))
                .map(path -> finding(host, deleted, component.schema().name(), path)))
        .toList();
  }

  /** Returns the directories that the inventory, the records or the host's files give it. */
  private Stream<String> directories(Host host, Component component) {
    PlanContext hosts = removal.planContext();
    String name = component.schema().name();
    List<String> all = new ArrayList<>();
    if (host.has(name)) {
      all.addAll(component.requirements(hosts.inventory(), host).dataDirectories());
      all.addAll(InstalledCluster.of(hosts).machine(host.name()).usedDirectories(component));
    }
    all.addAll(InstalledCluster.of(hosts).host(host).directories(name));
    return all.stream().distinct();
  }

  private static boolean isWithin(Facts facts, String path, String directory) {
    return PathFileSystem.isWithin(path, directory)
        || PathFileSystem.isWithin(
            PathFileSystem.withoutLinks(facts, path),
            PathFileSystem.withoutLinks(facts, directory));
  }

  private static Finding finding(Host host, String deleted, String component, String kept) {
    return Finding.error(
        host.name(),
        DiskChecklist.DATA_OVERLAP,
        "--delete-data would delete " + deleted + ", which contains " + kept + " of " + component,
        "this run leaves " + component + " alone, so its data must stay",
        "Run the command without --delete-data, and delete the other files by hand.");
  }
}
