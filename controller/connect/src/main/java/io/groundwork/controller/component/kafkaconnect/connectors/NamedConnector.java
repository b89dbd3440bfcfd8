package io.groundwork.controller.component.kafkaconnect.connectors;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.ConnectorState.Target;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafkaconnect.cluster.ConnectStep;
import java.io.IOException;

/** The steps that a command takes with one connector of a running cluster. */
public record NamedConnector(ClusterConnectors cluster, String name) {
  private static final int REST_MILLIS = 60_000;

  /** Returns the step that restarts it and its failed tasks. */
  public Step restart() {
    return request(
        "connector restarted", new ConnectQuery.Restart(cluster.port(), name, REST_MILLIS));
  }

  /**
   * Returns the step that waits for the result of a restart.
   *
   * @param ifFailed the state to expect if the connector itself has failed, which hides its own
   */
  public Step awaitRestart(ConnectorState before, Target ifFailed) {
    State own = before.connector().state();
    Target target =
        switch (own) {
          case RUNNING, PAUSED, STOPPED -> Target.valueOf(own.name());
          case FAILED, UNASSIGNED, RESTARTING -> ifFailed;
        };
    return request(
        "connector " + target.state().word(),
        ConnectQuery.Await.after(cluster.port(), name, target, !before.tasks().isEmpty(), false));
  }

  /** Returns the step that resumes, pauses or stops it. */
  public Step setState(Target target) {
    return request(
        "connector set to " + target.state().word(),
        new ConnectQuery.SetState(cluster.port(), name, target, REST_MILLIS));
  }

  /** Returns the step that waits for the result of {@link #setState}. */
  public Step await(Target target, boolean needsTask) {
    return request(
        "connector " + target.state().word(),
        ConnectQuery.Await.after(
            cluster.port(), name, target, needsTask, target == Target.STOPPED));
  }

  /** Reads its stored offsets. */
  public ConnectAnswer.Offsets offsets(NodeQueries nodeQueries) throws IOException {
    return nodeQueries.ask(cluster.host(), offsetsQuery()).orThrow(IOException::new);
  }

  /**
   * Returns the step that deletes its offsets while it is stopped. It reads them again, because a
   * task that is slow to stop may store one afterwards.
   */
  public Step deleteOffsets() {
    return new ConnectStep(
        "offsets deleted",
        changes -> {
          QueryResult<Answer.Text> deleted =
              changes.change(
                  cluster.host(),
                  new ConnectQuery.DeleteOffsets(cluster.port(), name, REST_MILLIS));
          return Verdict.of(
              deleted.flatMap(proof -> changes.ask(cluster.host(), offsetsQuery())),
              left ->
                  left.all().isEmpty()
                      ? new Verdict.Pass(name + " has no offsets")
                      : new Verdict.NotYet(name + " still has offsets"));
        });
  }

  private ConnectQuery.Offsets offsetsQuery() {
    return new ConnectQuery.Offsets(cluster.port(), name, REST_MILLIS);
  }

  /** Returns the step that deletes it, and passes when the worker no longer lists it. */
  public Step delete() {
    return new ConnectStep(
        "connector deleted",
        changes -> {
          QueryResult<Answer.Text> deleted =
              changes.change(
                  cluster.host(), new ConnectQuery.Delete(cluster.port(), name, REST_MILLIS));
          ConnectQuery.Connectors list = new ConnectQuery.Connectors(cluster.port(), REST_MILLIS);
          return Verdict.of(
              deleted.flatMap(proof -> changes.ask(cluster.host(), list)),
              all ->
                  all.byName().containsKey(name)
                      ? new Verdict.NotYet(name + " is still listed")
                      : new Verdict.Pass("the cluster has no connector " + name));
        });
  }

  private Step request(String result, NodeQuery<Answer.Text> query) {
    return new ConnectStep(result, cluster.host(), query);
  }
}
