package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorConnector;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.connect.JsonValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Reads the connectors of a mirror from the topic in which the workers store their settings.
 *
 * <p>Only the settings of its task name a group for which MirrorMaker has no checkpoint. It ends
 * that task a minute after the source is lost, and the workers' REST port then knows nothing of it,
 * but its records stay. All of them count, because the list shrinks while the source's brokers
 * fail.
 */
record StoredConnectors(ClusterClient target, MirrorSelection selection) {
  MirrorAnswer.Connectors read(String topic) throws UnansweredException, InterruptedException {
    String messages = "connector-" + selection.messagesConnector();
    String checkpoints = "connector-" + selection.groupsConnector();
    String task = "task-" + selection.groupsConnector() + "-0";
    List<ConsumerRecord<byte[], byte[]>> own = new ArrayList<>();
    target.read(
        target.bounds(target.topics(topic::equals).values()),
        each -> {
          if (each.key() != null && List.of(messages, checkpoints, task).contains(key(each))) {
            own.add(each);
          }
          return true;
        });
    Map<String, MirrorConnector> connectors = new HashMap<>();
    Set<String> groups = new TreeSet<>();
    for (var each : own) {
      if (each.value() == null) {
        connectors.remove(key(each));
      } else if (key(each).equals(task)) {
        String names = settings(each).get("task.assigned.groups");
        groups.addAll(names == null ? List.of() : List.of(names.split(",", -1)));
      } else {
        connectors.put(key(each), MirrorConnector.of(settings(each)));
      }
    }
    return new MirrorAnswer.Connectors(
        connectors.get(messages), connectors.get(checkpoints), List.copyOf(groups));
  }

  private static String key(ConsumerRecord<byte[], byte[]> stored) {
    return new String(stored.key(), StandardCharsets.UTF_8);
  }

  private static Map<String, String> settings(ConsumerRecord<byte[], byte[]> stored)
      throws UnansweredException {
    try {
      return JsonValue.parse(stored.value()).get("properties").texts();
    } catch (IOException e) {
      // The parser's message would quote the settings.
      throw new UnansweredException(key(stored) + " in " + stored.topic() + " is not JSON", true);
    }
  }
}
