package io.groundwork.probe.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.topics.TopicMinimums;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads and changes features, defaults, and the minimum of topics that follows from them. */
class ClusterSettingsTest {
  private static final int QUERY_MILLIS = 20_000;
  private static final String MINIMUM = TopicMinimums.SETTING;
  private final FakeAdmin cluster = new FakeAdmin();

  @BeforeEach
  void setUp() {
    cluster.features.put("metadata.version", (short) 29);
    cluster.topic("orders", List.of(0, 1, 2), List.of(0, 1, 2));
    topic("orders", ConfigSource.STATIC_BROKER_CONFIG, "2");
  }

  private void topic(String name, ConfigSource source, String minimum) {
    cluster.set(ConfigResource.Type.TOPIC, name, source, MINIMUM, minimum);
  }

  private void broker(int id, String minimum) {
    cluster.set(
        ConfigResource.Type.BROKER,
        String.valueOf(id),
        ConfigSource.STATIC_BROKER_CONFIG,
        MINIMUM,
        minimum);
  }

  private Answer change(Map<String, String> features, Map<String, String> defaults)
      throws Exception {
    return new ClusterSettings(cluster.admin(), new QueryDeadline(QUERY_MILLIS))
        .change(new KafkaQuery.ChangeClusterSettings("b:9092", features, defaults, QUERY_MILLIS));
  }

  private Map<String, Integer> minimums() throws Exception {
    return new TopicMinimums(cluster.admin(), new QueryDeadline(QUERY_MILLIS))
        .ofTopics(cluster.topics.keySet(), List.of(0, 1, 2));
  }

  @Test
  void featuresAndDefaultsOfTheWholeClusterAreRead() throws Exception {
    cluster.set(
        ConfigResource.Type.BROKER, "", ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, MINIMUM, "2");
    cluster.set(
        ConfigResource.Type.BROKER, "", ConfigSource.STATIC_BROKER_CONFIG, "num.partitions", "3");
    assertThat(new ClusterSettings(cluster.admin(), new QueryDeadline(QUERY_MILLIS)).read())
        .isEqualTo(new ClusterAnswer.Settings(Map.of("metadata.version", "29", MINIMUM, "2")));
  }

  @Test
  void defaultsAreSetBeforeTheFeaturesAreRaised() throws Exception {
    var _ = change(Map.of("metadata.version", "33"), Map.of(MINIMUM, "2"));
    assertThat(cluster.changes)
        .containsExactly("set " + MINIMUM + "=2", "UPGRADE metadata.version to 33");
  }

  @Test
  void oldMetadataAreRaisedFirstSoThatBrokersRegisterAgain() throws Exception {
    cluster.features.put("metadata.version", (short) 11);
    cluster.unsupportedAnswers = 2;
    var _ = change(Map.of("metadata.version", "33", "group.version", "1"), Map.of());
    assertThat(cluster.changes)
        .containsExactly("UPGRADE metadata.version to 33", "UPGRADE group.version to 1");
  }

  @Test
  void nothingIsRaisedIfOnlyARestartMakesBrokersRegisterAgain() {
    cluster.features.put("metadata.version", (short) 20);
    cluster.unsupportedAnswers = 1;
    assertThatThrownBy(
            () -> change(Map.of("metadata.version", "33", "group.version", "1"), Map.of()))
        .hasMessageEndingWith("run groundwork restart");
    assertThat(cluster.changes).isEmpty();
  }

  @Test
  void onlyFeaturesWithAnotherLevelAreChanged() throws Exception {
    cluster.features.put("share.version", (short) 1);
    var _ =
        change(
            Map.of("metadata.version", "29", "share.version", "0", "streams.version", "0"),
            Map.of());
    assertThat(cluster.changes).containsExactly("SAFE_DOWNGRADE share.version to 0");
  }

  @Test
  void aMinimumThatChangesWithTheFeaturesIsReported() {
    cluster.afterFeatures =
        () -> {
          cluster.settings.clear();
          topic("orders", ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, "1");
        };
    assertThatThrownBy(() -> change(Map.of("metadata.version", "33"), Map.of()))
        .isInstanceOf(UnansweredException.class)
        .hasMessageContaining("orders from 2 to 1");
  }

  @Test
  void theMinimumOfATopicIsItsOwnOrTheHighestOfTheBrokers() throws Exception {
    cluster.topic("own", List.of(0), List.of(0));
    topic("own", ConfigSource.DYNAMIC_TOPIC_CONFIG, "1");
    assertThat(minimums()).isEqualTo(Map.of("orders", 2, "own", 1));
    broker(1, "3");
    assertThat(minimums()).isEqualTo(Map.of("orders", 3, "own", 1));
  }

  @Test
  void aDefaultOfTheClusterAppliesToItsTopics() throws Exception {
    cluster.settings.clear();
    topic("orders", ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG, "2");
    assertThat(minimums()).isEqualTo(Map.of("orders", 2));
  }

  @Test
  void onlyADeletedTopicIsLeftOut() throws Exception {
    TopicMinimums minimums = new TopicMinimums(cluster.admin(), new QueryDeadline(QUERY_MILLIS));
    cluster.refusals.add(new UnknownTopicOrPartitionException("deleted"));
    assertThat(minimums.ofTopics(List.of("orders"), List.of())).isEmpty();
    cluster.refusals.add(new TimeoutException("the broker does not answer"));
    assertThatThrownBy(() -> minimums.ofTopics(List.of("orders"), List.of()))
        .isInstanceOf(UnansweredException.class)
        .hasMessageContaining("the broker does not answer");
  }
}
