package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.resource.Packages.Wanted;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads from the output of dnf and yum which packages the repositories have, and what has failed.
 */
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

  private static final Pattern UNSIGNED =
      Pattern.compile("repomd\\.xml\\.asc|GPG signature is not available");

  private static final Pattern BAD_SIGNATURE =
      Pattern.compile(
          "repomd\\.xml (GPG signature verification error|signature could not be verified)");

  private static final int SHOWN = 2000;

  private static final Pattern UNKNOWN =
      Pattern.compile(
          "No match for argument|Unable to find a match|No package .* available"
              + "|All matches were filtered out");

  private static final Pattern DEAD =
      Pattern.compile(
          "Failed to download metadata|Errors during downloading|Cannot (download|retrieve|find)"
              + "|Could not (retrieve mirrorlist|get metalink)|[Cc]url(#| error)|\\[Errno "
              + "|Status code: |Ignoring repositories|[Ff]ailure: ");
  private static final Pattern FAILURE =
      Pattern.compile(DEAD.pattern() + "|GPG|Public key|NOKEY|Expired on");

  private RpmOutput() {}

  /** Searches the output, since yum exits with 0 if it knows at least one of the packages. */
  static boolean isUnknown(CommandResult commandResult) {
    return UNKNOWN.matcher(commandResult.output()).find();
  }

  /**
   * Returns the errors in the output: lines about repositories and URLs, otherwise the end of the
   * output.
   */
  static String brief(String text) {
    Set<String> lines = new LinkedHashSet<>();
    for (String line : text.split("\n", -1)) {
      if (UNKNOWN.matcher(line).find() || FAILURE.matcher(line).find()) {
        lines.add(line.strip());
      }
    }
    String brief = lines.isEmpty() ? text.strip() : String.join("; ", lines);
    return brief.substring(Math.max(0, brief.length() - SHOWN));
  }

  static boolean hasFailedRepository(String output) {
    return DEAD.matcher(output).find();
  }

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
        .forEach(row ->
            versions.computeIfAbsent(row.group(1), name -> new ArrayList<>()).add(row.group(2)));
    return versions;
  }

  /** Checks whether a repository's metadata has no signature. */
  static boolean lacksSignature(String output) {
    return UNSIGNED.matcher(output).find();
  }

  /** Checks whether a repository's metadata is signed with an unknown key. */
  static boolean hasBadSignature(String output) {
    return !lacksSignature(output) && BAD_SIGNATURE.matcher(output).find();
  }
}
