package io.groundwork.controller.lab.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.report.page.HeadlessBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the reports of past runs: HTML pages, the history command, and the records on the nodes.
 */
@Tag(Suite.HOSTS)
@OnLab(LabState.INSTALLED)
@ExtendWith(HeadlessBrowser.class)
class ReportIT {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  /** State directory with the logs of this test only. */
  @TempDir private static Path state;

  private final Lab lab;
  @TempDir private Path work;

  ReportIT(Lab lab) {
    this.lab = lab;
  }

  /** Copies the log of the run that installed the cluster on bare hosts. */
  @BeforeAll
  static void copyInstallLog(Lab lab) throws IOException {
    Path log = lab.installLog(LabState.INSTALLED);
    Path runs = Files.createDirectories(state.resolve("groundwork/runs"));
    Files.copy(log, runs.resolve(log.getFileName()));
  }

  private static String file(HostsYaml inventory) {
    return inventory.write().toString();
  }

  private static CommandOutput run(String... arguments) {
    return start(arguments).await(LIMIT);
  }

  private static RunningCommand start(String... arguments) {
    return Groundwork.start(Map.of("XDG_STATE_HOME", state.toString()), arguments);
  }

  private HeadlessBrowser.RenderedPage openPage(String run)
      throws IOException, InterruptedException {
    Path page = work.resolve("page.html");
    run("report", run, "-o", page.toString()).expectExit(0);
    return HeadlessBrowser.open(page, work);
  }

  private static String latestRun(String command) throws IOException {
    try (Stream<Path> logs = Files.list(state.resolve("groundwork/runs"))) {
      return logs.map(log -> log.getFileName().toString())
          .filter(name -> name.contains("-" + command + "-") && name.endsWith(".jsonl"))
          .map(name -> name.replace(".jsonl", ""))
          .sorted()
          .reduce((one, other) -> other)
          .orElseThrow();
    }
  }

  @Test
  void anInstallAsAPageInABrowser() throws IOException, InterruptedException {
    try (Stream<Path> logs = Files.list(state.resolve("groundwork/runs"))) {
      String first = logs.sorted().findFirst().orElseThrow().getFileName().toString();
      HeadlessBrowser.RenderedPage seen = openPage(first.replace(".jsonl", ""));
      assertThat(seen.console()).isEmpty();
      assertThat(seen.dom())
          .contains("Done and verified", "one leader", "file /etc/kafka/server.properties")
          .contains("+broker.id=", "k-transfer", "k-settle", "k-gate");
      for (String host : List.of("node1", "node2", "node3")) {
        assertThat(seen.dom()).contains("<div class=\"name\" title=\"" + host + "\">");
      }
    }
  }

  @Test
  void aFailedRunShowsItsCauseInABrowser() throws IOException, InterruptedException {
    // Sets SO_REUSEADDR, because the broker's closed connections occupy the port for another
    // minute.
    String held =
        "perl -MIO::Socket::INET -e 'my $h = IO::Socket::INET->new(LocalPort => 9092,"
            + " ReuseAddr => 1, Listen => 1) or die $!; system(\"systemd-notify\", \"--ready\");"
            + " sleep'";
    lab.asRoot(
        "node2",
        "systemctl stop kafka && systemd-run --quiet --unit=squatter --service-type=notify"
            + " --property=NotifyAccess=all "
            + held);
    try {
      run("install", "-i", file(lab.inventory())).expectExit(3);
      HeadlessBrowser.RenderedPage seen = openPage(latestRun("install"));
      assertThat(seen.console()).isEmpty();
      assertThat(seen.dom()).contains("state-bad", "Failed: ", "node2", "9092");
    } finally {
      lab.asRoot("node2", "systemctl stop squatter");
      run("install", "-i", file(lab.inventory())).expectExit(0);
    }
  }

  @Test
  void nodesRememberWhoChangedThem() {
    CommandOutput output =
        Groundwork.start(
                Map.of("XDG_STATE_HOME", work.toString()),
                "history",
                "-i",
                file(lab.inventory()),
                "--nodes",
                "--output",
                "json")
            .await(LIMIT)
            .expectExit(0);
    String id = run("history", "--output", "json").events("run").get(0).path("run").asString("");
    assertThat(output.events("run"))
        .filteredOn(e -> e.path("run").asString("").equals(id))
        .hasSize(3)
        .allMatch(e -> e.path("result").asString("").equals("whole"))
        .allMatch(e -> e.path("command").asString("").startsWith("groundwork install -i "))
        .allMatch(e -> e.path("changed").asInt() > 10);
  }

