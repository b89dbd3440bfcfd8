package io.groundwork.agent.query;

import java.util.List;
import java.util.Map;

/** A query about the files that have survived a loss of data. No service needs to run. */
public sealed interface RecoveryQuery<A extends Answer> extends NodeQuery<A> {

  /** Reads the metadata log in a data directory of a controller or a broker. */
  record MetadataLog(String directory, int timeoutMillis)
      implements RecoveryQuery<RecoveryAnswer.MetadataCopy>,
          Probed,
          ReadOnly<RecoveryAnswer.MetadataCopy> {}

  /**
   * Reads the snapshot and the transaction logs of a ZooKeeper member.
   *
   * @param chroot the path of Kafka's znodes; empty for the root
   */
  record ZooKeeperData(String dataDirectory, String logDirectory, String chroot, int timeoutMillis)
      implements RecoveryQuery<RecoveryAnswer.MetadataCopy>,
          Probed,
          ReadOnly<RecoveryAnswer.MetadataCopy> {}

  /** Reads all replicas in a broker's log directories. */
  record Replicas(List<String> directories, int timeoutMillis)
      implements RecoveryQuery<RecoveryAnswer.Replicas>, ReadOnly<RecoveryAnswer.Replicas> {}

  /** Reads where a leader epoch of each partition ends in a broker's log directories. */
  record EpochEnds(List<String> directories, Map<String, Long> epochs, int timeoutMillis)
      implements RecoveryQuery<HostAnswer.EpochEnds>, ReadOnly<HostAnswer.EpochEnds> {}

  /** Reads a part of a file. */
  record ReadPiece(String path, long position, int length, int timeoutMillis)
      implements RecoveryQuery<RecoveryAnswer.Piece>, ReadOnly<RecoveryAnswer.Piece> {}

  /**
   * Writes a part of a file that a resource later moves into a data directory.
   *
   * @param folder and the name are single elements of a path
   * @param size of the whole file; what no piece has covered reads as zeros
   */
  record StagePiece(
      String folder,
      String name,
      long size,
      long position,
      RecoveryAnswer.Piece piece,
      int timeoutMillis)
      implements RecoveryQuery<Answer.Text> {}
}
