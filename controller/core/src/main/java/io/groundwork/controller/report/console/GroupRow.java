package io.groundwork.controller.report.console;

import io.groundwork.agent.query.KafkaUsage.GroupUsage;
import io.groundwork.agent.query.KafkaUsage.TopicLag;
import io.groundwork.controller.report.JsonTree;
import io.groundwork.controller.report.console.UsageHistory.LagSample;
import io.groundwork.controller.report.console.UsageHistory.LagTrend;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * A consumer group in the table, with the lag of its partitions.
 *
 * @param earlier the group at the baseline; null if there is no such reading
 */
public record GroupRow(
    GroupUsage group, @Nullable GroupUsage earlier, LagTrend trend, List<LagSample> samples) {
  private static final int SHOWN = 3;
  private static final int WIDTH = 100;
  private static final int HEIGHT = 20;

  public String state() {
    return group.state().equals("Empty")
        ? "no members"
        : group.state().replaceAll("(?<=.)([A-Z])", " $1").toLowerCase(Locale.ROOT);
  }

  public String lag() {
    String lag = String.format(Locale.ROOT, "%,d", group.lag());
    return group.isComplete() ? lag : group.lag() == 0 ? "unknown" : "at least " + lag;
  }

  /** Returns the names of all its topics, for the search. */
  public String allTopics() {
    return String.join(" ", group.topics().stream().map(TopicLag::topic).toList());
  }

  public String topics() {
    List<String> names = group.topics().stream().map(TopicLag::topic).toList();
    return String.join(", ", names.subList(0, Math.min(SHOWN, names.size())))
        + (names.size() > SHOWN ? " … (" + names.size() + ")" : "");
  }

  /** Returns the points of a line of its lag, in a box of 100 by 20 with zero at the bottom. */
  public String curve() {
    long most = Math.max(1, samples.stream().mapToLong(LagSample::lag).max().orElse(0));
    StringJoiner points = new StringJoiner(" ");
    for (int i = 0; samples.size() > 1 && i < samples.size(); i++) {
      long height = Math.round((double) HEIGHT * samples.get(i).lag() / most);
      points.add(WIDTH * i / (samples.size() - 1) + "," + (HEIGHT - height));
    }
    return points.toString();
  }

  /**
   * Returns the partitions for the page's script: for each topic its name, and for each partition
   * its number, its lag, and the change since the baseline if that is known.
   */
  public String partitions() {
    Map<String, Map<Integer, Long>> before = new HashMap<>();
    if (earlier != null) {
      earlier.topics().forEach(topic -> before.put(topic.topic(), topic.byPartition()));
    }
    List<Object> topics = new ArrayList<>();
    for (TopicLag topic : group.topics()) {
      Map<Integer, Long> former = before.getOrDefault(topic.topic(), Map.of());
      List<Object> rows = new ArrayList<>();
      topic
          .byPartition()
          .forEach((number, lag) -> {
            Long was = former.get(number);
            rows.add(was == null ? List.of(number, lag) : List.of(number, lag, lag - was));
          });
      topics.add(List.of(topic.topic(), rows));
    }
    return JsonTree.text(topics);
  }
}
