package io.groundwork.controller.component.kafka.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.PlanContextBuilder;
import org.junit.jupiter.api.Test;

/** Checks where the copies of the metadata are looked for. */
class ControllerQuorumTest {
  @Test
  void aBrokersCopyIsFoundInAnyOfItsLogDirectories() {
    PlanContextBuilder cluster =
        PlanContextBuilder.kafka4().set("/components/kafka/log_dirs", "[/data/new, /data/old]");
    cluster.facts("node1").directory("/data/old/__cluster_metadata-0");

    assertThat(MetadataQuorum.of(cluster.planContext()).get(0).observers())
        .map(CopyHolder::logDirectory)
        .containsExactly("/data/old", "/data/new", "/data/new");
  }
}
