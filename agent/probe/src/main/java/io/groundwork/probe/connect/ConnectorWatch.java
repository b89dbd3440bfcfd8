package io.groundwork.probe.connect;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.util.Objects;

/** Waits for the result of a change. Until a connector follows, it shows its former state. */
public final class ConnectorWatch {
  private static final int PAUSE_MILLIS = 200;

  private ConnectorWatch() {}

  public static Answer await(ConnectQuery.Await query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    ConnectReader reader = new ConnectReader(query.worker(), deadline);
    ConnectorState last = null;
    long since = System.nanoTime();
    while (true) {
      ConnectorState now = reader.connectors().byName().get(query.name());
      if (!Objects.equals(now, last)) {
        last = now;
        since = System.nanoTime();
      }
      long millis = (System.nanoTime() - since) / 1_000_000;
      String text = now == null ? "the cluster does not list it" : now.describe();
      if (now != null && millis >= query.steadyMillis()) {
        if (now.hasReached(query.state(), query.needsTask())) {
          return new Answer.Text(text);
        }
        if (now.hasFailure() && millis >= query.failureMillis()) {
          return new Answer.Failure(text, true);
        }
      }
      if (deadline.remainingMillis() <= 5 * PAUSE_MILLIS) {
        return new Answer.Failure("after " + deadline.totalMillis() / 1000 + " s: " + text, false);
      }
      Thread.sleep(PAUSE_MILLIS);
    }
  }
}
