package io.groundwork.controller.component.shared.check;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Data in a former directory of a stopped service that has no complete copy in its new ones.
 *
 * @param names of the subdirectories with such data
 * @param unknown why the directories could not be compared; null if they were
 */
public record UncopiedData(SortedSet<String> names, @Nullable String unknown) {
  /** Enough for the files of tens of thousands of partitions. */
  private static final int COMPARE_MILLIS = 60_000;

  /**
   * Compares the directories on a host.
   *
   * @param to empty for a running service, whose data changes after any copy
   */
  public static UncopiedData of(
      String host, String from, List<String> to, NodeQueries nodeQueries) {
    QueryResult<HostAnswer.Uncopied> result =
        nodeQueries.ask(host, new NodeQuery.Uncopied(from, to, COMPARE_MILLIS));
    return result.isAnswered()
        ? new UncopiedData(new TreeSet<>(result.answer().bySubdirectory().keySet()), null)
        : new UncopiedData(new TreeSet<>(), result.why());
  }

  /** Checks whether a subdirectory is known to be copied, or to be gone from the former place. */
  public boolean isMoved(String name) {
    return unknown == null && !names.contains(name);
  }

  /** Returns a remark for a message if the comparison failed; else an empty text. */
  public String remark() {
    return unknown == null ? "" : " (" + unknown + ")";
  }
}
