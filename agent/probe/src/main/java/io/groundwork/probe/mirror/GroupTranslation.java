package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.GroupPosition;
import io.groundwork.agent.mirror.GroupPosition.Basis;
import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.mirror.ClusterClient.Bounds;
import io.groundwork.probe.mirror.MirrorMakerTopics.Checkpoint;
import io.groundwork.probe.mirror.OffsetTranslation.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** Finds the positions of the selected groups in the target, some partitions for each query. */
record GroupTranslation(MirrorSelection selection, ClusterClient target) {
  /** An answer ends after the partition that exceeds one of these. */
  private static final int PAGE_BYTES = 1 << 20;

  private static final int PAGE_MILLIS = 30_000;
  private static final int POSITION_BYTES = 30;

  /**
   * Beyond so many groups times partitions, a group is set only in the topics of its checkpoints.
   */
  private static final int MOST_PRECAUTIONS = 100_000;

  /** Finds the positions in one partition. */
  private interface Finder {
    List<GroupPosition> find(TopicPartition partition)
        throws UnansweredException, InterruptedException;
  }

  /** Compares the unread messages of the source with the target's. */
  MirrorAnswer.Positions byComparing(
      ClusterClient source, MirrorProgress progress, boolean isCopying, String from)
      throws UnansweredException, InterruptedException {
    var readers = readers(source, selection::hasTopic);
    var readersHere = readers(target, selection::writes);
    Map<TopicPartition, Set<String>> outdated = outdated(readers, readersHere);
    SortedMap<String, TopicDescription> topics = source.topics(selection::hasTopic);
    Set<String> hidden =
        new HiddenTopics(selection, source).find(progress.topics(), topics.keySet());
    if (!hidden.isEmpty()) {
      throw new UnansweredException(
          "the mirror's user may no longer see "
              + NameSample.of(hidden)
              + " in the source; restore its ACLs, or add these to exclude",
          true);
    }
    SortedMap<String, TopicDescription> copies = target.topics(selection::writes);
    Map<TopicPartition, Bounds> sourceBounds = source.bounds(topics.values());
    Map<TopicPartition, Bounds> targetBounds = target.bounds(copies.values());
    Set<String> compacted = compacted(source, topics.keySet());
    Set<String> compactedHere = compacted(target, copies.keySet());
    CopyEnds ends = new CopyEnds(new MirrorMakerTopics(target, selection));
    SyncedOffsets synced = new SyncedOffsets(new MirrorMakerTopics(target, selection), readersHere);
    return page(
        targetBounds.keySet(),
        from,
        copy -> {
          TopicPartition partition = original(copy);
          Bounds here = Objects.requireNonNull(targetBounds.get(copy));
          Bounds there = sourceBounds.get(partition);
          if (there == null) {
            return List.of();
          }
          Map<String, OffsetAndMetadata> offsets = readers.getOrDefault(partition, Map.of());
          BackwardReader originals =
              new BackwardReader(
                  source.log(partition, false),
                  there.start(),
                  Math.min(there.end(), progress.copied(partition) + 1));
          // If the source has deleted all its messages, no comparison shows where the copies end.
          Place latest =
              isCopying || offsets.isEmpty() || here.isEmpty() || originals.peek(0) != null
                  ? null
                  : ends.of(copy, here);
          Map<Long, Place> places =
              new OffsetTranslation(
                      originals,
                      new BackwardReader(target.log(copy, true), here.start(), here.end()),
                      compacted.contains(partition.topic()) && compactedHere.contains(copy.topic())
                          ? OffsetTranslation.MOST_KEYS
                          : 0,
                      isCopying)
                  .of(offsets.values().stream().map(OffsetAndMetadata::offset).toList());
          List<GroupPosition> positions = new ArrayList<>();
          for (Map.Entry<String, OffsetAndMetadata> reader : offsets.entrySet()) {
            Place found = Objects.requireNonNull(places.get(reader.getValue().offset()));
            Place place = latest != null && latest.offset() < found.offset() ? latest : found;
            // Consumers that have moved early read again what they have read here.
            long read = isCopying ? 0 : synced.readSince(reader.getKey(), copy, place.offset());
            positions.add(
                position(
                    reader.getKey(),
                    copy,
                    reader.getValue().metadata(),
                    new Place(
                        place.offset(), place.repeats() + read, place.skipped(), place.basis())));
          }
          Place first = new Place(here.start(), here.end() - here.start(), Basis.BEGINNING);
          outdated
              .getOrDefault(copy, Set.of())
              .forEach(group -> positions.add(position(group, copy, "", first)));
          return positions;
        });
  }

