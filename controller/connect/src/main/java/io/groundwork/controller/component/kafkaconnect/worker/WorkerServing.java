package io.groundwork.controller.component.kafkaconnect.worker;

import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Gate.StartupProgress;
import io.groundwork.controller.component.Gate.Suspect;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.inventory.value.Version;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Passes when a worker has read its topics, has joined its group, and has the right version. */
record WorkerServing(Worker worker) implements Gate, Gate.StartupProgress {

  @Override
  public String name() {
    return "worker serving";
  }

  @Override
  public String component() {
    return Worker.NAME;
  }

  @Override
  public String host() {
    return worker.name();
  }

  @Override
  public Duration timeout() {
    return Duration.ofMinutes(3);
  }

  @Override
  public Suspect suspect() {
    return worker.suspect();
  }

  @Override
  public List<String> probeHosts() {
    return List.of(worker.name());
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    QueryResult<ConnectAnswer.Started> result = health(nodeQueries);
    if (!result.isAnswered()) {
      return new Verdict.NotYet(result.why());
    }
    ConnectAnswer.Started started = result.answer();
    String whyStuck = started.whyStuck();
    if (whyStuck != null) {
      return new Verdict.NotYet(whyStuck);
    }
    // A worker that --limit leaves out keeps its version. Its service has drift until it restarts.
    Version wanted = worker.release().version();
    return Stream.of(wanted, worker.startedVersion())
            .anyMatch(version -> version != null && version.toString().equals(started.version()))
        ? new Verdict.Pass("version " + started.version())
        : new Verdict.NotYet("version " + started.version() + " answers, not " + wanted);
  }

  @Override
  public StartupProgress startupProgress() {
    return this;
  }

  /** A worker reads all jars of its plug-ins, and all three topics. */
  @Override
  public Duration maxDuration() {
    return Duration.ofMinutes(30);
  }

  @Override
  public String describeProgress(String words) {
    return "";
  }

  /** The tasks of a stuck worker go on reading and writing, which is no progress. */
  @Override
  public boolean isComplete(NodeQueries nodeQueries) {
    return health(nodeQueries).isAnswered();
  }

  private QueryResult<ConnectAnswer.Started> health(NodeQueries nodeQueries) {
    return worker.ask(nodeQueries, at -> new ConnectQuery.Health(at, Worker.REST_MILLIS));
  }
}
