package io.groundwork.controller.lab.reinstall;

import static io.groundwork.controller.lab.ConnectWorkers.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.FaultScenario;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.LoopDisks;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TopicClients;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reinstalls a host with a worker, a broker and a controller, which has no data disk. */
@Tag(Suite.REINSTALL)
@OnLab(LabState.KAFKA_4)
class ReinstallWorkerIT {
  private static final String FILE = "/var/lib/kafka-connect/rows";
  private static final String SINK =
      "{class: FileStreamSink, properties: {topics: rows, file: %s, key.converter: %s, value.converter: %2$s}}";

  private final Lab lab;

  ReinstallWorkerIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void itsConnectorCopiesAgain(@TempDir Path folder) throws Exception {
    HostsYaml inventory =
        ConnectWorkers.add(lab.kafka4Inventory(), ConnectWorkers.VERSION, List.of("node1"))
            .set("/components/kafka/topics", "{rows: {partitions: 1}}")
            .set(
                ConnectWorkers.SETTINGS + "/connectors/sink",
                SINK.formatted(FILE, "org.apache.kafka.connect.storage.StringConverter"));
    run(inventory, "install").expectExit(0);
    String program = new LoopDisks(lab, folder).program("reimage; hand_back");

    assertThat(
            run(inventory, "reinstall", "--with", program, "--limit", "node1", "--yes")
                .expectExit(0)
                .out())
        .contains("would lose /var/lib/kafka-connect", "copies again /var/lib/kafka-controller");

    try (var clients = new TopicClients(Map.of("bootstrap.servers", lab.brokers().get(0)))) {
      clients.write("rows", 100, Duration.ZERO);
    }
    lab.asRoot("node1", FaultScenario.waitUntil("[ $(wc -l <" + FILE + ") -ge 100 ]"));
    run(inventory, "plan").expectExit(0);
  }
}
