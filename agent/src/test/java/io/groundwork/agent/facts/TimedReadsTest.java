package io.groundwork.agent.facts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class TimedReadsTest {
  private final CompletableFuture<String> server = new CompletableFuture<>();

  @AfterEach
  void endTheHangingReads() {
    server.complete("late");
  }

  @Test
  void aHangingReadHoldsNoLaterOneBack() throws IOException {
    Map<String, Callable<String>> reads = new LinkedHashMap<>();
    reads.put("first share", server::get);
    reads.put("disk", () -> "read");

    assertThat(new TimedReads<>(reads, Duration.ofHours(1)).result("disk")).contains("read");
  }

  @Test
  void aReadThatStillHangsIsNotRepeated() throws IOException {
    assertThat(
            new TimedReads<String>(Map.of("second share", server::get), Duration.ZERO)
                .result("second share"))
        .isEmpty();
    assertThat(
            new TimedReads<String>(Map.of("second share", () -> "again"), Duration.ofHours(1))
                .result("second share"))
        .isEmpty();
  }
}
