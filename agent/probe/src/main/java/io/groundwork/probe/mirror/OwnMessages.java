package io.groundwork.probe.mirror;

import io.groundwork.agent.mirror.MirrorSelection;
import io.groundwork.agent.mirror.NameSample;
import io.groundwork.agent.query.MirrorAnswer;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.mirror.OffsetPairs.OffsetPair;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the topics of the target that were written to while the mirror left them out. MirrorMaker
 * does not always note its last copies, so as many messages may follow a partition's last pair as
 * its stored position lies after that.
 */
record OwnMessages(MirrorSelection selection, MirrorProgress progress, ClusterClient target) {
  /**
   * @param expression matches the topics of the source that the mirror copies now; they are skipped
   */
  MirrorAnswer.Topics find(String expression) throws UnansweredException, InterruptedException {
    Pattern copied = Pattern.compile(expression);
    var resumed =
        target.topics(
            topic -> selection.writes(topic) && !copied.matcher(original(topic)).matches());
    Map<TopicPartition, OffsetPair> pairs =
        new MirrorMakerTopics(target, selection).lastPairs(Long.MAX_VALUE);
    Set<String> found = new HashSet<>();
    target
        .bounds(resumed.values())
        .forEach(
            (copy, here) -> {
              OffsetPair last = pairs.getOrDefault(copy, new OffsetPair(-1, here.start() - 1));
              long stored =
                  progress.copied(new TopicPartition(original(copy.topic()), copy.partition()));
              long following = here.end() - 1 - last.target();
              if (!here.isEmpty()
                  && (following < 0 || following > Math.max(0, stored - last.source()))) {
                found.add(copy.topic());
              }
            });
    return new MirrorAnswer.Topics(NameSample.of(found));
  }

  private String original(String copy) {
    return copy.substring(selection.prefix().length());
  }
}
