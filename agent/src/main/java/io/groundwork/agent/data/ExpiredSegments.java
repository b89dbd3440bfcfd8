package io.groundwork.agent.data;

import io.groundwork.agent.engine.ErrorMessages;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RetentionLimit;
import io.groundwork.agent.query.TopicState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The segments in a broker's log directories that Kafka would delete under a retention, if it could
 * run.
 *
 * @param limits by topic; other topics lose nothing
 */
public record ExpiredSegments(List<String> directories, Map<String, RetentionLimit> limits) {
  private static final Pattern PARTITION = Pattern.compile("([\\w.-]+)-[0-9]+");

  /** The oldest segments of a partition; with {@code areAll}, also its active one. */
  public record OfPartition(String topic, List<LogSegment> segments, long bytes, boolean areAll) {}

  /** Returns the topic of a partition's directory; empty for other names, and for Kafka's own. */
  public static Optional<String> topicOf(String name) {
    return Optional.of(PARTITION.matcher(name))
        .filter(Matcher::matches)
        .map(each -> each.group(1))
        .filter(
            topic -> !topic.equals("__cluster_metadata") && !TopicState.INTERNAL.contains(topic));
  }

  public List<OfPartition> find(NodeView node) throws IOException {
    List<OfPartition> found = new ArrayList<>();
    for (String directory : directories) {
      for (String name : node.list(directory)) {
        Optional<String> topic = topicOf(name).filter(limits::containsKey);
        PathStatus status = topic.isEmpty() ? null : node.stat(directory + "/" + name);
        if (status != null && status.isDirectory()) {
          found.add(find(topic.orElseThrow(), directory + "/" + name, node));
        }
      }
    }
    found.removeIf(each -> each.bytes() == 0);
    return found;
  }

  private OfPartition find(String topic, String partition, NodeView node) throws IOException {
    RetentionLimit limit = Objects.requireNonNull(limits.get(topic));
    List<LogSegment> all = LogSegment.among(partition, node.list(partition));
    long total = 0;
    for (LogSegment each : all) {
      total += each.bytes(node);
    }
    long left = total;
    int count = 0;
    while (left > 0 && count < all.size()) {
      LogSegment oldest = all.get(count);
      long bytes = oldest.bytes(node);
      if (left - bytes < limit.bytes()
          && !oldest.isOlderThan(limit.sinceMillis(), count == all.size() - 1, node)) {
        break;
      }
      left -= bytes;
      count++;
    }
    return new OfPartition(topic, all.subList(0, count), total - left, count == all.size());
  }

  /** Returns their bytes by topic. */
  public Map<String, Long> bytes(NodeView node) throws IOException {
    Map<String, Long> bytes = new TreeMap<>();
    find(node).forEach(each -> bytes.merge(each.topic(), each.bytes(), Long::sum));
    return bytes;
  }

  public static Answer answer(NodeQuery.ExpiredBytes query, NodeView node) {
    try {
      return new Answer.Sizes(new ExpiredSegments(query.directories(), query.limits()).bytes(node));
    } catch (IOException e) {
      return new Answer.Failure(ErrorMessages.describe(e), false);
    }
  }
}
