package io.groundwork.controller.report.console;

import io.groundwork.controller.report.StatusKind;
import io.groundwork.controller.report.StatusLine;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the lines of status that follow from a member or a machine that is away, or from a failed
 * disk.
 */
public final class Consequences {
  /** Any other line, such as a failed connector, may outlast the member's return. */
  private static final Set<StatusKind> EFFECTS =
      Set.of(StatusKind.MEMBERS, StatusKind.IN_SYNC, StatusKind.MUST_NOT_STOP, StatusKind.LEADER);

  private Consequences() {}

  /**
   * Returns the last absence, or else an offline directory, that explains a line; null if there is
   * none.
   */
  static @Nullable StatusLine cause(StatusLine line, ClusterPicture picture) {
    if (line.host() != null || !EFFECTS.contains(line.kind())) {
      return null;
    }
    List<String> members =
        picture.machines().stream()
            .filter(machine ->
                machine.processes().stream()
                    .anyMatch(process -> process.component().equals(line.component())))
            .map(MachineCard::name)
            .toList();
    return picture.lines().stream()
        .filter(other ->
            ProblemRow.isAbsence(other, line.component()) && members.contains(other.host()))
        .reduce((first, last) -> last)
        .or(() ->
            picture.lines().stream()
                .filter(other -> other.component().equals(line.component()))
                .filter(other -> other.kind() == StatusKind.OFFLINE_DIRECTORY)
                .findFirst())
        .orElse(null);
  }

  /** Returns a line's summary, or else its text without the details after a colon. */
  public static String summary(StatusLine line) {
    return line.summary().isEmpty() ? line.text().split(": ", 2)[0] : line.summary();
  }
}
