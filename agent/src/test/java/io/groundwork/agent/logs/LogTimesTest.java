package io.groundwork.agent.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogTimesTest {
  @ParameterizedTest
  @ValueSource(strings = {"2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z"})
  void aNewEntryHasItsTimeInBothPassesOfTheRepeatedHour(Instant written, @TempDir Path directory)
      throws IOException {
    String line = "2026-10-25 02:30:00,000 INFO new\n";
    try (SeekableByteChannel file =
        Files.newByteChannel(Files.writeString(directory.resolve("log"), line))) {
      assertThat(LogTimes.of(file, written.toEpochMilli(), ZoneId.of("Europe/Berlin")).millis(line))
          .isEqualTo(written.toEpochMilli());
    }
  }
}
