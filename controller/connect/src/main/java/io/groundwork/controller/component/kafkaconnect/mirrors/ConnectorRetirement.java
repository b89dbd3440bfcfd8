package io.groundwork.controller.component.kafkaconnect.mirrors;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.connectors.ClusterConnectors;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Stops a connector of a mirror for good. First it gets the mark with which install leaves it
 * alone, and MirrorMaker's own switch, so that it copies nothing even if an operator resumes it.
 */
record ConnectorRetirement(Workers workers, String connector) implements Step {
  private static final int REST_MILLIS = 120_000;
  private static final int FOLLOW_MILLIS = 20_000;

  /** Returns the steps for both connectors. */
  static List<Step> of(Workers workers, MirrorSelection selection) {
    return List.of(
        new ConnectorRetirement(workers, selection.messagesConnector()),
        new ConnectorRetirement(workers, selection.groupsConnector()));
  }

  @Override
  public String name() {
    return connector + " stopped for good";
  }

  @Override
  public String component() {
    return Worker.NAME;
  }

  @Override
  public Duration timeout() {
    return Duration.ofMinutes(3);
  }

  @Override
  public List<Gate.Suspect> suspects() {
    return workers.suspects();
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    ClusterConnectors cluster;
    try {
      cluster = ClusterConnectors.read(workers, nodeChanges);
    } catch (IOException e) {
      return new Verdict.NotYet(String.valueOf(e.getMessage()));
    }
    ConnectorState state = cluster.byName().get(connector);
    if (state == null) {
      return new Verdict.Pass("there is none");
    }
    NodeQuery<Answer.Text> change;
    if (!state.isRetired()) {
      Map<String, String> settings = new TreeMap<>(state.settings());
      settings.put(ConnectorState.RETIRED, "true");
      settings.put("enabled", "false");
      change =
          new ConnectQuery.Put(
              cluster.port(), connector, settings, ConnectorState.Target.RUNNING, REST_MILLIS);
    } else if (state.connector().state() != ConnectorState.State.STOPPED) {
      change =
          new ConnectQuery.SetState(
              cluster.port(), connector, ConnectorState.Target.STOPPED, REST_MILLIS);
    } else {
      return state.tasks().isEmpty()
          ? new Verdict.Pass(state.describe())
          : new Verdict.NotYet("its tasks are stopping");
    }
    QueryResult<Answer.Text> result = nodeChanges.change(cluster.host(), change);
    if (result.isAnswered() && change instanceof ConnectQuery.SetState) {
      // Each further request would make the workers rebalance again. The next attempt reads the
      // result.
      var _ =
          nodeChanges.ask(
              cluster.host(),
              new ConnectQuery.Await(
                  cluster.port(),
                  connector,
                  ConnectorState.Target.STOPPED,
                  false,
                  0,
                  FOLLOW_MILLIS,
                  FOLLOW_MILLIS));
    }
    return result.isAnswered()
        ? new Verdict.NotYet("it is " + state.describe())
        : Verdict.closed(result);
  }
}
