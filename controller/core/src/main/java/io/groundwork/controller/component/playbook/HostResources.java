package io.groundwork.controller.component.playbook;

import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.ConditionalCommand;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.FileBackup;
import io.groundwork.agent.resource.Group;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Sysctl;
import io.groundwork.agent.resource.Unit;
import io.groundwork.agent.resource.User;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.playbook.PlaybookFiles.LocalText;
import io.groundwork.controller.component.playbook.PlaybookFiles.PlayEntry;
import io.groundwork.controller.component.playbook.UserPlaybook.TextSource;
import io.groundwork.controller.component.playbook.UserPlaybook.UserAccount;
import io.groundwork.controller.component.playbook.UserPlaybook.UserArchive;
import io.groundwork.controller.component.playbook.UserPlaybook.UserCommand;
import io.groundwork.controller.component.playbook.UserPlaybook.UserDirectory;
import io.groundwork.controller.component.playbook.UserPlaybook.UserFile;
import io.groundwork.controller.component.playbook.UserPlaybook.UserResource;
import io.groundwork.controller.component.playbook.UserPlaybook.UserUnit;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.Problem.Severity;
import io.groundwork.inventory.tree.SourceLocation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts the entries of playbooks into resources for one host. Fills in variables and reads the
 * files in the playbooks' folders.
 */
final class HostResources {
  private static final Pattern PATH = Pattern.compile("(/(?!\\.{1,2}(/|$))[^/\\p{Cntrl}]+)+");
  private static final Pattern MODE = Pattern.compile("[0-7]{3,4}");
  private static final Pattern SERVICE_SECTION = Pattern.compile("(?m)^\\[Service]\\s*$");
  private static final Pattern ENDS_AT_ONCE = Pattern.compile("(?m)^Type\\s*=\\s*oneshot\\s*$");
  private static final Pattern REMAINS = Pattern.compile("(?m)^RemainAfterExit\\s*=\\s*(yes|true)");

  private final Inventory inventory;
  private final PlaybookVariables variables;
  private final PlaybookFiles files;
  private final BiFunction<PlayEntry, UserArchive, ArchiveFile> archives;
  private final Consumer<Problem> problems;

  /**
   * @param archives returns the tarball of an entry
   * @param problems gets everything that is wrong in the entries
   */
  HostResources(
      Inventory inventory,
      Host host,
      PlaybookFiles files,
      BiFunction<PlayEntry, UserArchive, ArchiveFile> archives,
      Consumer<Problem> problems) {
    this.inventory = inventory;
    this.variables = PlaybookVariables.of(inventory, host);
    this.files = files;
    this.archives = archives;
    this.problems = problems;
  }

  /** Returns the resources of each entry, in the same order. */
  Map<PlayEntry, List<Resource>> of(List<PlayEntry> entries) {
    Map<PlayEntry, List<Resource>> all = new LinkedHashMap<>();
    entries.forEach(entry -> all.put(entry, resources(entry)));
    List<Resource> others = all.values().stream().flatMap(List::stream).toList();
    for (PlayEntry entry : entries) {
      UserUnit unit = entry.content().unit();
      if (unit != null) {
        all.put(entry, unit(entry, unit, others));
      }
    }
    return all;
  }

  /** Returns the paths on the host that the entries write or test. */
  List<String> paths(List<PlayEntry> entries) {
    List<String> paths = new ArrayList<>();
    for (PlayEntry entry : entries) {
      UserResource content = entry.content();
      Stream.of(
              Optional.ofNullable(content.directory()).map(UserDirectory::path),
              Optional.ofNullable(content.file()).map(UserFile::path),
              Optional.ofNullable(content.archive()).map(UserArchive::path),
              Optional.ofNullable(content.command()).map(UserCommand::creates))
          .flatMap(Optional::stream)
          .map(path -> fill(entry, path))
          .filter(path -> PATH.matcher(path).matches())
          .forEach(paths::add);
    }
    return paths;
  }

  /** Returns the resources of an entry; none for a unit, which depends on the others. */
  private List<Resource> resources(PlayEntry entry) {
    UserResource content = entry.content();
    if (content.user() != null) {
      UserAccount user = content.user();
      String name = fill(entry, user.name());
      return List.of(new Group(name), new User(name, name, fill(entry, user.home()), List.of()));
    }
    if (content.directory() != null) {
      return List.of(directory(entry, content.directory()));
    }
    if (content.file() != null) {
      return file(entry, content.file());
    }
    if (content.archive() != null) {
      return List.of(archive(entry, content.archive()));
    }
    if (content.command() != null) {
      return List.of(command(entry, content.command()));
    }
    if (!content.packages().isEmpty()) {
      List<Wanted> wanted =
          fill(entry, content.packages()).stream().distinct().map(Wanted::any).toList();
      return List.of(new Packages(PlaybookSettings.COMPONENT, wanted));
    }
    List<Resource> settings = new ArrayList<>();
    content.sysctl().forEach((key, value) -> settings.add(new Sysctl(key, fill(entry, value))));
    return settings;
  }

  private Directory directory(PlayEntry entry, UserDirectory directory) {
    return new Directory(
        path(entry, directory.path()),
        fill(entry, directory.owner()),
        fill(entry, directory.group()),
        mode(entry, directory.mode()),
        false);
  }

