package io.groundwork.agent.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads a log directory whose partition orders-0 has 50 messages. */
class ReplicaLogsTest {
  private static final LogEnd END = new LogEnd(SegmentFiles.LEADER_EPOCH, 50);

  @TempDir Path logs;
  private Path partition;
  private Path last;

  @BeforeEach
  void writeThePartition() throws IOException {
    partition = logs.resolve("orders-0");
    SegmentFiles.write(partition, 0, 1, 2);
    last = SegmentFiles.write(partition, 20, 3, 4, 5);
    checkpoint("orders 0 40");
  }

  private void checkpoint(String line) throws IOException {
    Files.writeString(logs.resolve("replication-offset-checkpoint"), "0\n1\n" + line + "\n");
  }

  private LogEnd end() throws IOException {
    return ReplicaLogs.end(partition.toString(), new LiveView());
  }

  @Test
  void aReplicaHasItsEndItsWatermarkAndItsTopic() throws IOException {
    Files.writeString(partition.resolve("partition.metadata"), "version: 0\ntopic_id: x-Y");
    var query =
        new NodeQuery.ReplicaEnds(
            List.of(logs + "/gone", logs.toString()), List.of("orders-0", "orders-1"), 1000);

    assertThat(ReplicaLogs.answer(query, new LiveView()))
        .isEqualTo(
            new HostAnswer.ReplicaEnds(
                Map.of("orders-0", new HostAnswer.ReplicaEnd(END, 40, "x-Y"))));
  }

  @Test
  void aLaterLeadersLogIsNewerThanALongerOne() {
    assertThat(new LogEnd(8, 30)).isGreaterThan(END);
    assertThat(new LogEnd(7, 49)).isLessThan(END);
  }

  @Test
  void anOpenIndexAndAnEmptyActiveSegmentChangeNothing() throws IOException {
    Files.write(
        partition.resolve("00000000000000000020.index"), new byte[800], StandardOpenOption.APPEND);
    Files.createFile(partition.resolve("00000000000000000050.log"));

    assertThat(end()).isEqualTo(END);
  }

  @Test
  void aBatchThatACrashHasCutDoesNotCount() throws IOException {
    Files.write(last, Arrays.copyOf(Files.readAllBytes(last), 250));

    assertThat(end().offset()).isEqualTo(40);
  }

  @Test
  void aLogThatTheRetentionHasEmptiedKeepsItsEnd() throws IOException {
    partition = Files.createDirectory(logs.resolve("old-0"));
    Files.createFile(partition.resolve("00000000000000000050.log"));
    Files.writeString(partition.resolve("leader-epoch-checkpoint"), "0\n1\n7 50\n");

    assertThat(end()).isEqualTo(END);
  }

  @ParameterizedTest
  @CsvSource({
    "orders 0 40, orders-0 60, orders-0",
    "orders 0 40, orders-0 50, ''",
    "orders 0 40, later-0 1, later-0",
    "gone 0 9, gone-0 9, ''"
  })
  void aReplicaIsOutdatedIfItEndsBeforeItsLastStop(String now, String noted, String outdated)
      throws IOException {
    checkpoint(now);
    Path file =
        Files.writeString(
            logs.resolve("noted"), "format=1\n" + noted + " " + logs + "\nother-0 5 /other\n");

    assertThat(
            String.join(
                ",", new OffsetsAtStop(file.toString()).outdated(logs.toString(), new LiveView())))
        .isEqualTo(outdated);
  }

  @Test
  void theFirstFormatOpensAndANewerOneIsNamed() throws IOException {
    String sample =
        Path.of("src/test/resources/data-offsets-1/data-offsets").toAbsolutePath().toString();
    assertThat(new OffsetsAtStop(sample).outdated("/no such disk/kafka", new LiveView()))
        .containsExactly("orders.eu-12");

    Path newer = Files.writeString(logs.resolve("noted"), "format=99\n");
    assertThatIOException()
        .isThrownBy(() -> new OffsetsAtStop(newer.toString()).outdated("/", new LiveView()))
        .withMessageContaining("99");
  }
}
