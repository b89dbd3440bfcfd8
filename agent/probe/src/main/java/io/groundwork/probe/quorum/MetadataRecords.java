package io.groundwork.probe.quorum;

import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Reads the records of a segment or a snapshot of a controller's metadata log. */
final class MetadataRecords {
  private MetadataRecords() {}

  /** Receives a record: the number of its type, and its fields. */
  interface Visitor {
    void visit(long offset, int type, ByteBuffer fields);
  }

  /** Visits the records in their order, except for those of the quorum itself. */
  static void read(File file, Visitor visitor) throws UnansweredException {
    try (FileChannel channel = FileChannel.open(file.toPath(), StandardOpenOption.READ)) {
      ByteBuffer bytes = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size());
      for (RecordBatch batch : MemoryRecords.readableRecords(bytes).batches()) {
        for (Record each : batch.isControlBatch() ? List.<Record>of() : batch) {
          ByteBuffer value = each.value();
          visitor.visit(each.offset(), type(value), value);
        }
      }
    } catch (IOException | KafkaException e) {
      // A running controller deletes old files, so the next attempt may succeed.
      throw new UnansweredException(file + " cannot be read: " + ClientErrors.describe(e), false);
    }
  }

  /** Reads the header of a record: the version of the header, the type, the type's version. */
  static int type(ByteBuffer value) {
    ByteBufferAccessor header = new ByteBufferAccessor(value);
    int unusedHeaderVersion = header.readUnsignedVarint();
    int type = header.readUnsignedVarint();
    int unusedVersion = header.readUnsignedVarint();
    return type;
  }
}
