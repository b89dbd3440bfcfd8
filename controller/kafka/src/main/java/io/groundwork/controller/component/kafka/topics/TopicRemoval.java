package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.query.TopicContents;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Describes a topic that is to be deleted, and deletes it. */
public record TopicRemoval(Brokers brokers, String topic) {
  private static final String AUTO_CREATE = "auto.create.topics.enable";
  private static final int DELETE_MILLIS = 30_000;

  /** Returns its size, its last write and its readers, one line each. */
  public List<String> describe(TopicContents contents, Instant now) {
    List<String> readers = contents.readers().stream().map(each -> reader(contents, each)).toList();
    String known = readers.isEmpty() ? "no consumer group" : Format.shortList(readers);
    String unknown = (readers.isEmpty() ? "" : known + "; others are ") + "unknown: ";
    return List.of(
        "%s: %s, about %d messages, %s in each replica"
                .formatted(
                    topic,
                    Format.count(contents.partitions().size(), "partition"),
                    contents.messages(),
                    Format.bytes(contents.bytes()))
            + (contents.remoteMessages() == 0
                ? ""
                : "; "
                    + contents.remoteMessages()
                    + " of the messages are only in the remote tier"),
        "last write: " + lastWrite(contents, now),
        "readers: " + (contents.readerGap() == null ? known : unknown + contents.readerGap()));
  }

  /** Warns of partitions that cannot be read. No client can use them, either. */
  public Optional<Finding> offlinePartitions(TopicState state) {
    long offline = state.partitions().stream().filter(each -> each.leader() < 0).count();
    return offline == 0
        ? Optional.empty()
        : Optional.of(
            Finding.warning(
                null,
                TopicChecklist.PARTITIONS_OFFLINE,
                offline
                    + " of the "
                    + state.partitions().size()
                    + " partitions of "
                    + topic
                    + " have no leader",
                "its messages cannot all be counted, and a producer that waits for these partitions is not noticed",
                "Make sure that no client needs the topic."));
  }

  private static String reader(TopicContents contents, TopicContents.Reader reader) {
    return "%s (%s, %d unread)"
        .formatted(
            reader.group(),
            reader.isActive() ? "reading now" : "no member reads it",
            contents.unread(reader, contents.ends()));
  }

  private static String lastWrite(TopicContents contents, Instant now) {
    if (contents.lastWrite() == null && contents.remoteMessages() > 0) {
      return "unknown, its messages are in the remote tier";
    }
    if (contents.lastWrite() == null) {
      return contents.messages() == 0
          ? "none that it still has"
          : "unknown, its messages have no timestamps or Kafka is older than 3.0";
    }
    Instant time = Instant.ofEpochMilli(contents.lastWrite()).truncatedTo(ChronoUnit.SECONDS);
    return time + ", " + Format.age(Math.max(0, Duration.between(time, now).toSeconds())) + " ago";
  }

  /**
   * Warns of what would create the topic again.
   *
   * @param isListed whether the inventory has the topic
   */
  public List<Finding> comebacks(boolean isListed) {
    List<Finding> warnings = new ArrayList<>();
    if (isListed) {
      warnings.add(
          comeback(
              "the inventory lists " + topic,
              "the next install creates it again, empty",
              "Delete it from kafka.topics."));
    }
    boolean isAutomatic =
        brokers.all().stream().anyMatch(broker -> broker.settings().createsTopics());
    if (isAutomatic) {
      warnings.add(
          comeback(
              AUTO_CREATE + " is on",
              "a client that asks for "
                  + topic
                  + " can create it again, with the brokers' defaults",
              "Stop all its clients, or set " + AUTO_CREATE + ": false in kafka.properties."));
    }
    return warnings;
  }

  private static Finding comeback(String seen, String why, String action) {
    return Finding.warning(null, TopicChecklist.KAFKA_TOPICS, seen, why, action);
  }

  /** Returns the step that deletes it. */
  public Step step() {
    return KafkaStep.of(
        brokers,
        "topic deleted",
        Duration.ofMinutes(1),
        new TopicQuery.Delete(brokers.servers(), topic, DELETE_MILLIS));
  }

  /** Returns the gate that passes when the cluster no longer lists it. */
  public Gate goneGate() {
    return new TopicGone(brokers, topic);
  }

  private record TopicGone(Brokers brokers, String topic) implements KafkaGate {
    @Override
    public String name() {
      return "topic gone";
    }

    @Override
    public Verdict check(NodeQueries nodeQueries) {
      try {
        return ClusterTopics.reader(brokers, nodeQueries).locate(List.of(topic)).byName().isEmpty()
            ? new Verdict.Pass("the cluster has no topic " + topic)
            : new Verdict.NotYet(topic + " is still listed, or a client has created it again");
      } catch (IOException e) {
        return ClusterTopics.closed(e);
      }
    }
  }
}
