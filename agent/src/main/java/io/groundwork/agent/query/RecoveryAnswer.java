package io.groundwork.agent.query;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The answers to a {@link RecoveryQuery}. */
public sealed interface RecoveryAnswer extends Answer {

  /**
   * A member's copy of the metadata, as far as its service would load it.
   *
   * @param end with ZooKeeper, the member's current epoch and its last zxid
   * @param knownEpoch the highest epoch that the member has heard of, also in a failed election
   * @param files the paths from which another member can start, with their sizes in bytes
   * @param voters the directory id of each dynamic voter, by its id; otherwise empty
   * @param electors the ids of the voters in the last election that a KRaft copy knows of
   * @param problem why no member can start from it; null if one can
   */
  record MetadataCopy(
      LogEnd end,
      int knownEpoch,
      Map<String, Long> files,
      Map<Integer, String> voters,
      List<Integer> electors,
      KafkaState kafka,
      @Nullable String problem)
      implements RecoveryAnswer {

    public static MetadataCopy unusable(int knownEpoch, String problem) {
      return new MetadataCopy(
          LogEnd.NONE, knownEpoch, Map.of(), Map.of(), List.of(), KafkaState.NONE, problem);
    }

    public boolean isUsable() {
      return problem == null;
    }
  }

  /**
   * What a copy of the metadata says about the brokers' data.
   *
   * @param clusterId empty if the copy has none; a metadata log never has
   * @param partitions by the names of their directories
   * @param nextProducerId the first one that has not been given to a broker
   * @param followsControllers whether it is a ZooKeeper that migrating controllers keep up to date
   */
  record KafkaState(
      String clusterId,
      Map<String, KnownPartition> partitions,
      long nextProducerId,
      boolean followsControllers) {
    public static final KafkaState NONE = new KafkaState("", Map.of(), 0, false);
  }

  /**
   * A partition in the metadata.
   *
   * @param topicId empty before Kafka 2.8
   */
  record KnownPartition(String topicId, int leaderEpoch, List<Integer> inSync) {}

  /** The replicas on a broker's disks, by the names of their directories. */
  record Replicas(Map<String, StoredReplica> byPartition) implements RecoveryAnswer {}

  /**
   * A replica on a disk.
   *
   * @param leaderEpoch the highest that it has seen, with or without messages; -1 if none
   * @param producerId the highest among its last messages; -1 if none
   */
  record StoredReplica(HostAnswer.ReplicaEnd log, int leaderEpoch, long producerId) {}

  /** A part of a file, without the zeros at its end. */
  @SuppressWarnings("ArrayRecordComponent") // It is only sent, and never compared.
  record Piece(byte[] bytes) implements RecoveryAnswer {}
}
