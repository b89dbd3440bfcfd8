package io.groundwork.probe.mirror;

import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.ConnectorState.Instance;
import io.groundwork.agent.query.ConnectorState.State;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.connect.JsonValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.KafkaException;

/** Reads all connectors from the topic in which the workers of Kafka Connect store them. */
public final class ConfigTopic {
  private static final String SETTINGS = "connector-";
  private static final String TARGET = "target-state-";

  private ConfigTopic() {}

  public static ConnectAnswer.Connectors answer(
      MirrorQuery.ReadConfigTopic query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    try (ClusterClient cluster = new ClusterClient(query.cluster(), deadline)) {
      return read(cluster, query.topic());
    } catch (KafkaException e) {
      throw new UnansweredException(
          "no client for " + query.cluster().servers() + ": " + ClientErrors.describe(e), true);
    }
  }

  static ConnectAnswer.Connectors read(ClusterClient cluster, String topic)
      throws UnansweredException, InterruptedException {
    Map<String, byte[]> latest = new HashMap<>();
    cluster.read(
        cluster.bounds(cluster.topics(topic::equals).values()),
        message -> {
          String key =
              message.key() == null ? "" : new String(message.key(), StandardCharsets.UTF_8);
          if (message.value() == null) {
            latest.remove(key);
          } else if (key.startsWith(SETTINGS) || key.startsWith(TARGET)) {
            latest.put(key, message.value());
          }
          return true;
        });
    Map<String, ConnectorState> connectors = new TreeMap<>();
    for (String key : latest.keySet()) {
      if (key.startsWith(SETTINGS)) {
        String name = key.substring(SETTINGS.length());
        Map<String, String> settings = new TreeMap<>();
        parse(latest, key)
            .get("properties")
            .members()
            .forEach((setting, value) -> settings.put(setting, value.textOr("")));
        Instance connector = new Instance(state(parse(latest, TARGET + name)), null, null);
        connectors.put(name, new ConnectorState("unknown", settings, connector, List.of()));
      }
    }
    return new ConnectAnswer.Connectors(connectors);
  }

  /** For the sake of older workers, a stopped connector is paused in the first field. */
  private static State state(JsonValue target) {
    return switch (target.get("state.v2").textOr(target.get("state").textOr(""))) {
      case "PAUSED" -> State.PAUSED;
      case "STOPPED" -> State.STOPPED;
      default -> State.RUNNING;
    };
  }

  private static JsonValue parse(Map<String, byte[]> latest, String key)
      throws UnansweredException {
    byte[] value = latest.get(key);
    try {
      return value == null ? JsonValue.NONE : JsonValue.parse(value);
    } catch (IOException e) {
      // The parser's message would quote the settings.
      throw new UnansweredException("the record " + key + " of Kafka Connect is not JSON", true);
    }
  }
}
