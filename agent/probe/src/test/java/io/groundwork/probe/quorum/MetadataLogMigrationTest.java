package io.groundwork.probe.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the state of a migration from files in the format of Kafka's metadata log. */
class MetadataLogMigrationTest {
  private static final byte[] NO_OP = {1, 20, 0, 0};
  private static final byte[] PARTITION_CHANGE = {1, 5, 0, 0};

  @TempDir Path directory;

  private static byte[] state(int number) {
    return new byte[] {1, 21, 0, (byte) number, 0};
  }

  private void append(String name, long offset, byte[] value) throws IOException {
    Path file = Files.createDirectories(directory.resolve("__cluster_metadata-0")).resolve(name);
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      MemoryRecords.withRecords(offset, Compression.NONE, new SimpleRecord(value))
          .writeFullyTo(channel);
    }
  }

  private MigrationAnswer.LogState read() throws UnansweredException {
    return MetadataLog.in(directory.toString()).migration();
  }

  @Test
  void theLastStateAndTheLastChangeCount() throws Exception {
    assertThat(read()).isEqualTo(new MigrationAnswer.LogState(null, -1));

    append("00000000000000000007-0000000001.checkpoint", 0, state(2));
    append("00000000000000000007.log", 7, NO_OP);
    assertThat(read()).isEqualTo(new MigrationAnswer.LogState(MigrationQuery.State.WAITING, -1));

    append("00000000000000000007.log", 8, state(1));
    append("00000000000000000040.log", 40, PARTITION_CHANGE);
    append("00000000000000000040.log", 41, NO_OP);
    assertThat(read()).isEqualTo(new MigrationAnswer.LogState(MigrationQuery.State.COPIED, 40));
  }
}
