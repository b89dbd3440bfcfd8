package io.groundwork.controller.lab.logins;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Company;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.AutoCloseableSoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs in with kcat and each SASL mechanism, on the ports that plain listeners usually have. */
@Tag(Suite.LOGINS)
@OnLab(value = LabState.BARE, eachTest = true)
class MechanismsIT {
  private static final List<String> ALL = List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN");
  private static final String SECURITY = "/components/security/";
  private static final String USER = "app@shop.example";
  private static final String FIRST = "k7Qx \"a\\b;=";
  private static final String SECOND = "k7Qx-second";

  private final Path librdkafka = Company.downloadLibrdkafka();
  private final Lab lab;
  @TempDir private Path folder;

  MechanismsIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void allMechanismsShareThePasswordsAndTheAcls() {
    HostsYaml inventory =
        secured(lab.kafka4Inventory())
            .set(SECURITY + "controller_port", "9093")
            .set(SECURITY + "mechanisms", ALL.toString());
    try (var softly = new AutoCloseableSoftAssertions()) {
      softly
          .assertThat(run(inventory, "install").expectExit(0).text())
          .contains("login with PLAIN")
          .doesNotContain("k7Qx");
      softly.assertThat(writers(inventory, USER, FIRST, "orders")).isEqualTo(ALL);
      softly.assertThat(writers(inventory, "gone", SECOND, "orders")).isEmpty();
      softly.assertThat(writers(inventory, "gone", SECOND, "other")).isEqualTo(ALL);
      run(inventory, "verify").expectExit(0);

      inventory
          .remove(SECURITY + "users/gone")
          .set(SECURITY + "users/" + USER + "/password", SECOND);
      softly
          .assertThat(run(inventory, "plan", "--diff").expectExit(2).text())
          .doesNotContain("k7Qx");
      run(inventory, "install", "--yes").expectExit(0);
      softly.assertThat(writers(inventory, USER, FIRST, "orders")).isEmpty();
      softly.assertThat(writers(inventory, "gone", SECOND, "other")).isEmpty();
      softly.assertThat(writers(inventory, USER, SECOND, "orders")).isEqualTo(ALL);
      softly
          .assertThat(lab.asRoot("node1", "stat -c '%U:%G %a' /etc/kafka/plain.properties"))
          .isEqualTo("root:kafka 640");

      run(inventory.remove(SECURITY + "mechanisms"), "install", "--yes").expectExit(0);
      softly.assertThat(writers(inventory, USER, SECOND, "orders")).containsExactly(ALL.get(0));
      softly
          .assertThat(
              lab.asRoot(
                  "node1",
                  "journalctl | grep k7Qx || grep -rl k7Qx /etc/kafka /var/log/kafka /var/lib/groundwork/started || true"))
          .isEmpty();
    }
  }

  @Test
  void aRunningClusterWithZooKeeperGainsMechanismsAndPorts() {
    HostsYaml inventory =
        secured(lab.inventory().remove("/hosts/node2").remove("/hosts/node3"))
            .set("/components/kafka/unprotected", "[orders, other]")
            .set(SECURITY + "scram_port", "9094")
            .set(SECURITY + "certificate_port", "9093");
    run(inventory, "install").expectExit(0);

    inventory.set(SECURITY + "mechanisms", ALL.toString()).set(SECURITY + "scram_port", "9092");
    run(inventory, "install", "--yes").expectExit(0);

    assertThat(writers(inventory, USER, FIRST, "orders")).isEqualTo(ALL);
    run(inventory, "plan").expectExit(0);
  }

  private HostsYaml secured(HostsYaml inventory) {
    return inventory
        .set("/components/kafka/topics", "{orders: {partitions: 1}, other: {partitions: 1}}")
        .set(SECURITY + "encryption", "required")
        .set(SECURITY + "scram_port", "9092")
        .set(SECURITY + "authority", folder.resolve("authority").toString())
        .set(SECURITY + "users/" + USER, "{password: '" + FIRST + "', topics: {orders: [write]}}")
        .set(SECURITY + "users/gone", "{password: " + SECOND + ", topics: {other: [write]}}");
  }

  private static CommandOutput run(HostsYaml inventory, String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("-i", inventory.write().toString(), "--output", "json"));
    return Groundwork.run(arguments.toArray(String[]::new));
  }

  /** Returns the mechanisms with which kcat writes a message. */
  private List<String> writers(HostsYaml inventory, String user, String password, String topic) {
    String script =
        """
        for mechanism in "$@"; do
          echo message | LD_LIBRARY_PATH=$LIBRARIES timeout 30 kcat -P -b "$BROKER:9092" -t "$TOPIC" -X message.timeout.ms=10000 \\
            -X security.protocol=SASL_SSL -X "ssl.ca.location=$CA" -X "sasl.mechanisms=$mechanism" \\
            -X "sasl.username=$NAME" -X "sasl.password=$PASSWORD" && echo "$mechanism"
        done
        """;
    Map<String, String> environment =
        Map.of(
            "LIBRARIES",
            librdkafka + "/lib",
            "BROKER",
            inventory.get("/hosts/node1/address"),
            "CA",
            folder.resolve("authority/authority.crt").toString(),
            "TOPIC",
            topic,
            "NAME",
            user,
            "PASSWORD",
            password);
    List<String> command = new ArrayList<>(List.of("bash", "-c", script, "bash"));
    command.addAll(ALL);
    return RunningCommand.start(environment, command)
        .await(Duration.ofMinutes(2))
        .out()
        .lines()
        .toList();
  }
}