  private List<Resource> file(PlayEntry entry, UserFile file) {
    String path = path(entry, file.path());
    String text = text(entry, file);
    List<String> secrets = InventorySecrets.in(text, inventory);
    String mode = file.mode() == null ? secrets.isEmpty() ? "0644" : "0600" : file.mode();
    return List.of(
        new FileBackup(path),
        new File(
            path,
            text,
            fill(entry, file.owner()),
            fill(entry, file.group()),
            mode(entry, mode),
            secrets));
  }

  private Archive archive(PlayEntry entry, UserArchive archive) {
    ArchiveFile file = archives.apply(entry, archive);
    String path = path(entry, archive.path());
    return new Archive(
        path, file.name(), file.algorithm(), file.digest(), file.size(), archive.strip());
  }

  private ConditionalCommand command(PlayEntry entry, UserCommand command) {
    return new ConditionalCommand(
        arguments(entry, command.run()),
        command.creates() == null ? "" : path(entry, command.creates()),
        arguments(entry, command.unless()),
        arguments(entry, command.undo()),
        command.timeout());
  }

  private List<String> arguments(PlayEntry entry, List<String> argv) {
    List<String> filled = fill(entry, argv);
    if (filled.stream().anyMatch(text -> !InventorySecrets.in(text, inventory).isEmpty())) {
      report(
          entry,
          "a command contains a secret, which every user of the machine could read",
          "write the secret to a file, and let the command read it");
    }
    return filled;
  }

  /**
   * Returns the unit file and the running unit. The environment of a service has a digest of the
   * unit and of all files and tarballs that it names, so that a change to any of them restarts it.
   */
  private List<Resource> unit(PlayEntry entry, UserUnit unit, List<Resource> others) {
    String name = fill(entry, unit.name());
    String text = text(entry, unit);
    if (!name.matches("[\\w@:.-]+\\.(service|timer|socket|path|mount|target|slice)")) {
      report(entry, "'" + name + "' is not the name of a unit", "write, for example, backup.timer");
    }
    if (!name.endsWith(".service")) {
      Unit file = new Unit(name, text);
      return unit.start() ? List.of(file, new Service(name, List.of(), "", "")) : List.of(file);
    }
    if (!SERVICE_SECTION.matcher(text).find()) {
      report(entry, name + " has no [Service] section", "add it, with ExecStart=");
    }
    if (unit.start() && ENDS_AT_ONCE.matcher(text).find() && !REMAINS.matcher(text).find()) {
      report(
          entry,
          name + " has Type=oneshot, so it ends at once and cannot keep running",
          "set start: false, and add a .timer that starts it");
    }
    StringBuilder read = new StringBuilder(text);
    for (Resource other : others) {
      if (other instanceof File file && text.contains(file.path())) {
        read.append(file.content());
      } else if (other instanceof Archive archive && text.contains(archive.path() + "/")) {
        read.append(archive.digest());
      }
    }
    String digest = HexDigest.sha256(read.toString().getBytes(StandardCharsets.UTF_8));
    String marker = "GROUNDWORK_UNIT=" + digest.substring(0, 32);
    String marked = SERVICE_SECTION.matcher(text).replaceFirst("[Service]\nEnvironment=" + marker);
    return unit.start()
        ? List.of(new Unit(name, marked), new Service(name, List.of(), "", marker))
        : List.of(new Unit(name, text));
  }

  /** Returns the text of a file with variables filled in, unless it is copied as it is. */
  private String text(PlayEntry entry, TextSource from) {
    if (from.content() != null) {
      return fill(entry, from.content());
    }
    String name = from.template() == null ? String.valueOf(from.source()) : from.template();
    Path file = local(entry, name);
    LocalText text = files.text(file);
    if (!text.error().isEmpty()) {
      report(entry, text.error(), "paths are relative to the folder of the playbook");
    }
    text.traceOfWindows(file).ifPresent(problems);
    return from.template() == null
        ? text.text()
        : variables.fill(
            text.text(),
            (unknown, at) ->
                problems.accept(
                    unknown(file, SourceLocation.after(text.text().substring(0, at)), unknown)));
  }

  /** Returns the path of a file that an entry names. */
  static Path local(PlayEntry entry, String name) {
    return PlaybookFiles.folder(entry.file()).resolve(name).normalize();
  }

  private String fill(PlayEntry entry, String text) {
    return variables.fill(
        text, (unknown, at) -> problems.accept(unknown(entry.file(), entry.location(), unknown)));
  }

  private List<String> fill(PlayEntry entry, List<String> texts) {
    return texts.stream().map(text -> fill(entry, text)).toList();
  }

  private Problem unknown(Path file, SourceLocation location, String name) {
    return problem(file, location, "unknown variable {{ " + name + " }}", variables.hint(name));
  }

  private String path(PlayEntry entry, String text) {
    String path = fill(entry, text);
    if (!PATH.matcher(path).matches()) {
      report(entry, "'" + path + "' is not a valid path", "write it from the root: /etc/tool.conf");
    }
    return path;
  }

  private String mode(PlayEntry entry, String mode) {
    if (!MODE.matcher(mode).matches()) {
      report(entry, "'" + mode + "' is not a valid mode", "write, for example, mode: \"0640\"");
      return "0600";
    }
    return mode;
  }

  private void report(PlayEntry entry, String message, String hint) {
    problems.accept(problem(entry.file(), entry.location(), message, hint));
  }

  static Problem problem(
      Path file, SourceLocation location, String message, @Nullable String hint) {
    return new Problem(file, location.line(), location.column(), Severity.ERROR, message, hint);
  }
}
