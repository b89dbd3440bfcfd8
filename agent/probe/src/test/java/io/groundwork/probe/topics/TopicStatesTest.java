package io.groundwork.probe.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.query.TopicState;
import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.QueryDeadline;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads the partitions and settings of topics. */
class TopicStatesTest {
  private static final List<Integer> ALL = List.of(0, 1, 2);

  private final FakeAdmin cluster = new FakeAdmin();

  @BeforeEach
  void createTopics() {
    List.of("orders", "other", "__consumer_offsets").forEach(name -> cluster.topic(name, ALL, ALL));
  }

  private TopicAnswer.Topics read(String... names) throws Exception {
    return new TopicStates(cluster.admin(), new QueryDeadline(60_000))
        .read(new TopicQuery.Describe("", List.of(names), true, 60_000));
  }

  @Test
  void ownSettingsAreToldApartFromInheritedOnes() throws Exception {
    cluster.set(
        ConfigResource.Type.TOPIC, "orders", ConfigSource.DYNAMIC_TOPIC_CONFIG, "flush.ms", "9");
    cluster.set(
        ConfigResource.Type.TOPIC, "orders", ConfigSource.DEFAULT_CONFIG, "segment.ms", "5");
    cluster.set(
        ConfigResource.Type.TOPIC,
        "orders",
        ConfigSource.STATIC_BROKER_CONFIG,
        "retention.bytes",
        "7");
    cluster.set(
        ConfigResource.Type.TOPIC,
        "orders",
        ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG,
        "retention.ms",
        "8");

    assertThat(read("orders").byName())
        .containsEntry(
            "orders",
            new TopicState(
                List.of(new TopicState.Partition(-1, ALL, ALL, List.of())),
                Map.of("flush.ms", "9"),
                Map.of("retention.bytes", "7", "retention.ms", "8"),
                List.of("retention.ms")));
  }

  @Test
  void missingTopicsAreLeftOutAndOthersAreNamed() throws Exception {
    TopicAnswer.Topics topics = read("orders", "missing");

    assertThat(topics.byName()).containsOnlyKeys("orders");
    assertThat(topics.others()).containsExactly("other");
  }

  @Test
  void aTopicWhoseSettingsCannotBeReadDoesNotCountAsMissing() {
    cluster.refusals.add(new TimeoutException("busy"));

    assertThatThrownBy(() -> read("orders"))
        .hasMessageContaining("settings of orders failed: busy");
  }
}
