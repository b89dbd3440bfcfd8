package io.groundwork.controller.engine.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeQueries;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SharedQueriesTest {
  private static final NodeQuery.ReadOnly QUERY = new NodeQuery.Srvr("10.0.0.1", 2181, false, 1000);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final BlockingQueue<CountDownLatch> latches = new LinkedBlockingQueue<>();

  /** Blocks each query until the test releases it. The answer contains the query's number. */
  private final SharedQueries sharedQueries =
      new SharedQueries(
          new NodeQueries() {
            private int count;

            @Override
            public Answer send(String host, NodeQuery.ReadOnly<?> query) {
              int number = ++count;
              CountDownLatch latch = new CountDownLatch(1);
              latches.add(latch);
              try {
                latch.await();
              } catch (InterruptedException e) {
                return new Answer.Failure("interrupted", false);
              }
              return new Answer.Text("answer " + number);
            }
          });

  @AfterEach
  void end() {
    threads.shutdownNow();
  }

  @Test
  void callersDuringAQueryShareTheNextOne() throws Exception {
    Future<Answer> first = threads.submit(() -> sharedQueries.send("node1", QUERY));
    CountDownLatch firstLatch = latches.take();
    CountDownLatch started = new CountDownLatch(3);
    List<Future<Answer>> later = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      later.add(
          threads.submit(() -> {
            started.countDown();
            return sharedQueries.send("node1", QUERY);
          }));
    }
    started.await();
    firstLatch.countDown();
    assertThat(first.get()).isEqualTo(new Answer.Text("answer 1"));
    // None of the later queries may receive the answer that was already pending when they were
    // sent.
    while (!later.stream().allMatch(Future::isDone)) {
      CountDownLatch latch = latches.poll(20, TimeUnit.MILLISECONDS);
      if (latch != null) {
        latch.countDown();
      }
    }
    for (Future<Answer> one : later) {
      assertThat(one.get()).isNotEqualTo(new Answer.Text("answer 1"));
    }
  }

  @Test
  void aCompletedQueryIsSentAgain() throws Exception {
    for (int i = 1; i <= 3; i++) {
      Future<Answer> answer = threads.submit(() -> sharedQueries.send("node1", QUERY));
      latches.take().countDown();
      assertThat(answer.get()).isEqualTo(new Answer.Text("answer " + i));
    }
  }

  @Test
  void queriesToOtherHostsDoNotWait() throws Exception {
    Future<Answer> one = threads.submit(() -> sharedQueries.send("node1", QUERY));
    CountDownLatch first = latches.take();
    Future<Answer> other = threads.submit(() -> sharedQueries.send("node2", QUERY));
    latches.take().countDown();
    assertThat(other.get()).isEqualTo(new Answer.Text("answer 2"));
    first.countDown();
    assertThat(one.get()).isEqualTo(new Answer.Text("answer 1"));
  }

  @Test
  void anExceptionOfTheQueryReachesItsCaller() {
    SharedQueries broken =
        new SharedQueries((host, query) -> {
          throw new IllegalStateException("gone");
        });
    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> broken.ask("node1", QUERY)).hasMessage("gone");
    }
  }
}
