package io.groundwork.controller.command.reboot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.groundwork.controller.command.reboot.RebootRecord.Stage;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.ReleasedSamples;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Reads the frozen sample of the record that a round of reboots keeps on a node. */
class RebootRecordTest {
  private static String sample() throws IOException {
    return Files.readString(ReleasedSamples.of("1.1.0", "reboot-round"));
  }

  @Test
  void aRoundInFormat1ContinuesWithTheSameCommand() throws IOException {
    RebootOptions same =
        new RebootOptions("dnf -y update", true, Duration.ofMinutes(1), false, UserConsent.GIVEN);

    RebootRecord record = RebootRecord.parse(sample());

    assertThat(record)
        .isEqualTo(
            new RebootRecord(
                same.digest(),
                Instant.parse("2026-12-01T22:15:30.250Z"),
                Stage.REBOOTING,
                "0f6c1c0e-3d3b-4b52-9d6b-1f8f6b1a2c3d",
                Map.of("/data/disk 1/kafka", "/data/disk 1", "/var/lib/kafka-controller", "/")));
    assertThat(RebootRecord.parse(record.file().content())).isEqualTo(record);
  }

  @Test
  void aNewerFormatAndADamagedRecordAreRefused() throws IOException {
    String sample = sample();
    assertThatIOException()
        .isThrownBy(() -> RebootRecord.parse(sample.replace("format=1", "format=2")))
        .withMessageContaining("it has format 2");
    assertThatIOException()
        .isThrownBy(() -> RebootRecord.parse(sample.replace("=rebooting", "=asleep")))
        .withMessageContaining("invalid content");
    assertThatIOException()
        .isThrownBy(() -> RebootRecord.parse(""))
        .withMessage("the field 'format' is missing");
  }
}
