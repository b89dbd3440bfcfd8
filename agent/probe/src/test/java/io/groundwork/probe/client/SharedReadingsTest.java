package io.groundwork.probe.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SharedReadingsTest {
  private final SharedReadings<String, Integer> readings = new SharedReadings<>();
  private final AtomicInteger begun = new AtomicInteger();
  private final CountDownLatch answer = new CountDownLatch(1);
  private volatile int failing;

  /** Returns when the query waits, for the cluster or for another query. */
  private FutureTask<Integer> ask(int millis) {
    FutureTask<Integer> task =
        new FutureTask<>(() -> readings.read("all", new QueryDeadline(millis), this::read));
    Thread thread = new Thread(task);
    thread.start();
    while (thread.getState() != Thread.State.TIMED_WAITING && !task.isDone()) {
      Thread.onSpinWait();
    }
    return task;
  }

  private int read() throws UnansweredException, InterruptedException {
    int number = begun.incrementAndGet();
    if (!answer.await(1, TimeUnit.MINUTES) || number == failing) {
      throw new UnansweredException("no answer", false);
    }
    return number;
  }

  @Test
  void queriesThatArriveDuringAReadingShareTheNextOne() throws Exception {
    List<FutureTask<Integer>> asked = List.of(ask(60_000), ask(60_000), ask(60_000));
    answer.countDown();

    assertThat(List.of(asked.get(0).get(), asked.get(1).get(), asked.get(2).get()))
        .containsExactly(1, 2, 2);
    assertThat(ask(60_000).get()).isEqualTo(3);
  }

  @Test
  void aFailureEndsAllQueriesThatWaitButNoLaterOne() {
    failing = 1;
    List<FutureTask<Integer>> asked = List.of(ask(60_000), ask(60_000), ask(60_000));
    answer.countDown();

    assertThat(asked.stream().map(SharedReadingsTest::outcome)).containsOnly("no answer");
    assertThat(outcome(ask(60_000))).isEqualTo("2");
  }

  @Test
  void aWaitingQueryKeepsItsOwnDeadline() {
    FutureTask<Integer> first = ask(60_000);

    assertThat(outcome(ask(1))).contains("longer than 1 ms");
    answer.countDown();
    assertThat(outcome(first)).isEqualTo("1");
  }

  private static String outcome(FutureTask<Integer> task) {
    try {
      return task.get().toString();
    } catch (ExecutionException | InterruptedException e) {
      return ClientErrors.describe(e);
    }
  }
}
