package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.connect.JsonValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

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
    String task = "task-" + selection.groupsConnector() + "-0";
    List<ConsumerRecord<byte[], byte[]>> own = new ArrayList<>();
    target.read(
        target.bounds(target.topics(topic::equals).values()),
        each -> {
          if (each.key() != null && List.of(messages, task).contains(key(each))) {
            own.add(each);
          }
          return true;
        });
    String topics = null;
    Set<String> groups = new TreeSet<>();
    for (var each : own) {
      if (key(each).equals(messages)) {
        topics = setting(each, "topics");
      } else {
        String names = setting(each, "task.assigned.groups");
        groups.addAll(names == null ? List.of() : List.of(names.split(",", -1)));
      }
    }
    return new MirrorAnswer.Connectors(topics, List.copyOf(groups));
  }

  private static String key(ConsumerRecord<byte[], byte[]> stored) {
    return new String(stored.key(), StandardCharsets.UTF_8);
  }

  private static @Nullable String setting(ConsumerRecord<byte[], byte[]> stored, String name)
      throws UnansweredException {
    try {
      return stored.value() == null
          ? null
          : JsonValue.parse(stored.value()).get("properties").get(name).text();
    } catch (IOException e) {
      // The parser's message would quote the settings.
      throw new UnansweredException(key(stored) + " in " + stored.topic() + " is not JSON", true);
    }
  }
}
