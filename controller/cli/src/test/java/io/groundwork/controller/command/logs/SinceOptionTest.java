package io.groundwork.controller.command.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.report.InvalidInputException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SinceOptionTest {
  private final Clock berlin =
      Clock.fixed(Instant.parse("2026-05-04T10:00:00Z"), ZoneId.of("Europe/Berlin"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "90m | 2026-05-04T08:30:00Z",
        "9:30 | 2026-05-04T07:30:00Z",
        "23:00:05 | 2026-05-03T21:00:05Z",
        "2026-05-01 | 2026-04-30T22:00:00Z",
        "2026-05-01 14:30:00,123 | 2026-05-01T12:30:00.123Z",
        "2026-05-01T14:30Z | 2026-05-01T14:30:00Z",
        "9999y | 1970-01-01T00:00:00Z"
      })
  void durationsAndLocalTimesAreRead(String text, Instant moment) {
    assertThat(SinceOption.parse(text, berlin)).isEqualTo(moment);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "10", "soon", "25:00", "2026-02-30", "2026-05-05"})
  void otherTextsAndTheFutureAreRefused(String text) {
    assertThatThrownBy(() -> SinceOption.parse(text, berlin))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("30m");
  }
}
