package io.groundwork.controller.component.kafka.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.members.AbsentQuorums;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which quorum is named as absent if the inventory has both ZooKeeper and controllers. */
class MigrationQuorumsTest {
  private static final Map<String, Integer> PORTS =
      Map.of("kafka", 9092, "kafka-controller", 9093, "zookeeper", 2181);

  private final SimulatedMigration lab = new SimulatedMigration();

  @ParameterizedTest
  @CsvSource({
    "migrating, kafka zookeeper,        kafka-controller",
    "migrating, kafka kafka-controller, zookeeper",
    "migrating, kafka,                  zookeeper",
    "kraft,     kafka zookeeper,        kafka-controller"
  })
  void theStoppedQuorumThatStartsFirstIsAdvised(String stage, String running, String advised) {
    lab.install("migrating", stage);
    for (String host : List.of("node2", "node3")) {
      var facts = lab.cluster.facts(host).withoutListeners();
      facts.file(
          RecordStore.STARTED + "/zookeeper.service" + ServiceUnit.path("zookeeper.service"),
          "[Service]");
      List.of(running.split(" ", -1))
          .forEach(name -> facts.listener(PORTS.get(name), name + ".service"));
    }

    assertThat(advice()).singleElement().asString().contains("start --only " + advised);
  }

  @ParameterizedTest
  @CsvSource({"zookeeper, migrating", "migrating, zookeeper"})
  void controllersThatComeOrLeaveAreNotAbsent(String from, String to) {
    lab.install(from).want(to);
    do {
      assertThat(advice()).as("after %s", lab.journal).isEmpty();
    } while (lab.run(1) > 0);
  }

  private List<String> advice() {
    List<String> advice = new ArrayList<>();
    new RunScenario(lab.cluster)
        .run(context ->
            new AbsentQuorums(context, lab.cluster.planContext())
                .find()
                .ifPresent(quorum -> advice.add(quorum.finding().action())));
    return advice;
  }
}
