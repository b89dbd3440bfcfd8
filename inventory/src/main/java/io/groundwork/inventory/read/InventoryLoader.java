package io.groundwork.inventory.read;

import static io.groundwork.inventory.read.InventoryTree.TOP_KEYS;

import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.SecretPrograms;
import io.groundwork.inventory.bind.Binder;
import io.groundwork.inventory.bind.SettingTypes;
import io.groundwork.inventory.bind.UnknownKeys;
import io.groundwork.inventory.tree.InputLimit;
import io.groundwork.inventory.tree.InventoryContent;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads hosts.yaml, or a folder with several such files, and reports all problems at once with
 * their places, before any connection is made.
 *
 * <p>The given components define what the file may contain; this class knows none of them.
 */
public final class InventoryLoader {
  private static final String HOSTS = "hosts";
  private static final int LONGEST_CLUSTER = 63;

  private final SecretPrograms programs;

  /** The keys, from the top, of the block whose stored secrets are read; empty for all. */
  private final List<String> needed;

  private final ProblemList problems;
  private final ComponentSchemas componentSchemas;
  private final SettingTypes settingTypes = new SettingTypes();
  private final SettingCount settingCount = new SettingCount();
  private final Binder binder;

  private InventoryLoader(
      List<ComponentSchema> components,
      SecretPrograms programs,
      List<String> needed,
      ProblemList problems) {
    this.programs = programs;
    this.needed = needed;
    this.problems = problems;
    this.componentSchemas = new ComponentSchemas(components);
    this.binder = new Binder(settingTypes, problems);
  }

  /**
   * Reads and validates an inventory. Invalid content is reported as problems, never thrown. No
   * program runs: each {@code ${secret:NAME}} gets a placeholder.
   *
   * @param components all components that the file may contain
   * @param secrets source of the values for {@code ${env:…}} and {@code ${file:…}}
   * @throws IllegalArgumentException if a component's settings record is defined incorrectly
   */
  public static LoadResult load(Path file, List<ComponentSchema> components, SecretSource secrets) {
    return load(file, components, secrets, SecretPrograms.NONE);
  }

  /**
   * Reads and validates an inventory with its stored secrets.
   *
   * @param needed the keys, from the top, of the only block whose stored secrets are read, such as
   *     that of one user of another cluster; none for the whole inventory
   */
  public static LoadResult load(
      Path file,
      List<ComponentSchema> components,
      SecretSource secrets,
      SecretPrograms programs,
      String... needed) {
    ProblemList problems = new ProblemList(file);
    InventoryLoader loader = new InventoryLoader(components, programs, List.of(needed), problems);
    List<Path> files = loader.files(file);
    try {
      YamlMap top = loader.read(files, Files.isDirectory(file), secrets);
      LocatedProblems located = new LocatedProblems(top, problems);
      Inventory draft = top == null ? null : loader.inventory(files.get(0), top, located);
      return new LoadResult(draft, problems, located);
    } catch (InputLimit.Exceeded e) {
      ProblemList only = problems.ofSameFile();
      e.report(only);
      return new LoadResult(null, only, new LocatedProblems(null, only));
    }
  }

  private List<Path> files(Path inventory) {
    try {
      List<Path> files = InventoryFiles.list(inventory);
      if (files.isEmpty()) {
        problems.fileError(
            "this folder contains no file with the extension .yaml",
            "create an inventory with: groundwork init");
      }
      return files;
    } catch (IOException e) {
      problems.fileError("the folder cannot be read: " + e.getMessage(), null);
      return List.of();
    }
  }

  /**
   * Reads all files into one tree with plain hosts.
   *
   * @return null if a file cannot be read
   */
  private @Nullable YamlMap read(List<Path> files, boolean folder, SecretSource secrets) {
    List<YamlMap> tops = InventoryTree.read(files, folder, problems);
    if (tops.isEmpty()) {
      return null;
    }
    return withPlainHosts(
        new References(secrets, programs, directory(files.get(0)), binder, problems)
            .fill(tops, needed));
  }

  @SuppressWarnings("ReferenceEquality") // The first file is not merged with itself.
  private YamlMap withPlainHosts(List<YamlMap> tops) {
    YamlMap all = tops.get(0);
    SettingsUnion union = new SettingsUnion("set it in one of the files", problems);
    List<YamlMap> blocks = new ArrayList<>();
    for (YamlMap top : tops) {
      all = top == all ? all : union.of(all, top.without(HOSTS), YamlMap.empty(top.location()));
      YamlMap.Entry hosts = top.entry(HOSTS);
      if (hosts != null && hosts.value() instanceof YamlMap block) {
        blocks.add(block);
      } else if (hosts != null) {
        // Not a map: reported when the hosts are read.
        return all.overriddenBy(top);
      }
    }
    if (blocks.isEmpty()) {
      return all;
    }
    HostGroups groups = new HostGroups(all, componentSchemas, binder, problems);
    YamlMap hosts =
        new HostExpansion(componentSchemas, settingTypes, groups, settingCount, problems)
            .expand(blocks);
    return all.with(HOSTS, hosts);
  }

