package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.agent.query.MirrorAnswer.Flaw;
import io.groundwork.agent.query.TopicContents;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.mirror.ClusterClient.Bounds;
import io.groundwork.probe.mirror.OffsetPairs.OffsetPair;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Finds what keeps the target of a mirror from taking the place of the source. */
final class ClusterComparison {
  private static final Bounds NO_MESSAGES = new Bounds(0, 0);

  private final Map<String, String> topicIds;
  private final MirrorSelection selection;
  private final ClusterClient source;
  private final ClusterClient target;
  private final MirrorProgress progress;
  private final Map<Flaw, List<String>> flaws = new TreeMap<>();
  private Map<TopicPartition, OffsetPairs> pairs = Map.of();
  private Map<TopicPartition, Bounds> sourceBounds = Map.of();
  private Map<TopicPartition, Bounds> targetBounds = Map.of();

  /**
   * @param topicIds as recorded
   * @param progress has the positions that the workers have stored, if they have answered
   */
  ClusterComparison(
      MirrorSelection selection,
      Map<String, String> topicIds,
      MirrorProgress progress,
      ClusterClient source,
      ClusterClient target) {
    this.selection = selection;
    this.topicIds = topicIds;
    this.progress = progress;
    this.source = source;
    this.target = target;
  }

  MirrorAnswer.Readiness compare() throws UnansweredException, InterruptedException {
    // The positions come first, so that they never lie beyond the ends that are read next.
    pairs = new MirrorMakerTopics(target, selection).pairs();
    progress.addPairs(pairs);
    SortedMap<String, TopicDescription> topics = source.topics(selection::hasTopic);
    SortedMap<String, TopicDescription> copies = target.topics(selection::writes);
    sourceBounds = source.bounds(topics.values());
    targetBounds = target.bounds(copies.values());
    MirrorAnswer.Backlog backlog = progress.backlog(source, sourceBounds);
    Map<String, TopicRetention> kept = source.retentions(topics.keySet());
    Map<String, TopicRetention> keptHere = target.retentions(copies.keySet());
    for (TopicDescription topic : topics.values()) {
      String copy = selection.prefix() + topic.name();
      TopicRetention retention = Objects.requireNonNull(kept.get(topic.name()));
      compareSettings(topic, retention, copies.get(copy), keptHere.get(copy));
      compareMessages(topic, retention.isCompacted());
      TopicRetention here = keptHere.get(copy);
      if (retention.keepsEveryKey() && here != null && here.keepsEveryKey()) {
        findDeletedKeys(topic);
      }
    }
    findUnlistedTopics(topics.keySet());
    findForeignTopics(topics.keySet(), copies);
    int groups = compareGroups(topics.keySet());
    Map<Flaw, NameSample> samples = new TreeMap<>();
    flaws.forEach((flaw, names) -> samples.put(flaw, NameSample.of(names)));
    return new MirrorAnswer.Readiness(topics.size(), groups, backlog, samples);
  }

  /** The backlog leaves these out, although a hidden topic may have newer messages. */
  private void findUnlistedTopics(Set<String> listed)
      throws UnansweredException, InterruptedException {
    Set<String> known = new HashSet<>(topicIds.keySet());
    known.addAll(progress.topics());
    Set<String> hidden = new HiddenTopics(selection, source).find(known, listed);
    hidden.forEach(name -> add(Flaw.TOPIC_HIDDEN, name));
    selection.topics().literals().stream()
        .filter(
            name -> selection.hasTopic(name) && !listed.contains(name) && !hidden.contains(name))
        .forEach(name -> add(Flaw.TOPIC_UNKNOWN, name));
  }

  /**
   * Once the source has a topic of the same name, the mirror writes into it. The copy of its very
   * first message then follows others.
   */
  private void findForeignTopics(Set<String> topics, Map<String, TopicDescription> copies) {
    for (TopicPartition copy : ClusterClient.partitions(copies.values())) {
      TopicPartition original =
          new TopicPartition(copy.topic().substring(selection.prefix().length()), copy.partition());
      Bounds here = boundsHere(original);
      boolean isThreatened =
          !topics.contains(original.topic()) && !here.isEmpty() && progress.copied(original) < 0;
      boolean isMixed =
          pairs(original).all().stream()
              .limit(1)
              .anyMatch(first -> first.source() == 0 && first.target() > here.start());
      if (isThreatened || isMixed) {
        add(Flaw.TOPIC_FOREIGN, copy.topic());
      }
    }
  }

  private void compareSettings(
      TopicDescription topic,
      TopicRetention retention,
      @Nullable TopicDescription copy,
      @Nullable TopicRetention keptHere) {
    if (copy == null || keptHere == null) {
      add(Flaw.TOPIC_MISSING, topic.name());
      return;
    }
    int wanted = topic.partitions().size();
    int present = copy.partitions().size();
    if (present != wanted) {
      add(
          present < wanted ? Flaw.TOPIC_MISSING : Flaw.MORE_PARTITIONS,
          topic.name() + " (" + present + " partitions instead of " + wanted + ")");
    }
    String shortfall = keptHere.shortfall(retention);
    if (shortfall != null) {
      add(Flaw.SHORTER_RETENTION, copy.name() + " (" + shortfall + ")");
    }
  }

