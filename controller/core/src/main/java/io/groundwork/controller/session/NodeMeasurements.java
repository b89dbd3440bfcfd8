package io.groundwork.controller.session;

import io.groundwork.agent.condition.Condition.PortEndpoint;
import io.groundwork.agent.condition.EndpointResult;
import io.groundwork.agent.wire.Reply;
import io.groundwork.agent.wire.Request;
import java.util.Base64;
import java.util.List;
import java.util.Random;

/** Measures the clock, the upload speed and the ports of a host. */
final class NodeMeasurements {
  private static final long REPLY_MILLIS = 15_000;
  private static final int CLOCK_READINGS = 3;

  /** The size of a test message in bytes. A frame can hold at most 1 MiB. */
  private static final int BALLAST = 900_000;

  private static final int BALLAST_ROUNDS = 3;

  private final AgentRequests agentRequests;

  NodeMeasurements(AgentRequests agentRequests) {
    this.agentRequests = agentRequests;
  }

  /**
   * Returns how far the node's clock is ahead, in milliseconds. Of several readings, the one with
   * the shortest round trip is used.
   */
  long clockAhead() {
    long shortest = Long.MAX_VALUE;
    long ahead = 0;
    for (int i = 0; i < CLOCK_READINGS; i++) {
      long began = System.nanoTime();
      long told =
          agentRequests
              .send(
                  new Request.ReadClock(), Reply.ClockTime.class, REPLY_MILLIS, "reading the clock")
              .millis();
      long nanos = System.nanoTime() - began;
      if (nanos < shortest) {
        shortest = nanos;
        ahead = told - (System.currentTimeMillis() - nanos / 2_000_000);
      }
    }
    return ahead;
  }

  /**
   * Measures the upload speed. The first round only enlarges the SSH windows and is not counted.
   */
  long bytesPerSecond() {
    byte[] bytes = new byte[BALLAST / 4 * 3];
    // Random data, because SSH might compress other data, which archives do not allow.
    new Random(1).nextBytes(bytes);
    String text = Base64.getEncoder().encodeToString(bytes);
    agentRequests.send(
        new Request.MeasureSpeed(text),
        Reply.Done.class,
        REPLY_MILLIS,
        "measuring the connection speed");
    long began = System.nanoTime();
    for (int i = 0; i < BALLAST_ROUNDS; i++) {
      agentRequests.send(
          new Request.MeasureSpeed(text),
          Reply.Done.class,
          REPLY_MILLIS,
          "measuring the connection speed");
    }
    double seconds = Math.max(1, System.nanoTime() - began) / 1e9;
    return (long) (BALLAST_ROUNDS * (double) BALLAST / seconds);
  }

  List<EndpointResult> open(List<PortEndpoint> endpoints, int millis) {
    return tried(
        endpoints,
        new Request.OpenListeners(endpoints, millis),
        REPLY_MILLIS,
        "opening test ports");
  }

  private List<EndpointResult> tried(
      List<PortEndpoint> endpoints, Request request, long millis, String what) {
    List<EndpointResult> results =
        agentRequests.send(request, Reply.EndpointResults.class, millis, what).all();
    if (results.size() != endpoints.size()) {
      throw agentRequests.damaged(results.size() + " results for " + endpoints.size() + " tests");
    }
    return results;
  }

  void shut() {
    agentRequests.send(
        new Request.CloseListeners(), Reply.Done.class, REPLY_MILLIS, "closing test ports");
  }

  List<EndpointResult> knock(List<PortEndpoint> endpoints, int timeoutMillis) {
    Request request = new Request.TestConnections(endpoints, timeoutMillis);
    long rounds = 1L + endpoints.size() / 64;
    long limit = rounds * timeoutMillis + REPLY_MILLIS;
    return tried(endpoints, request, limit, "testing connections");
  }
}
