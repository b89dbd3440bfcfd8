package io.groundwork.controller.command.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.engine.RunScenario;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ReplicationNoticeTest {
  @Test
  void theCopyIsMeasuredOnceTheCrashedBrokerHasLeftTheIsr() {
    RunScenario scenario = new RunScenario();
    scenario.host("a", "kafka");
    var broker = scenario.component("kafka", "kafka").recovery;
    broker.deregisteredGates.add(scenario.open("kafka", "gone", null));
    broker.bytesToCopy =
        () -> OptionalLong.of(scenario.journal.lines().contains("gate gone") ? 5_000_000_000L : 0);
    List<String> question = new ArrayList<>();

    scenario.run(
        context -> question.addAll(ReplicationNotice.announce(context, "a", List.of(broker))));

    assertThat(question).singleElement().asString().contains("5.0 GB will be copied to a");
  }
}
