package io.groundwork.controller.command.execution;

import io.groundwork.controller.command.CommandLineFactory;
import io.groundwork.controller.report.JsonFields;
import io.groundwork.inventory.schema.InventorySchema;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Lists what users' files and scripts rely on: settings, commands, flags and JSON fields. */
final class PublicInterface {
  private final Set<String> lines = new TreeSet<>();
  private final JsonNode schema;

  private PublicInterface() throws IOException {
    schema =
        new ObjectMapper().readTree(InventorySchema.generate(new ComponentRegistry().schemas()));
  }

  /** Returns one line for each of them, sorted. */
  static Set<String> lines() throws IOException {
    PublicInterface all = new PublicInterface();
    all.addSettings("", all.schema);
    for (String name : CommandNames.NAMES) {
      all.addCommand(CommandLineFactory.line(name).getSubcommands().get(name).getCommandSpec());
    }
    JsonFields.all().forEach(field -> all.lines.add("json " + field));
    return all.lines;
  }

  private void addCommand(CommandSpec command) {
    lines.add("command " + command.name());
    for (OptionSpec option : command.options()) {
      String values = " VALUE".repeat(option.arity().min());
      for (String name : option.names()) {
        lines.add("flag " + command.name() + " " + name + values);
      }
    }
    command
        .positionalParameters()
        .forEach(argument -> lines.add("argument " + command.name() + " " + argument.index()));
  }

  private void addSettings(String path, JsonNode node) {
    if (node.has("$ref")) {
      addSettings(path, schema.at(node.get("$ref").asString("").substring(1)));
    }
    for (String choice : List.of("anyOf", "oneOf", "allOf")) {
      node.path(choice).forEach(each -> addSettings(path, each));
    }
    node.path("properties").properties().forEach(each -> add(path, each.getKey(), each.getValue()));
    if (node.path("additionalProperties").isObject()) {
      addSettings(path + ".*", node.get("additionalProperties"));
    }
    if (node.path("items").isObject()) {
      addSettings(path + "[]", node.get("items"));
    }
    node.path("enum")
        .valueStream()
        .filter(JsonNode::isString)
        .forEach(value -> lines.add("setting " + path + " = " + value.asString("")));
  }

  private void add(String parent, String name, JsonNode setting) {
    String path = parent.isEmpty() ? name : parent + "." + name;
    lines.add("setting " + path);
    addSettings(path, setting);
  }
}
