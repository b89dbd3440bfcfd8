package io.groundwork.agent.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.mirror.FailoverOutcome.Count;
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
    return sample(1);
  }

  private static String sample(int format) throws IOException {
    try (InputStream in =
        Objects.requireNonNull(
            MirrorRecordTest.class.getResourceAsStream("/mirror-record-" + format + "/prod"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void theFrozenSampleOfFormat1IsReadAndWrittenInFormat2() throws IOException {
    assertThat(MirrorRecord.parse("prod", sample())).isEqualTo(RECORD);
    assertThat(RECORD.text()).isEqualTo(sample().replace("format=1", "format=2"));
  }

  @Test
  void theFrozenSampleOfFormat2IsReadAndWritten() throws IOException {
    FailoverOutcome outcome =
        new FailoverOutcome(
            new Count(
                1207,
                NameSample.of(
                    List.of("shop in prod.orders-0 (1,200)", "a=b in prod.orders-1 (7)"))),
            new Count(50, new NameSample(101, List.of("law in prod.audit-eu-0 (1)"))),
            new Count(23, NameSample.of(List.of("orders"))),
            new NamePatterns(List.of("audit-test", "audit-tmp*")),
            1798333100000L);
    MirrorRecord stored =
        RECORD
            .excluding(new NamePatterns(List.of("audit-test")))
            .with(
                new MirrorRecord.Failover(
                    MirrorRecord.Failover.Kind.GONE, 1798333200000L, true, outcome));

    assertThat(MirrorRecord.parse("prod", sample(2))).isEqualTo(stored);
    assertThat(stored.text()).isEqualTo(sample(2));
  }

  @Test
  void theNameOfAGroupAddsNoLineToTheRecord() {
    Count skipped = new Count(1, NameSample.of(List.of("a\nformat=9")));
    FailoverOutcome outcome =
        new FailoverOutcome(skipped, Count.NONE, null, NamePatterns.NONE, null);
    String text = RECORD.with(Objects.requireNonNull(RECORD.failover()).completed(outcome)).text();

    assertThat(MirrorRecord.parse("prod", text).text()).endsWith("failover.skipped.0=a format=9\n");
  }

  @Test
  void aNewerOrDamagedRecordIsNotRead() {
    assertThatThrownBy(() -> MirrorRecord.parse("prod", sample().replace("format=1", "format=3")))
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
