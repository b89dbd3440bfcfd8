package io.groundwork.controller.component.metrics;

import io.groundwork.inventory.TextFile;
import io.groundwork.inventory.bind.DidYouMean;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.tree.YamlReader;
import io.groundwork.inventory.tree.YamlText;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import javax.management.MalformedObjectNameException;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Reads a team's rules for the JMX agent, and refuses what the agent could not load. A running
 * agent would ignore such a file, but its service would fail at the next start.
 */
final class OwnRulesReader {
  private static final int LARGEST = 256 << 10;
  private static final String OBJECT_NAMES = "includeObjectNames";
  private static final String RULES = "rules";
  private static final List<String> RULE_KEYS =
      List.of(
          "pattern",
          "name",
          "value",
          "valueFactor",
          "help",
          "labels",
          "type",
          "cache",
          "attrNameSnakeCase");

  private final ProblemList problems;

  OwnRulesReader(Path file) {
    this.problems = new ProblemList(file);
  }

  OwnRules read() {
    try {
      if (YamlReader.read(TextFile.read(problems.file(), LARGEST).text(), problems)
          instanceof YamlMap root) {
        return read(root);
      }
      if (!problems.hasErrors()) {
        problems.fileError("expected the keys includeObjectNames and rules", null);
      }
    } catch (NoSuchFileException e) {
      problems.fileError("the file does not exist", "copy it there, or correct the path");
    } catch (IOException e) {
      problems.fileError("the file cannot be read: " + e.getMessage(), null);
    }
    return OwnRules.none(problems.all());
  }

  private OwnRules read(YamlMap root) {
    List<String> objectNames = new ArrayList<>();
    List<String> rules = new ArrayList<>();
    boolean lowercaseLabels = false;
    for (var entry : root.entries().entrySet()) {
      YamlNode value = entry.getValue().value();
      switch (entry.getKey()) {
        case OBJECT_NAMES, "whitelistObjectNames" ->
            items(value).forEach(each -> objectNames.add(objectName(each)));
        case RULES -> items(value).forEach(each -> rules.add(rule(each)));
        case "lowercaseOutputName" -> choice(value, "true");
        case "lowercaseOutputLabelNames" ->
            lowercaseLabels = choice(value, "true", "false").equals("true");
        default ->
            problems.error(
                entry.getValue().keyLocation(),
                "'" + entry.getKey() + "' is not supported beside Groundwork's own rules",
                "delete it; only includeObjectNames and rules are needed");
      }
    }
    if (objectNames.isEmpty()) {
      problems.fileError(
          "includeObjectNames lists no MBeans, and the agent reads only those that are listed",
          "add those of your rules, such as includeObjectNames: [\"kafka.log:type=Log,name=Size,*\"]");
    }
    if (rules.isEmpty()) {
      problems.fileError("there are no rules", "add rules: with a pattern and a name for each");
    }
    return problems.hasErrors()
        ? OwnRules.none(problems.all())
        : new OwnRules(objectNames, rules, lowercaseLabels, problems.all());
  }

  private String objectName(YamlNode node) {
    String name = text(node);
    try {
      var _ = new ObjectName(name);
    } catch (MalformedObjectNameException e) {
      problems.error(
          node.location(),
          "not the name of an MBean: " + e.getMessage(),
          "write it in quotes, like \"kafka.log:type=Log,name=Size,*\"");
    }
    return YamlText.quoted(name);
  }

  private String rule(YamlNode node) {
    YamlMap rule = node instanceof YamlMap map ? map : YamlMap.empty(node.location());
    YamlMap.Entry regex = rule.entry("pattern");
    if (regex == null) {
      problems.error(node.location(), "a rule needs a pattern", "begin it with '- pattern:'");
      return "";
    }
    Matcher match = matchOf(regex.value());
    StringJoiner fields = new StringJoiner(", ", "{", "}");
    rule.entries().forEach((key, entry) -> fields.add(key + ": " + field(key, entry, match)));
    if (rule.entry("name") == null
        && (rule.entry("labels") != null || rule.entry("help") != null)) {
      problems.error(rule.location(), "a rule with labels or help needs a name", "add name:");
    }
    return fields.toString();
  }

