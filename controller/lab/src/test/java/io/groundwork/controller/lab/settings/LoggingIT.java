package io.groundwork.controller.lab.settings;

import static io.groundwork.controller.lab.ConnectWorkers.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes the logs of running services, in each of the three formats of their configuration. */
@Tag(Suite.SETTINGS)
@OnLab(value = LabState.BARE, eachTest = true)
class LoggingIT {
  private final Lab lab;

  LoggingIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void kafka4AndItsWorkerFollow() {
    HostsYaml inventory =
        ConnectWorkers.add(lab.kafka4Inventory(), ConnectWorkers.VERSION, List.of("node1"));
    for (String host : List.of("/hosts/node2", "/hosts/node3")) {
      inventory.set(host + "/roles", "[kafka-controller]").remove(host + "/kafka");
    }
    Groundwork.install(inventory).expectExit(0);
    assertAll(
        () ->
            changeLevels(
                inventory,
                Map.of(
                    "kafka",
                    "kafka.server",
                    "kafka-controller",
                    "kafka.request.logger",
                    "kafka-connect",
                    "org.eclipse.jetty")),
        () -> move(inventory, List.of("kafka", "kafka-controller", "kafka-connect")));
  }

  @Test
  void kafka3AndZooKeeperFollow() {
    HostsYaml inventory =
        alone(lab.inventory())
            .set("/components/zookeeper/logging/levels", "{org.apache.zookeeper.server: DEBUG}");
    Groundwork.install(inventory).expectExit(0);
    assertAll(
        () -> assertThat(debugLines("zookeeper")).isPositive(),
        () -> changeLevels(inventory, Map.of("kafka", "kafka.request.logger")),
        () -> move(inventory, List.of("kafka", "zookeeper")));
  }

  private static HostsYaml alone(HostsYaml inventory) {
    return inventory.remove("/hosts/node2").remove("/hosts/node3");
  }

  private void changeLevels(HostsYaml inventory, Map<String, String> loggers) {
    String processes = "systemctl show -p MainPID " + String.join(" ", loggers.keySet());
    String before = lab.asRoot("node1", processes);
    loggers.forEach((service, logger) ->
        inventory.set(
            "/components/" + service + "/logging/levels",
            "{no.such: WARN, " + logger + ": DEBUG}"));
    Groundwork.install(inventory).expectExit(0);
    run(inventory, "verify").expectExit(0);
    loggers.keySet().forEach(service -> inventory.remove("/components/" + service + "/logging"));
    Groundwork.install(inventory).expectExit(0);
    List<Integer> lines = loggers.keySet().stream().map(this::debugLines).toList();
    assertThat(lines).as("%s", loggers).doesNotContain(0);
    assertThat(Groundwork.install(inventory).expectExit(0).changedResources()).isEmpty();
    assertThat(loggers.keySet()).map(this::debugLines).isEqualTo(lines);
    assertThat(lab.asRoot("node1", processes)).isEqualTo(before);
  }

  private int debugLines(String service) {
    return Integer.parseInt(
        lab.asRoot("node1", "grep -c ' DEBUG ' /var/log/" + service + "/server.log || true")
            .strip());
  }

  private void move(HostsYaml inventory, List<String> services) {
    lab.asRoot("node1", "mkdir -p /home/log && touch /home/log/notes");
    inventory.set("/components/kafka/logging/directory", "/home/log");
    assertThat(run(inventory, "install").text()).contains("has other files than the logs of kafka");
    for (String service : services) {
      inventory.set(
          "/components/" + service + "/logging",
          "{size: 1m, keep: 2, gc: true, levels: {org.apache.kafka.common.utils: DEBUG}, directory: /home/log/"
              + service
              + "}");
    }
    lab.asRoot("node1", "chmod 750 /home/log");
    assertThat(run(inventory, "check").text()).contains("the user kafka cannot enter /home/log");
    lab.asRoot("node1", "chmod o+x /home/log");
    run(inventory, "stop", "--yes").expectExit(0);
    Groundwork.install(inventory).expectExit(0);
    for (String service : services) {
      assertThat(lab.asRoot("node1", "find /home/log/" + service + " -size +0"))
          .contains("server.log", "gc.log");
    }
    lab.asRoot(
        "node1",
        "echo \"$(date '+%F %T'),000 ERROR only in the file (a.B)\" >>/home/log/kafka/server.log");
    assertThat(run(inventory, "logs", "--only", "kafka").expectExit(0).text())
        .contains("only in the file");
    assertThat(Groundwork.install(inventory).expectExit(0).changedResources()).isEmpty();
  }
}
