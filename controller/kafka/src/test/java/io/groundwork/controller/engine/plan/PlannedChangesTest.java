package io.groundwork.controller.engine.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.KafkaAcceptances;
import io.groundwork.agent.resource.KafkaQuotas;
import io.groundwork.agent.resource.KafkaTopics.Route;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Takeover;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.engine.plan.PlannedChanges.Change;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Compares what 1.1.0 has saved with what is planned today for the same hosts. */
class PlannedChangesTest {
  private final PlannedChanges saved = new PlannedChanges();
  private final PlannedChanges today = new PlannedChanges();

  private static void add(PlannedChanges plan, String phase, String id, Difference... planned) {
    plan.add(new Change("node1", "kafka", phase, id), List.of(planned));
  }

  private static String quotas(KafkaQuotas.Part part) {
    return new KafkaQuotas("kafka.service", "node1:9092", part, List.of()).id();
  }

  @Test
  void filesThatEarlierReleasesDidNotWriteAreNotCompared() {
    PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
    cluster.facts("node1").directory("/etc/needrestart/conf.d");
    List<Resource> resources = new ArrayList<>(cluster.resources("hosts", "node1"));
    resources.addAll(cluster.resources("zookeeper", "node1"));
    resources.removeIf(each -> !each.id().matches(".*/(profile.d|needrestart)/.*"));
    resources.add(new KafkaAcceptances("kafka.service", "", Route.OWN_BROKER, List.of()));

    resources.forEach(each -> add(today, "Finish", each.id()));

    assertThat(resources).hasSize(4);
    assertThat(today.byResource().keySet())
        .map(Change::resource)
        .containsExactly("file /etc/profile.d/zz-groundwork-zookeeper.sh");
  }

  @Test
  void quotasAreTheSameInOnePhaseAndInTwo() {
    Difference raised = new Difference("producer_byte_rate of shop", "10", "20");
    Difference lowered = new Difference("consumer_byte_rate of shop", "20", "10");
    add(saved, "Quotas", "quotas", raised, lowered);

    add(today, "Raise quotas", quotas(KafkaQuotas.Part.RAISED), raised);
    add(today, "Quotas", quotas(KafkaQuotas.Part.ALL), lowered);

    assertThat(today.byResource()).isEqualTo(saved.byResource());
  }

  @Test
  void aTakeoverIsTheSameInTheWordsOfBothReleases() {
    add(saved, "Start", "begin", stop("process 935 of user app"));
    add(saved, "Start", "end", new Difference("confirmed", "no", "after the gates of kafka"));

    add(
        today,
        "Start",
        "begin",
        stop("the former process of user app"),
        new Difference("settings", "PrivateTmp of old.service", "left out; add what you need"));
    add(today, "Start", "end", new Difference("confirmed", "not yet", "once kafka is healthy"));

    assertThat(today.byResource()).isEqualTo(saved.byResource());
  }

  @Test
  void aProcessOfAnotherUserIsAnotherChange() {
    add(saved, "Start", "begin", stop("process 935 of user app"));
    add(today, "Start", "begin", stop("the former process of user root"));

    assertThat(today.byResource()).isNotEqualTo(saved.byResource());
  }

  private static Difference stop(String process) {
    return new Difference(Takeover.PROCESS, process, "stopped");
  }
}
