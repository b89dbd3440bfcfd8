package io.groundwork.probe.quorum;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MigrationQuery.Log;
import io.groundwork.agent.query.MigrationQuery.State;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the state of a migration from the files of a controller's metadata log. Kafka's protocol
 * does not tell it, and its metrics need JMX and a running process.
 */
public final class MetadataLogMigration {
  /** The type of the records that an idle controller writes twice a second. */
  private static final int NO_OP = 20;

  private static final int MIGRATION_STATE = 21;

  /** The states by their number in that record. */
  private static final List<State> STATES =
      List.of(State.NONE, State.COPIED, State.WAITING, State.FINISHED);

  private MetadataLogMigration() {}

  /** The last value counts: in the newest segment that has one, else in the newest snapshot. */
  public static Answer read(String directory) throws UnansweredException {
    File log = new File(directory, "__cluster_metadata-0");
    List<File> files = MetadataLogVoters.newestFirst(log, ".log");
    files.addAll(MetadataLogVoters.newestFirst(log, ".checkpoint"));
    Map<String, String> found = new TreeMap<>();
    for (File file : files) {
      if (!found.containsKey(Log.STATE)) {
        read(file).forEach(found::putIfAbsent);
      }
    }
    return new Answer.Tree(found);
  }

  private static Map<String, String> read(File file) throws UnansweredException {
    Map<String, String> last = new TreeMap<>();
    boolean hasOffsets = file.getName().endsWith(".log");
    MetadataRecords.read(
        file,
        (offset, type, fields) -> {
          if (type != NO_OP && hasOffsets) {
            last.put(Log.LAST_CHANGE, Long.toString(offset));
          }
          if (type == MIGRATION_STATE) {
            last.put(Log.STATE, STATES.get(fields.get()).name());
          }
        });
    return last;
  }
}
