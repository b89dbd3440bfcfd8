package io.groundwork.probe.topics;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.BackupQuery;
import io.groundwork.probe.GeneratedKafka;
import io.groundwork.probe.client.QueryDeadline;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class OffsetBackupTest {
  private final GeneratedKafka kafka = new GeneratedKafka(1, 2);

  private Map<Integer, Long> savedEpochs() throws Exception {
    kafka.group("billing", 0, 1, GeneratedKafka.START);
    return new OffsetBackup(kafka.admin(), new QueryDeadline(60_000))
        .offsets(new BackupQuery.ReadOffsets("", List.of("billing"), 2, 0))
        .groups()
        .get(0)
        .leaderEpochs()
        .get(GeneratedKafka.topic(0));
  }

  @Test
  void anOffsetKeepsItsCommittedLeaderEpoch() throws Exception {
    assertThat(savedEpochs()).isEqualTo(Map.of(0, 7L, 1, 7L));
    assertThat(kafka.largestOffsetRequest).isZero();
  }

  @Test
  void anOffsetWithoutALeaderEpochGetsThatOfItsPartitionUnlessThatIsOffline() throws Exception {
    kafka.committedEpoch = Optional.empty();
    kafka.withoutLeader.add(new TopicPartition(GeneratedKafka.topic(0), 1));

    assertThat(savedEpochs()).isEqualTo(Map.of(0, 1L));
  }
}
