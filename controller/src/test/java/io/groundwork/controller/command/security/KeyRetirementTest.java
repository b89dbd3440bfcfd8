package io.groundwork.controller.command.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.security.ClusterKeys;
import io.groundwork.controller.component.security.EncryptedCluster;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decides whether a plan includes the restarts that lock old keys out. */
class KeyRetirementTest {
  @TempDir private Path folder;

  private PlanContextBuilder renewed() {
    return EncryptedCluster.kafka4(folder).hosts().set("/components/security/renewal", "2");
  }

  /** Returns whether the run plans with new keys. */
  private static boolean begins(RunScenario scenario, PlanContextBuilder cluster) {
    List<PlanContext> planned = new ArrayList<>();
    var unused =
        scenario.run(
            context -> planned.add(new KeyRetirement(context).begin(cluster.planContext())));
    return ClusterKeys.of(planned.get(0)).acceptsFormer();
  }

  @Test
  void aHigherRenewalAnnouncesBothRollingRestarts() {
    PlanContextBuilder cluster = renewed();
    RunScenario scenario = new RunScenario(cluster);
    assertThat(begins(scenario, cluster)).isTrue();
    assertThat(scenario.events(Event.Note.class))
        .anyMatch(note -> note.text().contains("two rolling restarts"));
  }

  @Test
  void aRunForSomeHostsOrComponentsSaysThatTheOldKeysStayValid() {
    PlanContextBuilder cluster = renewed();
    RunScenario limited = new RunScenario(cluster);
    limited.limit = List.of("node1");
    RunScenario brokersOnly = new RunScenario(cluster);
    brokersOnly.only = List.of("kafka");
    for (RunScenario scenario : List.of(limited, brokersOnly)) {
      assertThat(begins(scenario, cluster)).isFalse();
      assertThat(scenario.events(Finding.class))
          .singleElement()
          .matches(f -> f.seen().contains("still valid") && f.action().contains("--limit"));
    }
  }

  @Test
  void aMemberThatCannotBeReachedIsNotLockedOut() {
    PlanContextBuilder cluster =
        EncryptedCluster.kafka4(folder).ofFirstRelease().hosts().unreachable("node3");
    RunScenario scenario = new RunScenario(cluster);
    assertThat(begins(scenario, cluster)).isFalse();
    assertThat(scenario.events(Finding.class))
        .singleElement()
        .matches(f -> f.level() == Level.WARNING && f.why().contains("node3"));
  }
}
