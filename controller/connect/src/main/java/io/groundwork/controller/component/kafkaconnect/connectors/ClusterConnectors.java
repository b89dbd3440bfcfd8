package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.RestEndpoint;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * The connectors of a running cluster, and the worker that has reported them.
 *
 * @param host of that worker
 * @param port at which it answers now
 */
public record ClusterConnectors(
    String host, RestEndpoint port, Map<String, ConnectorState> byName) {

  /**
   * Asks one worker after the other.
   *
   * @throws IOException with their reasons if none answers
   */
  public static ClusterConnectors read(Workers workers, NodeQueries nodeQueries)
      throws IOException {
    StringJoiner reasons = new StringJoiner("; ").setEmptyValue("no worker can be reached");
    List<Worker> runningFirst =
        workers.reachable().stream()
            .sorted(Comparator.comparing(each -> !each.isRunning()))
            .toList();
    for (Worker worker : runningFirst) {
      for (RestEndpoint port : worker.endpoints()) {
        QueryResult<ConnectAnswer.Connectors> result =
            nodeQueries.ask(worker.name(), new ConnectQuery.Connectors(port, Worker.REST_MILLIS));
        if (result.isAnswered()) {
          return new ClusterConnectors(worker.name(), port, result.answer().byName());
        }
        reasons.add(result.why());
      }
    }
    throw new IOException(reasons.toString());
  }

  /** Returns nothing if no worker answers: install may repair that, and its gates report it. */
  static Optional<ClusterConnectors> ifAnswering(Workers workers, NodeQueries nodeQueries) {
    try {
      return workers.running().isEmpty()
          ? Optional.empty()
          : Optional.of(read(workers, nodeQueries));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
