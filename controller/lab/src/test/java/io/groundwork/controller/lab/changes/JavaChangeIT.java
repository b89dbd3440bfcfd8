package io.groundwork.controller.lab.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.MarkingReporter;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.PluginJar;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.lab.UnitHistory;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes a cluster with TLS and logins from Java 17 to Java 25 while clients are at work. */
@UnderLoad
@Tag(Suite.CHANGES)
@OnLab(value = LabState.BARE, eachTest = true)
class JavaChangeIT {
  private static final String BROKER = "kafka.service";
  private static final String CONTROLLER = "kafka-controller.service";

  private final Lab lab;
  @TempDir private Path folder;

  JavaChangeIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void aPluginForJava25IsRefusedUntilTheClusterRollsToIt() throws Exception {
    HostsYaml on17 = lab.onJava17(inventory());
    Groundwork.install(on17).expectExit(0);
    assertEveryMemberRuns("/opt/jdk/17.");
    List<String> before = processes();
    assertThat(Groundwork.install(on17).expectExit(0).changedResources()).isEmpty();

    Path jar = PluginJar.pack(folder, MarkingReporter.class, 25);
    CommandOutput refused = Groundwork.install(withReporter(on17, jar)).expectExit(3);
    assertThat(refused.text()).contains("plug-in reporter.jar needs Java 25");
    assertThat(refused.count("changed")).isZero();
    assertThat(processes()).isEqualTo(before);

    HostsYaml on25 = withReporter(inventory(), jar);
    Path files = folder.resolve("admin");
    Groundwork.run("client", "admin", "-i", on25.write().toString(), "-o", files.toString())
        .expectExit(0);
    int brokers = UnitHistory.of(lab, BROKER, Lab.NODES).size();
    int controllers = UnitHistory.of(lab, CONTROLLER, Lab.NODES).size();
    LoadSettings settings = new LoadSettings("java", 3, 100, 100, Duration.ofMinutes(15));
    try (KafkaLoad load = KafkaLoad.start(ClientSettings.read(files), settings)) {
      Groundwork.install(on25).expectExit(0);
      lab.endWithoutRefusal(load, "Java 17 to 25");
    }

    assertEveryMemberRuns("/opt/jdk/25.");
    assertThat(UnitHistory.restartsAfter(lab, BROKER, brokers))
        .containsExactlyInAnyOrderElementsOf(Lab.NODES);
    assertThat(UnitHistory.restartsAfter(lab, CONTROLLER, controllers))
        .containsExactlyInAnyOrderElementsOf(Lab.NODES);
    assertThat(lab.asRoot("node1", "journalctl -u " + BROKER)).contains(MarkingReporter.MARK);
    assertThat(Groundwork.install(on25).expectExit(0).changedResources()).isEmpty();
    ConnectWorkers.run(on25, "status").expectExit(0);
  }

  private HostsYaml inventory() {
    return lab.defaultInventory()
        .set("/components/security/authority", folder.resolve("authority").toString());
  }

  private static HostsYaml withReporter(HostsYaml inventory, Path jar) {
    return inventory
        .set("/components/kafka/plugins", "[{file: " + jar + "}]")
        .set("/components/kafka/properties/metric.reporters", MarkingReporter.class.getName());
  }

  private void assertEveryMemberRuns(String home) {
    for (String node : Lab.NODES) {
      assertThat(UnitHistory.commandLine(lab, BROKER, node)).contains(home);
      assertThat(UnitHistory.commandLine(lab, CONTROLLER, node)).contains(home);
    }
  }

  private List<String> processes() {
    return UnitHistory.processes(lab, "kafka kafka-controller", Lab.NODES);
  }
}
