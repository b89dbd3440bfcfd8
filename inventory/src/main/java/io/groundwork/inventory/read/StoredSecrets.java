package io.groundwork.inventory.read;

import io.groundwork.inventory.Masker;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.SecretPrograms;
import io.groundwork.inventory.SecretPrograms.Ending;
import io.groundwork.inventory.SecretPrograms.Result;
import io.groundwork.inventory.bind.DidYouMean;
import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.SourceLocation;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.UnreadableNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The secrets block: programs whose output other values insert as {@code ${secret:NAME}}. A program
 * runs when its secret is first used. If it must not run, the secret gets a placeholder, so that
 * the rest of the inventory can be checked.
 */
final class StoredSecrets {
  static final String KEY = "secrets";

  private static final Pattern NAME = Pattern.compile("\\w[\\w./-]*");
  private static final String EXAMPLE = "write NAME: [program, argument, …]";
  private static final int SHOWN_LINES = 8;

  private final Path directory;
  private final ProblemList problems;
  private final Map<String, Command> commands = new HashMap<>();

  /** The secrets whose problem is reported already. */
  private final Set<String> unusable = new HashSet<>();

  private final Map<String, String> values = new HashMap<>();
  private SecretPrograms programs;
  private boolean isDefined;

  private record Command(List<String> words, SourceLocation location) {}

  StoredSecrets(SecretPrograms programs, Path directory, ProblemList problems) {
    this.programs = programs;
    this.directory = directory;
    this.problems = problems;
  }

  /** Checks whether a file has this block, rather than a key of its name that holds anchors. */
  static boolean areIn(YamlNode root) {
    YamlMap.Entry entry = root instanceof YamlMap top ? top.entry(KEY) : null;
    return entry != null
        && entry.value() instanceof YamlMap block
        && block.entries().values().stream().allMatch(each -> each.value() instanceof YamlList);
  }

  /** Takes the block, with its arguments filled in. Until then, no secret can be used. */
  void define(YamlMap block) {
    block.entries().forEach(this::define);
    isDefined = true;
  }

  private void define(String name, YamlMap.Entry entry) {
    List<String> words = words(name, entry);
    if (words == null) {
      unusable.add(name);
    } else {
      commands.put(name, new Command(words, entry.keyLocation()));
    }
  }

  private @Nullable List<String> words(String name, YamlMap.Entry entry) {
    if (!NAME.matcher(name).matches()) {
      problems.error(
          entry.keyLocation(),
          "'" + name + "' is not a valid name of a secret",
          "use letters, digits and - _ . /");
      return null;
    }
    if (!(entry.value() instanceof YamlList list) || list.items().isEmpty()) {
      if (!(entry.value() instanceof UnreadableNode)) {
        problems.error(
            entry.keyLocation(),
            name + ": expected a list of a program and its arguments; no shell splits a text",
            EXAMPLE);
      }
      return null;
    }
    List<String> words = new ArrayList<>();
    for (YamlNode item : list.items()) {
      if (!(item instanceof YamlScalar word) || word.kind() != YamlScalar.Kind.TEXT) {
        if (!(item instanceof UnreadableNode)) {
          problems.error(item.location(), name + ": each argument is one text", "put it in quotes");
        }
        return null;
      }
      if (word.isInterpolated()) {
        problems.warning(
            word.location(),
            name + ": other users of your machine can see this argument in the process list",
            "let the program read it from the environment, which it inherits");
      }
      words.add(word.text());
    }
    if (words.get(0).isBlank()) {
      problems.error(entry.keyLocation(), name + ": the program has no name", EXAMPLE);
      return null;
    }
    return words;
  }

  /** Gives a placeholder to every secret that has not been read so far. */
  void readNoMore() {
    programs = SecretPrograms.NONE;
  }

  /** Returns the value of a secret or its placeholder; null after a problem was reported. */
  @Nullable String value(String name, SourceLocation use) {
    if (!isDefined) {
      problems.error(
          use,
          "${secret:" + name + "} cannot be an argument of another secret's program",
          "call both programs from one script");
      return null;
    }
    if (unusable.contains(name) || values.containsKey(name)) {
      return values.get(name);
    }
    Command command = commands.get(name);
    if (command == null) {
      String meant = DidYouMean.suggest(name, commands.keySet());
      problems.error(
          use,
          "the secret " + name + " is not defined",
          meant != null ? "${secret:" + meant + "}" : "below secrets:, " + EXAMPLE);
      return null;
    }
    Result result = programs.run(command.words(), directory).orElse(null);
    return result == null ? ProblemList.placeholder(name) : accept(name, command, result);
  }

  private @Nullable String accept(String name, Command command, Result result) {
    String value = InsertedSecrets.withoutLineEnds(result.output().reveal());
    problems.secret(new Secret(value));
    if (result.ending() == Ending.SUCCEEDED && !value.isBlank()) {
      if (value.strip().length() < Masker.SHORTEST) {
        problems.warning(
            command.location(),
            "the secret " + name + " is too short to be masked in the output",
            "use a longer one");
      }
      values.put(name, value);
      return value;
    }
    String why = result.ending() == Ending.SUCCEEDED ? "has printed nothing" : result.why();
    String errors = lastLines(result.errors());
    problems.error(
        command.location(),
        "the secret %s cannot be read: %s %s%s"
            .formatted(name, command.words().get(0), why, errors.isEmpty() ? "" : ": " + errors),
        "run the program yourself, in the inventory's directory; it must need no input");
    unusable.add(name);
    if (result.ending() == Ending.TIMED_OUT) {
      // A store that does not answer would take the same time for each of its other secrets.
      readNoMore();
    }
    return null;
  }

  /** Returns whole lines only, because a part of a secret would not be masked. */
  private static String lastLines(String text) {
    List<String> lines = text.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    return String.join(" ", lines.subList(Math.max(0, lines.size() - SHOWN_LINES), lines.size()));
  }
}