  /** Returns the offsets of the selected groups in a cluster, by partition and group. */
  private Map<TopicPartition, Map<String, OffsetAndMetadata>> readers(
      ClusterClient cluster, Predicate<String> topics)
      throws UnansweredException, InterruptedException {
    GroupOffsets groups = new GroupOffsets(cluster);
    Map<TopicPartition, Map<String, OffsetAndMetadata>> readers = new HashMap<>();
    groups
        .committed(groups.selected(selection), topics)
        .forEach((group, offsets) ->
            offsets.forEach((partition, offset) ->
                readers.computeIfAbsent(partition, each -> new TreeMap<>()).put(group, offset)));
    return readers;
  }

  /**
   * Finds the offsets that MirrorMaker has copied and that the source has deleted since, perhaps to
   * read again.
   */
  private Map<TopicPartition, Set<String>> outdated(
      Map<TopicPartition, Map<String, OffsetAndMetadata>> there,
      Map<TopicPartition, Map<String, OffsetAndMetadata>> here)
      throws UnansweredException, InterruptedException {
    Map<TopicPartition, Set<String>> onlyHere = new HashMap<>();
    here.forEach((copy, offsets) ->
        offsets.keySet().stream()
            .filter(group -> !there.getOrDefault(original(copy), Map.of()).containsKey(group))
            .forEach(group -> onlyHere.computeIfAbsent(copy, each -> new TreeSet<>()).add(group)));
    if (!onlyHere.isEmpty()) {
      var checkpoints = new MirrorMakerTopics(target, selection).checkpoints(Long.MAX_VALUE);
      onlyHere.forEach((copy, groups) ->
          groups.removeIf(group -> !checkpoints.getOrDefault(group, Map.of()).containsKey(copy)));
    }
    return onlyHere;
  }

  private static Set<String> compacted(ClusterClient cluster, Set<String> topics)
      throws UnansweredException, InterruptedException {
    Map<String, TopicRetention> retentions = cluster.retentions(topics);
    retentions.values().removeIf(each -> !each.isCompacted());
    return retentions.keySet();
  }

  private TopicPartition original(TopicPartition copy) {
    return new TopicPartition(
        copy.topic().substring(selection.prefix().length()), copy.partition());
  }

  /**
   * Uses the checkpoints. A group may have read on since, so all later messages count as repeats.
   * MirrorMaker writes none for an offset before its oldest pair, so a group begins at the first
   * offset wherever it has none.
   *
   * @param found the groups that MirrorMaker has found in the source
   */
  MirrorAnswer.Positions byCheckpoints(List<String> found, String from)
      throws UnansweredException, InterruptedException {
    MirrorMakerTopics notes = new MirrorMakerTopics(target, selection);
    SortedMap<String, Map<TopicPartition, Checkpoint>> checkpoints =
        notes.checkpoints(Long.MAX_VALUE);
    Map<TopicPartition, OffsetPairs> pairs = notes.pairs();
    Map<TopicPartition, Bounds> bounds = target.bounds(target.topics(selection::writes).values());
    Stream.concat(selection.groups().literals().stream(), found.stream())
        .filter(selection::hasGroup)
        .forEach(group -> checkpoints.putIfAbsent(group, Map.of()));
    Map<String, Set<String>> readers = new HashMap<>();
    checkpoints.forEach((group, own) ->
        own.keySet()
            .forEach(each ->
                readers.computeIfAbsent(each.topic(), topic -> new HashSet<>()).add(group)));
    boolean takesPrecautions = (long) checkpoints.size() * bounds.size() <= MOST_PRECAUTIONS;
    return page(
        bounds.keySet(),
        from,
        copy -> {
          Bounds here = Objects.requireNonNull(bounds.get(copy));
          List<GroupPosition> positions = new ArrayList<>();
          checkpoints.forEach((group, own) -> {
            Checkpoint last = own.get(copy);
            if (own.isEmpty() || readers.getOrDefault(copy.topic(), Set.of()).contains(group)) {
              Place place =
                  CheckpointPlace.of(
                      last, pairs.getOrDefault(original(copy), OffsetPairs.NONE), here);
              positions.add(position(group, copy, last == null ? "" : last.metadata(), place));
            } else if (takesPrecautions) {
              positions.add(
                  position(group, copy, "", new Place(here.start(), 0, Basis.PRECAUTION)));
            }
          });
          return positions;
        });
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
        place.skipped(),
        place.basis());
  }

  private static MirrorAnswer.Positions page(
      Set<TopicPartition> partitions, String from, Finder finder)
      throws UnansweredException, InterruptedException {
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
