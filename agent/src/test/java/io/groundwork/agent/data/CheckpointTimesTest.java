package io.groundwork.agent.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The broker starts with a checkpoint of second 5000, and logs until second 9000. */
class CheckpointTimesTest {
  private static final String CHECKPOINT = "/data/" + CheckpointTimes.CHECKPOINT;
  private GuardedHost host;
  private Path note;

  @BeforeEach
  void startTheBroker(@TempDir Path root) throws Exception {
    host = new GuardedHost(root, OffsetsAtStop.UNIT);
    note = host.at(CheckpointTimes.FILE);
    host.write("/data/orders-0/0.log", "", 5000);
    host.write(CHECKPOINT, "", 5000);
    host.write("/var/log/kafka/server.log", "", 9000);
    assertThat(host.guard()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "8995, orders, false",
    "7000, orders, true",
    "1000, orders, true",
    "5000, orders, false",
    "7000, deleted, false"
  })
  void afterACrashOnlyACheckpointThatTheBrokerWouldHaveRenewedIsTooOld(
      long written, String topic, boolean isOld) throws Exception {
    String sample =
        Files.readString(Path.of("src/test/resources/data-checkpoints-1/data-checkpoints"));
    Files.writeString(
        note, Files.readString(note).replaceFirst("boot=.*", sample.lines().toList().get(1)));
    assertThat(note).hasContent(sample.replace("/data", host.at("/data").toString()));
    host.write(CHECKPOINT, "0\n1\n" + topic + " 0 600\n", written);
    // systemd calls this after a start that a missing disk has failed.
    assertThat(host.guard("--stopped")).isEmpty();

    assertThat(host.guard().contains("older than at the machine's crash")).isEqualTo(isOld);

    Files.writeString(note, sample);
    assertThat(OffsetsAtStop.OF_BROKER.outdated("/data", host.view()))
        .isEqualTo(isOld ? List.of(CheckpointTimes.CHECKPOINT) : List.of());
  }

  @ParameterizedTest
  @CsvSource({"-9000, false", "2000, true"})
  void aDiskThatHungIsNoBackupButOneThatWentBackIs(long start, boolean isOld) throws Exception {
    long now = Instant.now().getEpochSecond();
    host.write(CHECKPOINT, "0\n1\norders 0 600\n", now);
    host.write("/var/log/kafka/server.log", "", now + 4000);
    String crashed = "format=1\nboot=earlier\n" + (now + start) + " ";

    Files.writeString(note, crashed + host.at("/data") + "\n");
    assertThat(host.guard().lines()).hasSize(isOld ? 1 : 0);

    Files.writeString(note, crashed + "/data\n");
    assertThat(CheckpointTimes.isOlderThanCrash("/data", host.view())).isEqualTo(isOld);
  }

  @Test
  void aStopIsNoCrash() throws Exception {
    assertThat(host.guard("--stopped")).isEmpty();

    assertThat(note).doesNotExist();
  }
}
