package io.groundwork.probe.quorum;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.VotersRecord;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the voters from files in the format of Kafka's metadata log. */
class MetadataLogVotersTest {
  @TempDir Path directory;

  @Test
  void theNewestRecordCountsAndASnapshotOnlyWithoutOne() throws Exception {
    append("00000000000000000007-0000000001.checkpoint", "10.0.0.1");
    Files.createFile(file("00000000000000000090.log"));
    assertThat(read())
        .isEqualTo(new ClusterAnswer.Voters(Map.of("3000/CONTROLLER", "10.0.0.1:9093")));

    append("00000000000000000007.log", "10.0.0.2");
    append("00000000000000000040.log", "10.0.0.3");
    append("00000000000000000040.log", "fd00::4");
    assertThat(read())
        .isEqualTo(new ClusterAnswer.Voters(Map.of("3000/CONTROLLER", "[fd00::4]:9093")));
  }

  @Test
  void anEmptyDirectoryIsAFailure() {
    assertThatThrownBy(this::read).isInstanceOf(UnansweredException.class);
  }

  private Answer read() throws UnansweredException {
    return MetadataLog.in(directory.toString()).voters();
  }

  private Path file(String name) throws IOException {
    return Files.createDirectories(directory.resolve("__cluster_metadata-0")).resolve(name);
  }

  private void append(String name, String host) throws IOException {
    VotersRecord.Voter voter = new VotersRecord.Voter().setVoterId(3000);
    voter
        .endpoints()
        .add(new VotersRecord.Endpoint().setName("CONTROLLER").setHost(host).setPort(9093));
    VotersRecord record = new VotersRecord().setVoters(List.of(voter));
    try (FileChannel channel =
        FileChannel.open(file(name), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
      MemoryRecords.withVotersRecord(0, 0, 1, ByteBuffer.allocate(512), record)
          .writeFullyTo(channel);
    }
  }
}
