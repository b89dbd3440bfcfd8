package io.groundwork.controller.command.init.ansible;

import io.groundwork.agent.node.ShellWords;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.TextFile;
import io.groundwork.inventory.tree.InputLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The hosts, groups and variables of an inventory file or folder, with its group_vars and
 * host_vars.
 */
public final class AnsibleInventory {
  static final String ALL = "all";
  static final String UNGROUPED = "ungrouped";
  private static final Pattern YAML_START =
      Pattern.compile("---.*|\\{.*|%YAML.*|[^\\s\\[=]+ *:(\\s.*)?");

  /** What Ansible passes over in a folder. Before 2.19, it passes over .ini, too. */
  private static final Pattern NO_INVENTORY =
      Pattern.compile(
          "\\..*|group_vars|host_vars|vars_plugins|.*(~|\\.(pyc|pyo|swp|bak|rpm|md|txt|rst|orig|cfg|retry))");

  private static final String PRIORITY = "ansible_group_priority";

  /** A variable that has no plain text, such as a list or a value of Ansible Vault, is empty. */
  record Group(Set<String> hosts, Set<String> children, Map<String, Optional<String>> variables) {}

  private final Path source;

  /** The folders with group_vars and host_vars. A later one wins. */
  private final List<Path> bases;

  private final Map<String, Group> groups = new LinkedHashMap<>();
  private final Map<String, Map<String, Optional<String>>> hosts = new LinkedHashMap<>();
  private final Map<String, Integer> depths = new HashMap<>();
  private final Map<String, Set<String>> members = new HashMap<>();
  private final Map<Path, Map<String, Optional<String>>> variableFiles = new HashMap<>();
  private final Set<String> unreadFiles = new TreeSet<>();

  private AnsibleInventory(Path source, Path workingDirectory) {
    this.source = source;
    this.bases =
        List.of(Files.isDirectory(source) ? source : source.resolveSibling(""), workingDirectory);
    group(ALL);
    group(UNGROUPED);
  }

  /**
   * Reads a file in the INI or the YAML format, or a folder of them.
   *
   * @param workingDirectory may have group_vars and host_vars, too
   * @throws InvalidInputException if it is none. The message quotes no value: it may be a password
   */
  public static AnsibleInventory read(Path source, Path workingDirectory) {
    AnsibleInventory inventory = new AnsibleInventory(source, workingDirectory);
    if (Files.isDirectory(source)) {
      inventory.readFolder(source, 0);
    } else {
      inventory.readFile(source);
    }
    inventory.groups.keySet().forEach(name -> inventory.setDepth(name, name.equals(ALL) ? 0 : 1));
    if (inventory.hosts.isEmpty()) {
      throw new InvalidInputException(
          source.toString(),
          "it lists no host"
              + (inventory.unreadFiles.isEmpty()
                  ? ""
                  : "; not read: " + String.join(", ", inventory.unreadFiles)),
          "Name the file or folder that you give to ansible-playbook -i.");
    }
    return inventory;
  }

