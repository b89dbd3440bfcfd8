package io.groundwork.controller.command.status;

import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.report.FailureException;
import io.groundwork.controller.session.Connector;
import io.groundwork.controller.session.Session;
import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.session.SessionException.NoAnswerException;
import io.groundwork.inventory.Host;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a session with one host open, and opens it again after a loss, in a thread of its own. So a
 * host that is away delays no other.
 *
 * <p>A machine without power or network closes no connection, and the session gives up on it only
 * after half a minute. So the host is asked for its time again and again, and counts as away while
 * an answer is late.
 */
final class KeptConnection {
  /** A host that answers, but gives no session, is tried ever more rarely, down to this. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(30);

  private static final String CHECK_HOST = "Check that the host is running and reachable.";

  private final Host host;
  private final Connector connector;
  private final HostExecutor executor;
  private final Duration refresh;
  private final Duration silence;
  private final Runnable onSilence;
  private final CountDownLatch closed = new CountDownLatch(1);

  /** The session, or why there is none. Not done until the first attempt has ended. */
  private volatile CompletableFuture<Session> current = new CompletableFuture<>();

  private volatile @Nullable Session open;

  /**
   * @param onSilence runs when the host has stopped answering, to end waits for it
   */
  KeptConnection(
      Host host,
      Connector connector,
      HostExecutor executor,
      Duration refresh,
      Duration silence,
      Runnable onSilence) {
    this.host = host;
    this.connector = connector;
    this.executor = executor;
    this.refresh = refresh;
    this.silence = silence;
    this.onSilence = onSilence;
  }

  void start() {
    executor.threads().execute(this::keep);
  }

  /**
   * Returns the session. Waits only for the first attempt.
   *
   * @throws SessionException while the host is away
   */
  Session session() {
    return HostExecutor.join(current);
  }

  /** Ends the agent, and connects no more. */
  void close() {
    closed.countDown();
    Session session = open;
    if (session != null) {
      session.close();
    }
  }

  private void keep() {
    Duration pause = refresh;
    do {
      try (Session session = executor.runWithHostLimit(() -> connector.open(host))) {
        open = session;
        pause = Duration.ZERO;
        watch(session);
      } catch (FailureException e) {
        publish(CompletableFuture.failedFuture(asLoss(e)));
        pause = pauseAfter(e, pause);
      } catch (RuntimeException | Error e) {
        publish(CompletableFuture.failedFuture(e)); // The next look reports the internal error.
        return;
      } finally {
        open = null;
      }
    } while (!isClosedWithin(pause));
  }

  private SessionException asLoss(FailureException e) {
    if (open != null) {
      // Its own advice is to run the command again, but this connects again by itself.
      return new SessionException(host.name(), e).withNextStep(CHECK_HOST);
    }
    return e instanceof SessionException loss ? loss : new SessionException(host.name(), e);
  }

  private Duration pauseAfter(FailureException failure, Duration before) {
    if (failure instanceof NoAnswerException || before.isZero()) {
      return refresh;
    }
    Duration twice = before.multipliedBy(2);
    return twice.compareTo(LONGEST_PAUSE) < 0 ? twice : LONGEST_PAUSE;
  }

  private void watch(Session session) {
    int millis = (int) silence.toMillis();
    do {
      publish(CompletableFuture.completedFuture(session));
      CompletableFuture<?> time = executor.start(() -> session.ask(new NodeQuery.Clock(millis)));
      CompletableFuture<Boolean> isInTime =
          time.thenApply(answer -> true).completeOnTimeout(false, millis, TimeUnit.MILLISECONDS);
      if (!HostExecutor.join(isInTime)) {
        publish(CompletableFuture.failedFuture(silence()));
        onSilence.run();
        var _ = HostExecutor.join(time);
      }
    } while (!isClosedWithin(refresh.dividedBy(2)));
  }

  private SessionException silence() {
    return new NoAnswerException(
        host.name(),
        "does not answer",
        "its open connection has been silent for " + silence.toSeconds() + " s",
        CHECK_HOST);
  }

  /** Also gives the result to those that wait for the first attempt. */
  private void publish(CompletableFuture<Session> result) {
    CompletableFuture<Session> before = current;
    current = result;
    var _ =
        result.handle((session, failure) ->
            failure == null ? before.complete(session) : before.completeExceptionally(failure));
  }

  private boolean isClosedWithin(Duration time) {
    try {
      return closed.await(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
