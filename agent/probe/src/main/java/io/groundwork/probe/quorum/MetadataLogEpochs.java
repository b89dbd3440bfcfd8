package io.groundwork.probe.quorum;

import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.io.File;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ByteBufferAccessor;

/**
 * Computes the partition epochs from the files of a controller's metadata log: the newest snapshot
 * has them, and each later change of a partition adds one. No request of Kafka returns them.
 */
public final class MetadataLogEpochs {
  private static final int TOPIC = 2;
  private static final int PARTITION = 3;
  private static final int PARTITION_CHANGE = 5;
  private static final int REMOVE_TOPIC = 9;

  /** Replicas, in sync, being removed, being added. */
  private static final int BROKER_LISTS = 4;

  private static final int OFFSET_DIGITS = 20;

  private final Map<Uuid, String> names = new HashMap<>();
  private final Map<Uuid, Map<Integer, Integer>> epochs = new HashMap<>();

  private MetadataLogEpochs() {}

  /** Returns the epochs by topic and partition; none if the directory has no log. */
  public static Map<String, Map<Integer, Integer>> read(String directory)
      throws UnansweredException {
    File log = new File(directory, "__cluster_metadata-0");
    MetadataLogEpochs state = new MetadataLogEpochs();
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
    Map<String, Map<Integer, Integer>> byName = new TreeMap<>();
    state.names.forEach((id, name) -> byName.put(name, state.partitions(id)));
    return byName;
  }

  /** Reads the first fields of a record, which are the same in all versions of its type. */
  private void apply(int type, ByteBuffer bytes) {
    ByteBufferAccessor fields = new ByteBufferAccessor(bytes);
    switch (type) {
      case TOPIC -> {
        String name = fields.readString(fields.readUnsignedVarint() - 1);
        names.put(fields.readUuid(), name);
      }
      case PARTITION -> {
        int partition = fields.readInt();
        Uuid topic = fields.readUuid();
        for (int list = 0; list < BROKER_LISTS; list++) {
          int brokers = fields.readUnsignedVarint() - 1;
          bytes.position(bytes.position() + brokers * Integer.BYTES);
        }
        int unusedLeader = fields.readInt();
        int unusedLeaderEpoch = fields.readInt();
        partitions(topic).put(partition, fields.readInt());
      }
      case PARTITION_CHANGE -> {
        int partition = fields.readInt();
        partitions(fields.readUuid()).merge(partition, 1, Integer::sum);
      }
      case REMOVE_TOPIC -> {
        Uuid topic = fields.readUuid();
        names.remove(topic);
        epochs.remove(topic);
      }
      default -> {}
    }
  }

  private Map<Integer, Integer> partitions(Uuid topic) {
    return epochs.computeIfAbsent(topic, id -> new TreeMap<>());
  }
}