  private String field(String key, YamlMap.Entry entry, @Nullable Matcher match) {
    YamlNode value = entry.value();
    return switch (key) {
      case "pattern" -> YamlText.quoted(text(value));
      case "name" -> replacement(name(value), value, match);
      case "help", "value" -> replacement(text(value), value, match);
      case "labels" -> labels(value, match);
      case "type" -> choice(value, "GAUGE", "COUNTER", "UNTYPED", "UNKNOWN");
      case "cache", "attrNameSnakeCase" -> choice(value, "true", "false");
      case "valueFactor" -> number(value);
      default -> {
        problems.error(
            entry.keyLocation(), "unknown key '" + key + "'", DidYouMean.hint(key, RULE_KEYS));
        yield "";
      }
    };
  }

  /** The agent serves nothing if a rule has the name of one of its built-in metrics. */
  private String name(YamlNode node) {
    String name = text(node);
    if (name.matches("(?i)(jvm|jmx|process)_.*")) {
      problems.error(
          node.location(),
          "names that begin with jvm_, jmx_ or process_ belong to the agent",
          "delete the rule, since the agent serves the JVM's metrics itself; or choose another name");
    }
    return name;
  }

  /** Returns a match with the groups of a pattern, all of them empty; null if it is invalid. */
  private @Nullable Matcher matchOf(YamlNode pattern) {
    try {
      var _ = Pattern.compile(text(pattern));
      // The agent puts the pattern in brackets, too.
      return Pattern.compile("|(?:" + text(pattern) + ")").matcher("");
    } catch (PatternSyntaxException e) {
      problems.error(
          pattern.location(), "not a regular expression of Java: " + e.getDescription(), null);
      return null;
    }
  }

  /** One reference to a missing group would make the agent serve no metrics at all. */
  private String replacement(String text, YamlNode place, @Nullable Matcher match) {
    try {
      if (match != null) {
        var _ = match.replaceFirst(text);
      }
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      problems.error(
          place.location(),
          "'" + text + "' does not fit the pattern: " + e.getMessage(),
          "$1 is the pattern's first group in brackets; write a dollar sign as \\$");
    }
    return YamlText.quoted(text);
  }

  private String labels(YamlNode node, @Nullable Matcher match) {
    StringJoiner labels = new StringJoiner(", ", "{", "}");
    if (node instanceof YamlMap map) {
      map.entries()
          .forEach((name, entry) ->
              labels.add(
                  replacement(name, entry.value(), match)
                      + ": "
                      + replacement(text(entry.value()), entry.value(), match)));
    } else {
      problems.error(node.location(), "expected a map", "write labels: {topic: \"$1\"}");
    }
    return labels.toString();
  }

  private String number(YamlNode node) {
    try {
      return Double.toString(Double.parseDouble(text(node)));
    } catch (NumberFormatException e) {
      problems.error(node.location(), "expected a number", "write it like 0.001");
      return "";
    }
  }

  /** Returns the value in the spelling of the agent. */
  private String choice(YamlNode node, String... allowed) {
    for (String each : allowed) {
      if (each.equalsIgnoreCase(text(node))) {
        return each;
      }
    }
    problems.error(node.location(), "expected " + String.join(" or ", allowed), null);
    return "";
  }

  private String text(YamlNode node) {
    if (node instanceof YamlScalar scalar && scalar.kind() == YamlScalar.Kind.TEXT) {
      return scalar.text();
    }
    problems.error(node.location(), "expected a text", "put the value in single quotes");
    return "";
  }

  /** Does not split a text at its commas, which the name of an MBean has. */
  private static List<YamlNode> items(YamlNode node) {
    return node instanceof YamlList list ? list.items() : List.of(node);
  }
}
