package io.groundwork.agent.query;

import java.util.List;

/**
 * The reassignment of a Kafka partition to other brokers.
 *
 * @param from ids of the present brokers, the preferred leader first
 * @param to ids of the new brokers, the preferred leader first
 */
public record PartitionMove(String topic, int number, List<Integer> from, List<Integer> to) {
  public PartitionMove {
    from = List.copyOf(from);
    to = List.copyOf(to);
  }

  @Override
  public String toString() {
    return topic + "-" + number;
  }
}
