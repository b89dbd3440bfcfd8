package io.groundwork.probe.quorum;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Computes partition epochs from files in the format of Kafka's metadata log. */
class MetadataLogEpochsTest {
  @TempDir Path directory;

  private static ByteBuffer record(int type) {
    return ByteBuffer.allocate(100).put(new byte[] {1, (byte) type, 1});
  }

  private static ByteBuffer topic(String name, long id) {
    return record(2)
        .put((byte) (name.length() + 1))
        .put(name.getBytes(UTF_8))
        .putLong(7)
        .putLong(id);
  }

  private static ByteBuffer partition(long topic, int number, int epoch) {
    ByteBuffer fields = record(3).putInt(number).putLong(7).putLong(topic);
    fields.put((byte) 3).putInt(1).putInt(2).put((byte) 2).putInt(1).put((byte) 1).put((byte) 1);
    return fields.putInt(1).putInt(99).putInt(epoch);
  }

  private static ByteBuffer change(long topic, int number) {
    return record(5).putInt(number).putLong(7).putLong(topic).put((byte) 0);
  }

  private void write(String name, long offset, ByteBuffer... records) throws IOException {
    Path file = Files.createDirectories(directory.resolve("__cluster_metadata-0")).resolve(name);
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      SimpleRecord[] values =
          Stream.of(records)
              .map(each -> new SimpleRecord(0, null, each.flip()))
              .toArray(SimpleRecord[]::new);
      MemoryRecords.withRecords(offset, Compression.NONE, values).writeFullyTo(channel);
    }
  }

  @Test
  void onlyChangesAfterTheNewestSnapshotAddToItsEpochs() throws Exception {
    write("00000000000000000004-0000000001.checkpoint", 0, topic("orders", 1), partition(1, 0, 2));
    write(
        "00000000000000000011-0000000001.checkpoint",
        0,
        topic("orders", 1),
        partition(1, 0, 5),
        partition(1, 1, 8));
    write("00000000000000000009.log", 9, change(1, 0), change(1, 1), change(1, 0));
    write("00000000000000000012.log", 12, change(1, 0), record(20));

    assertThat(MetadataLogEpochs.read(directory.toString()))
        .isEqualTo(Map.of("orders", Map.of(0, 7, 1, 8)));
  }

  @Test
  void aTopicThatWasCreatedAgainStartsAnew() throws Exception {
    assertThat(MetadataLogEpochs.read(directory.toString())).isEmpty();

    write(
        "00000000000000000000.log",
        0,
        topic("orders", 1),
        partition(1, 0, 40),
        partition(1, 1, 40),
        record(9).putLong(7).putLong(1),
        topic("orders", 2),
        partition(2, 0, 0),
        change(2, 0));

    assertThat(MetadataLogEpochs.read(directory.toString()))
        .isEqualTo(Map.of("orders", Map.of(0, 1)));
  }
}
