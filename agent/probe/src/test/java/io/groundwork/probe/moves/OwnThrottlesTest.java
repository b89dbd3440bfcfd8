package io.groundwork.probe.moves;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.PartitionMove;
import io.groundwork.agent.query.ReplicaQuery.SetOwnThrottles;
import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.topics.TopicMinimums;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An empty value in a change stands for a setting that is removed. */
class OwnThrottlesTest {
  private static final String MARK = "2147483647:2147483647";
  private static final String LEADER_RATE = "leader.replication.throttled.rate";
  private static final String FOLLOWER_RATE = "follower.replication.throttled.rate";
  private static final PartitionMove SECOND_REPLICA =
      new PartitionMove("t", 0, List.of(0), List.of(0, 1));

  /** A frozen sample: clusters store this, so later releases must read it in the same way. */
  private static final String WITH_RATE_OF_OTHERS = "2147483647:2147483647,2147483644:1,0:1";

  private final FakeAdmin kafka = new FakeAdmin();
  private final OwnThrottles throttles = new OwnThrottles(kafka.admin(), new QueryDeadline(10_000));

  @BeforeEach
  void createTopic() {
    kafka.topic("t", List.of(0), List.of(0));
  }

  /** As in Kafka, a broker shows its new rates only some time after they were accepted. */
  @BeforeEach
  void delayRates() {
    Deque<Runnable> pending = new ArrayDeque<>();
    kafka.onAltered =
        (resource, entry) -> {
          if (resource.type() == ConfigResource.Type.BROKER) {
            pending.add(() -> show(resource, entry));
          }
        };
    kafka.beforeDescribe = () -> Optional.ofNullable(pending.poll()).ifPresent(Runnable::run);
  }

  private void show(ConfigResource broker, ConfigEntry rate) {
    kafka
        .settings
        .getOrDefault(broker, new ArrayList<>())
        .removeIf(each -> each.name().equals(rate.name()));
    if (!rate.value().isEmpty()) {
      broker(Integer.parseInt(broker.name()), rate.name(), rate.value());
    }
  }

  private List<String> throttle(boolean keepsWritable, PartitionMove... moves) throws Exception {
    var _ =
        throttles.set(
            new SetOwnThrottles("", 50_000_000, List.of(moves), List.of(), keepsWritable, 1));
    return kafka.changes;
  }

  private void broker(int id, String name, @Nullable String value) {
    kafka.set(ConfigResource.Type.BROKER, "" + id, ConfigSource.DYNAMIC_BROKER_CONFIG, name, value);
  }

  private void topic(String name, String value) {
    kafka.set(ConfigResource.Type.TOPIC, "t", ConfigSource.DYNAMIC_TOPIC_CONFIG, name, value);
  }

  @Test
  void ratesAndEntriesOfOthersStay() throws Exception {
    broker(0, LEADER_RATE, "1000");
    broker(0, FOLLOWER_RATE, "1000");
    topic(OwnThrottles.FROM, "5:2");
    assertThat(throttle(true, SECOND_REPLICA))
        .containsExactly(
            "set " + LEADER_RATE + "=50000271",
            "set " + FOLLOWER_RATE + "=50000271",
            "set " + OwnThrottles.FROM + "=5:2," + MARK + ",0:0",
            "set " + OwnThrottles.TO + "=" + MARK + ",0:1");
  }

  @Test
  void aLaterRunFindsAndRemovesOnlyItsOwnTheRatesLast() throws Exception {
    broker(0, LEADER_RATE, "1000");
    broker(1, LEADER_RATE, "50000271");
    topic(OwnThrottles.FROM, "5:2," + MARK + ",0:0");
    topic(OwnThrottles.TO, MARK + ",0:1");
    assertThat(throttles.read()).isEqualTo(new Answer.Throttled(List.of(1), List.of("t")));
    assertThat(throttle(true))
        .containsExactly(
            "set " + OwnThrottles.FROM + "=5:2",
            "set " + OwnThrottles.TO + "=",
            "set " + LEADER_RATE + "=");
  }

  @Test
  void noRateStaysAfterAMoveThatEndsAtOnce() throws Exception {
    throttle(true, SECOND_REPLICA);

    assertThat(throttle(true)).filteredOn(change -> change.endsWith("rate=")).hasSize(4);
    assertThat(throttles.read().brokers()).isEmpty();
  }

  @Test
  void aTopicWhoseReplicasAreAllThrottledGetsNoEntries() throws Exception {
    topic(OwnThrottles.FROM, "*");
    topic(OwnThrottles.TO, "*");
    assertThat(throttle(true, SECOND_REPLICA)).noneMatch(change -> change.contains("replicas="));
  }

  @Test
  void aTopicStaysWritableWhileItGetsReplicasOnlyIfItWasBefore() throws Exception {
    topic(TopicMinimums.SETTING, "2");
    assertThat(throttle(false, SECOND_REPLICA)).noneMatch(c -> c.contains(TopicMinimums.SETTING));
    assertThat(throttle(true, SECOND_REPLICA))
        .contains(
            "set min.insync.replicas=1",
            "set " + OwnThrottles.TO + "=" + MARK + ",2147483646:2,0:1");
  }

  @Test
  void aLoweredMinimumStaysDuringTheMoveAndIsPutBackAfterIt() throws Exception {
    broker(1, LEADER_RATE, "50000271");
    topic(TopicMinimums.SETTING, "1");
    topic(OwnThrottles.TO, MARK + ",2147483646:2,0:1");
    assertThat(throttle(true, SECOND_REPLICA))
        .noneMatch(c -> c.contains(TopicMinimums.SETTING) || c.contains(OwnThrottles.TO));
    assertThat(throttle(true)).contains("set min.insync.replicas=2");
  }

  @Test
  void aHiddenRateIsOursWhileOurEntriesAreInTheLists() throws Exception {
    broker(1, LEADER_RATE, null);
    topic(OwnThrottles.TO, MARK + ",0:1");

    assertThat(throttles.read()).isEqualTo(new Answer.Throttled(List.of(1), List.of("t")));
    assertThat(throttle(true, SECOND_REPLICA))
        .filteredOn(("set " + LEADER_RATE + "=50000271")::equals)
        .hasSize(2);
    broker(2, LEADER_RATE, null);
    assertThat(throttle(true)).filteredOn(("set " + LEADER_RATE + "=")::equals).hasSize(3);
  }

  @Test
  void aHiddenRateThatWasThereBeforeIsRecorded() throws Exception {
    broker(1, FOLLOWER_RATE, null);

    assertThat(throttle(true, SECOND_REPLICA))
        .containsOnlyOnce("set " + FOLLOWER_RATE + "=50000271")
        .contains("set " + OwnThrottles.TO + "=" + WITH_RATE_OF_OTHERS);
  }

  @Test
  void aRecordedRateStaysWhenOursAreRemoved() throws Exception {
    broker(1, LEADER_RATE, null);
    broker(1, FOLLOWER_RATE, null);
    topic(OwnThrottles.TO, WITH_RATE_OF_OTHERS);

    assertThat(throttle(true))
        .containsExactly("set " + OwnThrottles.TO + "=", "set " + LEADER_RATE + "=");
  }
}
