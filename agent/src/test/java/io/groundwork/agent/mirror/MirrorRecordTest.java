package io.groundwork.agent.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MirrorRecordTest {
  private static final MirrorRecord RECORD =
      new MirrorRecord(
          "prod",
          1798329600000L,
          new MirrorRecord.Origin("q1Sh-9_ISia_zwGINzRvyQ", "10.0.0.11:9094,10.0.0.12:9094"),
          "prod.",
          new NamePatterns(List.of("orders", "audit-*")),
          Map.of("orders", "3kB0yDqkRHa1Lr5cSGxW9A"),
          new MirrorRecord.Failover(MirrorRecord.Failover.Kind.PLANNED, 1798333200000L, true));

  private static String sample() throws IOException {
    try (InputStream in =
        Objects.requireNonNull(
            MirrorRecordTest.class.getResourceAsStream("/mirror-record-1/prod"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void theFrozenSampleOfFormat1IsReadAndWritten() throws IOException {
    assertThat(MirrorRecord.parse("prod", sample())).isEqualTo(RECORD);
    assertThat(RECORD.text()).isEqualTo(sample());
  }

  @Test
  void aNewerOrDamagedRecordIsNotRead() {
    assertThatThrownBy(() -> MirrorRecord.parse("prod", sample().replace("format=1", "format=2")))
        .hasMessageContaining("newer format");
    assertThatThrownBy(() -> MirrorRecord.parse("prod", "format=1\n"))
        .hasMessage("it lacks created");
  }

  @ParameterizedTest
  @CsvSource({
    "orders.v1, true",
    "ordersXv1, false",
    "audit-, true",
    "audit-eu, true",
    "audit, false",
    "a+b, true",
    "aab, false"
  })
  void mirrorMakerSelectsTheSameNames(String name, boolean isSelected) {
    NamePatterns patterns = new NamePatterns(List.of("orders.v1", "audit-*", "a+b"));

    assertThat(patterns.matches(name)).isEqualTo(isSelected);
    assertThat(name.matches(patterns.regularExpressions().replace(',', '|'))).isEqualTo(isSelected);
  }
}