  private void compareMessages(TopicDescription topic, boolean isCompacted)
      throws UnansweredException {
    List<TopicPartition> partitions = ClusterClient.partitions(List.of(topic));
    if (isRecreated(topic, partitions)) {
      add(Flaw.TOPIC_RECREATED, topic.name());
      return;
    }
    long lost = 0;
    for (TopicPartition partition : partitions) {
      Bounds here = boundsHere(partition);
      lost +=
          pairs(partition)
              .lost(
                  progress.copied(partition), bounds(partition).start(), here.start(), isCompacted);
      if (pairs(partition).wasDeleted(here)) {
        add(Flaw.COPY_DELETED, selection.prefix() + topic.name());
      }
    }
    if (lost > 0) {
      add(Flaw.MESSAGES_LOST, topic.name() + " (up to " + lost + ")");
    }
  }

  /**
   * Compaction leaves the first offset alone, so a later one shows that the copy once deleted by
   * age or size.
   */
  private void findDeletedKeys(TopicDescription topic) throws UnansweredException {
    Map<TopicPartition, Bounds> deleted = new HashMap<>();
    for (TopicPartition partition : ClusterClient.partitions(List.of(topic))) {
      Bounds here = boundsHere(partition);
      if (here.start() > 0 && bounds(partition).start() == 0 && !pairs(partition).all().isEmpty()) {
        long kept = CheckpointPlace.firstOriginal(pairs(partition).last(), here);
        deleted.put(partition, new Bounds(0, Math.min(kept, bounds(partition).end())));
      }
    }
    source.read(
        deleted,
        message -> {
          add(Flaw.COPY_DELETED, selection.prefix() + topic.name());
          return false;
        });
  }

  /** A topic that appeared after the install has no recorded id; its oldest known copy tells. */
  private boolean isRecreated(TopicDescription topic, List<TopicPartition> partitions)
      throws UnansweredException {
    String recorded = topicIds.get(topic.name());
    if (recorded != null && !topic.topicId().equals(Uuid.ZERO_UUID)) {
      return !recorded.equals(topic.topicId().toString());
    }
    if (partitions.stream().anyMatch(each -> progress.copied(each) >= bounds(each).end())) {
      return true;
    }
    for (TopicPartition partition : partitions) {
      for (OffsetPair pair : pairs(partition).all()) {
        if (pair.source() >= bounds(partition).start()
            && pair.target() >= boundsHere(partition).start()) {
          return pair.source() >= bounds(partition).end() || differs(partition, pair);
        }
      }
    }
    return false;
  }

  /** Compaction may have removed either message, which proves nothing. */
  private boolean differs(TopicPartition partition, OffsetPair pair) throws UnansweredException {
    if (pair.target() >= boundsHere(partition).end()
        || pairs(partition).wasDeleted(boundsHere(partition))) {
      return false;
    }
    List<LoggedMessage> original =
        source.log(partition, false).read(pair.source(), pair.source() + 1);
    List<LoggedMessage> copy =
        target.log(here(partition), true).read(pair.target(), pair.target() + 1);
    return !original.isEmpty() && !copy.isEmpty() && !original.get(0).isSameAs(copy.get(0));
  }

  /** A group needs no position in a topic without copies: MirrorMaker has nothing to translate. */
  private int compareGroups(Set<String> selected) throws UnansweredException, InterruptedException {
    // Read first, so that only a group that was rewound lies before its checkpoint.
    var checkpoints =
        new MirrorMakerTopics(target, selection).checkpoints(MirrorMakerTopics.RECENT);
    GroupOffsets groups = new GroupOffsets(source);
    var committed = groups.committed(groups.selected(selection), selection::hasTopic);
    var arrived =
        new GroupOffsets(target).committed(List.copyOf(committed.keySet()), selection::writes);
    committed.forEach((group, offsets) -> {
      Set<String> topics = new HashSet<>();
      offsets.keySet().stream()
          .filter(each -> !bounds(each).isEmpty() || !boundsHere(each).isEmpty())
          .forEach(each -> topics.add(here(each).topic()));
      arrived.getOrDefault(group, Map.of()).keySet().forEach(each -> topics.remove(each.topic()));
      var own = checkpoints.getOrDefault(group, Map.of());
      boolean isRewound =
          offsets.entrySet().stream()
              .anyMatch(each ->
                  Stream.ofNullable(own.get(here(each.getKey())))
                      .anyMatch(last -> last.source() > each.getValue().offset()));
      if (!topics.isEmpty() || isRewound) {
        add(Flaw.GROUP_MISSING, group);
      }
    });
    List<String> others =
        groups.notCarried(selection, selected).stream().map(TopicContents.Reader::group).toList();
    others.forEach(name -> add(Flaw.GROUP_NOT_CARRIED, name));
    selection.groups().literals().stream()
        .filter(name -> !committed.containsKey(name) && !others.contains(name))
        .forEach(name -> add(Flaw.GROUP_UNKNOWN, name));
    return committed.size();
  }

  private TopicPartition here(TopicPartition partition) {
    return new TopicPartition(selection.prefix() + partition.topic(), partition.partition());
  }

  private Bounds bounds(TopicPartition partition) {
    return sourceBounds.getOrDefault(partition, NO_MESSAGES);
  }

  private Bounds boundsHere(TopicPartition partition) {
    return targetBounds.getOrDefault(here(partition), NO_MESSAGES);
  }

  private OffsetPairs pairs(TopicPartition partition) {
    return pairs.getOrDefault(partition, OffsetPairs.NONE);
  }

  private void add(Flaw flaw, String name) {
    flaws.computeIfAbsent(flaw, each -> new ArrayList<>()).add(name);
  }
}
