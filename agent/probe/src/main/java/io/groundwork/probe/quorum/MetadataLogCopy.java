package io.groundwork.probe.quorum;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.RecoveryAnswer.MetadataCopy;
import io.groundwork.agent.recovery.QuorumStateFile;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.metadata.MetadataRecordType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Reads a copy of the metadata log as Kafka does at its start: the newest snapshot, and then the
 * segments up to the first batch that is missing or invalid.
 */
public final class MetadataLogCopy {
  private static final Pattern EPOCH = Pattern.compile("\"leaderEpoch\" *: *([0-9]{1,9})");

  private final MetadataLog log;
  private final Set<MetadataRecordType> wanted;
  private final PartitionRecords records = new PartitionRecords();
  private final Map<String, Long> files = new TreeMap<>();
  private final Map<Integer, String> voters = new TreeMap<>();
  private final Set<Integer> electors = new TreeSet<>();
  private LogEnd end = LogEnd.NONE;
  private boolean hasFooter;
  private boolean hasInvalidBatch;

  private MetadataLogCopy(String directory, Set<MetadataRecordType> wanted) {
    this.log = MetadataLog.in(directory);
    this.wanted = wanted;
  }

  public static MetadataCopy read(String directory) throws UnansweredException {
    return new MetadataLogCopy(directory, PartitionRecords.TYPES).answer();
  }

  /** Reads only the topics, which needs little memory also in a large cluster. */
  public static ClusterAnswer.StoredTopics topics(String directory) throws UnansweredException {
    MetadataLogCopy copy = new MetadataLogCopy(directory, PartitionRecords.TYPES_OF_TOPICS);
    long endOffset = copy.answer().end().offset();
    return new ClusterAnswer.StoredTopics(copy.records.topicIds(), endOffset);
  }

  /** Returns the partition epochs by topic and partition, which no request of Kafka returns. */
  public static Map<String, Map<Integer, Integer>> partitionEpochs(String directory)
      throws UnansweredException {
    MetadataLogCopy copy = new MetadataLogCopy(directory, PartitionRecords.TYPES);
    List<File> segments = copy.log.segments();
    MetadataCopy unusedAnswer = copy.answer();
    if (copy.hasInvalidBatch
        || (!segments.isEmpty() && !copy.files.containsKey(segments.get(0).getPath()))) {
      throw new UnansweredException(copy.log.folder() + " cannot be read up to its end", false);
    }
    return copy.records.partitionEpochs();
  }

  private MetadataCopy answer() throws UnansweredException {
    try {
      return read();
    } catch (IOException | KafkaException e) {
      throw MetadataLog.unreadable(log.folder(), e);
    }
  }

  private MetadataCopy read() throws IOException {
    if (Files.notExists(log.folder().toPath())) {
      return MetadataCopy.unusable(0, log.folder() + " is gone");
    }
    if (log.folder().list() == null) {
      throw new IOException("it cannot be listed");
    }
    File snapshot = log.snapshots().stream().findFirst().orElse(null);
    if (snapshot != null) {
      if (!readBatches(snapshot, this::applyOfSnapshot) || !hasFooter) {
        return MetadataCopy.unusable(votedEpoch(), snapshot + " is damaged");
      }
      end = new LogEnd(Integer.parseInt(snapshot.getName().substring(21, 31)), offset(snapshot));
    }
    List<File> segments = log.segments();
    for (int i = segments.size() - 1; i >= 0; i--) {
      boolean isInSnapshot = i > 0 && offset(segments.get(i - 1)) <= end.offset();
      if (!isInSnapshot
          && (offset(segments.get(i)) > end.offset()
              || !readBatches(segments.get(i), this::applyOfSegment))) {
        break;
      }
    }
    if (electors.isEmpty()) {
      electors.addAll(QuorumStateFile.staticVoters(quorumState()));
    }
    return end.offset() == 0
        ? MetadataCopy.unusable(votedEpoch(), log.folder() + " has no readable records")
        : new MetadataCopy(
            end,
            Math.max(end.leaderEpoch(), votedEpoch()),
            files,
            voters,
            List.copyOf(electors),
            records.state(),
            null);
  }

  /** Returns the first offset of a segment, or the one after a snapshot. */
  private static long offset(File file) {
    return Long.parseLong(file.getName().substring(0, 20));
  }

  private String quorumState() throws IOException {
    Path state = log.folder().toPath().resolve("quorum-state");
    return Files.exists(state) ? Files.readString(state, StandardCharsets.ISO_8859_1) : "";
  }

  private int votedEpoch() throws IOException {
    Matcher epoch = EPOCH.matcher(quorumState());
    return epoch.find() ? Integer.parseInt(epoch.group(1)) : 0;
  }

  /** Visits the valid batches at the start of a file, and returns whether nothing else follows. */
  private boolean readBatches(File file, Consumer<RecordBatch> visitor) throws IOException {
    AtomicLong valid = new AtomicLong();
    Consumer<RecordBatch> checksum = RecordBatch::ensureValid;
    long size;
    try {
      size =
          MetadataLog.read(
              file,
              checksum.andThen(visitor).andThen(batch -> valid.addAndGet(batch.sizeInBytes())));
    } catch (CorruptRecordException e) {
      hasInvalidBatch = true;
      size = -1;
    }
    files.put(file.getPath(), valid.get());
    return valid.get() == size;
  }

  private void applyOfSnapshot(RecordBatch batch) {
    hasFooter = false;
    batch.forEach(each -> apply(batch, each));
  }

  private void applyOfSegment(RecordBatch batch) {
    if (batch.nextOffset() > end.offset()) {
      batch.forEach(each -> apply(batch, each));
      end = new LogEnd(batch.partitionLeaderEpoch(), batch.nextOffset());
    }
  }

  private void apply(RecordBatch batch, Record record) {
    if (!batch.isControlBatch()) {
      records.apply(MetadataLog.message(record, wanted));
      return;
    }
    ControlRecordType type = ControlRecordType.parse(record.key());
    hasFooter = type == ControlRecordType.SNAPSHOT_FOOTER;
    if (type == ControlRecordType.LEADER_CHANGE) {
      electors.clear();
      ControlRecordUtils.deserializeLeaderChangeMessage(record)
          .voters()
          .forEach(each -> electors.add(each.voterId()));
    } else if (type == ControlRecordType.KRAFT_VOTERS) {
      voters.clear();
      for (VotersRecord.Voter each : ControlRecordUtils.deserializeVotersRecord(record).voters()) {
        voters.put(each.voterId(), each.voterDirectoryId().toString());
      }
    }
  }
}
