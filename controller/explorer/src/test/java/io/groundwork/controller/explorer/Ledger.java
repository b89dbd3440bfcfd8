package io.groundwork.controller.explorer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;

/** Remembers the messages and consumer offsets that one cluster has acknowledged. */
final class Ledger {
  record Message(TopicPartition partition, String number) {}

  record Reader(String group, TopicPartition partition) {}

  /** What a cluster holds: the last offset of each message, and the consumer offsets. */
  record Content(Map<Message, Long> messages, Map<Reader, Long> commits) {}

  private final List<Message> messages = new ArrayList<>();
  private final Map<Reader, Long> commits = new LinkedHashMap<>();

  /** The numbers of a handmade cluster's own messages are lower. */
  private int numbers = 1000;

  synchronized String nextNumber() {
    return String.valueOf(++numbers);
  }

  synchronized void acknowledge(Message message) {
    messages.add(message);
  }

  synchronized void commit(Reader reader, long offset) {
    commits.put(reader, offset);
  }

  synchronized void giveUp(Predicate<String> topics) {
    messages.removeIf(message -> topics.test(message.partition().topic()));
    commits.keySet().removeIf(reader -> topics.test(reader.partition().topic()));
  }

  synchronized List<String> topics() {
    return messages.stream().map(message -> message.partition().topic()).distinct().toList();
  }

  synchronized List<String> groups() {
    return commits.keySet().stream().map(Reader::group).distinct().toList();
  }

  /**
   * Returns what the cluster has lost. A higher offset is a commit whose answer has not arrived.
   */
  synchronized List<String> lostIn(Content content) {
    List<String> lost = new ArrayList<>(missingMessages(content, topics()));
    commits.forEach((reader, offset) -> {
      if (content.commits().getOrDefault(reader, -1L) < offset) {
        lost.add(reader + " committed " + offset + ", and has " + content.commits().get(reader));
      }
    });
    return lost;
  }

  synchronized List<String> missingMessages(Content content, List<String> topics) {
    return messages.stream()
        .filter(message ->
            topics.contains(message.partition().topic())
                && !content.messages().containsKey(message))
        .map(Message::toString)
        .toList();
  }

  /**
   * Returns the readers that have no offset in a standby, or would skip an unread message there.
   */
  static List<String> skippingReaders(Content source, Content standby, List<String> topics) {
    List<String> skipping = new ArrayList<>();
    source
        .commits()
        .forEach((reader, offset) -> {
          Long next = standby.commits().get(reader);
          boolean skips =
              next == null
                  ? offset > 0
                  : source.messages().entrySet().stream()
                      .filter(each ->
                          each.getKey().partition().equals(reader.partition())
                              && each.getValue() >= offset)
                      .anyMatch(
                          unread -> standby.messages().getOrDefault(unread.getKey(), -1L) < next);
          if (skips && topics.contains(reader.partition().topic())) {
            skipping.add(reader + " was at " + offset + ", and continues at " + next);
          }
        });
    return skipping;
  }

  @Override
  public synchronized String toString() {
    return messages.size() + " messages and " + commits.size() + " consumer offsets";
  }
}
