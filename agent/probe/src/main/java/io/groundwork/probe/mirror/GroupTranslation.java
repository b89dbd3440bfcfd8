package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.mirror.GroupPosition.Basis;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.mirror.ClusterClient.Bounds;
import io.groundwork.probe.mirror.MirrorMakerTopics.Checkpoint;
import io.groundwork.probe.mirror.OffsetTranslation.Place;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Finds the positions of the selected groups in the target, some partitions for each query. */
record GroupTranslation(MirrorSelection selection, ClusterClient target) {
  /** An answer ends after the partition that exceeds one of these. */
  private static final int PAGE_BYTES = 1 << 20;

  private static final int PAGE_MILLIS = 30_000;
  private static final int POSITION_BYTES = 30;

  /** Finds the positions in one partition. */
  private interface Finder {
    List<GroupPosition> find(TopicPartition partition) throws UnansweredException;
  }

  /** Compares the unread messages of the source with the target's. */
  MirrorAnswer.Positions byComparing(
      ClusterClient source, MirrorProgress progress, MirrorQuery.Translate query)
      throws UnansweredException, InterruptedException {
    GroupOffsets groups = new GroupOffsets(source);
    Map<TopicPartition, Map<String, OffsetAndMetadata>> readers = new HashMap<>();
    groups
        .committed(groups.selected(selection), selection::hasTopic)
        .forEach(
            (group, offsets) ->
                offsets.forEach(
                    (partition, offset) ->
                        readers
                            .computeIfAbsent(partition, each -> new TreeMap<>())
                            .put(group, offset)));
    SortedMap<String, TopicDescription> topics = source.topics(selection::hasTopic);
    SortedMap<String, TopicDescription> copies = target.topics(selection::writes);
    Map<TopicPartition, Bounds> sourceBounds = source.bounds(topics.values());
    Map<TopicPartition, Bounds> targetBounds = target.bounds(copies.values());
    Map<String, TopicRetention> kept = source.retentions(topics.keySet());
    Map<String, TopicRetention> keptHere = target.retentions(copies.keySet());
    return page(
        readers.keySet(),
        query.from(),
        partition -> {
          TopicPartition copy =
              new TopicPartition(selection.prefix() + partition.topic(), partition.partition());
          Bounds there = sourceBounds.get(partition);
          Bounds here = targetBounds.get(copy);
          if (there == null || here == null) {
            // The topic is deleted, or has not arrived, which keeps a fail-over waiting.
            return List.of();
          }
          boolean isCompacted =
              Objects.requireNonNull(kept.get(partition.topic())).isCompacted()
                  && Objects.requireNonNull(keptHere.get(copy.topic())).isCompacted();
          Map<String, OffsetAndMetadata> offsets = Objects.requireNonNull(readers.get(partition));
          Map<Long, Place> places =
              new OffsetTranslation(
                      new BackwardReader(
                          source.log(partition, false),
                          there.start(),
                          Math.min(there.end(), progress.copied(partition) + 1)),
                      new BackwardReader(target.log(copy, true), here.start(), here.end()),
                      isCompacted ? OffsetTranslation.MOST_KEYS : 0,
                      query.isCopying())
                  .of(offsets.values().stream().map(OffsetAndMetadata::offset).toList());
          List<GroupPosition> positions = new ArrayList<>();
          offsets.forEach(
              (group, offset) ->
                  positions.add(
                      position(
                          group,
                          copy,
                          offset.metadata(),
                          Objects.requireNonNull(places.get(offset.offset())))));
          return positions;
        });
  }

  /**
   * Uses the checkpoints. A group may have read on since, so all later messages count as repeats.
   * It begins at the first offset in the other partitions of the same topics.
   */
  MirrorAnswer.Positions byCheckpoints(String from)
      throws UnansweredException, InterruptedException {
    MirrorMakerTopics notes = new MirrorMakerTopics(target, selection);
    SortedMap<String, Map<TopicPartition, Checkpoint>> checkpoints = notes.checkpoints();
    Map<TopicPartition, OffsetPairs> pairs = notes.pairs();
    Map<TopicPartition, Bounds> bounds = target.bounds(target.topics(selection::writes).values());
    Map<String, SortedSet<String>> readers = new HashMap<>();
    checkpoints.forEach(
        (group, own) ->
            own.keySet()
                .forEach(
                    each ->
                        readers
                            .computeIfAbsent(each.topic(), topic -> new TreeSet<>())
                            .add(group)));
    return page(
        bounds.keySet(),
        from,
        copy -> {
          TopicPartition original =
              new TopicPartition(
                  copy.topic().substring(selection.prefix().length()), copy.partition());
          List<GroupPosition> positions = new ArrayList<>();
          for (String group : readers.getOrDefault(copy.topic(), Collections.emptySortedSet())) {
            Checkpoint last = Objects.requireNonNull(checkpoints.get(group)).get(copy);
            Place place =
                place(
                    last,
                    pairs.getOrDefault(original, OffsetPairs.NONE),
                    Objects.requireNonNull(bounds.get(copy)));
            positions.add(position(group, copy, last == null ? "" : last.metadata(), place));
          }
          return positions;
        });
  }

  /**
   * MirrorMaker translates by 64 pairs. All of them give a closer place, and a safer one after a
   * crash.
   */
  static Place place(@Nullable Checkpoint last, OffsetPairs pairs, Bounds here) {
    if (last == null) {
      return new Place(here.start(), here.end() - here.start(), Basis.BEGINNING);
    }
    OffsetPairs.OffsetPair pair = pairs.before(last.source());
    long offset = pair == null ? last.target() : pair.targetFor(last.source());
    if (pair == null && !pairs.all().isEmpty()) {
      offset = Math.min(offset, pairs.all().get(0).target());
    }
    offset = Math.max(here.start(), Math.min(here.end(), offset));
    return new Place(offset, here.end() - offset, Basis.CHECKPOINT);
  }

  private static GroupPosition position(
      String group, TopicPartition copy, String metadata, Place place) {
    return new GroupPosition(
        group,
        copy.topic(),
        copy.partition(),
        place.offset(),
        metadata,
        place.repeats(),
        place.basis());
  }

  private static MirrorAnswer.Positions page(
      Set<TopicPartition> partitions, String from, Finder finder) throws UnansweredException {
    TreeMap<String, TopicPartition> byName = new TreeMap<>();
    partitions.forEach(partition -> byName.put(partition.toString(), partition));
    QueryDeadline full = new QueryDeadline(PAGE_MILLIS);
    List<GroupPosition> positions = new ArrayList<>();
    long bytes = 0;
    for (Map.Entry<String, TopicPartition> next : byName.tailMap(from).entrySet()) {
      if (bytes > PAGE_BYTES || full.isExpired()) {
        return new MirrorAnswer.Positions(positions, next.getKey());
      }
      for (GroupPosition each : finder.find(next.getValue())) {
        positions.add(each);
        bytes +=
            POSITION_BYTES
                + each.group().length()
                + each.topic().length()
                + each.metadata().length();
      }
    }
    return new MirrorAnswer.Positions(positions, null);
  }
}
