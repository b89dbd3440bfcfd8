package io.groundwork.probe.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.ConsumerGroups.Group;
import io.groundwork.probe.cluster.ConsumerLagReader.Range;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ConsumerLagReaderTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final TopicPartition CLICKS = new TopicPartition("clicks", 0);
  private static final Map<TopicPartition, Range> RANGES =
      Map.of(ORDERS, new Range(0, 100), CLICKS, new Range(50, 60));

  @Test
  void theLagOfAllPartitionsIsAdded() {
    assertThat(ConsumerLagReader.group("g", Map.of(ORDERS, 70L, CLICKS, 55L), RANGES))
        .isEqualTo(new Group("g", 35, 0, "orders"));
  }

  @Test
  void deletedMessagesAreMissedAndNoLag() {
    assertThat(ConsumerLagReader.group("g", Map.of(ORDERS, 0L, CLICKS, 20L), RANGES))
        .isEqualTo(new Group("g", 110, 30, "clicks"));
  }

  @Test
  void deletedTopicsAndOffsetsBeyondTheEndCountNothing() {
    assertThat(
            ConsumerLagReader.group(
                "g", Map.of(ORDERS, 101L, new TopicPartition("gone", 0), 1L), RANGES))
        .isEqualTo(new Group("g", 0, 0, "orders"));
  }
}
