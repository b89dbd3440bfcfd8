package io.groundwork.agent.resource;

import io.groundwork.agent.resource.Packages.Wanted;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads from the output of dnf and yum which packages the repositories have. */
final class RpmOutput {
  /** A long name is followed by a line break. */
  private static final Pattern LISTED =
      Pattern.compile("(?m)^(\\S+)\\.\\w+\\s+((?:\\d+:)?\\d\\S*-\\S+)\\s");

  /** A row of a transaction: name, processor, version. */
  private static final Pattern PLANNED =
      Pattern.compile("(?m)^ (\\S+)\\s+\\w+\\s+((?:\\d+:)?\\d\\S*-\\S+)\\s");

  private static final Pattern PROBLEM = Pattern.compile("(?m)^ Problem.*(\n +.*){0,10}");

  /** Only rpm with Sequoia, as in EL10, looks at the expiry of a key. */
  private static final Pattern EXPIRED =
      Pattern.compile("using certificate \\p{XDigit}{32}(\\p{XDigit}{8}).*\\R.* is not alive");

  private RpmOutput() {}

  /** Returns the versions that a transaction would install, by the name of the package. */
  static Map<String, String> plannedVersions(String output) {
    Map<String, String> versions = new TreeMap<>();
    PLANNED.matcher(output).results().forEach(row -> versions.put(row.group(1), row.group(2)));
    return versions;
  }

  /** Returns what dnf says about a conflict or a missing dependency. */
  static Optional<String> problem(String output) {
    return PROBLEM.matcher(output).results().findFirst().map(found -> found.group().strip());
  }

  /** Returns the short id of an imported key that has expired. */
  static Optional<String> expiredKey(String output) {
    return EXPIRED
        .matcher(output)
        .results()
        .findFirst()
        .map(key -> key.group(1).toLowerCase(Locale.ROOT));
  }

  /** Returns the packages that an installation did not find; all, if it does not name them. */
  static List<Wanted> unknown(String output, List<Wanted> packages) {
    List<Wanted> named = packages.stream().filter(one -> isNamed(output, one)).toList();
    return named.isEmpty() ? packages : named;
  }

  private static boolean isNamed(String output, Wanted one) {
    String argument = one.version().isEmpty() ? one.name() : one.name() + "-" + one.version();
    return Pattern.compile("(argument:|No package) " + Pattern.quote(argument) + "(\\s|$)")
        .matcher(output)
        .find();
  }

  /** Returns the versions in the output of the command list, by the name of the package. */
  static Map<String, List<String>> versions(String output) {
    Map<String, List<String>> versions = new TreeMap<>();
    LISTED
        .matcher(output)
        .results()
        .forEach(
            row ->
                versions
                    .computeIfAbsent(row.group(1), name -> new ArrayList<>())
                    .add(row.group(2)));
    return versions;
  }
}
