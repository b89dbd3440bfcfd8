package io.groundwork.probe.quorum;

import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.io.File;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * Computes the partition epochs from the files of a controller's metadata log: the newest snapshot
 * has them, and each later change of a partition adds one. No request of Kafka returns them.
 */
public final class MetadataLogEpochs {
  private static final int OFFSET_DIGITS = 20;

  private MetadataLogEpochs() {}

  /** Returns the epochs by topic and partition; none if the directory has no log. */
  public static Map<String, Map<Integer, Integer>> read(String directory)
      throws UnansweredException {
    File log = new File(directory, "__cluster_metadata-0");
    PartitionRecords state = new PartitionRecords();
    List<File> snapshots = MetadataLogVoters.newestFirst(log, ".checkpoint");
    // The name of a snapshot is the first offset that it does not have.
    long first =
        snapshots.isEmpty()
            ? 0
            : Long.parseLong(snapshots.get(0).getName().substring(0, OFFSET_DIGITS));
    if (!snapshots.isEmpty()) {
      MetadataRecords.read(snapshots.get(0), (offset, type, fields) -> state.apply(type, fields));
    }
    List<File> segments = MetadataLogVoters.newestFirst(log, ".log");
    Collections.reverse(segments);
    for (File segment : segments) {
      MetadataRecords.read(
          segment,
          (offset, type, fields) -> {
            if (offset >= first) {
              state.apply(type, fields);
            }
          });
    }
    return state.partitionEpochs();
  }
}
