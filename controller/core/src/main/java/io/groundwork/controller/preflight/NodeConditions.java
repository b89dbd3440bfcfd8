package io.groundwork.controller.preflight;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.EndpointResult;
import io.groundwork.controller.report.Event.Finding;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The data that preflight gathered from all hosts.
 *
 * @param byHost conditions by host
 * @param clockOffsetMillis milliseconds by which each host's clock is ahead of the controller's
 * @param attempts the test connections
 * @param portFindings the frozen members, and the hosts at which large packets do not arrive
 */
public record NodeConditions(
    Map<String, Condition> byHost,
    Map<String, Long> clockOffsetMillis,
    List<ConnectionAttempt> attempts,
    List<Finding> portFindings) {

  public NodeConditions {
    // Keeps the order of the hosts, unlike Map.copyOf.
    byHost = Collections.unmodifiableMap(new LinkedHashMap<>(byHost));
    clockOffsetMillis = Collections.unmodifiableMap(new LinkedHashMap<>(clockOffsetMillis));
    attempts = List.copyOf(attempts);
  }

  /**
   * The result of a test connection.
   *
   * @param listener whether a test listener could be opened on the port
   */
  public record ConnectionAttempt(
      RequiredConnection connection, EndpointResult result, EndpointResult listener) {}
}
