package io.groundwork.controller.component.shared.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks the sandbox options of the systemd units. How systemd rates them is tested on real hosts.
 */
class UnitSandboxTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  private List<String> kafka() {
    return unit("kafka").content().lines().toList();
  }

  private Unit unit(String name) {
    return cluster.resource(Unit.class, name, "node1");
  }

  private void logDirectory(String path) {
    cluster.set("/hosts/node1/kafka/log_dirs", "[" + path + "]");
  }

  @Test
  void servicesHaveNoCapabilitiesAndNoAccessToHomes() {
    for (String name : List.of("kafka", "zookeeper")) {
      assertThat(unit(name).content().lines())
          .contains(
              "CapabilityBoundingSet=",
              "NoNewPrivileges=true",
              "ProtectSystem=full",
              "ProtectHome=true",
              "SystemCallFilter=@system-service");
    }
  }

  @Test
  void centOs7GetsOnlySupportedOptions() {
    cluster.facts("node1").systemd(219);
    assertThat(kafka())
        .contains(
            "CapabilityBoundingSet=",
            "ProtectSystem=full",
            "ProtectHome=true",
            "PrivateDevices=true")
        .noneMatch(line -> line.matches("(NoNew|Restrict|SystemCall|Lock|Remove|ProtectK).*"));
  }

  @Test
  void systemdWithoutTheSystemServiceGroupGetsNoFilter() {
    cluster.facts("node1").systemd(237);
    assertThat(kafka())
        .contains("NoNewPrivileges=true", "LockPersonality=true")
        .noneMatch(line -> line.startsWith("SystemCallFilter") || line.startsWith("ProtectClock"));
  }

  @Test
  void optionsThatWouldBlockADataDirectoryAreOmitted() {
    logDirectory("/home/kafka");
    assertThat(kafka()).doesNotContain("ProtectHome=true").contains("ProtectSystem=full");
    logDirectory("/usr/local/kafka");
    assertThat(kafka()).doesNotContain("ProtectSystem=full").contains("ProtectHome=true");
    logDirectory("/boot/kafka");
    assertThat(kafka()).doesNotContain("ProtectSystem=full");
    logDirectory("/homes/kafka");
    assertThat(kafka()).contains("ProtectHome=true", "ProtectSystem=full");
  }

  @Test
  void aDataDirectoryBehindALinkDisablesTheProtection() {
    logDirectory("/data/kafka");
    assertThat(kafka()).contains("ProtectHome=true");
    cluster.facts("node1").link("/data");
    assertThat(kafka())
        .doesNotContain("ProtectHome=true", "PrivateDevices=true", "ProtectSystem=full")
        .contains("NoNewPrivileges=true");
  }

  @Test
  void programsBehindALinkDisableTheProtection() {
    cluster.facts("node1").link("/opt");
    assertThat(kafka()).doesNotContain("ProtectHome=true").contains("NoNewPrivileges=true");
  }

  private void dropIn(String line) {
    String place = "/etc/systemd/system/kafka.service.d";
    cluster
        .facts("node1")
        .directory(place, "own.conf")
        .file(place + "/own.conf", "[Service]\n" + line);
  }

  @ParameterizedTest
  @CsvSource({
    "LimitNOFILE=200000, true",
    "# as in /home/ops/notes, true",
    "Environment=A=/opt/home/x /homes, true",
    "Environment=JAVA_TOOL_OPTIONS=-javaagent:/home/ops/a.jar, false",
    "Environment=A=/root, false"
  })
  void onlyADropInThatNamesAHomeChangesTheUnit(String line, boolean isSame) {
    List<String> before = kafka();

    dropIn(line);

    assertThat(kafka().equals(before)).isEqualTo(isSame);
    assertThat(kafka().contains("ProtectHome=true")).isEqualTo(isSame);
  }

  @Test
  void variablesOfTheStartScriptsAreNamedWithoutTheirValues() {
    dropIn("Environment=\"KAFKA_HEAP_OPTS=-Xmx1g\" KAFKA_OPTS=-Dpassword=x JMX_PORT=9999 TZ=UTC");

    assertThat(FindingText.problems(cluster.preflight("kafka")))
        .containsExactly(
            "W node1 unit-drop-in: /etc/systemd/system/kafka.service.d/own.conf sets KAFKA_HEAP_OPTS, KAFKA_OPTS, JMX_PORT without effect");
  }

  @Test
  void aFileNamedByAPropertyStaysReadable() {
    property("ssl.keystore.location", "/etc/kafka/keystore.p12");
    assertThat(kafka()).contains("ProtectHome=true", "ProtectSystem=full");
    property("listener.name.x.sasl.jaas.config", "M required keyTab=\"/home/kafka/k.keytab\";");
    assertThat(kafka()).doesNotContain("ProtectHome=true").contains("ProtectSystem=full");
  }

  private void property(String name, String value) {
    cluster.set("/hosts/node1/kafka/properties/" + name, value);
  }

  @Test
  void aCapabilityGrantedByADropInIsKept() {
    String place = "/etc/systemd/system/kafka.service.d/port.conf#AmbientCapabilities";
    cluster.facts("node1").file(place, "AmbientCapabilities=CAP_NET_BIND_SERVICE");
    assertThat(kafka()).contains("CapabilityBoundingSet=CAP_NET_BIND_SERVICE");
    assertThat(unit("zookeeper").content().lines()).contains("CapabilityBoundingSet=");
  }

  /**
   * Facts include the content of files only up to 4096 bytes. Without the content of the unit, the
   * running version would be unknown.
   */
  @Test
  void theUnitFitsIntoTheRecordOfItsStart() {
    assertThat(unit("kafka").content().length()).isLessThan(3500);
  }
}
