package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaStep;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import io.groundwork.controller.component.kafka.cluster.MetadataStore.InZooKeeper;
import io.groundwork.controller.component.kafka.partitions.PartitionsInSync;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Lets the controllers take over only when all replicas are in sync. Kafka would begin as soon as
 * the last broker registers, which is just when the leaders add that broker to their ISRs. A leader
 * of Kafka 3.9 loses the request that is in flight then, and changes no ISR until it restarts.
 */
record HeldCopy(Brokers brokers, InZooKeeper ensemble) {
  /**
   * Returns the brokers' restart, followed by the copy. The gates that write come last, so that
   * they test the new controllers.
   */
  List<Phase> around(List<Phase> restart, Gate copied) {
    int millis = MetadataStore.METADATA_MILLIS;
    List<Phase> phases = new ArrayList<>();
    phases.add(
        request(
            "copy of the metadata held",
            new MigrationQuery.HoldCopy(ensemble.servers(), ensemble.chroot(), millis)));
    List<Gate> last = new ArrayList<>(List.of(copied));
    for (Phase phase : restart) {
      phases.add(phase.withGates(phase.gates().stream().filter(gate -> !gate.writes()).toList()));
      phase.gates().stream().filter(Gate::writes).forEach(last::add);
    }
    phases.add(
        request("copy of the metadata released", new MigrationQuery.ReleaseCopy(millis))
            .withGates(List.of(new PartitionsInSync(brokers))));
    phases.add(phase().withGates(last));
    return phases;
  }

  private Phase request(String name, MigrationQuery<Answer.Text> query) {
    return phase().withSteps(List.of(KafkaStep.of(brokers, name, Duration.ofMinutes(2), query)));
  }

  private static Phase phase() {
    return new Phase(Broker.NAME, "Migration", Map.of());
  }
}
