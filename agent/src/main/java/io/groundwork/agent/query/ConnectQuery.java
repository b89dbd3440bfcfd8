package io.groundwork.agent.query;

import io.groundwork.agent.query.ConnectorState.Target;
import java.util.Map;

/**
 * A question to a worker of Kafka Connect, or a change of its cluster. Any worker will do, because
 * it forwards changes to the leader. Changes are answered once they are stored; the connector
 * follows a moment later.
 */
public sealed interface ConnectQuery<A extends Answer> extends NodeQuery<A>, NodeQuery.Probed {

  /** Returns the worker that is asked. */
  RestEndpoint worker();

  /** Fails while the worker starts. */
  record Health(RestEndpoint worker, int timeoutMillis)
      implements ConnectQuery<ConnectAnswer.Started>, ReadOnly<ConnectAnswer.Started> {}

  record Plugins(RestEndpoint worker, int timeoutMillis)
      implements ConnectQuery<ConnectAnswer.Plugins>, ReadOnly<ConnectAnswer.Plugins> {}

  record Connectors(RestEndpoint worker, int timeoutMillis)
      implements ConnectQuery<ConnectAnswer.Connectors>, ReadOnly<ConnectAnswer.Connectors> {}

  /**
   * Lets a connector's class validate settings, without storing them. It may contact its database.
   *
   * @param settings with the connector's name and class
   */
  record Validate(RestEndpoint worker, Map<String, String> settings, int timeoutMillis)
      implements ConnectQuery<ConnectAnswer.Validation>, ReadOnly<ConnectAnswer.Validation> {}

  /** Fails permanently for an unknown connector. */
  record Offsets(RestEndpoint worker, String name, int timeoutMillis)
      implements ConnectQuery<ConnectAnswer.Offsets>, ReadOnly<ConnectAnswer.Offsets> {}

  /**
   * Waits until a connector and its tasks have reached a state. Fails permanently if one of them
   * has failed.
   *
   * @param needsTask whether a running connector must have a task
   * @param steadyMillis how long nothing must change, because a task may fail after its start
   * @param failureMillis how long a failure must last; a former one shows until the task runs again
   */
  record Await(
      RestEndpoint worker,
      String name,
      Target state,
      boolean needsTask,
      int steadyMillis,
      int failureMillis,
      int timeoutMillis)
      implements ConnectQuery<Answer.Text>, ReadOnly<Answer.Text> {

    /**
     * Returns the query for a connector that has just been changed.
     *
     * @param mayShowFormerFailure whether its former tasks may have failed, and the change does not
     *     reset their state
     */
    public static Await after(
        RestEndpoint worker,
        String name,
        Target state,
        boolean needsTask,
        boolean mayShowFormerFailure) {
      return new Await(
          worker, name, state, needsTask, 4000, mayShowFormerFailure ? 20_000 : 0, 120_000);
    }
  }

  /**
   * Proves that the worker reaches the leader, with a request that only the leader can refuse. The
   * worker logs the refusal as an error.
   */
  record ReachLeader(RestEndpoint worker, int timeoutMillis)
      implements ConnectQuery<Answer.Text>, Trial<Answer.Text> {}

  /**
   * Creates a connector, or replaces all its settings, which restarts it and its tasks.
   *
   * @param initial the state of a new connector; an existing one keeps its state
   */
  record Put(
      RestEndpoint worker,
      String name,
      Map<String, String> settings,
      Target initial,
      int timeoutMillis)
      implements ConnectQuery<Answer.Text> {}

  /** Resumes, pauses or stops a connector. */
  record SetState(RestEndpoint worker, String name, Target state, int timeoutMillis)
      implements ConnectQuery<Answer.Text> {}

  /** Restarts a connector, and those of its tasks that have failed. */
  record Restart(RestEndpoint worker, String name, int timeoutMillis)
      implements ConnectQuery<Answer.Text> {}

  /** Deletes the stored positions of a connector, which must be stopped. */
  record DeleteOffsets(RestEndpoint worker, String name, int timeoutMillis)
      implements ConnectQuery<Answer.Text> {}

  /** Deletes a connector, but not its offsets. Nothing changes if there is no such connector. */
  record Delete(RestEndpoint worker, String name, int timeoutMillis)
      implements ConnectQuery<Answer.Text> {}

  /** Sets log levels of this worker alone, like {@link KafkaQuery.SetLogLevels}. */
  record SetWorkerLevels(RestEndpoint worker, Map<String, String> levels, int timeoutMillis)
      implements ConnectQuery<Answer.Text> {}
}
