package io.groundwork.controller.command.init.ansible;

import io.groundwork.inventory.tree.InputLimit;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Reads the YAML format. Unlike Groundwork's own reader, it accepts what Ansible does: tags, and
 * repeated keys, of which the last counts. It constructs no objects, so a tag has no effect.
 */
record AnsibleYaml(Path file) {

  void readInventory(String text, AnsibleInventory inventory) {
    entries(compose(text)).forEach((name, group) -> readGroup(name, group, inventory, 0));
  }

  Map<String, Optional<String>> readVariables(String text) {
    return variables(compose(text));
  }

  private @Nullable Node compose(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setMergeOnCompose(true);
    options.setMaxAliasesForCollections(InputLimit.HOSTS.most());
    try {
      return new Yaml(options).compose(new StringReader(text));
    } catch (YAMLException e) {
      // Its message quotes the line, which may have a password.
      int line =
          e instanceof MarkedYAMLException marked && marked.getProblemMark() != null
              ? marked.getProblemMark().getLine()
              : 0;
      throw AnsibleInventory.syntaxError(
          file, line + 1, "this is not valid YAML: check indentation, tabs and quotes");
    }
  }

  private void readGroup(String name, Node group, AnsibleInventory inventory, int depth) {
    if (depth > InputLimit.DEPTH.most()) {
      throw AnsibleInventory.syntaxError(file, line(group), "the group contains itself");
    }
    Map<String, Node> parts = entries(group);
    inventory.group(name).variables().putAll(variables(parts.get("vars")));
    entries(parts.get("hosts"))
        .forEach((pattern, host) ->
            inventory.addHosts(
                name,
                pattern,
                host instanceof ScalarNode ? Map.of() : variables(host),
                file,
                line(host)));
    entries(parts.get("children"))
        .forEach((child, node) -> {
          inventory.addChild(name, child);
          readGroup(child, node, inventory, depth + 1);
        });
  }

  private Map<String, Optional<String>> variables(@Nullable Node node) {
    Map<String, Optional<String>> variables = new HashMap<>();
    if (!(node instanceof ScalarNode)) {
      entries(node).forEach((name, value) -> variables.put(name, text(value)));
    }
    return variables;
  }

  /** Ansible takes a single name for a map with that key. */
  private Map<String, Node> entries(@Nullable Node node) {
    Map<String, Node> entries = new LinkedHashMap<>();
    if (node instanceof MappingNode map) {
      for (NodeTuple entry : map.getValue()) {
        text(entry.getKeyNode()).ifPresent(key -> entries.put(key, entry.getValueNode()));
      }
    } else if (node instanceof ScalarNode) {
      text(node).ifPresent(name -> entries.put(name, node));
    } else if (node != null) {
      throw AnsibleInventory.syntaxError(
          file, line(node), "expected names that end in a colon, not a list");
    }
    return entries;
  }

  private static Optional<String> text(Node node) {
    return node instanceof ScalarNode scalar
            && !node.getTag().equals(Tag.NULL)
            && !node.getTag().startsWith("!vault")
        ? Optional.of(scalar.getValue())
        : Optional.empty();
  }

  private static int line(Node node) {
    return node.getStartMark().getLine() + 1;
  }
}
