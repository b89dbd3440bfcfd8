package io.groundwork.controller.component.playbook;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.ConditionalCommand;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.ParentDirectory;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.User;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.NamedPaths;
import io.groundwork.controller.component.playbook.PlaybookFiles.PlayEntry;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Selects the entries of a host's playbooks that come before the services: the plays that ask for
 * it, and the files, archives and directories at the paths that a service's settings name. Each
 * takes along its owner, its directories, and the files that it names in turn.
 */
final class EarlyEntries {
  private final Map<PlayEntry, List<Resource>> resources;
  private final Set<PlayEntry> early = new HashSet<>();
  private final Set<String> named = new HashSet<>();

  /** The accounts that no package or command has to create. Services are named like their users. */
  private final Set<String> accounts = new HashSet<>(Set.of("root"));

  /**
   * @param resources of all entries of the host, in order
   */
  EarlyEntries(HostPlaybooks playbooks, Host host, Map<PlayEntry, List<Resource>> resources) {
    this.resources = resources;
    for (Component component : Components.of(playbooks.inventory())) {
      accounts.add(component.schema().name());
      if (host.has(component.schema().name())) {
        named.addAll(component.requirements(playbooks.inventory(), host).namedPaths().all());
      }
    }
    for (PlayEntry entry : resources.keySet()) {
      if (main(entry) instanceof User user) {
        accounts.add(user.name());
      }
    }
    List<PlayEntry> more =
        playbooks.plays(host).stream()
            .filter(play -> play.content().before() != null)
            .flatMap(play -> play.entries().stream())
            .toList();
    do {
      early.addAll(more);
      more.stream().flatMap(this::texts).forEach(texts -> named.addAll(texts.all()));
      more = late().filter(entry -> isNeeded(entry) && awaitedCommand(entry).isEmpty()).toList();
    } while (!more.isEmpty());
  }

  /** Returns what of these entries comes before the services. */
  List<Resource> first(List<PlayEntry> entries) {
    List<Resource> first = new ArrayList<>();
    for (PlayEntry entry : entries.stream().filter(early::contains).toList()) {
      if (main(entry) instanceof File file && !hasOwnDirectory(entry, file)) {
        first.add(new ParentDirectory(file.path())); // Whatever else creates it comes too late.
      }
      first.addAll(of(entry));
    }
    return first;
  }

  /** Returns what of these entries comes last. */
  List<Resource> last(List<PlayEntry> entries) {
    return entries.stream()
        .filter(each -> !early.contains(each))
        .flatMap(each -> of(each).stream())
        .toList();
  }

  /** A file that a service names, and the command for which it comes last all the same. */
  record LateFile(String path, PlayEntry command) {}

  List<LateFile> lateFiles() {
    return late()
        .filter(entry -> entry.content().file() != null || entry.content().command() != null)
        .flatMap(entry ->
            NamedPaths.createdBy(main(entry))
                .filter(named::contains)
                .map(path -> new LateFile(path, awaitedCommand(entry).orElse(entry)))
                .stream())
        .toList();
  }

  private boolean isNeeded(PlayEntry entry) {
    Resource resource = main(entry);
    if (resource instanceof User user) {
      return early.stream()
          .anyMatch(
              each -> owners(each).anyMatch(user.name()::equals) || mentions(each, user.name()));
    }
    if (resource instanceof Packages) {
      return early.stream()
          .anyMatch(each ->
              foreignOwners(each).findAny().isPresent() && above(each).anyMatch(entry::equals));
    }
    if (!(resource instanceof File
        || resource instanceof Archive
        || resource instanceof Directory)) {
      return false;
    }
    String path = NamedPaths.createdBy(resource).orElseThrow();
    return named.stream()
            .anyMatch(
                each -> PathFileSystem.isWithin(each, path) || PathFileSystem.isWithin(path, each))
        || early.stream().anyMatch(each -> isWithin(each, List.of(path)));
  }

  /**
   * Returns the late command that creates or mounts the entry's directory, or creates its owner.
   * Before that command, the entry would fail, be hidden by the mount, or meet its condition, so
   * that it never runs.
   */
  private Optional<PlayEntry> awaitedCommand(PlayEntry entry) {
    return above(entry)
        .filter(each -> main(each) instanceof ConditionalCommand && !early.contains(each))
        .filter(each ->
            isWithin(entry, NamedPaths.inCondition(main(each)))
                || foreignOwners(entry).anyMatch(name -> mentions(each, name)))
        .findFirst();
  }

  private boolean hasOwnDirectory(PlayEntry entry, File file) {
    Optional<String> parent = Optional.of(file.path().substring(0, file.path().lastIndexOf('/')));
    return above(entry)
        .filter(early::contains)
        .anyMatch(each -> NamedPaths.createdBy(main(each)).equals(parent));
  }

  private boolean isWithin(PlayEntry entry, List<String> trees) {
    return NamedPaths.createdBy(main(entry))
        .filter(path -> trees.stream().anyMatch(top -> PathFileSystem.isWithin(path, top)))
        .isPresent();
  }

  private boolean mentions(PlayEntry entry, String account) {
    Pattern word = Pattern.compile("(?<![\\w/.-])" + Pattern.quote(account) + "(?![\\w/.-])");
    return texts(entry).flatMap(each -> each.texts().stream()).anyMatch(word.asPredicate());
  }

  private Stream<String> owners(PlayEntry entry) {
    if (main(entry) instanceof File file) {
      return Stream.of(file.owner(), file.group());
    }
    return main(entry) instanceof Directory each
        ? Stream.of(each.owner(), each.group())
        : Stream.of();
  }

  private Stream<String> foreignOwners(PlayEntry entry) {
    return owners(entry).filter(name -> !accounts.contains(name) && !name.matches("\\d+"));
  }

  private Stream<NamedPaths> texts(PlayEntry entry) {
    return of(entry).stream().map(NamedPaths::in);
  }

  private Stream<PlayEntry> late() {
    return resources.keySet().stream().filter(each -> !early.contains(each));
  }

  private Stream<PlayEntry> above(PlayEntry entry) {
    return resources.keySet().stream().takeWhile(each -> !each.equals(entry));
  }

  /**
   * Returns the resource that an entry stands for. It follows a file's backup or a user's group.
   */
  private Resource main(PlayEntry entry) {
    return of(entry).get(of(entry).size() - 1);
  }

  private List<Resource> of(PlayEntry entry) {
    return resources.getOrDefault(entry, List.of());
  }
}
