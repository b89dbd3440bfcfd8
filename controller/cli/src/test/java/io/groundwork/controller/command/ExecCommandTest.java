package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ExecResult;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.engine.Cancellation.CancelReason;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.ReportFactory;
import io.groundwork.controller.report.history.RunLog;
import io.groundwork.controller.report.history.RunLogs;
import io.groundwork.controller.session.SessionException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Timeout(30)
class ExecCommandTest {
  private final PlanContextBuilder cluster = Kafka4Install.complete();
  private final RunScenario scenario = new RunScenario(cluster);
  private final Map<String, Object> asked = new ConcurrentHashMap<>();

  @TempDir Path logs;

  @BeforeEach
  void allHostsSucceed() {
    scenario.nodes.keySet().forEach(host -> answer(host, new ExecResult(0, "same\n", 0)));
  }

  private void answer(String host, Answer answer) {
    scenario.nodes.get(host).answers =
        query -> {
          asked.put(host, query);
          return answer;
        };
  }

  /** Runs the command, and returns what the console shows. */
  private String exec(String... argv) {
    String[] typed = Stream.concat(Stream.of("exec", "--"), Stream.of(argv)).toArray(String[]::new);
    CommandLine line = CommandLineFactory.line(typed);
    line.parseArgs(typed);
    ExecCommand command = line.getSubcommands().get("exec").getCommand();
    Report.HostStates states = scenario.run(command);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (Report report =
        ReportFactory.open(
            command.kind(),
            scenario.inputs().runInfo(),
            new ReportFactory.OutputOptions(false, false, false, false, null),
            new PrintStream(out, true, StandardCharsets.UTF_8),
            logs,
            System.nanoTime())) {
      report.mask(InventorySecrets.mask(cluster.inventory()));
      scenario.events(Event.class).forEach(report::add);
      report.finish(states);
    }
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void equalOutputsAreShownOnceWithTheirHosts() {
    answer("node2", new ExecResult(0, "other", 0));

    assertThat(exec("uname"))
        .startsWith("node1, node3 · exit 0\n| same\nnode2 · exit 0\n| other\nSucceeded on 3 of 3");
    assertThat(scenario.exit()).isZero();
  }

  @Test
  void theHostsRememberTheCommand() {
    exec("rm", "/etc/motd");

    assertThat(scenario.nodes.values())
        .allSatisfy(node -> assertThat(node.recordedChanges).containsExactly("a command of exec"));
  }

  @Test
  void argumentsAreNotReadAsOptionsFilesOrVariables() throws IOException {
    String file = "@" + Files.writeString(logs.resolve("body"), "expanded");
    String[] argv = {"curl", file, "@@a", "-v", "--help", "--", "", "\"a b\"", "${user.home}"};

    exec(argv);

    assertThat(asked).containsEntry("node1", new ExecResult.Query(List.of(argv), 60_000));
  }

  @Test
  void aFailedAndAStoppedCommandHideNoOtherHost() {
    answer("node1", new ExecResult(2, "same\n", 0));
    answer("node2", new ExecResult(null, "y\n", 9));

    assertThat(exec("uname"))
        .contains(
            "node1 · exit 2\n| same\n",
            "node2 · stopped by --timeout or Ctrl-C\n| y\n9 more bytes",
            "node3 · exit 0\n| same\n",
            "Succeeded on 1 of 3 hosts (exit 3)");
  }

  @Test
  void aLineThatIsNoProgramLeadsToTheShell() {
    answer("node1", new ExecResult(127, "No such file or directory\n", 0));

    assertThat(exec("df -h")).contains("node1 · exit 127 · Check the").containsOnlyOnce("sh -c");
  }

  @Test
  void anUnreachableHostHidesNoOtherAndDecidesTheExitCode() {
    scenario.nodes.get("node1").unreachable = "no route to host";
    answer("node2", new Answer.Failure("this node has no UTF-8 locale", true));

    assertThat(exec("uname"))
        .contains("no route to host", "no UTF-8 locale", "node3 · exit 0", "1 of 3 hosts (exit 4)");
  }

  @Test
  void aHostThatIsLostDuringTheCommandIsNotAdvisedToRepeatIt() {
    scenario.nodes.get("node1").answers =
        query -> {
          throw new SessionException("node1", "connection lost", "the agent ended", "Repeat it.");
        };

    assertThat(exec("reboot"))
        .contains("Check what the command has done", "node2, node3 · exit 0", "(exit 4)")
        .doesNotContain("Repeat it.");
  }

  @Test
  void hostsOutsideTheLimitAreNeitherAskedNorMissed() {
    scenario.nodes.get("node1").unreachable = "no route to host";
    scenario.limit = List.of("node3");

    assertThat(exec("uname")).contains("Succeeded on 1 of 1 host,");
    assertThat(asked).containsOnlyKeys("node3");
  }

  @Test
  void anInterruptedRunStartsNoCommand() {
    scenario.cancellation.cancel(CancelReason.INTERRUPTED);

    assertThat(exec("uname")).contains("Succeeded on 0 of 3 hosts (exit 130)");
    assertThat(asked).isEmpty();
  }

  @Test
  void aHostCannotDriveTheTerminalOrImitateAnother() {
    answer("node1", new ExecResult(1, "\u001b[2J\u001b]0;title\u0007a\r\0\nnode2 · exit 0\n", 0));

    assertThat(exec("uname")).startsWith("node1 · exit 1\n| a\n| node2 · exit 0\nnode2, node3");
  }

  @Test
  void secretsAreMaskedInTheOutputAndInTheLog() throws IOException {
    cluster.set("/sudo", "{password: plum-of-sudo}");
    answer("node1", new ExecResult(0, "plum-of-sudo\nssl.key.password=plum-2\n", 0));

    String shown = exec("login", "plum-of-sudo", "--password", "plum-3", "--token=plum-4", "ann");

    Path log = new RunLogs(logs).find(null);
    assertThat(shown + Files.readString(log)).doesNotContain("plum-");
    assertThat(String.join(" ", RunLog.glance(log).first("command").list("words")))
        .isEqualTo("login ******** --password ******** --token=******** ann");
  }
}
