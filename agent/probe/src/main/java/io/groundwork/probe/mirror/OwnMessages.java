package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.mirror.ClusterClient.Bounds;
import io.groundwork.probe.mirror.OffsetPairs.OffsetPair;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the topics of the target that were written to while the mirror left them out. MirrorMaker
 * does not note a pair of offsets for each copy. If its position in the source is n messages past a
 * partition's last pair, then up to n messages after that pair may be copies.
 */
record OwnMessages(MirrorSelection selection, MirrorProgress progress, ClusterClient target) {
  /**
   * @param copied what the mirror copies now; these topics are skipped
   */
  MirrorAnswer.Topics find(MirrorSelection copied)
      throws UnansweredException, InterruptedException {
    var resumed =
        target.topics(topic -> selection.writes(topic) && !copied.hasTopic(original(topic)));
    Map<TopicPartition, OffsetPair> pairs =
        new MirrorMakerTopics(target, selection).lastPairs(Long.MAX_VALUE);
    Set<String> found = new HashSet<>();
    for (var each : target.bounds(resumed.values()).entrySet()) {
      TopicPartition copy = each.getKey();
      Bounds here = each.getValue();
      OffsetPair last = pairs.getOrDefault(copy, new OffsetPair(-1, here.start() - 1));
      if (!here.isEmpty() && !found.contains(copy.topic()) && hasOthers(copy, here, last)) {
        found.add(copy.topic());
      }
    }
    return new MirrorAnswer.Topics(NameSample.of(found));
  }

  /** Counts messages, because workers that use transactions leave markers between the offsets. */
  private boolean hasOthers(TopicPartition copy, Bounds here, OffsetPair last)
      throws UnansweredException {
    long stored = progress.copied(new TopicPartition(original(copy.topic()), copy.partition()));
    AtomicLong copies = new AtomicLong(Math.max(0, stored - last.source()));
    long from = Math.max(here.start(), last.target() + 1);
    if (here.end() - from > copies.get()) {
      target.read(copy, from, here.end(), message -> copies.decrementAndGet() >= 0);
    }
    return copies.get() < 0 || last.target() >= here.end();
  }

  private String original(String copy) {
    return copy.substring(selection.prefix().length());
  }
}
