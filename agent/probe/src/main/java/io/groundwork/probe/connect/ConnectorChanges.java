package io.groundwork.probe.connect;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectorState.Target;
import io.groundwork.agent.query.RestEndpoint;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.connect.RestClient.Response;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Creates, changes, restarts and deletes connectors. */
public final class ConnectorChanges {
  private final RestClient client;

  public ConnectorChanges(RestEndpoint worker, QueryDeadline deadline) throws UnansweredException {
    this.client = new RestClient(worker, deadline);
  }

  /** A worker that is starting answers with 404, too, but does not name the connector. */
  static boolean isUnknown(Response response, String name) {
    return response.isNotFound()
        && response.body().get("message").textOr("").matches("(?is).*connector.*")
        && response.body().get("message").textOr("").contains(name);
  }

  /** Uses POST for a connector that is not to run, because PUT would start a new one. */
  public Answer.Text put(String name, Map<String, String> settings, Target initial)
      throws UnansweredException, InterruptedException {
    if (initial != Target.RUNNING) {
      Response created =
          client.send(
              "POST",
              "/connectors",
              Map.of("name", name, "config", settings, "initial_state", initial.name()));
      if (!created.isDuplicate()) {
        return done(created, name + " is stored");
      }
    }
    return done(send("PUT", name, "/config", settings), name + " is stored");
  }

  public Answer.Text setState(String name, Target state)
      throws UnansweredException, InterruptedException {
    String action =
        switch (state) {
          case RUNNING -> "/resume";
          case PAUSED -> "/pause";
          case STOPPED -> "/stop";
        };
    return done(send("PUT", name, action, null), name + " is to be " + state.state().word());
  }

  /** Needs two requests: with onlyFailed, Connect leaves a running connector alone. */
  public Answer.Text restart(String name) throws UnansweredException, InterruptedException {
    Response own = send("POST", name, "/restart", null);
    // A start that fails is a result, whose cause only the connector's state has.
    if (!own.message().startsWith("Failed to start connector")) {
      JsonValue unused = client.require(own);
    }
    return done(
        send("POST", name, "/restart?includeTasks=true&onlyFailed=true", null), name + " restarts");
  }

  public Answer.Text delete(String name) throws UnansweredException, InterruptedException {
    Response response = send("DELETE", name, "", null);
    return isUnknown(response, name)
        ? new Answer.Text(name + " does not exist")
        : done(response, name + " is deleted");
  }

  public Answer.Text deleteOffsets(String name) throws UnansweredException, InterruptedException {
    return done(send("DELETE", name, "/offsets", null), name + " has no offsets");
  }

  /** A request overwrites the levels below its logger, so the shorter names come first. */
  public Answer.Text setLogLevels(Map<String, String> levels)
      throws UnansweredException, InterruptedException {
    for (Map.Entry<String, String> each : new TreeMap<>(levels).entrySet()) {
      String path = "/admin/loggers/" + (each.getKey().isEmpty() ? "root" : each.getKey());
      JsonValue unused = client.require(client.send("PUT", path, Map.of("level", each.getValue())));
    }
    return new Answer.Text("levels set");
  }

  /** Only the leader says whether a connector that is to be deleted exists. */
  public Answer.Text reachLeader() throws UnansweredException, InterruptedException {
    Answer unused = delete("groundwork-probe-" + UUID.randomUUID());
    return new Answer.Text("the leader answers");
  }

  private Response send(String method, String name, String rest, @Nullable Map<String, ?> body)
      throws UnansweredException, InterruptedException {
    return client.send(method, "/connectors/" + RestClient.element(name) + rest, body);
  }

  private Answer.Text done(Response response, String proof) throws UnansweredException {
    JsonValue unused = client.require(response);
    return new Answer.Text(proof);
  }
}
