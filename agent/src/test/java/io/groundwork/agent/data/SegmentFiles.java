package io.groundwork.agent.data;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Writes segments with the headers and indexes of Kafka's. A batch has 10 messages in 100 bytes.
 */
public final class SegmentFiles {
  static final int LEADER_EPOCH = 7;

  private SegmentFiles() {}

  /** Writes a closed segment with one batch for each timestamp, and returns its log file. */
  public static Path write(Path partition, long baseOffset, long... timestamps) throws IOException {
    ByteBuffer log = ByteBuffer.allocate(100 * timestamps.length);
    for (int i = 0; i < timestamps.length; i++) {
      int at = 100 * i;
      log.putLong(at, baseOffset + 10L * i)
          .putInt(at + 8, 88)
          .putInt(at + 12, LEADER_EPOCH)
          .put(at + 16, (byte) 2)
          .putInt(at + 23, 9)
          .putLong(at + 35, timestamps[i]);
    }
    int last = 10 * timestamps.length - 1;
    LogSegment segment = new LogSegment(Files.createDirectories(partition).toString(), baseOffset);
    Files.write(
        Path.of(segment.file("index")),
        ByteBuffer.allocate(8).putInt(last).putInt(log.limit() - 100).array());
    Files.write(
        Path.of(segment.file("timeindex")),
        ByteBuffer.allocate(12)
            .putLong(Arrays.stream(timestamps).max().orElseThrow())
            .putInt(last)
            .array());
    return Files.write(Path.of(segment.file("log")), log.array());
  }
}