  private static Path directory(Path file) {
    Path parent = file.toAbsolutePath().getParent();
    return parent == null ? file.toAbsolutePath() : parent;
  }

  private Inventory inventory(Path file, YamlMap top, LocatedProblems located) {
    for (Map.Entry<String, YamlMap.Entry> e : top.entries().entrySet()) {
      if (!TOP_KEYS.contains(e.getKey())) {
        reportUnknownKey(e.getKey(), e.getValue());
      }
    }
    YamlMap.Entry variables = top.entry(Variables.KEY);
    YamlMap texts = variables == null ? null : binder.asMap(variables.value(), Variables.KEY);
    if (texts != null) {
      Variables.check(texts, problems);
    }
    String cluster = cluster(top);
    ClusterDefaults blocks =
        new ClusterDefaults(top, componentSchemas, settingTypes, binder, problems);
    HostSettings settings =
        new HostSettings(componentSchemas, settingTypes, binder, blocks, settingCount, problems);
    HostReader reader =
        new HostReader(
            componentSchemas, binder, blocks, settings, new LoginFiles(directory(file)), problems);
    Map<String, Host> hosts = new HostsReader(binder, reader, problems).read(top, TOP_KEYS);
    located.afterReading(hosts.keySet());
    new HostChecks(located).check(hosts.values());
    return withoutUnwanted(
        new Inventory(
            file, cluster, hosts, problems.secrets(), programs, new InventoryContent(top, hosts)));
  }

  /** Takes out the components that are neither written nor the default of this inventory. */
  private Inventory withoutUnwanted(Inventory read) {
    Inventory wanted = read;
    for (ComponentSchema schema : componentSchemas.all()) {
      Predicate<Inventory> isDefault = schema.isDefault();
      if (isDefault != null && !read.content().hasBlock(schema.name()) && !isDefault.test(read)) {
        wanted = wanted.withHosts(host -> host.without(schema.name()));
      }
    }
    return wanted;
  }

  private void reportUnknownKey(String key, YamlMap.Entry entry) {
    boolean host = entry.value() instanceof YamlMap map && map.entry("address") != null;
    if (host) {
      problems.error(
          entry.keyLocation(), key + " is on the same level as hosts", "indent it below hosts:");
    } else {
      UnknownKeys.report(key, entry.keyLocation(), "", TOP_KEYS, problems);
    }
  }

  private String cluster(YamlMap top) {
    YamlMap.Entry entry = top.entry("cluster");
    if (entry == null) {
      if (!UnknownKeys.isMisspelled("cluster", top, TOP_KEYS)) {
        problems.error(top.location(), "cluster is missing", "add cluster: NAME");
      }
      return "";
    }
    if (entry.value() instanceof YamlScalar scalar) {
      if (isClusterName(scalar)) {
        return scalar.text();
      }
      String what = scalar.kind() == YamlScalar.Kind.TEXT ? scalar.forMessage() : "an empty value";
      problems.error(
          entry.sourceLocation(),
          "cluster: " + what + " is not a valid name",
          "use at most 63 letters, digits, - _ . and start with a letter or digit");
    } else if (!(entry.value() instanceof UnreadableNode)) {
      problems.error(entry.keyLocation(), "cluster: expected a name", "write cluster: NAME");
    }
    return "";
  }

  private static boolean isClusterName(YamlScalar scalar) {
    String text = scalar.text();
    if (scalar.kind() != YamlScalar.Kind.TEXT || text.length() > LONGEST_CLUSTER) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
      if (!letter && (i == 0 || "-_.".indexOf(c) < 0)) {
        return false;
      }
    }
    return !text.isEmpty();
  }

  /**
   * The result of reading an inventory. Components then validate the {@link #draft()} and report to
   * {@link #checks()}. Only after that is it known whether there is a valid {@link #inventory()}.
   */
  public static final class LoadResult {
    private final @Nullable Inventory draft;
    private final ProblemList problems;
    private final Problems checks;

    LoadResult(@Nullable Inventory draft, ProblemList problems, Problems checks) {
      this.draft = draft;
      this.problems = problems;
      this.checks = checks;
    }

    /**
     * Returns what could be read, even if there are errors, so that further checks can report all
     * problems together. A host lacks the components whose settings are invalid. Null if nothing
     * could be read.
     */
    public @Nullable Inventory draft() {
      return draft;
    }

    /** Returns the collector for problems of further checks. */
    public Problems checks() {
      return checks;
    }

    /** Checks whether there is any error so far. */
    public boolean hasErrors() {
      return problems.hasErrors();
    }

    /** Returns the errors and warnings so far, in the order of the file, with secrets masked. */
    public List<Problem> problems() {
      return problems.all();
    }

    /**
     * Returns the valid inventory.
     *
     * @throws IllegalStateException if there are errors
     */
    public Inventory inventory() {
      if (draft == null || problems.hasErrors()) {
        throw new IllegalStateException("the inventory has errors: " + problems.all());
      }
      return draft;
    }
  }
}
