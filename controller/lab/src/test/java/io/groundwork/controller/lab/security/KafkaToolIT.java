package io.groundwork.controller.lab.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code groundwork kafka}. Each test has a cluster of one host for itself. */
@Tag(Suite.SECURITY)
@OnLab
class KafkaToolIT {
  private static final Duration LIMIT = Duration.ofMinutes(12);
  private static final String USERS =
      "{admin: {administrator: true}, billing: {topics: {orders: [read]}, groups: [billing]}}";
  private static final String TOOL = "$(pgrep -f '^[^ ]*java .*ConsoleConsume[r]')";
  private static final String AWAIT_END =
      """
      timeout 30 sh -c 'while pgrep -f "groundwork-too[l]-" || ls -d /var/cache/groundwork-too[l]-*; do sleep 0.2; done'
      """;

  private final Lab lab;
  private final SoftAssertions softly = new SoftAssertions();
  @TempDir private Path folder;
  private String inventory = "";

  KafkaToolIT(Lab lab) {
    this.lab = lab;
  }

  @AfterEach
  void reportAll() {
    softly.assertAll();
  }

  @Test
  void theDailyJobsWorkWithTlsAndAToolEndsWithItsSession() throws Exception {
    HostsYaml cluster = alone(lab.kafka4Inventory(), "node1", "required");
    installAndFollowTheEnding(cluster);
    Groundwork.install(cluster.set("/components/security/users", USERS)).expectExit(0);
    inventory = cluster.write().toString();

    shell("printf 'plum-0\\nplüm-1\\nplum-2\\n' | kafka console-producer --topic orders")
        .expectExit(0);
    String read = "kafka --as billing console-consumer --group billing --from-beginning --topic ";
    softly.assertThat(out(read + "orders --max-messages 3")).isEqualTo("plum-0\nplüm-1\nplum-2\n");
    CommandOutput denied = shell("kafka --as billing topics --delete --topic orders");
    softly.assertThat(denied.exit()).isEqualTo(1);
    softly.assertThat(denied.text()).contains("authorization failed");

    followTheGuide();
    Files.writeString(
        folder.resolve("cut.json"),
        "{\"version\":1,\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":1}]}");
    softly
        .assertThat(shell("kafka delete-records --offset-json-file cut.json").err())
        .contains("reads files on node1, not here. Give it /dev/stdin, and add < cut.json");
    softly
        .assertThat(out("kafka delete-records --offset-json-file /dev/stdin < cut.json"))
        .contains("low_watermark: 1");

    RunningCommand interrupted = consume();
    inspectTheTool();
    Groundwork.install(cluster).expectExit(0);
    interrupted.interrupt();
    softly.assertThat(interrupted.await(LIMIT).expectExit(130).err()).contains("total of 2");
    RunningCommand killed = consume();
    killed.kill();
    lab.asRoot("node1", AWAIT_END);

    softly
        .assertThat(out("groundwork history"))
        .contains("kafka --as billing topics --delete --topic orders", "the tool failed (exit 1)");
    softly.assertThat(shell("grep -rl plum- groundwork/runs").exit()).isEqualTo(1);
  }

  @Test
  void kafka3TakesTheLoginOfAUserWithACertificate() {
    HostsYaml cluster =
        alone(lab.inventory(), "node2", "both")
            .set(
                "/components/security/users", "{admin: {administrator: true, login: certificate}}");

    softly.assertThat(installAndFollowTheEnding(cluster)).contains(":9092 (plaintext");
    softly.assertThat(out("kafka --as admin cluster cluster-id")).startsWith("Cluster ID: ");
  }

  @Test
  void anOpenClusterThatCreatesNoTopicsNeedsNoLogin() {
    installAndFollowTheEnding(
        alone(lab.kafka4Inventory(), "node3", "none")
            .set("/components/kafka/properties", "{auto.create.topics.enable: false}"));

    shell("seq 300000 | kafka console-producer --topic hello --compression-codec zstd")
        .expectExit(0);
    // The consumer would never end, if not because head has.
    softly
        .assertThat(out("kafka console-consumer --topic hello --from-beginning | head -n 100001"))
        .endsWith("\n99999\n100000\n");
  }

  private HostsYaml alone(HostsYaml cluster, String host, String encryption) {
    Lab.NODES.stream().filter(it -> !it.equals(host)).forEach(it -> cluster.remove("/hosts/" + it));
    return cluster.set(
        "/components/security",
        "{encryption: " + encryption + ", authority: " + folder.resolve("authority") + "}");
  }

  /** Runs the commands with which install ends, and returns its output. */
  private String installAndFollowTheEnding(HostsYaml cluster) {
    inventory = cluster.write().toString();
    String ending = out("groundwork install");
    List<String> commands =
        ending.lines().filter(it -> it.startsWith("$ ")).map(it -> it.substring(2)).toList();
    assertThat(commands).as(ending).hasSizeGreaterThan(1);
    assertThat(commands.stream().map(this::out).toList()).endsWith("", "hello\n");
    return ending;
  }

  /** The guide's commands, with the message at offset 1 as the one in question. */
  private void followTheGuide() throws IOException {
    List<String> shown =
        Files.readAllLines(Lab.sources().resolve("docs/guides/kafka-tools.md")).stream()
            .filter(line -> line.matches("groundwork kafka [^-].* orders\\b.*"))
            .map(this::out)
            .toList();
    softly.assertThat(shown).hasSize(6);
    softly.assertThat(shown.get(0)).contains("PartitionCount: 1");
    softly.assertThat(shown.get(1)).containsPattern("billing +orders +0 +3 +3 +0");
    softly.assertThat(shown.get(2)).isEqualTo("plüm-1\n");
    softly.assertThat(shown.get(4)).containsPattern("billing +orders +0 +0");
    softly.assertThat(shown.get(5)).containsPattern("billing +orders +0 +2");
  }

  private void inspectTheTool() {
    String seen =
        lab.asRoot(
            "node1",
            """
            tool=%s
            grep -E '^(Uid|Groups|CapEff|NoNewPrivs):' /proc/$tool/status
            readlink /proc/$tool/fd/3
            password=$(grep -oP 'password\\\\?="\\K[^"\\\\]+' /proc/$tool/fd/3)
            echo "length ${#password}"
            grep -o 'username.*admin' /proc/$tool/fd/3
            echo "copies $(grep -lsF -f <(echo "$password") /proc/[0-9]*/{cmdline,environ} | wc -l)"
            echo "folders $(find /run -name 'groundwork-tool-*' | wc -l)"
            """
                .formatted(TOOL));
    softly
        .assertThat(seen)
        .contains("Uid:\t60706\t60706", "CapEff:\t0000000000000000", "NoNewPrivs:\t1")
        .contains("/3 (deleted)", "\"admin", "copies 0", "folders 0")
        .containsPattern("length [1-9][0-9]");
  }

  private RunningCommand consume() throws InterruptedException {
    String typed = "kafka -i " + inventory + " console-consumer --topic orders --from-beginning";
    RunningCommand consumer =
        Groundwork.start(Map.of("XDG_STATE_HOME", folder.toString()), typed.split(" ", -1));
    consumer.awaitOutput(Pattern.compile("plum-2"));
    return consumer;
  }

  private String out(String line) {
    return shell(line).expectExit(0).out();
  }

  /** Runs a line in the test's folder. It knows groundwork, and kafka as its command. */
  private CommandOutput shell(String line) {
    String script =
        "cd %s; groundwork() { %s -i %s \"$@\"; }; kafka() { groundwork kafka \"$@\"; }; %s"
            .formatted(folder, Lab.sources().resolve("groundwork"), inventory, line);
    return RunningCommand.start(
            Map.of(
                "XDG_STATE_HOME", folder.toString(), "GROUNDWORK_BUILD", "no", "LC_ALL", "C.UTF-8"),
            List.of("bash", "-c", script))
        .await(LIMIT);
  }
}
