package io.groundwork.controller.command.rebuild;

import static io.groundwork.controller.engine.RunScenario.service;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.KafkaAcceptances;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.kafka.topics.UsedAcceptances;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** A round of reinstalls replaces every host that has recorded the used entries of accept. */
class RebuildAcceptancesTest {
  @Test
  void aRebuiltBrokerGetsTheEntriesThatTheOthersHaveUsed() {
    RunScenario scenario = new RunScenario();
    scenario
        .host("a", "kafka")
        .facts
        .file(UsedAcceptances.REQUEST, "format=1\nused=logs retention.ms 5 1");
    scenario
        .host("b", "kafka")
        .facts
        .file(UsedAcceptances.REQUEST, "format=1\nused=logs retention.ms 5 2");
    FakeSession blank = scenario.host("c", "kafka");
    Service broker = service("kafka");
    var kafka = scenario.component("kafka", "kafka");
    kafka.requests.add(UsedAcceptances.REQUEST);
    scenario.phase(kafka, "Start", broker);
    blank.differs(broker, "running");
    List<Resource> applied = new CopyOnWriteArrayList<>();
    blank.onApplied = applied::add;

    scenario.run(
        new RebuildOperation(
            new RebuildOperation.RebuildOptions(
                "c", FakeHostKeys.NEW, Set.of(), Set.of(), false, UserConsent.GIVEN),
            new FakeHostKeys()));

    assertThat(scenario.exit()).isZero();
    assertThat(applied)
        .filteredOn(each -> each.id().equals("file " + KafkaAcceptances.path(broker.unit())))
        .singleElement()
        .extracting("content")
        .asString()
        .endsWith("format=1\nused=logs retention.ms 5 1\nused=logs retention.ms 5 2\n");
  }
}
