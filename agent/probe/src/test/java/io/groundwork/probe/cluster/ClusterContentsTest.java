package io.groundwork.probe.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.MigrationAnswer.GroupOffsets;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.probe.GeneratedKafka;
import io.groundwork.probe.client.QueryDeadline;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ClusterContentsTest {
  private static final String TOPIC = GeneratedKafka.topic(0);
  private final GeneratedKafka kafka = new GeneratedKafka(2, 1);

  private List<GroupOffsets> offsets(String... groups) throws Exception {
    return new ClusterContents(kafka.admin(), new QueryDeadline(60_000))
        .offsets(new MigrationQuery.Offsets("", List.of(groups), 2, 60_000))
        .groups();
  }

  @Test
  void groupsAreAnsweredWithWhatTheirMembersReadAlsoIfTheyAreGone() throws Exception {
    kafka.group("active", 0, 1, 7);
    kafka.members.put("active", Set.of(new TopicPartition(TOPIC, 0)));
    kafka.group("idle", 0, 1, 8);

    assertThat(offsets("active", "gone", "idle"))
        .containsExactly(
            new GroupOffsets("active", true, List.of(TOPIC), Map.of(TOPIC, Map.of(0, 7L))),
            new GroupOffsets("gone", false, List.of(), Map.of()),
            new GroupOffsets("idle", false, List.of(), Map.of(TOPIC, Map.of(0, 8L))));
  }

  @Test
  void aGroupWithoutCoordinatorIsNotTakenForExpired() {
    kafka.group("idle", 0, 1, 8);
    kafka.withoutCoordinator.add("idle");

    assertThatThrownBy(() -> offsets("idle")).hasMessageContaining("offsets of group idle failed");
  }
}
