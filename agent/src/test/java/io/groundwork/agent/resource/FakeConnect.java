package io.groundwork.agent.resource;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Instance;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.RestEndpoint;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Simulates a worker. Like a real one, it shows the former state of a changed connector until the
 * change is awaited, and keeps a connector running whose task has failed.
 */
final class FakeConnect {
  static final RestEndpoint PORT = new RestEndpoint("10.77.0.11", 8083, null);

  final Map<String, ConnectorState> connectors = new TreeMap<>();
  final List<String> changes = new ArrayList<>();
  ConnectAnswer.Validation verdict = new ConnectAnswer.Validation(List.of(), List.of());
  boolean tasksFail;

  private final Map<String, State> targets = new TreeMap<>();

  void put(String name, Map<String, String> settings, State state) {
    Instance own = new Instance(state, PORT.address(), null);
    Instance task = tasksFail ? new Instance(State.FAILED, PORT.address(), "Refusal: no") : own;
    targets.put(name, state);
    connectors.put(
        name,
        new ConnectorState(
            "source", settings, own, state == State.STOPPED ? List.of() : List.of(task)));
  }

  Answer answer(ConnectQuery<?> query) {
    if (!query.worker().equals(PORT)) {
      return new Answer.Failure(query.worker().address() + ": connection refused", false);
    } else if (query instanceof ConnectQuery.Connectors) {
      return new ConnectAnswer.Connectors(Map.copyOf(connectors));
    } else if (query instanceof ConnectQuery.Validate) {
      return verdict;
    } else if (query instanceof ConnectQuery.Await await) {
      put(await.name(), connectors.get(await.name()).settings(), targets.get(await.name()));
      String text = connectors.get(await.name()).describe();
      return tasksFail ? new Answer.Failure(text, true) : new Answer.Text(text);
    } else if (query instanceof ConnectQuery.Put put) {
      ConnectorState former =
          connectors.getOrDefault(
              put.name(), new ConnectorState("source", Map.of(), Instance.NEW, List.of()));
      targets.putIfAbsent(put.name(), put.initial().state());
      connectors.put(
          put.name(),
          new ConnectorState("source", put.settings(), former.connector(), former.tasks()));
    } else if (query instanceof ConnectQuery.SetState set) {
      targets.put(set.name(), set.state().state());
    }
    changes.add(query.getClass().getSimpleName());
    return new Answer.Text("done");
  }
}
