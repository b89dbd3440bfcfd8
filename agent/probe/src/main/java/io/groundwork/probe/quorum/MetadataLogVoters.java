package io.groundwork.probe.quorum;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.cluster.KafkaMetadataReader;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.ControlRecordUtils;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * Reads the voters' addresses from the files of a controller's metadata log. The last record of the
 * voters counts: in the newest segment that has one, else in the newest snapshot.
 */
public final class MetadataLogVoters {
  private MetadataLogVoters() {}

  public static ClusterAnswer.Voters read(String directory) throws UnansweredException {
    File log = new File(directory, "__cluster_metadata-0");
    List<File> files = newestFirst(log, ".log");
    files.addAll(newestFirst(log, ".checkpoint"));
    for (File file : files) {
      VotersRecord voters = lastVoters(file);
      if (voters != null) {
        return new ClusterAnswer.Voters(addresses(voters));
      }
    }
    throw new UnansweredException(log + " names no voters", true);
  }

  /** The names begin with offsets of equal length. */
  static List<File> newestFirst(File directory, String extension) {
    File[] found = directory.listFiles((parent, name) -> name.endsWith(extension));
    List<File> files = new ArrayList<>(found == null ? List.of() : List.of(found));
    files.sort(Comparator.reverseOrder());
    return files;
  }

  private static @Nullable VotersRecord lastVoters(File file) throws UnansweredException {
    VotersRecord last = null;
    try (FileChannel channel = FileChannel.open(file.toPath(), StandardOpenOption.READ)) {
      ByteBuffer bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
      for (RecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
        for (Record each : batch.isControlBatch() ? batch : List.<Record>of()) {
          if (ControlRecordType.parse(each.key()) == ControlRecordType.KRAFT_VOTERS) {
            last = ControlRecordUtils.deserializeVotersRecord(each);
          }
        }
      }
    } catch (IOException | KafkaException e) {
      throw new UnansweredException(file + " cannot be read: " + ClientErrors.describe(e), true);
    }
    return last;
  }

  private static Map<String, String> addresses(VotersRecord record) {
    Map<String, String> addresses = new TreeMap<>();
    for (VotersRecord.Voter voter : record.voters()) {
      for (VotersRecord.Endpoint at : voter.endpoints()) {
        addresses.put(
            voter.voterId() + "/" + at.name(),
            KafkaMetadataReader.HostPort.of(at.host(), at.port()));
      }
    }
    return addresses;
  }
}
