package io.groundwork.controller.engine.review;

import static io.groundwork.controller.component.shared.installed.InstalledHost.DIRECTORIES;

import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the data directories that the inventory gives a host with the installed ones. Data that
 * the inventory lacks would be overlooked, and a directory that only the inventory has would be
 * deleted with whatever it holds. An empty directory makes no difference, so a dead disk may be
 * left out.
 */
record InstalledDirectories(
    RunContext context,
    ChangingCommand command,
    Target target,
    Host host,
    InstalledCluster cluster) {

  void check(HostCheck check, List<Component> components, InstalledHost listed) {
    for (Component component : components) {
      String name = component.schema().name();
      // A removal also looks at the data that stay, because they may lie within those that go.
      if (target.components().contains(name)
          || (command == ChangingCommand.REMOVE_HOST && target.deletesData())) {
        check(check, component, listed.values(name, DIRECTORIES));
      }
    }
  }

  private void check(HostCheck check, Component component, List<String> listed) {
    String name = component.schema().name();
    InstalledCluster.Directories installed = cluster.directories(host, component);
    List<String> used = installed.used();
    List<String> own = installed.inForce();
    List<String> missing = own.stream().filter(path -> !listed.contains(path)).toList();
    boolean deletes = target.deletesData() && target.components().contains(name);
    List<String> foreign =
        listed.stream()
            .filter(path -> deletes && installed.isKnown())
            .filter(path ->
                !used.contains(path) && installed.recorded().stream().noneMatch(r -> isIn(path, r)))
            .toList();
    if (missing.isEmpty() && foreign.isEmpty()) {
      return;
    }
    Facts files =
        context.gather(
            host.name(),
            Stream.concat(missing.stream(), foreign.stream()).map(PathState::new).toList());
    String overlooked = withContent(missing, files);
    String others = withContent(foreign, files);
    if (!others.isEmpty()) {
      check.error(
          "--delete-data would delete " + others + ", which " + name + " has not used here",
          "it holds files that are not this cluster's",
          own.isEmpty() ? adviceWithoutDirectories(name) : restore(component, own));
    } else if (!overlooked.isEmpty()) {
      check.error(
          name + " has data in " + overlooked + ", which the inventory lacks",
          "the command would act as if these data did not exist",
          restore(component, own));
    } else if (command == ChangingCommand.REBUILD || command == ChangingCommand.RECOVER) {
      check.warning(
          name
              + " was installed with "
              + String.join(", ", missing)
              + ", which the inventory lacks",
          "it is rebuilt in the inventory's directories, which may be on another disk",
          "If that is not intended: " + restore(component, own));
    }
  }

  private String adviceWithoutDirectories(String component) {
    return cluster.host(host).has(component)
        ? "If a wrong disk is mounted there, unmount it. Otherwise finish 'groundwork install' first."
        : "Take " + component + " from this host in the inventory: it is not installed here.";
  }

  private String restore(Component component, List<String> directories) {
    String name = component.schema().name();
    return "Restore this for "
        + host.name()
        + ": "
        + (component instanceof InstalledValues values
            ? name
                + ": {"
                + values.directorySettings(directories, cluster.machine(host.name()).facts())
                + "}"
            : "the directories " + String.join(", ", directories) + " of " + name);
  }

  private static String withContent(List<String> paths, Facts files) {
    return String.join(
        ", ",
        paths.stream()
            .filter(path -> {
              FileFact file = files.file(path);
              return file != null && (file.isLink() || file.hasEntries());
            })
            .toList());
  }

  private static boolean isIn(String path, String directory) {
    return (path + "/").startsWith(directory + "/");
  }
}
