package io.groundwork.controller.diagnosis;

import io.groundwork.agent.diagnosis.Sign;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Finds known messages in a text. If there are several, the first in the table counts, so the most
 * specific ones come first. The table is {@code causes.yaml} next to this class.
 */
public final class KnownCauses {
  private static final int MOST = 1 << 18;
  private static final int MOST_LINE = 1000;
  private static volatile @Nullable KnownCauses shipped;
  private final List<Cause> causes;

  private final List<Sign> signs;

  private KnownCauses(List<Cause> causes, List<Sign> signs) {
    this.causes = List.copyOf(causes);
    this.signs = signs;
  }

  /** Returns the built-in table, which is read at the first failure. */
  public static KnownCauses builtIn() {
    KnownCauses known = shipped;
    if (known == null) {
      known = new KnownCauses(CauseTable.read(), List.of());
      shipped = known;
    }
    return known;
  }

  /** Returns the table with only these rows. */
  KnownCauses only(Set<String> names) {
    return new KnownCauses(
        causes.stream().filter(cause -> names.contains(cause.name())).toList(), signs);
  }

  /** Returns the table without a row. */
  KnownCauses without(String name) {
    return new KnownCauses(
        causes.stream().filter(cause -> !cause.name().equals(name)).toList(), signs);
  }

  /** Returns the table for a host that shows these signs. */
  KnownCauses with(List<Sign> seen) {
    return new KnownCauses(causes, seen);
  }

  List<Cause> all() {
    return causes;
  }

  /**
   * Looks for a known message.
   *
   * @param text an error message or a log
   */
  public Optional<RecognizedCause> find(String text) {
    String bounded = bounded(text);
    for (Cause cause : causes) {
      RecognizedCause found = cause.match(bounded, signs);
      if (found != null) {
        return Optional.of(found);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the end of a text with its lines cut, because some patterns are slow on very long
   * lines.
   */
  private static String bounded(String text) {
    return text.substring(Math.max(0, text.length() - MOST))
        .lines()
        .map(line -> line.length() <= MOST_LINE ? line : line.substring(0, MOST_LINE))
        .collect(Collectors.joining("\n"));
  }

  /**
   * Reads the table of causes: a list of maps with the texts name, means and next, and the optional
   * ones that the top of the file explains.
   */
  private static final class CauseTable {
    private static final String FILE = "causes.yaml";
    private static final String LASTS = "lasts";
    private static final String WHILE = "while";
    private static final List<String> REQUIRED = List.of("name", "means", "next");
    private static final List<String> OPTIONAL = List.of("pattern", "sign", LASTS, WHILE);

    private CauseTable() {}

    static List<Cause> read() {
      try (InputStream in = CauseTable.class.getResourceAsStream(FILE)) {
        if (in == null) {
          throw new IllegalStateException(FILE + " is missing from the program");
        }
        Node table = new Yaml().compose(new InputStreamReader(in, StandardCharsets.UTF_8));
        return as(SequenceNode.class, table).getValue().stream().map(CauseTable::row).toList();
      } catch (IOException e) {
        throw new UncheckedIOException(FILE + " cannot be read", e);
      }
    }

    private static Cause row(Node node) {
      Map<String, String> row = new HashMap<>();
      for (NodeTuple entry : as(MappingNode.class, node).getValue()) {
        String key = as(ScalarNode.class, entry.getKeyNode()).getValue();
        String value = as(ScalarNode.class, entry.getValueNode()).getValue();
        require(REQUIRED.contains(key) || OPTIONAL.contains(key), node);
        require(row.put(key, value.strip()) == null, node);
      }
      boolean lasts = row.containsKey(LASTS);
      require(row.keySet().containsAll(REQUIRED), node);
      require(row.containsKey("pattern") || row.containsKey("sign"), node);
      String[] condition = row.getOrDefault(WHILE, "").split(" ", 2);
      require(!lasts || "true".equals(row.get(LASTS)), node);
      return new Cause(
          row.getOrDefault("name", ""),
          Pattern.compile(row.getOrDefault("pattern", ""), Pattern.MULTILINE),
          row.containsKey("sign") ? Sign.Kind.valueOf(row.get("sign")) : null,
          row.getOrDefault("means", ""),
          row.getOrDefault("next", ""),
          lasts,
          row.containsKey(WHILE) ? Symptom.valueOf(condition[0]) : null,
          condition.length == 2 ? condition[1] : "");
    }

    private static <T> T as(Class<T> type, Node node) {
      require(type.isInstance(node), node);
      return type.cast(node);
    }

    private static void require(boolean right, Node node) {
      if (!right) {
        throw new IllegalStateException(
            FILE
                + " has an invalid row (expected name, pattern or sign, means and next) before line "
                + (node.getEndMark().getLine() + 1));
      }
    }
  }

  /**
   * A known message and its meaning, a row of {@code causes.yaml}.
   *
   * @param name a single word, for programs
   * @param pattern finds the message; the other texts can use its named groups as {@code ${group}}
   * @param sign what the host must show, too; its values are used like groups
   * @param meaning what is wrong, in the words of people who run the cluster
   * @param next what to do next
   * @param isPermanent whether the failure repeats at every start until the cause is fixed
   */
  record Cause(
      String name,
      Pattern pattern,
      Sign.@Nullable Kind sign,
      String meaning,
      String next,
      boolean isPermanent,
      @Nullable Symptom symptom,
      String subject) {
    private static final int MOST_LINE = 300;
    private static final Pattern BLANK = Pattern.compile("\\$\\{(?<group>[A-Za-z]+)}");

    /** Returns the recognized cause; null if the message or the sign is missing. */
    @Nullable RecognizedCause match(String text, List<Sign> signs) {
      Sign seen = signs.stream().filter(each -> each.kind() == sign).findFirst().orElse(null);
      Matcher matcher = pattern.matcher(text);
      if ((sign != null && seen == null) || !matcher.find()) {
        return null;
      }
      Function<String, @Nullable String> values =
          seen == null ? matcher::group : seen.values()::get;
      return new RecognizedCause(
          name,
          filled(meaning, values),
          filled(next, values),
          seen == null ? line(text, matcher) : seen.line(),
          isPermanent,
          symptom,
          filled(subject, values));
    }

    private static String filled(String template, Function<String, @Nullable String> values) {
      return BLANK
          .matcher(template)
          .replaceAll(blank -> Matcher.quoteReplacement(words(values.apply(blank.group(1)))));
    }

    /** Removes a final period, because the text continues after the inserted words. */
    private static String words(@Nullable String value) {
      return value == null ? "" : value.strip().replaceFirst("\\.$", "");
    }

    /** Returns the line in which the message begins. */
    private static String line(String text, Matcher found) {
      int start = text.lastIndexOf('\n', found.start()) + 1;
      int end = text.indexOf('\n', found.start());
      String line = text.substring(start, end < 0 ? text.length() : end).strip();
      return line.length() <= MOST_LINE ? line : line.substring(0, MOST_LINE) + "...";
    }
  }
}
