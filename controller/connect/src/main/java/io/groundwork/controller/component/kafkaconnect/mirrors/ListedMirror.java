package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NamePatterns;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.kafkaconnect.cluster.MirrorSettings;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorUsage;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** A mirror of an inventory. */
public record ListedMirror(Inventory inventory, String name, MirrorSettings settings) {
  @SuppressWarnings("UnnecessaryLambda") // Its identity is the key of the cache.
  private static final Function<Inventory, Map<String, LoadResult>> SOURCES =
      inventory -> new ConcurrentHashMap<>();

  /** Returns the mirrors, sorted by name. All workers have the same. */
  public static List<ListedMirror> all(Inventory inventory) {
    return inventory.with(Worker.NAME).stream()
        .limit(1)
        .flatMap(host -> new TreeMap<>(Worker.settings(host).mirrors()).entrySet().stream())
        .map(each -> new ListedMirror(inventory, each.getKey(), each.getValue()))
        .toList();
  }

  public static Optional<ListedMirror> named(Inventory inventory, String name) {
    return all(inventory).stream().filter(each -> each.name.equals(name)).findFirst();
  }

  /**
   * Returns what it copies. A star leaves out the groups of this cluster's own sinks, which would
   * skip messages with the offsets of the source.
   */
  public MirrorSelection selection() {
    MirrorSelection all = selection(NamePatterns.NONE);
    return selection(
        new NamePatterns(
            ConnectorUsage.listed(inventory).stream()
                .filter(sink -> all.writesAny(sink.reads()))
                .flatMap(sink -> sink.group().stream())
                .filter(group -> all.hasGroup(group) && !settings.groups().contains(group))
                .distinct()
                .toList()));
  }

  private MirrorSelection selection(NamePatterns ownGroups) {
    return new MirrorSelection(
        name,
        new NamePatterns(settings.topics()),
        new NamePatterns(settings.exclude()),
        new NamePatterns(settings.groups()),
        ownGroups,
        settings.names() == MirrorSettings.TopicNaming.PREFIXED ? name + "." : "");
  }

  /** Returns its block in the inventory, for messages. */
  String place() {
    return Worker.NAME + ".mirrors." + name;
  }

  /** Resolves a path of its settings. */
  Path path(String text) {
    return LocalPaths.resolve(text, inventory.file().toAbsolutePath().resolveSibling(""))
        .normalize();
  }

  /** Returns the file or folder with the inventory of the source. */
  public Optional<Path> sourceFile() {
    return Optional.ofNullable(settings.from().inventory()).map(this::path);
  }

  /** Returns the properties file of its client, with the stores that this names. */
  public List<Path> clientFiles() {
    List<Path> files = new ArrayList<>();
    try {
      var _ = SourceLogin.ofClientFile(this, files::add);
    } catch (IOException e) {
      throw new InvalidInputException(
          place(), String.valueOf(e.getMessage()), "Correct its client file.");
    }
    return files;
  }

  /** Reads the inventory of the source once. Of its stored secrets, only the user's are fetched. */
  Optional<LoadResult> loadSource() {
    String user = Objects.requireNonNullElse(settings.from().user(), "");
    return Optional.ofNullable(settings.from().inventory())
        .map(file ->
            inventory
                .once(SOURCES)
                .computeIfAbsent(
                    name, key -> load(file, "components", SecuritySettings.NAME, "users", user)));
  }

  /** Returns the inventory of the source; empty if there is none, or it has errors. */
  Optional<Inventory> source() {
    return loadSource().filter(result -> !result.hasErrors()).map(LoadResult::inventory);
  }

  /**
   * Returns the inventory of a source whose rights Groundwork manages, with the secrets for its
   * hosts.
   *
   * @throws InvalidInputException if one of these cannot be read
   */
  public Optional<Inventory> sourceWithRights() {
    if (source().filter(each -> SecuritySettings.wanted(each).isPreferred()).isEmpty()) {
      return Optional.empty();
    }
    LoadResult whole = load(Objects.requireNonNull(settings.from().inventory()));
    if (whole.hasErrors()) {
      throw new InvalidInputException(
          "the source of the mirror " + name,
          firstError(whole),
          "Correct its inventory, then run the command again.");
    }
    return Optional.of(whole.inventory());
  }

  /** Checks whether an inventory was read from the same file as its own. */
  boolean belongsTo(Inventory other) {
    return file(inventory).equals(file(other));
  }

  private static Path file(Inventory inventory) {
    return inventory.file().toAbsolutePath().normalize();
  }

  /** Returns the mirror that takes this one's copies away, if they come back to it. */
  Optional<ListedMirror> loopThrough() {
    return loopThrough(this, new HashSet<>());
  }

  /** Follows the mirrors that feed one, from inventory to inventory. */
  private Optional<ListedMirror> loopThrough(ListedMirror fed, Set<String> seen) {
    for (ListedMirror feeding : fed.source().map(ListedMirror::all).orElse(List.of())) {
      if (feeding.selection().copies().overlaps(fed.selection().topics())
          && seen.add(file(feeding.inventory) + " " + feeding.name)) {
        Optional<ListedMirror> found =
            belongsTo(feeding.inventory) && feeding.name.equals(name)
                ? Optional.of(fed)
                : loopThrough(feeding, seen);
        if (found.isPresent()) {
          return found;
        }
      }
    }
    return Optional.empty();
  }

  static String firstError(LoadResult result) {
    Problem first =
        result.problems().stream()
            .filter(each -> each.severity() == Problem.Severity.ERROR)
            .findFirst()
            .orElseThrow();
    return first.file()
        + (first.line() > 0 ? ":" + first.line() + ":" + first.column() : "")
        + ": "
        + first.message();
  }

  private LoadResult load(String file, String... neededSecrets) {
    return InventoryLoader.load(
        path(file),
        Components.of(inventory).stream()
            .map(Component::schema)
            // A mirror without a user reads an open source, whose inventory may not state that yet.
            .map(schema -> settings.from().user() == null ? schema.withoutDefault() : schema)
            .toList(),
        SecretSource.of(inventory.keys()),
        inventory.programs(),
        neededSecrets);
  }

  @Override
  public String toString() {
    return "mirror " + name;
  }
}
