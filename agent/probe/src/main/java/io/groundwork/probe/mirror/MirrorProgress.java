package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.ConnectAnswer;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.RestEndpoint;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.connect.ConnectReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** How far a mirror has read its source. */
final class MirrorProgress {
  private static final int MOST_POSTDATED = 100;

  private final Map<TopicPartition, Long> copied = new HashMap<>();

  /** Adds the positions that the workers have stored. */
  MirrorProgress addStored(RestEndpoint worker, MirrorSelection selection, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    return add(new ConnectReader(worker, deadline).offsets(selection.messagesConnector()));
  }

  MirrorProgress add(ConnectAnswer.Offsets stored) {
    for (ConnectAnswer.Position each : stored.all()) {
      String topic = each.partition().get("topic");
      String number = each.partition().get("partition");
      String offset = each.offset().get("offset");
      if (topic != null && number != null && offset != null) {
        copied.merge(
            new TopicPartition(topic, Integer.parseInt(number)), Long.parseLong(offset), Long::max);
      }
    }
    return this;
  }

  /** Adds the last pairs, which are often newer, and can be read while no worker runs. */
  void addPairs(Map<TopicPartition, OffsetPairs> pairs) {
    pairs.forEach((partition, own) -> copied.merge(partition, own.last().source(), Long::max));
  }

  /** Returns the topics of which the mirror has copied messages. */
  Set<String> topics() {
    return copied.keySet().stream().map(TopicPartition::topic).collect(Collectors.toSet());
  }

  /** Returns the offset of the last copied message; -1 if there is none. */
  long copied(TopicPartition partition) {
    return copied.getOrDefault(partition, -1L);
  }

  /**
   * Reads the first message after each position, because markers and aborted ones are never copied.
   */
  MirrorAnswer.Backlog backlog(
      ClusterClient source, Map<TopicPartition, ClusterClient.Bounds> bounds)
      throws UnansweredException {
    long now = System.currentTimeMillis();
    Map<TopicPartition, ClusterClient.Bounds> rest = new HashMap<>(bounds);
    rest.replaceAll((partition, all) ->
        new ClusterClient.Bounds(Math.max(all.start(), copied(partition) + 1), all.end()));
    Map<TopicPartition, Long> messages = new HashMap<>();
    List<Long> ages = new ArrayList<>(List.of(0L));
    source.read(
        rest,
        next -> {
          TopicPartition partition = new TopicPartition(next.topic(), next.partition());
          long left = Objects.requireNonNull(rest.get(partition)).end() - next.offset();
          long passed = messages.computeIfAbsent(partition, each -> left) - left;
          ages.add(next.timestamp() < 0 ? 0L : now - next.timestamp());
          // A message that is dated in the future would hide how long the others have waited.
          return next.timestamp() > now && passed < MOST_POSTDATED;
        });
    return new MirrorAnswer.Backlog(
        messages.values().stream().mapToLong(Long::longValue).sum(),
        Collections.max(ages),
        NameSample.of(messages.keySet().stream().map(TopicPartition::topic).toList()));
  }
}
