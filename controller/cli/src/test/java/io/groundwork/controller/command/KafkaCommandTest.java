package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.ToolAnswer;
import io.groundwork.agent.query.ToolQuery;
import io.groundwork.controller.component.kafka.tools.KafkaTool;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.ReportFactory;
import io.groundwork.controller.report.ReportFactory.CommandKind;
import io.groundwork.controller.report.RunEvent;
import io.groundwork.controller.report.history.RunLog;
import io.groundwork.controller.report.history.RunLogs;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Timeout(60)
class KafkaCommandTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();
  private final RunScenario scenario = new RunScenario(cluster);
  private final List<ToolQuery.Start> started = new ArrayList<>();
  @TempDir Path folder;

  private void install(String encryption, String users) {
    cluster.set(
        "/components/security",
        "{encryption: %s, authority: %s, users: %s}".formatted(encryption, folder, users));
    var _ = cluster.preflight("security");
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
  }

  private Answer answer(NodeQuery<?> query) {
    if (query instanceof ToolQuery.Start start) {
      started.add(start);
    }
    return query instanceof ToolQuery.Read
        ? new ToolAnswer.Output(List.of(), 42)
        : new Answer.Numeric(1);
  }

  private void kafka(String... words) {
    String[] typed = Stream.concat(Stream.of("kafka"), Stream.of(words)).toArray(String[]::new);
    CommandLine line = CommandLineFactory.line(typed);
    line.parseArgs(typed);
    scenario.nodes.values().forEach(node -> node.answers = this::answer);
    KafkaCommand command = line.getSubcommands().get("kafka").getCommand();
    scenario.run(command);
  }

  @Test
  void theToolOfTheRunningReleaseGetsItsArgumentsUnchangedAndNoLockIsTaken() {
    install("none", "{}");
    cluster.set("/components/kafka/port", "9192");
    kafka("topics", "-v", "--help", "@file", "--", "", "${user.home}");

    assertThat(started.get(0).argv().get(0)).matches("/opt/kafka/4[0-9.]+/bin/kafka-topics.sh");
    assertThat(started.get(0).argv())
        .endsWith("-v", "--help", "@file", "--", "", "${user.home}")
        .containsSequence("--bootstrap-server", "10.77.0.11:9092", "--command-config");
    assertThat(started.get(0).javaHome()).startsWith("/opt/jdk/");
    assertThat(started.get(0).login().properties()).isEmpty();
    assertThat(scenario.journal.of(" lock")).isEmpty();
    assertThat(scenario.exit()).isEqualTo(42);
  }

  @Test
  void anUnreachableAndAFrozenBrokerArePassedOverAndDoNotDecideTheExitCode() {
    install("none", "{}");
    scenario.nodes.get("node1").unreachable = "no route to host";
    scenario.nodes.get("node2").ports =
        port -> new PortResults.Result(PortResults.Outcome.SILENT, "silent");
    kafka("topics", "--list");

    assertThat(scenario.events(RunEvent.ToolEnded.class))
        .containsExactly(new RunEvent.ToolEnded("node3", 42));
    assertThat(scenario.exit()).isEqualTo(42);
  }

  @Test
  void withoutABrokerThatServesEachHostIsExplained() {
    scenario.limit = List.of("node2");
    kafka("topics", "--list");

    assertThat(scenario.events(Event.Failed.class))
        .extracting(Event.Failed::why)
        .containsExactly("node2: Groundwork has not started it");
    assertThat(scenario.exit()).isEqualTo(3);
  }

  @Test
  void theBrokersOwnLoginServesUntilAnAdministratorIsInstalled() {
    install("required", "{}");
    cluster.set("/components/security/users", "{admin: {administrator: true}}");
    kafka("topics", "--list");

    assertThat(started.get(0).argv()).contains("10.77.0.11:9095");
    assertThat(started.get(0).login().properties())
        .containsEntry("ssl.keystore.location", "/etc/kafka/host.pem");
  }

  @Test
  void anInstalledAdministratorIsPreferredToTheBrokersLogin() {
    install("required", "{app: {}, boss: {administrator: true}}");
    String record =
        """
        # Written by Groundwork
        format=1
        generation=1 renewal=1 base=1
        account=0 1 password app
        account=0 1 password boss
        end
        """;
    cluster.facts("node1").file("/var/lib/groundwork/credentials", record);
    kafka("topics", "--list");

    assertThat(started.get(0).login().properties().get("sasl.jaas.config")).contains("\"boss\"");
  }

  @Test
  void aPasswordAmongTheArgumentsStaysOutOfTheHistory() throws IOException {
    install("none", "{}");
    kafka("configs", "--add-config", "SCRAM-SHA-512=[password=plum]", "--entity-name", "ann");
    try (Report report =
        ReportFactory.open(
            CommandKind.KAFKA,
            scenario.inputs().runInfo(),
            new ReportFactory.OutputOptions(false, false, false, false, null),
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8),
            folder.resolve("runs"),
            System.nanoTime())) {
      scenario.events(Event.class).forEach(report::add);
      report.finish(Report.HostStates.of(1));
    }
    RunLog log = RunLog.glance(new RunLogs(folder.resolve("runs")).find(null));

    assertThat(String.join(" ", log.first("command").list("words")))
        .isEqualTo("configs --add-config SCRAM-SHA-512=[password=******** --entity-name ann");
    assertThat(log.exit() + " " + log.exitWord()).isEqualTo("42 the tool failed");
  }

  @Test
  void theEndOfInstallNamesThePlaintextPortOfBoth() {
    install("both", "{}");

    assertThat(PlanContextBuilder.component("kafka").endpoints(cluster.planContext()))
        .anyMatch(line -> line.endsWith("10.77.0.13:9092 (plaintext, without a login)"));
  }

  @Test
  void aUserLogsInWithTlsAlsoWhileThePlaintextPortIsOpen() {
    install("both", "{app: {}}");
    kafka("--as", "app", "topics", "--list");

    assertThat(started.get(0).argv()).contains("10.77.0.11:9094");
    assertThat(started.get(0).login().properties().get("sasl.jaas.config")).contains("\"app\"");
    assertThat(started.get(0).login().files()).containsOnlyKeys("authority.pem");
    assertThatThrownBy(() -> kafka("--as", "ann", "topics")).hasMessageContaining("which has: app");
  }

  @Test
  void anOpenClusterDoesNotPretendToLogAUserIn() {
    install("none", "{}");

    assertThatThrownBy(() -> kafka("--as", "app", "topics"))
        .hasMessageContaining("without Groundwork's accounts");
    assertThat(started).isEmpty();
  }

  @Test
  void onlyAToolThatReadsItsInputTakesIt() {
    assertThat(KafkaTool.TOPICS.readsInput(List.of("--list"))).isFalse();
    assertThat(KafkaTool.CONFIGS.readsInput(List.of("--add-config-file=/dev/stdin"))).isTrue();
  }

  @Test
  void theReferenceListsTheTools() throws IOException {
    assertThat(Files.readString(Path.of("../docs/reference/commands.md")))
        .contains("| `" + String.join("`, `", KafkaTool.words()) + "`. ");
  }
}
