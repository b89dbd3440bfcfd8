package io.groundwork.probe.quorum;

import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationQuery.State;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.io.File;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;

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
  public static MigrationAnswer.LogState read(String directory) throws UnansweredException {
    File log = new File(directory, "__cluster_metadata-0");
    List<File> files = MetadataLogVoters.newestFirst(log, ".log");
    files.addAll(MetadataLogVoters.newestFirst(log, ".checkpoint"));
    State state = null;
    long lastChange = -1;
    for (int i = 0; i < files.size() && state == null; i++) {
      MigrationAnswer.LogState found = read(files.get(i));
      state = found.state();
      lastChange = lastChange < 0 ? found.lastChange() : lastChange;
    }
    return new MigrationAnswer.LogState(state, lastChange);
  }

  private static MigrationAnswer.LogState read(File file) throws UnansweredException {
    AtomicReference<State> state = new AtomicReference<>();
    AtomicLong lastChange = new AtomicLong(-1);
    boolean hasOffsets = file.getName().endsWith(".log");
    MetadataRecords.read(
        file,
        (offset, type, fields) -> {
          if (type != NO_OP && hasOffsets) {
            lastChange.set(offset);
          }
          if (type == MIGRATION_STATE) {
            state.set(STATES.get(fields.get()));
          }
        });
    return new MigrationAnswer.LogState(state.get(), lastChange.get());
  }
}
