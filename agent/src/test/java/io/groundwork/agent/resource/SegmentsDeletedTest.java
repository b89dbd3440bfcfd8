package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.data.ExpiredSegments;
import io.groundwork.agent.data.LogSegment;
import io.groundwork.agent.data.SegmentFiles;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.query.RetentionLimit;
import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The partition logs-0 has three segments of 200 bytes and 20 messages each. */
class SegmentsDeletedTest {
  @TempDir Path root;
  private TempMachine machine;

  @BeforeEach
  void writeThePartition() throws IOException {
    machine = new TempMachine(root);
    SegmentFiles.write(machine.at("/data/logs-0"), 0, 10, 20);
    SegmentFiles.write(machine.at("/data/logs-0"), 20, 40, 30);
    SegmentFiles.write(machine.at("/data/logs-0"), 40, 25, 35);
  }

  private void delete(String topic, long sinceMillis, long bytes) throws IOException {
    Resource resource =
        new SegmentsDeleted(
            "kafka.service",
            new ExpiredSegments(
                List.of("/data"), Map.of(topic, new RetentionLimit(sinceMillis, bytes))));
    resource.apply(machine.node(), resource.observe(machine.view()));
    assertThat(resource.observe(machine.view())).isEqualTo(Drift.NONE);
  }

  private List<Long> baseOffsets() throws IOException {
    return LogSegment.among("", machine.view().list("/data/logs-0")).stream()
        .map(LogSegment::baseOffset)
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "20, 999, 0",
    "21, 999, 20",
    "40, 999, 20",
    "41, 999, 60",
    "0, 401, 0",
    "0, 400, 20",
    "0, 1, 40",
    "0, 0, 60"
  })
  void onlyTheOldestSegmentsThatLieWhollyBeyondTheLimitGo(long since, long bytes, long firstOffset)
      throws IOException {
    delete("logs", since, bytes);
    assertThat(baseOffsets()).startsWith(firstOffset).endsWith(Math.max(40, firstOffset));
  }

  @Test
  void aTimeIndexThatACrashHasLeftOpenIsNotBelieved() throws IOException {
    Files.write(machine.at(new LogSegment("/data/logs-0", 20).file("timeindex")), new byte[120]);
    delete("logs", 35, 999);
    assertThat(baseOffsets()).containsExactly(20L, 40L);
  }

  @ParameterizedTest
  @CsvSource({"150, 50", "50, 40"})
  void theBatchThatDidNotFitGetsNoOffsets(int length, long end) throws IOException {
    Path active = machine.at(new LogSegment("/data/logs-0", 40).file("log"));
    Files.write(active, Arrays.copyOf(Files.readAllBytes(active), length));
    delete("logs", 0, 0);
    assertThat(baseOffsets()).containsExactly(end);
  }

  @ParameterizedTest
  @CsvSource({
    "logs, logs-0-1",
    "logs, logs2-0",
    "__cluster_metadata, __cluster_metadata-0",
    "__consumer_offsets, __consumer_offsets-7"
  })
  void similarNamesAndKafkasOwnTopicsStay(String topic, String other) throws IOException {
    Path kept = SegmentFiles.write(machine.at("/data/" + other), 0, 10);
    delete(topic, 0, 0);
    assertThat(kept).hasSize(100);
  }

  @Test
  void filesAreNoPartitions() throws IOException {
    assertThat(ExpiredSegments.topicOf(DirectoryState.RESERVE + 1)).isEmpty();
    machine.put("/data/logs-1", "notes");
    delete("logs", 0, 0);
    assertThat(machine.at("/data/logs-1")).exists();
  }

  @Test
  void nothingIsDeletedUnderARunningBroker() throws IOException {
    machine.put("/etc/systemd/system/kafka.service", "[Service]\nExecStart=/bin/true\n");
    machine.systemd.unit("kafka.service").active = "active";
    assertThatThrownBy(() -> delete("logs", 0, 0)).hasMessageContaining("has been started again");
    assertThat(baseOffsets()).hasSize(3);
  }
}
