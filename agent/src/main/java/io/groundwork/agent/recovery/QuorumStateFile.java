package io.groundwork.agent.recovery;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The file quorum-state, in which a KRaft process notes its last election. It is searched, not
 * parsed: a recovery must use what is left of a truncated one.
 */
public final class QuorumStateFile {
  private static final Pattern VOTER = Pattern.compile("\"voterId\" *: *([0-9]{1,10})");

  private QuorumStateFile() {}

  /** Returns the ids of the static voters. The format for dynamic voters names none. */
  public static Set<Integer> staticVoters(String text) {
    return VOTER
        .matcher(text)
        .results()
        .map(each -> (int) Long.parseLong(each.group(1)))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Returns the file of a voter that has neither voted nor seen a leader in an epoch.
   *
   * @param staticVoters none for a dynamic quorum
   */
  public static String beforeElection(int epoch, List<Integer> staticVoters) {
    String voters =
        staticVoters.stream()
            .map(id -> "{\"voterId\":" + id + "}")
            .collect(Collectors.joining(","));
    String format =
        staticVoters.isEmpty()
            ? "\"votedDirectoryId\":\"AAAAAAAAAAAAAAAAAAAAAA\",\"data_version\":1"
            : "\"clusterId\":\"\",\"appliedOffset\":0,\"currentVoters\":["
                + voters
                + "],\"data_version\":0";
    return "{\"leaderId\":-1,\"leaderEpoch\":" + epoch + ",\"votedId\":-1," + format + "}";
  }
}
