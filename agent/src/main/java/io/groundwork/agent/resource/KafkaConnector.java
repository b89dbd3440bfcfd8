package io.groundwork.agent.resource;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.UnitState;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.ConnectorState.Target;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.query.RestEndpoint;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.secret.PluginSecrets;
import io.groundwork.agent.secret.SecretWords;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A connector of Kafka Connect, with all its settings and its state. A change is complete when the
 * connector and its tasks have followed it. A failure is no drift, so it restarts nothing.
 *
 * @param unit the unit of the worker on this node; while it does not run, nothing can be asked
 * @param ports where that worker answers: first with its wanted files, then as it was started
 * @param settings with references to files in place of secrets
 * @param needsTask whether a running connector must have a task
 */
public record KafkaConnector(
    String unit,
    List<RestEndpoint> ports,
    String name,
    Map<String, String> settings,
    Target state,
    boolean needsTask)
    implements KafkaResource {
  /** The aspect of the drift that is no setting. */
  public static final String STATE = "connector state";

  /** The setting that counts the changes of the connector's file of secrets. */
  public static final String GENERATION = "groundwork.generation";

  private static final String NOT_SET = "(not set)";
  private static final int READ_MILLIS = 15_000;
  private static final int CHANGE_MILLIS = 120_000;

  /**
   * What a worker has answered.
   *
   * @param connector null if the cluster has none of this name
   */
  private record Seen(RestEndpoint port, @Nullable ConnectorState connector) {}

  @Override
  public String id() {
    return "connector " + name;
  }

  /** Connect names the cause. This worker's log would show the errors of other connectors. */
  @Override
  public DiagnosisRequest diagnosis() {
    return DiagnosisRequest.ofPaths(List.of(), List.of());
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    UnitState worker = node.unit(unit);
    if (worker.mainPid() == 0) {
      return worker.load().equals("loaded")
          ? Drift.of(KafkaResource.ofStopped(worker, "worker", STATE, state.state().word()))
          : missing();
    }
    ConnectorState present;
    try {
      present = read(node).connector();
    } catch (IOException e) {
      return Drift.of(
          Difference.unanswered(STATE, String.valueOf(e.getMessage()), state.state().word()));
    }
    if (present == null) {
      return missing();
    }
    if (present.isRetired()) {
      return Drift.NONE;
    }
    Drift.Collector drift = new Drift.Collector();
    if (needsState(present)) {
      drift.add(new Difference(STATE, present.connector().state().word(), state.state().word()));
    }
    TreeSet<String> keys = new TreeSet<>(settings.keySet());

    keys.addAll(present.settings().keySet());
    for (String key : keys) {
      String seen = present.settings().get(key);
      String value = settings.get(key);
      if (seen == null || !seen.equals(value)) {
        drift.add(
            new Difference(
                key.equals(GENERATION) ? "generation of its secrets" : key,
                shownFormer(key, seen, value),
                shown(value)));
      }
    }
    return drift.drift();
  }

  private Drift missing() {
    Drift.Collector drift = new Drift.Collector().compare(STATE, "missing", state.state().word());
    new TreeMap<>(settings).forEach((key, value) -> drift.compare(key, "", shown(value)));
    return drift.drift();
  }

  private static String shown(@Nullable String value) {
    return value == null ? NOT_SET : value.isEmpty() ? "(empty)" : value;
  }

  /** A connector that others have created may have its passwords in its settings. */
  private static String shownFormer(String key, @Nullable String seen, @Nullable String wanted) {
    boolean isSecret =
        seen != null
            && !PluginSecrets.isHarmless(seen)
            && (!PluginSecrets.in(key, seen).isEmpty()
                || (wanted != null && wanted.startsWith("${")));
    return isSecret ? SecretWords.MASK : shown(seen);
  }

  /** Connect does not say what a connector is told to do while it has failed or is moving. */
  private boolean needsState(ConnectorState present) {
    State seen = present.connector().state();
    return state == Target.RUNNING
        ? seen == State.PAUSED || seen == State.STOPPED
        : seen != state.state();
  }

  private Seen read(NodeView node) throws IOException {
    List<String> reasons = new ArrayList<>();
    for (RestEndpoint port : ports) {
      QueryResult<ConnectAnswer.Connectors> result =
          node.ask(new ConnectQuery.Connectors(port, READ_MILLIS));
      if (result.isAnswered()) {
        return new Seen(port, result.answer().byName().get(name));
      }
      reasons.add(result.why());
    }
    throw new IOException(String.join("; ", reasons));
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    try {
      change(node);
    } catch (IOException e) {
      throw new IOException(
          e.getMessage()
              + " · The run stops here: only the next install creates or changes the connectors that follow this one",
          e);
    }
  }

  /** Stops a connector before it gets new settings, and resumes it only afterwards. */
  private void change(Node node) throws IOException {
    Seen seen = read(node);
    RestEndpoint port = seen.port();
    ConnectorState present = seen.connector();
    if (present != null && present.isRetired()) {
      return;
    }
    boolean changesSettings = present == null || !present.settings().equals(settings);
    List<ConnectQuery<Answer.Text>> changes = new ArrayList<>();
    if (changesSettings) {
      validate(node, port);
      changes.add(new ConnectQuery.Put(port, name, settings, state, CHANGE_MILLIS));
    }
    if (present != null && present.connector().state() != state.state()) {
      changes.add(
          state == Target.RUNNING ? changes.size() : 0,
          new ConnectQuery.SetState(port, name, state, CHANGE_MILLIS));
      if (!changesSettings && state == Target.PAUSED && present.hasFailure()) {
        // What has failed is paused only by its next start.
        changes.add(new ConnectQuery.Restart(port, name, CHANGE_MILLIS));
      }
    }
    for (ConnectQuery<Answer.Text> change : changes) {
      String unused = node.change(change);
    }
    awaitResult(node, port, present != null);
  }

  private void validate(NodeView node, RestEndpoint port) throws IOException {
    ConnectAnswer.Validation verdict =
        node.ask(new ConnectQuery.Validate(port, settings, CHANGE_MILLIS))
            .orThrow(why -> new IOException("its settings cannot be validated: " + why));
    List<String> objections = verdict.objections(settings);
    if (!objections.isEmpty()) {
      throw new IOException(String.join("; ", objections));
    }
  }

  private void awaitResult(NodeView node, RestEndpoint port, boolean existed) throws IOException {
    QueryResult<Answer.Text> result =
        node.ask(ConnectQuery.Await.after(port, name, state, needsTask, existed));
    if (!result.isAnswered()) {
      throw new IOException(
          "the change is stored, but the connector has not followed: "
              + result.why()
              + " · With unchanged settings, only 'groundwork restart --connector "
              + name
              + "' tries again");
    }
  }
}
