package io.groundwork.controller.report.console;

import io.groundwork.controller.report.StatusLine;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the lines of status that follow from a member or a machine that is away, or from a failed
 * disk.
 */
public final class Consequences {
  /** Any other line, such as a failed connector, may outlast the member's return. */
  private static final Set<String> SUBJECTS =
      Set.of(
          "members",
          "partitions in sync",
          "topics ready",
          "must not stop",
          "one leader",
          "one active controller",
          "workers joined");

  private static final Pattern OFFLINE = Pattern.compile("; offline: [0-9]+");

  private Consequences() {}

  /**
   * Returns the last absence, or else an offline directory, that explains a line; null if there is
   * none.
   */
  static @Nullable StatusLine cause(StatusLine line, ClusterPicture picture) {
    if (line.host() != null || !SUBJECTS.contains(line.subject())) {
      return null;
    }
    List<String> members =
        picture.machines().stream()
            .filter(
                machine ->
                    machine.processes().stream()
                        .anyMatch(process -> process.component().equals(line.component())))
            .map(MachineCard::name)
            .toList();
    return picture.lines().stream()
        .filter(
            other ->
                ProblemRow.isAbsence(other, line.component()) && members.contains(other.host()))
        .reduce((first, last) -> last)
        .or(
            () ->
                picture.lines().stream()
                    .filter(other -> other.component().equals(line.component()))
                    .filter(other -> other.subject().equals("log-dir-offline"))
                    .findFirst())
        .orElse(null);
  }

  /**
   * Returns a line's text without the details after its colon, but with the number of offline
   * partitions.
   */
  public static String summary(StatusLine line) {
    Matcher offline = OFFLINE.matcher(line.text());
    String withoutCause = line.text().replaceFirst("^\\S+: \\S+ is offline; ", "");
    return withoutCause.split(": ", 2)[0] + (offline.find() ? offline.group() : "");
  }
}
