package io.groundwork.inventory.read;

import io.groundwork.inventory.bind.DidYouMean;
import io.groundwork.inventory.tree.InputLimit;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Replaces {@code ${env:NAME}}, {@code ${file:PATH}}, {@code ${secret:NAME}} and the inventory's
 * own variables, written as {@code ${NAME}}, by their values, also within a longer text and in
 * other variables. A second dollar sign escapes a reference: {@code $${NAME}} becomes {@code
 * ${NAME}}.
 */
final class Interpolation {
  private static final String HINT =
      "only ${NAME}, ${env:NAME}, ${file:PATH}, ${secret:NAME} and ${host:…} are supported;"
          + " write $${ for a literal ${";

  private final InsertedSecrets secrets;
  private final StoredSecrets stored;
  private final Map<String, YamlNode> variables;
  private final ProblemList problems;

  /** Results by the text as written, so that its repetitions take no further memory. */
  private final Map<String, YamlScalar> filled = new HashMap<>();

  private final Map<String, YamlNode> values = new HashMap<>();

  /** The variables that are being filled in, each of which uses the next one. */
  private final List<String> open = new ArrayList<>();

  private long inserted;

  Interpolation(
      InsertedSecrets secrets,
      StoredSecrets stored,
      Map<String, YamlNode> variables,
      ProblemList problems) {
    this.secrets = secrets;
    this.stored = stored;
    this.variables = variables;
    this.problems = problems;
  }

  /**
   * Returns the tree with all values filled in. A text with a missing value becomes unreadable,
   * which is reported.
   */
  YamlMap fill(YamlMap map) {
    return fill(map, ForeignVariables::check);
  }

  YamlNode fill(YamlNode node) {
    return fill(node, ForeignVariables::check);
  }

  /**
   * The values of a chart may have templates and variables, which the chart or its pods fill in.
   */
  private YamlMap fill(YamlMap map, BiConsumer<YamlScalar, ProblemList> check) {
    return map.withValues(
        (key, value) -> fill(value, key.equals("values") ? (text, found) -> {} : check));
  }

  private YamlNode fill(YamlNode node, BiConsumer<YamlScalar, ProblemList> check) {
    if (node instanceof YamlMap map) {
      return fill(map, check);
    }
    if (node instanceof YamlList list) {
      return new YamlList(
          list.location(), list.items().stream().map(item -> fill(item, check)).toList());
    }
    if (!(node instanceof YamlScalar raw)) {
      return node;
    }
    check.accept(raw, problems);
    if (!raw.text().contains("${")) {
      return raw;
    }
    YamlScalar result = filled.containsKey(raw.text()) ? filled.get(raw.text()) : text(raw);
    if (result == null) {
      return new UnreadableNode(raw.location());
    }
    filled.put(raw.text(), result);
    problems.filled(raw.location(), result.text());
    return new YamlScalar(
        raw.location(), result.text(), result.kind(), result.isInterpolated(), raw.isPlain());
  }

  private @Nullable YamlScalar text(YamlScalar raw) {
    String text = raw.text();
    StringBuilder result = new StringBuilder();
    boolean isSecret = false;
    int at = 0;
    int start;
    while ((start = text.indexOf("${", at)) >= 0) {
      if (start > at && text.charAt(start - 1) == '$') {
        result.append(text, at, start - 1).append("${");
        at = start + 2;
        continue;
      }
      int close = text.indexOf('}', start);
      if (close < 0) {
        problems.error(raw.location(), "${ has no closing }", HINT);
        return null;
      }
      YamlScalar value = reference(text.substring(start + 2, close), raw.location());
      if (value == null) {
        return null;
      }
      inserted += value.text().length();
      InputLimit.INSERTED.check(inserted, raw.location());
      result.append(text, at, start).append(value.text());
      isSecret |= value.isInterpolated();
      at = close + 1;
    }
    result.append(text, at, text.length());
    return new YamlScalar(raw.location(), result.toString(), raw.kind(), isSecret);
  }

  private @Nullable YamlScalar reference(String reference, SourceLocation location) {
    YamlNode variable = variables.get(reference);
    if (variable != null) {
      return variable(reference, variable, location) instanceof YamlScalar value ? value : null;
    }
    String mark = HostReferences.mark(reference);
    if (mark != null) {
      return new YamlScalar(location, mark, YamlScalar.Kind.TEXT, false);
    }
    String value = null;
    if (reference.startsWith("env:")) {
      value = secrets.variable(reference.substring(4), location);
    } else if (reference.startsWith("file:")) {
      value = secrets.file(reference.substring(5), location);
    } else if (reference.startsWith("secret:")) {
      value = stored.value(reference.substring(7), location);
    } else {
      reportUnknown(reference, location);
    }
    return value == null ? null : new YamlScalar(location, value, YamlScalar.Kind.TEXT, true);
  }

  /** Returns the value of a variable. Its problems are reported once, where it is defined. */
  private YamlNode variable(String name, YamlNode written, SourceLocation use) {
    YamlNode known = values.get(name);
    if (known != null) {
      return known;
    }
    if (open.contains(name)) {
      List<String> loop = new ArrayList<>(open.subList(open.indexOf(name), open.size()));
      loop.add(name);
      problems.error(
          use,
          "the variables form a loop: " + String.join(" uses ", loop),
          "give one of them a value without the others");
      return new UnreadableNode(use);
    }
    open.add(name);
    InputLimit.DEPTH.check(open.size(), use);
    YamlNode value = written instanceof YamlScalar ? fill(written) : written;
    open.remove(open.size() - 1);
    values.put(name, value);
    return value;
  }

  private void reportUnknown(String reference, SourceLocation location) {
    if (reference.matches("host([:.].*|name)?|address")) {
      problems.error(
          location,
          "this reference to the host is not supported",
          "write ${host:name} or ${host:address}");
    } else if (reference.matches("\\w+")) {
      String meant = DidYouMean.suggest(reference, variables.keySet());
      problems.error(
          location,
          "${" + reference + "} is not supported",
          meant == null ? "${env:" + reference + "}" : "${" + meant + "}");
    } else if (reference.matches("(?s)\\w+:?[-=?].*")) {
      problems.error(
          location, "defaults of the shell, as in ${NAME:-value}, are not supported", HINT);
    } else {
      problems.error(location, "${…} is not supported", HINT);
    }
  }
}
