package io.groundwork.controller.component.kafka.recovery;

import io.groundwork.agent.query.DamagedFiles.DamagedFile;
import io.groundwork.agent.query.LogEnd;
import io.groundwork.agent.query.RecoveryAnswer.KafkaState;
import io.groundwork.agent.query.RecoveryAnswer.KnownPartition;
import io.groundwork.agent.query.RecoveryAnswer.MetadataCopy;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a host has of one process's metadata.
 *
 * @param copy without its partitions, which every broker's copy would repeat
 * @param topicIds those of its partitions
 * @param damage the files that keep a member of the quorum from starting
 */
public record SurvivingCopy(
    CopyHolder holder, MetadataCopy copy, Set<String> topicIds, List<DamagedFile> damage) {

  public static SurvivingCopy of(CopyHolder holder, MetadataCopy whole, List<DamagedFile> damage) {
    KafkaState kafka = whole.kafka();
    return new SurvivingCopy(
        holder,
        new MetadataCopy(
            whole.end(),
            whole.knownEpoch(),
            whole.files(),
            whole.voters(),
            whole.electors(),
            new KafkaState(
                kafka.clusterId(), Map.of(), kafka.nextProducerId(), kafka.followsControllers()),
            whole.problem()),
        kafka.partitions().values().stream()
            .map(KnownPartition::topicId)
            .collect(Collectors.toSet()),
        damage);
  }

  public LogEnd end() {
    return copy.end();
  }
}
