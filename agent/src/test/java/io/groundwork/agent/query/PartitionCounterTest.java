package io.groundwork.agent.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer.PartitionCount;
import io.groundwork.agent.query.Answer.PartitionHealth;
import io.groundwork.agent.query.Answer.PartitionReplicas;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that partitions are summarized in groups, so that the answer stays small for any number of
 * them.
 */
class PartitionCounterTest {

  private static PartitionCounter counter(BrokerSet apart, int names) {
    return new PartitionCounter(
        new KafkaQuery.Partitions(
            MetadataSource.ofZooKeeper("zk", ""), apart, List.of("named"), true, names, 1),
        List.of(1, 2, 3));
  }

  private static PartitionReplicas partition(String topic, int number, List<Integer> inSync) {
    return new PartitionReplicas(topic, number, List.of(1, 2, 3), inSync);
  }

  @Test
  void partitionsWithEqualHealthAreCountedTogether() {
    PartitionCounter counting = counter(new BrokerSet(List.of(1), false), 2);
    for (String topic : List.of("a", "b", "c")) {
      counting.add(2, List.of(partition(topic, 0, List.of(3, 2, 1))));
    }
    assertThat(counting.counts())
        .singleElement()
        .satisfies(partitionCount -> assertThat(partitionCount.partitionCount()).isEqualTo(3))
        .satisfies(partitionCount -> assertThat(partitionCount.topicCount()).isEqualTo(3))
        .satisfies(
            partitionCount -> assertThat(partitionCount.topicNames()).containsExactly("a", "b"))
        .satisfies(partitionCount ->
            assertThat(partitionCount.partitionHealth())
                .isEqualTo(new PartitionHealth(3, 2, 3, 2, true, true, true, false, 2, false)));
  }

  @Test
  void theExcludedBrokersCanBeAllExceptSome() {
    BrokerSet apart = new BrokerSet(List.of(1), true);
    assertThat(apart.contains(1)).isFalse();
    PartitionCounter counting = counter(apart, 1);
    counting.add(0, List.of(partition("a", 0, List.of(1))));
    assertThat(counting.counts())
        .extracting(PartitionCount::partitionHealth)
        .containsExactly(new PartitionHealth(3, 1, 1, 1, false, true, false, false, 0, false));
  }

  @Test
  void partitionsOfNamedTopicsAreCountedSeparately() {
    PartitionCounter counting = counter(BrokerSet.NONE, 1);
    counting.add(0, List.of(partition("a", 0, List.of(1, 2, 3))));
    counting.add(0, List.of(partition("named", 0, List.of(1, 2, 3))));
    assertThat(counting.counts())
        .extracting(t -> t.partitionHealth().isTopicNamed())
        .containsExactly(false, true);
  }

  @Test
  void theNumberOfGroupsIsLimited() {
    PartitionCounter counting = counter(BrokerSet.NONE, 1);
    assertThatThrownBy(
            () -> {
              for (int minimum = 1; minimum < 10_000; minimum++) {
                counting.add(minimum, new ArrayList<>(List.of(partition("a", 0, List.of()))));
              }
            })
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("partitions of more than 2000 kinds");
  }
}
