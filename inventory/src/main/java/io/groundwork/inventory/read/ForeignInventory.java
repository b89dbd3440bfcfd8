package io.groundwork.inventory.read;

import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Recognizes a file of another tool, which gets one message instead of many about its syntax. */
final class ForeignInventory {
  private static final Pattern SECTION = Pattern.compile("\\[([\\w.-]+)(:vars|:children)?]");
  private static final Pattern PROPERTY = Pattern.compile("[a-z][\\w.-]*+ *+=.*");
  private static final Pattern ARGUMENT = Pattern.compile("[\\w.@:\\[\\]-]+");
  private static final int MOST_HOSTS_SHOWN = 20;
  private static final String INIT = "create an inventory with: groundwork init";

  /** Ansible's variables by host. */
  private final Map<String, Map<String, String>> hosts = new LinkedHashMap<>();

  /** Ansible's variables of all groups. */
  private final Map<String, String> shared = new LinkedHashMap<>();

  private ForeignInventory() {}

  /**
   * Reports the file if it belongs to another tool.
   *
   * @param root null if the text is not YAML
   * @return whether it was reported
   */
  static boolean report(String text, @Nullable YamlNode root, ProblemList problems) {
    ForeignInventory ansible = new ForeignInventory();
    if (root instanceof YamlMap top) {
      if (top.entry("cluster") != null || top.entry("hosts") != null) {
        return false;
      }
      if (top.entry("apiVersion") != null && top.entry("kind") != null) {
        return report("this is a manifest of Kubernetes, not an inventory", INIT, problems);
      }
      if (top.entry("services") != null) {
        return report("this is a file of Docker Compose, not an inventory", INIT, problems);
      }
      if (top.entry("plays") != null) {
        return report(
            "this is a playbook, not an inventory",
            "name it in the inventory under playbook: {files: […]}, outside of its folder",
            problems);
      }
      top.entries().values().forEach(group -> ansible.readGroup(group.value()));
    } else if (root instanceof YamlList list
        && list.items().stream().anyMatch(ForeignInventory::isPlay)) {
      return report("this is a playbook of Ansible, not an inventory", INIT, problems);
    } else {
      List<String> lines =
          text.lines().map(String::strip).filter(line -> !line.matches("([#;].*)?")).toList();
      if (!lines.isEmpty() && lines.stream().allMatch(PROPERTY.asMatchPredicate())) {
        return report(
            "this is a properties file, not an inventory",
            INIT + ", and write its lines as name: value under properties",
            problems);
      }
      ansible.readIni(lines);
    }
    return !ansible.hosts.isEmpty()
        && report("this is an inventory of Ansible", INIT + ansible.arguments(), problems);
  }

  private static boolean report(String message, String hint, ProblemList problems) {
    problems.error(SourceLocation.START, message, hint);
    return true;
  }

  private static boolean isPlay(YamlNode node) {
    return node instanceof YamlMap map && map.entry("hosts") != null;
  }

  private void readGroup(YamlNode group) {
    shared.putAll(texts(entries(group, "vars")));
    entries(group, "hosts")
        .forEach(
            (name, host) ->
                host(name)
                    .putAll(host.value() instanceof YamlMap map ? texts(map.entries()) : Map.of()));
    entries(group, "children").values().forEach(child -> readGroup(child.value()));
  }

  private static Map<String, YamlMap.Entry> entries(YamlNode node, String key) {
    YamlMap.Entry entry = node instanceof YamlMap map ? map.entry(key) : null;
    return entry != null && entry.value() instanceof YamlMap map ? map.entries() : Map.of();
  }

  private static Map<String, String> texts(Map<String, YamlMap.Entry> entries) {
    Map<String, String> texts = new LinkedHashMap<>();
    entries.forEach(
        (key, entry) -> {
          if (entry.value() instanceof YamlScalar scalar) {
            texts.put(key, scalar.text());
          }
        });
    return texts;
  }

  private void readIni(List<String> lines) {
    boolean isIni =
        lines.stream().noneMatch(line -> line.matches("(cluster|hosts):.*"))
            && lines.stream()
                .anyMatch(line -> SECTION.matcher(line).matches() || line.contains(" ansible_"));
    String section = "";
    for (String line : isIni ? lines : List.<String>of()) {
      if (SECTION.matcher(line).matches()) {
        section = line;
      } else if (!section.endsWith(":children]")) {
        String[] words = line.replaceAll(" ?= ?", "=").split("\\s+", -1);
        Map<String, String> variables = section.endsWith(":vars]") ? shared : host(words[0]);
        for (String word : words) {
          String[] pair = word.replaceAll("[\"']", "").split("=", 2);
          variables.put(pair[0], pair[pair.length - 1]);
        }
      }
    }
  }

  private Map<String, String> host(String name) {
    return hosts.computeIfAbsent(name, key -> new LinkedHashMap<>());
  }

  /** Returns the hosts as arguments of init. No other variable is shown: it may be a password. */
  private String arguments() {
    return hosts.keySet().stream()
            .limit(MOST_HOSTS_SHOWN)
            .map(name -> variable(name, "user", "root") + "@" + variable(name, "host", name))
            .filter(ARGUMENT.asMatchPredicate())
            .map(argument -> argument.contains("[") ? " '" + argument + "'" : " " + argument)
            .collect(Collectors.joining())
        + (hosts.size() > MOST_HOSTS_SHOWN ? " …" : "");
  }

  private String variable(String host, String name, String otherwise) {
    for (Map<String, String> variables : List.of(host(host), shared)) {
      String value =
          variables.getOrDefault("ansible_" + name, variables.get("ansible_ssh_" + name));
      if (value != null && !value.contains("{{")) {
        return value;
      }
    }
    return otherwise;
  }
}
