package io.groundwork.controller.lab.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.FaultScenario;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.NumberedTopics;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.PluginJar;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnitHistory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members that run with closed ports: those that hang are replaced, and no others. */
@Tag(Suite.HEALTH)
@OnLab(own = true)
class HungMembersIT {
  private static final String PROPERTIES = "/components/kafka/properties/";
  private static final String PID = "$(systemctl show -p MainPID --value kafka)";

  private final Lab lab;
  private final Path folder;

  HungMembersIT(Lab lab, @TempDir Path folder) {
    this.lab = lab;
    this.folder = folder;
  }

  @Test
  void brokersAndControllersAreReplacedUnlessTheyRecoverOrWait() throws Exception {
    lab.up("3");
    HostsYaml hosts =
        withPlugin(lab.kafka4Inventory())
            .set(PROPERTIES + "initial.broker.registration.timeout.ms", "600000")
            .set("/components/kafka/topics/orders", "{partitions: 1}");
    run(0, "install", hosts);
    NumberedTopics topics =
        new NumberedTopics(Map.of("bootstrap.servers", String.join(",", lab.brokers())));
    topics.write("orders", 300, Duration.ZERO);
    topics.commit("readers", "orders", 0);

    allBrokersHangInTheirShutdown(hosts);
    assertThat(topics.repeats("readers", "orders", 0, 300)).isZero();
    neitherRecoveryNorAWaitForControllersIsAHang(hosts);
  }

  @Test
  void aCorrectedInventoryReplacesABlockedStartBesideAHungZooKeeper() throws IOException {
    lab.up("3");
    HostsYaml hosts = withPlugin(lab.inventory());
    String blocks = "/hosts/node1/kafka/properties/" + HangingReporter.BLOCKS_START;
    run(3, "install", hosts.set(blocks, "true"));
    List<String> others = UnitHistory.processes(lab, "kafka", List.of("node2", "node3"));
    suspendAtItsStart("node3", "zookeeper");

    assertThat(run(3, "status", hosts))
        .contains("kafka · node1 hung", HangingReporter.START_ERROR, "zookeeper · node3 hung");
    run(0, "install", hosts.remove(blocks));

    assertThat(UnitHistory.processes(lab, "kafka", List.of("node2", "node3"))).isEqualTo(others);

    // A suspended process would not do: systemd continues it, and SIGTERM may then end it.
    hangInTheirShutdown(List.of("node2"));
    Groundwork.run("reset", "--yes", "-i", hosts.write().toString()).expectExit(0);
    assertThat(lab.asRoot("node2", "journalctl _PID=1 UNIT=kafka.service"))
        .contains("status=9/KILL")
        .doesNotContain("timed out");
  }

  private HostsYaml withPlugin(HostsYaml hosts) throws IOException {
    Path jar = PluginJar.pack(folder, HangingReporter.class);
    return hosts
        .set("/components/kafka/plugins", "[{file: " + jar + "}]")
        .set(PROPERTIES + "metric.reporters", HangingReporter.class.getName());
  }

  private void allBrokersHangInTheirShutdown(HostsYaml hosts) {
    suspendAtItsStart("node3", "kafka-controller");
    hangInTheirShutdown(Lab.NODES);
    lab.asRoot("node2", "systemctl stop --no-block kafka");

    assertThat(run(3, "status", hosts))
        .contains("kafka · node1 hung", "kafka · node2 hung", "kafka · node3 hung")
        .contains(HangingReporter.EXIT_ERROR, "kafka-controller · node3 hung");
    assertThat(run(2, "plan", hosts)).contains("kafka.service is hung");
    run(0, "start", hosts);

    assertThat(lab.asRoot("node2", "journalctl _PID=1 UNIT=kafka.service"))
        .contains("status=9/KILL")
        .doesNotContain("timed out");
    run(0, "status", hosts);
  }

  /** Suspended controllers keep their ports, so only the broker's log shows what it waits for. */
  private void neitherRecoveryNorAWaitForControllersIsAHang(HostsYaml hosts) {
    lab.asRoot(
        "node1",
        """
        systemctl kill -s KILL kafka; systemctl restart kafka; pid=%s
        until grep -qs ^log-recovery /proc/$pid/task/*/comm; do [ $SECONDS -lt 90 ] || exit 9; done
        kill -STOP $pid
        """
            .formatted(PID));
    Lab.NODES.forEach(node -> lab.asRoot(node, "systemctl kill -s STOP kafka-controller"));
    lab.asRoot("node2", "systemctl kill -s KILL kafka; systemctl restart kafka");
    await("node2", "[ $(ps -o etimes= " + PID + ") -gt 62 ]");
    List<String> before = UnitHistory.processes(lab, "kafka", Lab.NODES);

    assertThat(run(3, "status", hosts))
        .contains("kafka · node1 away", "kafka · node2 away")
        .doesNotContain(" hung");

    Lab.NODES.forEach(node -> lab.asRoot(node, "systemctl kill -s CONT kafka-controller kafka"));
    run(0, "start", hosts);
    assertThat(UnitHistory.processes(lab, "kafka", Lab.NODES)).isEqualTo(before);
  }

  private void hangInTheirShutdown(List<String> brokers) {
    brokers.forEach(node -> lab.asRoot(node, "touch " + HangingReporter.TRIGGER + PID));
    brokers.forEach(node -> await(node, "! ss -ltn | grep -q ':9092 '"));
  }

  private void suspendAtItsStart(String node, String unit) {
    lab.asRoot(node, "systemctl restart %1$s; systemctl kill -s STOP %1$s".formatted(unit));
    await(node, "[ $(ps -o etimes= $(systemctl show -p MainPID --value " + unit + ")) -gt 10 ]");
  }

  private void await(String node, String condition) {
    lab.asRoot(node, FaultScenario.waitUntil(condition));
  }

  private static String run(int exit, String command, HostsYaml hosts) {
    return Groundwork.run(command, "-i", hosts.write().toString()).expectExit(exit).text();
  }
}
