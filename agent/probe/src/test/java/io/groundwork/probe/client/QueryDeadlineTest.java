package io.groundwork.probe.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.RepeatedTest;

class QueryDeadlineTest {

  /** Otherwise a client that does not answer would be asked again and again. */
  @RepeatedTest(20)
  void theDeadlineHasExpiredAfterTheRemainingTime() {
    QueryDeadline deadline = new QueryDeadline(3);
    assertThatThrownBy(() ->
            new CompletableFuture<String>().get(deadline.remainingMillis(), TimeUnit.MILLISECONDS))
        .isInstanceOf(TimeoutException.class);
    assertThat(deadline.isExpired()).isTrue();
  }
}
