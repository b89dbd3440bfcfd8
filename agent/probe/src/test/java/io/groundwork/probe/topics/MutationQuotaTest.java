package io.groundwork.probe.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.TopicChange;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.probe.FakeAdmin;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.cluster.KafkaMetadataReader;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Runs the probe's changes in a cluster that limits new partitions. */
class MutationQuotaTest {
  private static final TopicChange BIG = new TopicChange("big", true, 200, 3, Map.of());

  private final FakeAdmin kafka = new FakeAdmin();
  private final QueryDeadline deadline = new QueryDeadline(60_000);
  private final TopicChanges changes = new TopicChanges(kafka.admin(), deadline);

  private void limit(String type, @Nullable String name) {
    kafka.quotas.put(Collections.singletonMap(type, name), Map.of("controller_mutation_rate", 1.0));
  }

  private ProbeTopic probeTopic() throws Exception {
    return ProbeTopic.of(kafka.admin(), List.of(0, 1, 2), 3, deadline);
  }

  @Test
  void validationSpendsNothingAndStillFindsAnInvalidSetting() throws Exception {
    limit("user", null);
    TopicChange odd = new TopicChange("odd", true, 1, 1, Map.of("segment.ms", "soon"));
    TopicChange wider = new TopicChange("wider", false, 50, null, Map.of());

    assertThat(changes.validate(List.of(BIG, odd, wider)).byName()).containsOnlyKeys("odd");
    assertThat(kafka.chargedPartitions).isZero();
  }

  @Test
  void theQuotaOfAnotherUserLeavesValidationComplete() throws Exception {
    limit("user", "shop");

    assertThat(changes.validate(List.of(new TopicChange("wide", true, 1, 4, Map.of()))).byName())
        .containsOnlyKeys("wide");
  }

  @Test
  void aChangeWaitsForTheQuotaIfItCanAndNamesItOtherwise() throws Exception {
    kafka.topic("big", List.of(0), List.of(0));
    kafka.refusals.add(new ThrottlingQuotaExceededException(1, "exceeded"));
    assertThat(changes.apply(List.of(BIG))).isInstanceOf(Answer.Text.class);
    assertThat(kafka.chargedPartitions).isEqualTo(200);

    kafka.refusals.add(new ThrottlingQuotaExceededException(190_000, "exceeded"));
    assertThatThrownBy(() -> changes.apply(List.of(BIG)))
        .hasMessageContaining("big must wait 190 s, because the quota controller_mutation_rate");
  }

  @Test
  void theTestTopicStaysUnderAQuotaAndGoesWithIt() throws Exception {
    limit("client-id", null);
    String kept = probeTopic().name();
    kafka.topic(kept, List.of(0), List.of(0));

    ProbeTopic again = probeTopic();
    again.create(deadline);
    again.remove(deadline);
    assertThat(kafka.chargedPartitions).isZero();
    assertThat(kafka.topics).containsKey(kept);

    kafka.quotas.clear();
    probeTopic().remove(deadline);
    assertThat(kafka.topics).isEmpty();
  }

  @Test
  void aTestTopicThatWasLeftCountsForNoCheck() throws Exception {
    kafka.topic("orders", List.of(0), List.of(0));
    kafka.topic(probeTopic().name(), List.of(1), List.of());

    assertThat(new KafkaMetadataReader(kafka.admin(), deadline).topicNames())
        .containsExactly("orders");
    assertThat(
            new TopicStates(kafka.admin(), deadline)
                .read(new TopicQuery.Describe("", List.of(), false, 1))
                .others())
        .containsExactly("orders");
  }
}