  @Test
  void aRunWithoutChangesWritesNoHistoryOnTheNodes() {
    String before = lab.asRoot("node1", "ls -l --full-time /var/lib/groundwork/runs");
    run("install", "-i", file(lab.inventory()), "--output", "json").expectExit(0);
    run("plan", "-i", file(lab.inventory())).expectExit(0);
    assertThat(lab.asRoot("node1", "ls -l --full-time /var/lib/groundwork/runs")).isEqualTo(before);
    assertThat(
            lab.asRoot(
                "node1", "stat -c '%a %U' /var/lib/groundwork/runs /var/lib/groundwork/runs/*"))
        .containsPattern("^700 root\n600 root");
  }

  @Test
  void runsAreListedWithTheNewestLast() throws IOException {
    run("plan", "-i", file(lab.inventory())).expectExit(0);
    CommandOutput listed = run("history", "--output", "json").expectExit(0);
    List<String> ids = listed.events("run").stream().map(e -> e.path("run").asString("")).toList();
    assertThat(ids).isSorted().last().isEqualTo(latestRun("plan"));
    assertThat(run("history", "--last", "1").expectExit(0).out())
        .contains(latestRun("plan"), "plan", "done");
  }

  @Test
  void factsCountTheFreeInodes() {
    CommandOutput facts =
        Groundwork.run("facts", "-i", file(lab.inventory()), "--output", "json").expectExit(0);
    assertThat(facts.events("facts"))
        .hasSize(3)
        .allSatisfy(
            host -> assertThat(host.findValues("free_inodes")).anyMatch(n -> n.asLong() > 0));
  }

  /**
   * Ignores live lines, which the terminal truncates, and indented lines, which quote files and
   * logs.
   */
  @ParameterizedTest
  @ValueSource(strings = {"facts", "check -v", "plan", "verify", "history"})
  void everyLineFitsATerminalOf80Columns(String command) {
    String line =
        "stty cols 80; exec %s %s -i %s"
            .formatted(Lab.sources().resolve("groundwork"), command, file(lab.inventory()));
    CommandOutput shown =
        RunningCommand.start(
                Map.of(
                    "XDG_STATE_HOME", state.toString(), "GROUNDWORK_BUILD", "no", "TERM", "xterm"),
                List.of("script", "-qec", line, "/dev/null"))
            .await(LIMIT)
            .expectExit(0);
    String output =
        shown
            .out()
            .replaceAll("(?s)\u001b\\[\\?7l.*?\u001b\\[\\?7h", "")
            .replaceAll("\u001b\\[[0-9;?]*[A-Za-z]", "")
            .replace("\r", "");
    assertThat(output.lines().filter(each -> !each.startsWith(" ")))
        .isNotEmpty()
        .allSatisfy(each -> assertThat(each.length()).as(each).isLessThanOrEqualTo(80));
  }

  @Test
  void controllersWithDisjointLimitsCannotChangeOneClusterAtOnce() throws InterruptedException {
    lab.asRoot("node1", "systemctl stop kafka");
    lab.asRoot("node2", "systemctl stop kafka");
    String inventory = file(lab.inventory());
    RunningCommand first =
        start("install", "-i", inventory, "--limit", "node1", "--output", "json");
    RunningCommand second =
        start("install", "-i", inventory, "--limit", "node2", "--output", "json");
    CommandOutput one = first.await(LIMIT);
    CommandOutput other = second.await(LIMIT);
    List<CommandOutput> refused =
        Stream.of(one, other)
            .filter(run -> run.events("failed").toString().contains("\"locked\""))
            .toList();
    assertThat(refused).as(one + "\n" + other).isNotEmpty();
    for (CommandOutput run : refused) {
      assertThat(run.exit()).isEqualTo(3);
      assertThat(run.count("changed")).isZero();
      assertThat(run.events("failed").toString()).contains("install by");
    }
    run("install", "-i", inventory, "--output", "json").expectExit(0);
  }
}
