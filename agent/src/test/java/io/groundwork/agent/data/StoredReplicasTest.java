package io.groundwork.agent.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.LiveView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares a log directory, whose partition orders-0 had 50 messages, with its checkpoint. */
class StoredReplicasTest {
  @TempDir Path logs;
  private Path first;
  private Path last;

  @BeforeEach
  void writeThePartition() throws IOException {
    first = SegmentFiles.write(logs.resolve("orders-0"), 0, 1, 2);
    last = SegmentFiles.write(logs.resolve("orders-0"), 20, 3, 4, 5);
    checkpoint("orders 0 50");
  }

  private void checkpoint(String entry) throws IOException {
    Files.writeString(logs.resolve(StoredReplicas.CHECKPOINT), "0\n1\n" + entry + "\n");
  }

  private List<String> incomplete() throws IOException {
    return StoredReplicas.compare(logs.toString(), new LiveView()).incomplete();
  }

  @Test
  void aCompleteCopyPasses() throws IOException {
    assertThat(incomplete()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 150, 200, 210, 299})
  void aSegmentThatIsStillBeingCopiedIsFound(int bytes) throws IOException {
    Files.write(last, Arrays.copyOf(Files.readAllBytes(last), bytes));
    assertThat(incomplete()).containsExactly("orders-0");
  }

  @Test
  void whatACrashHasCutOffAfterTheCheckpointIsLeftToKafka() throws IOException {
    checkpoint("orders 0 20");
    Files.write(last, new byte[7]);
    assertThat(incomplete()).isEmpty();
  }

  @Test
  void aMissingOlderSegmentIsFound() throws IOException {
    Files.delete(first);
    assertThat(incomplete()).containsExactly("orders-0");
  }

  @Test
  void aMissingOrEmptyPartitionIsFound() throws IOException {
    checkpoint("orders 1 0");
    assertThat(incomplete()).containsExactly("orders-1");
    Files.createDirectory(logs.resolve("orders-1"));
    assertThat(incomplete()).containsExactly("orders-1");
  }

  @Test
  void aPartitionThatKafkaIsDeletingIsNotMissed() throws IOException {
    Files.move(logs.resolve("orders-0"), logs.resolve("orders-0." + "a".repeat(32) + "-delete"));
    assertThat(incomplete()).isEmpty();
  }

  @Test
  void aDamagedOrMissingCheckpointProvesNothing() throws IOException {
    checkpoint("ord");
    assertThat(incomplete()).containsExactly(StoredReplicas.CHECKPOINT);
    Files.delete(logs.resolve(StoredReplicas.CHECKPOINT));
    assertThat(incomplete()).containsExactly(StoredReplicas.CHECKPOINT);
  }
}
