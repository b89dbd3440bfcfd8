package io.groundwork.controller.command.reinstall;

import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.ReadAccess;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.ConditionalCommand;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.FileBackup;
import io.groundwork.agent.resource.FileCopy;
import io.groundwork.agent.resource.JavaLink;
import io.groundwork.agent.resource.Link;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.archive.ForeignFiles;
import io.groundwork.controller.component.NamedPaths;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.service.KeptFiles;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.inventory.Host;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the files that the services of a host read, and that a rebuild would not put back before
 * they start.
 *
 * @param phases of an install
 */
record UnmanagedFiles(RunContext context, Host host, List<Phase> phases) {
  private static final String PLAYBOOK = "playbook";

  List<String> find(Facts facts) {
    List<NamedPaths> settings =
        context.components(host).stream()
            .map(each -> each.requirements(context.runInputs().inventory(), host).namedPaths())
            .toList();
    Set<String> read = new TreeSet<>(KeptFiles.originals(facts));
    settings.forEach(each -> read.addAll(each.inputs()));
    read.addAll(
        below(settings.stream().flatMap(each -> each.inputDirectories().stream()).toList()));
    List<String> further;
    do {
      further =
          resources(Phase::precedesServices)
              .filter(each -> each instanceof File file && read.contains(file.path()))
              .flatMap(each -> NamedPaths.in(each).inputs().stream())
              .toList();
    } while (read.addAll(further));
    List<Resource> inTime =
        resources(phase -> phase.precedesServices() || !phase.component().equals(PLAYBOOK))
            .toList();
    // A playbook keeps what it has replaced beside its files.
    read.removeIf(path -> path.endsWith(FileBackup.ENDING));
    return existing(context, host, List.copyOf(read)).stream()
        .filter(path -> !comesBack(path, inTime))
        .toList();
  }

  /** Returns the paths that lead to a regular file. */
  static List<String> existing(RunContext context, Host host, List<String> paths) {
    var requests = paths.stream().map(path -> new FactRequest.UserAccess("root", path)).toList();
    return paths.isEmpty() ? paths : ReadAccess.files(context.gather(host.name(), requests));
  }

  /** Returns all paths below directories. Files are not inspected, which would send their text. */
  private List<String> below(List<String> paths) {
    List<String> directories = new ArrayList<>(paths);
    directories.removeAll(existing(context, host, paths));
    if (directories.isEmpty()) {
      return List.of();
    }
    Facts facts = context.gather(host.name(), FactRequest.PathState.of(directories));
    List<String> entries = new ArrayList<>();
    for (String directory : directories) {
      Stream.ofNullable(facts.file(directory))
          .flatMap(found -> found.entries().stream())
          .forEach(name -> entries.add(directory + "/" + name));
    }
    return Stream.concat(entries.stream(), below(entries).stream()).toList();
  }

  private boolean comesBack(String path, List<Resource> inTime) {
    if (inTime.stream()
        .anyMatch(each -> each instanceof ConditionalCommand && covers(each, path))) {
      return true;
    }
    String real = behindLinks(path, inTime);
    for (Resource each : inTime) {
      if ((each instanceof Archive || each instanceof ProgramFile) && covers(each, real)) {
        return !foreignFiles(each).contains(real);
      }
    }
    return inTime.stream().anyMatch(each -> covers(each, path))
        || (path.matches("/usr/(lib|lib64|share)/.*")
            && inTime.stream()
                .anyMatch(each -> each instanceof Packages own && own.owner().equals(PLAYBOOK))
            && isPackaged(path));
  }

  /** Checks whether a resource brings the path, or a tree above it. */
  private static boolean covers(Resource resource, String path) {
    List<String> own = new ArrayList<>(NamedPaths.inCondition(resource));
    if (resource instanceof Link link) {
      own.add(link.path());
    } else if (resource instanceof JavaLink link) {
      own.add(link.path());
    } else if (resource instanceof ProgramFile program) {
      own.add(program.path());
    } else if (!(resource instanceof Directory || resource instanceof FileCopy)) {
      NamedPaths.createdBy(resource).ifPresent(own::add);
    }
    return own.stream().anyMatch(each -> PathFileSystem.isWithin(path, each));
  }

  private static String behindLinks(String path, List<Resource> resources) {
    for (Resource each : resources) {
      if (each instanceof Link link && covers(link, path)) {
        return Path.of(link.path()).resolveSibling(link.target())
            + path.substring(link.path().length());
      }
    }
    return path;
  }

  /** Returns the files that were added or changed since a tree was unpacked. */
  private List<String> foreignFiles(Resource tree) {
    var seen = context.sessionPool().session(host.name()).observe(List.of(tree)).get(0);
    String error = seen.error();
    if (error != null) {
      throw cannotInspect(tree.id(), error);
    }
    return ForeignFiles.in(seen.drift());
  }

  /** Asks also for the paths behind links, which dpkg does not follow. */
  private boolean isPackaged(String path) {
    int slash = path.lastIndexOf('/');
    return Stream.of(
            path, realPath(path.substring(0, slash)) + path.substring(slash), realPath(path))
        .distinct()
        .flatMap(file -> Stream.of(List.of("dpkg", "-S", file), List.of("rpm", "-qf", file)))
        .map(search -> ask(path, new NodeQuery.ExitCode(search, HostSurvey.QUERY_MILLIS)))
        .anyMatch(exitCode -> exitCode.value() == 0);
  }

  private String realPath(String path) {
    var query = new NodeQuery.Output(List.of("readlink", "-f", path), HostSurvey.QUERY_MILLIS);
    return ask(path, query).text().strip();
  }

  private <A extends Answer> A ask(String path, NodeQuery.ReadOnly<A> query) {
    return context.sessionPool().ask(host.name(), query).orThrow(why -> cannotInspect(path, why));
  }

  private RuntimeException cannotInspect(String what, String why) {
    return context.refuse(
        host.name(), "cannot inspect " + what, why, "Fix the cause, then run the command again.");
  }

  private Stream<Resource> resources(Predicate<Phase> isIncluded) {
    return phases.stream()
        .filter(isIncluded)
        .flatMap(phase -> phase.resourcesByHost().getOrDefault(host.name(), List.of()).stream());
  }
}