  /** Like Ansible, goes on after a file that is no inventory. */
  private void readFolder(Path folder, int depth) {
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path each : entries.sorted().toList()) {
        if (NO_INVENTORY.matcher(String.valueOf(each.getFileName())).matches()) {
          continue;
        }
        if (Files.isRegularFile(each)) {
          readIfValid(each);
        } else if (Files.isDirectory(each) && depth < InputLimit.DEPTH.most()) {
          readFolder(each, depth + 1);
        }
      }
    } catch (IOException e) {
      unreadFiles.add(folder + " (" + e + ")");
    }
  }

  private void readIfValid(Path file) {
    try {
      // A trial, so that no host remains of the lines before an error.
      new AnsibleInventory(file, file).readFile(file);
      readFile(file);
    } catch (InvalidInputException e) {
      unreadFiles.add(e.what() + " (" + e.why() + ")");
    }
  }

  private void readFile(Path file) {
    String text = text(file);
    String first =
        text.lines()
            .map(String::strip)
            .filter(line -> !line.matches("([#;].*)?"))
            .findFirst()
            .orElse("");
    if (text.startsWith("#!/")
        || text.lines().anyMatch(line -> line.matches("plugin: *[^\\s#{].*"))) {
      throw notStatic(file, "it is a dynamic inventory, which init does not run");
    } else if (YAML_START.matcher(first).matches()) {
      new AnsibleYaml(file).readInventory(text, this);
    } else {
      new AnsibleIni(file, this).read(text);
    }
  }

  private static String text(Path file) {
    try {
      String text = TextFile.read(file, InputLimit.BYTES.most()).text();
      if (text.startsWith("$ANSIBLE_VAULT")) {
        throw notStatic(file, "it is encrypted with Ansible Vault");
      }
      return text.replace('\u00a0', ' ');
    } catch (TextFile.UnknownEncoding e) {
      throw new InvalidInputException(file.toString(), e.why(), "Save the file as UTF-8.");
    } catch (IOException e) {
      String why = Files.exists(file) ? "it cannot be read: " + e : "there is no such file";
      throw new InvalidInputException(file.toString(), why, "Check the path and its permissions.");
    }
  }

  private static InvalidInputException notStatic(Path file, String why) {
    return new InvalidInputException(
        file.toString(),
        why,
        "Name a plain file. This writes one: ansible-inventory -i "
            + ShellWords.word(file.toString())
            + " --list --yaml --output static.yml");
  }

  static InvalidInputException syntaxError(Path file, int line, String why) {
    return new InvalidInputException(
        file + ":" + line,
        why,
        "Correct it. 'ansible-inventory --list -i FILE' shows how Ansible reads the file.");
  }

  Group group(String name) {
    return groups.computeIfAbsent(
        name, key -> new Group(new LinkedHashSet<>(), new LinkedHashSet<>(), new HashMap<>()));
  }

  void addChild(String parent, String child) {
    group(parent).children().add(child);
    group(child);
  }

  void addHosts(
      String group, String pattern, Map<String, Optional<String>> variables, Path file, int line) {
    AnsibleRange parsed;
    try {
      parsed = AnsibleRange.parse(pattern);
    } catch (IllegalArgumentException e) {
      throw syntaxError(file, line, String.valueOf(e.getMessage()));
    }
    for (String name : parsed.names()) {
      group(group).hosts().add(name);
      boolean isNew = !hosts.containsKey(name);
      Map<String, Optional<String>> own = hosts.computeIfAbsent(name, key -> new HashMap<>());
      // Ansible takes a port after the name only where the host first appears.
      if (isNew && parsed.port() != null) {
        own.put("ansible_port", Optional.of(parsed.port()));
      }
      own.putAll(variables);
    }
  }

  private void setDepth(String name, int depth) {
    if (depth > InputLimit.DEPTH.most()) {
      throw new InvalidInputException(
          source.toString(),
          "the group " + name + " is in or below a loop of groups",
          "Remove the group that is its own child.");
    }
    if (depth > depths.getOrDefault(name, -1)) {
      depths.put(name, depth);
      group(name).children().forEach(child -> setDepth(child, depth + 1));
    }
  }

  /** Returns the hosts in the order of the file. */
  public Set<String> hosts() {
    return hosts.keySet();
  }

  Set<String> groups() {
    return groups.keySet();
  }

  /** Returns the hosts of a group and of its children. */
  Set<String> members(String name) {
    Set<String> found = members.get(name);
    if (found == null) {
      found = new LinkedHashSet<>(name.equals(ALL) ? hosts() : group(name).hosts());
      for (String child : group(name).children()) {
        found.addAll(members(child));
      }
      members.put(name, found);
    }
    return found;
  }

  /**
   * Returns a host's groups in Ansible's order of precedence: parents first, then by priority and
   * name.
   */
  public List<String> groupsOf(String host) {
    return groups().stream()
        .filter(
            name -> !name.equals(ALL) && !name.equals(UNGROUPED) && members(name).contains(host))
        .sorted(
            Comparator.<String>comparingInt(name -> depths.getOrDefault(name, 0))
                .thenComparingInt(this::priority)
                .thenComparing(name -> name))
        .toList();
  }

  private int priority(String name) {
    return group(name)
        .variables()
        .getOrDefault(PRIORITY, Optional.empty())
        .filter(text -> text.matches("[-+]?\\d{1,9}"))
        .map(Integer::valueOf)
        .orElse(1);
  }

  /** Returns the variables in force for a host. */
  public Map<String, Optional<String>> variables(String host) {
    List<String> own = groupsOf(host).isEmpty() ? List.of(UNGROUPED) : groupsOf(host);
    Map<String, Optional<String>> all = new TreeMap<>(group(ALL).variables());
    own.forEach(name -> all.putAll(group(name).variables()));
    bases.forEach(base -> all.putAll(stored(base, "group_vars", ALL)));
    bases.forEach(base -> own.forEach(name -> all.putAll(stored(base, "group_vars", name))));
    all.putAll(hosts.getOrDefault(host, Map.of()));
    bases.forEach(base -> all.putAll(stored(base, "host_vars", host)));
    all.remove(PRIORITY);
    all.replaceAll((name, value) ->
        value.filter(text -> !text.isEmpty() && !text.contains("{{") && !text.contains("{%")));
    return all;
  }

  /** Returns the files that could not be read so far, each with the reason. */
  public Set<String> unreadFiles() {
    return unreadFiles;
  }

  private Map<String, Optional<String>> stored(Path base, String folder, String name) {
    return Stream.of("", ".yml", ".yaml", ".json")
        .map(ending -> base.resolve(folder + "/" + name.replaceAll("[/\\p{Cntrl}]", "_") + ending))
        .filter(Files::exists)
        .findFirst()
        .map(found -> variableFiles.computeIfAbsent(found, this::readVariables))
        .orElse(Map.of());
  }

  private Map<String, Optional<String>> readVariables(Path path) {
    Map<String, Optional<String>> all = new HashMap<>();
    try {
      if (!Files.isDirectory(path)) {
        return new AnsibleYaml(path).readVariables(text(path));
      }
      try (Stream<Path> entries = Files.list(path)) {
        entries
            .filter(
                each -> String.valueOf(each.getFileName()).matches("[^.~]+|[^.].*\\.(ya?ml|json)"))
            .sorted()
            .forEach(each -> all.putAll(readVariables(each)));
      }
    } catch (InvalidInputException e) {
      unreadFiles.add(e.what() + " (" + e.why() + ")");
    } catch (IOException e) {
      unreadFiles.add(path + " (" + e + ")");
    }
    return all;
  }
}
