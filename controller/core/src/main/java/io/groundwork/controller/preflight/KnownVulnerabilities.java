package io.groundwork.controller.preflight;

import io.groundwork.inventory.tree.ProblemList;
import io.groundwork.inventory.tree.YamlNode;
import io.groundwork.inventory.tree.YamlNode.YamlList;
import io.groundwork.inventory.tree.YamlNode.YamlMap;
import io.groundwork.inventory.tree.YamlNode.YamlScalar;
import io.groundwork.inventory.tree.YamlReader;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Known vulnerabilities, read from {@code vulnerabilities.yaml} next to this class.
 *
 * @param date as of which they are known
 * @param all for each product, the most severe first
 */
record KnownVulnerabilities(String date, List<Vulnerability> all) {
  private static final String FILE = "vulnerabilities.yaml";

  /**
   * A vulnerability of some versions of a product.
   *
   * @param product for display: Kafka
   * @param name of the vulnerability
   * @param effect what an attacker can do
   * @param fixed versions that fix it
   * @param neededSetting matches a line of the product's properties without which the vulnerability
   *     does not matter; null if it always matters
   */
  record Vulnerability(
      String product,
      String name,
      String effect,
      List<VersionRange> affected,
      List<Version> fixed,
      @Nullable Pattern neededSetting) {

    boolean affects(Version version) {
      return affected.stream().anyMatch(range -> range.contains(version));
    }
  }

  /** A range of versions, written as {@code 3.1.0 to 3.9.2} or {@code 3.1.0 before 4.4.0}. */
  record VersionRange(Version first, Version last, boolean includesLast) {

    static VersionRange parse(String text) {
      String[] words = text.split(" ", -1);
      if (words.length != 3 || !(words[1].equals("to") || words[1].equals("before"))) {
        throw new IllegalStateException("'" + text + "' in " + FILE + " is not a version range");
      }
      return new VersionRange(
          Version.parse(words[0]), Version.parse(words[2]), words[1].equals("to"));
    }

    boolean contains(Version version) {
      int end = version.compareTo(last);
      return version.compareTo(first) >= 0 && (end < 0 || (end == 0 && includesLast));
    }
  }

  /** Reads the built-in table. */
  static KnownVulnerabilities read() {
    try (InputStream in = KnownVulnerabilities.class.getResourceAsStream(FILE)) {
      if (in == null) {
        throw new IllegalStateException(FILE + " is missing from the program");
      }
      return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(FILE + " cannot be read", e);
    }
  }

  /** Parses a table. */
  static KnownVulnerabilities parse(String yaml) {
    ProblemList problems = new ProblemList(Path.of(FILE));
    YamlNode root = YamlReader.read(yaml, problems);
    if (!problems.hasErrors()
        && root instanceof YamlMap map
        && value(map, "vulnerabilities") instanceof YamlList rows) {
      return new KnownVulnerabilities(
          text(map, "date"),
          rows.items().stream().map(row -> vulnerability((YamlMap) row)).toList());
    }
    throw new IllegalStateException(FILE + " is not valid: " + problems.all());
  }

  private static Vulnerability vulnerability(YamlMap row) {
    return new Vulnerability(
        text(row, "product"),
        text(row, "name"),
        text(row, "effect"),
        items(row, "affected").map(VersionRange::parse).toList(),
        items(row, "fixed").map(Version::parse).toList(),
        value(row, "needs") == null ? null : Pattern.compile(text(row, "needs")));
  }

  private static Stream<String> items(YamlMap row, String key) {
    return Stream.of(text(row, key).split(", ", -1));
  }

  private static String text(YamlMap row, String key) {
    YamlNode value = Objects.requireNonNull(value(row, key), () -> key + " is missing in " + FILE);
    return ((YamlScalar) value).text();
  }

  private static @Nullable YamlNode value(YamlMap row, String key) {
    YamlMap.Entry entry = row.entry(key);
    return entry == null ? null : entry.value();
  }
}
