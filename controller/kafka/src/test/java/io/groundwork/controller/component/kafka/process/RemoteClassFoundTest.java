package io.groundwork.controller.component.kafka.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Installs a plug-in for tiered storage as Aiven ships it: archives, and a class path of its own.
 */
class RemoteClassFoundTest {
  private static final String MANAGER =
      "/components/kafka/properties/remote.log.storage.manager.class.";
  private static final String CLASS = "io.aiven.kafka.tieredstorage.RemoteStorageManager";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.kafka4()
          .set("/components/kafka/properties/remote.log.storage.system.enable", "true")
          .set(MANAGER + "name", CLASS)
          .set(MANAGER + "path", "/opt/tiered/s3/*:/opt/tiered/core/*");

  /** Returns the verdict on a host that has Kafka, and the class in this entry. */
  private Verdict verdict(String having) {
    Gate gate =
        cluster.gates("kafka").stream()
            .filter(RemoteClassFound.class::isInstance)
            .findFirst()
            .orElseThrow();
    return gate.check((host, query) -> {
      List<String> entries = ((NodeQuery.Classes) query).classPath();
      if (entries.contains(having)) {
        return new HostAnswer.Classes(Map.of(CLASS, List.of("core.jar")), null);
      }
      return new HostAnswer.Classes(
          Map.of(), entries.contains("/opt/kafka/4.4.0/libs/*") ? null : "not installed");
    });
  }

  @Test
  void theClassMayBeInAnyEntryOrAmongTheBrokersJars() {
    assertThat(verdict("/opt/tiered/core/*")).isInstanceOf(Verdict.Pass.class);
    assertThat(verdict("/opt/kafka/4.4.0/libs/*")).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void aWrongPathStopsTheRunBeforeTheFilesOfABrokerAreWritten() {
    assertThat(verdict("/opt/other/*"))
        .isInstanceOf(Verdict.Never.class)
        .extracting(Verdict::why)
        .asString()
        .contains(CLASS, "playbook's archive");
    assertThat(cluster.phases("kafka").stream().takeWhile(phase -> !phase.waitsForRestart()))
        .flatMap(Phase::gates)
        .anyMatch(RemoteClassFound.class::isInstance);
  }

  @Test
  void theArchivesOfAPlaybookAreNamedByTheClassPathAndSoComeFirst() {
    var needs =
        PlanContextBuilder.component("kafka")
            .requirements(cluster.inventory(), cluster.host("node1"));
    assertThat(needs.namedPaths().all())
        .map(path -> path.replaceFirst("/$", ""))
        .contains("/opt/tiered/s3", "/opt/tiered/core");
  }
}
