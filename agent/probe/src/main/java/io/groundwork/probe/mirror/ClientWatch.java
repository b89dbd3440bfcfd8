package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.TopicContents;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the clients that still use the selected topics and groups. Kafka does not list producers.
 */
record ClientWatch(MirrorSelection selection, ClusterClient source, ClusterClient target) {
  /** The offsets of the source at one moment, by topic and by group. */
  private record Snapshot(
      SortedMap<String, String> topics,
      SortedMap<String, String> groups,
      Set<String> openTransactions) {}

  MirrorAnswer.Clients watch(int apartMillis) throws UnansweredException, InterruptedException {
    Snapshot first = snapshot();
    Thread.sleep(apartMillis);
    Snapshot second = apartMillis == 0 ? first : snapshot();
    Set<String> written = changed(first.topics(), second.topics());
    written.addAll(second.openTransactions());
    Set<String> active = changed(first.groups(), second.groups());
    GroupOffsets groups = new GroupOffsets(source);
    active.addAll(
        groups.active(groups.selected(selection), second.groups().keySet(), selection::hasTopic));
    groups.notCarried(selection, second.topics().keySet()).stream()
        .filter(TopicContents.Reader::isActive)
        .forEach(reader -> active.add(reader.group()));
    List<String> readers = List.copyOf(second.groups().keySet());
    Set<String> here =
        new GroupOffsets(target).active(readers, Set.copyOf(readers), selection::writes);
    String fingerprint = hash(second.topics() + " " + second.groups());
    return new MirrorAnswer.Clients(
        NameSample.of(written), NameSample.of(active), NameSample.of(here), fingerprint);
  }

  private Snapshot snapshot() throws UnansweredException, InterruptedException {
    List<TopicPartition> partitions =
        ClusterClient.partitions(source.topics(selection::hasTopic).values());
    Map<TopicPartition, Long> decided =
        source.offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_COMMITTED);
    Map<TopicPartition, Long> ends =
        source.offsets(partitions, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
    SortedMap<String, String> topics = new TreeMap<>();
    Set<String> open = new HashSet<>();
    for (TopicPartition partition : partitions) {
      topics.merge(
          partition.topic(),
          String.valueOf(ends.get(partition)),
          (before, end) -> hash(before + " " + end));
      if (!Objects.equals(decided.get(partition), ends.get(partition))) {
        open.add(partition.topic());
      }
    }
    GroupOffsets groups = new GroupOffsets(source);
    SortedMap<String, String> committed = new TreeMap<>();
    groups
        .committed(groups.selected(selection), selection::hasTopic)
        .forEach((group, offsets) ->
            committed.put(
                group,
                hash(
                    offsets.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue().offset())
                        .sorted()
                        .toList()
                        .toString())));
    return new Snapshot(topics, committed, open);
  }

  private static Set<String> changed(Map<String, String> before, Map<String, String> now) {
    Set<String> changed = new HashSet<>(now.keySet());
    changed.removeIf(name -> Objects.equals(before.get(name), now.get(name)));
    return changed;
  }

  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
