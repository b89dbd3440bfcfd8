package io.groundwork.controller.engine.plan;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.data.DataHold;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.ClusterFilesDeleted;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.RecordedData.Declared;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.takeover.DataEntries.Content;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ClusterMember;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the data of members in directories that no install would create: one that the operator has
 * made, and those that a member has used earlier. Only the member's own files are deleted there.
 */
record UnplannedData(RunContext context, PlanContext hosts, PhaseList install) {
  private static final String IDENTITY = "/meta.properties";

  /** Returns the deletions of each member. */
  Map<ClusterMember, List<Resource>> deletions() {
    Map<ClusterMember, List<Resource>> all = new HashMap<>();
    MissingData data = new MissingData(context, hosts);
    for (Host host : hosts.reached()) {
      List<Declared> declared = data.declared(host);
      Set<String> components =
          install.hostPhases(host.name()).stream()
              .map(each -> each.phase().component())
              .collect(Collectors.toSet());
      for (String component : components) {
        List<DataDirectory> own =
            declared.stream()
                .filter(each -> each.component().equals(component))
                .map(Declared::directory)
                .filter(DataHold::covers)
                .toList();
        if (!own.isEmpty()) {
          List<String> paths = new ArrayList<>(former(host, own, declared));
          own.stream()
              .map(DataDirectory::path)
              .filter(path -> !isPlanned(host, path) && !isLink(host, path))
              .forEach(paths::add);
          all.put(
              new ClusterMember(host.name(), component),
              paths.stream()
                  .<Resource>map(path -> new ClusterFilesDeleted(path, Content.DATA))
                  .toList());
        }
      }
    }
    return all;
  }

  private boolean isPlanned(Host host, String path) {
    return install.hostPhases(host.name()).stream()
        .flatMap(each -> each.resources().stream())
        .anyMatch(each -> each instanceof Directory directory && directory.path().equals(path));
  }

  /** Checks whether the path is a link, and reports one: Groundwork deletes nothing behind it. */
  private boolean isLink(Host host, String path) {
    String target = hosts.facts(host).answer(new PathState(path)).linkTarget().orElse(null);
    if (target == null) {
      return false;
    }
    context.note(
        host.name(),
        "",
        "kept: the data in " + target + ", because " + path + " is only a link to it");
    return true;
  }

  /** Returns the former directories that still have the ids of this cluster and member. */
  private List<String> former(Host host, List<DataDirectory> own, List<Declared> declared) {
    List<String> former = new ArrayList<>();
    try {
      former.addAll(new InstalledMachine(hosts.facts(host)).formerDirectories(own.get(0).unit()));
    } catch (IOException e) {
      context.note(host.name(), "", "kept: any data in former directories; " + e.getMessage());
    }
    declared.forEach(each -> former.remove(each.directory().path()));
    if (former.isEmpty()) {
      return former;
    }
    List<String> present = own.stream().map(DataDirectory::path).toList();
    // The disk of a former directory may be dead.
    Facts found =
        context
            .sessionPool()
            .session(host.name())
            .gatherReadableFacts(
                Stream.concat(former.stream(), present.stream())
                    .map(path -> new PathState(path + IDENTITY))
                    .toList());
    List<Set<String>> known =
        present.stream().map(path -> ids(found, path)).filter(ids -> !ids.isEmpty()).toList();
    return former.stream().filter(path -> known.contains(ids(found, path))).toList();
  }

  /** The member's id has another key after a migration, so only the values count. */
  private static Set<String> ids(Facts facts, String directory) {
    return facts
        .smallText(directory + IDENTITY)
        .orElse("")
        .lines()
        .filter(line -> line.matches("(cluster|node|broker)\\.id=.+"))
        .map(line -> line.substring(line.indexOf('=') + 1).strip())
        .collect(Collectors.toSet());
  }
}
