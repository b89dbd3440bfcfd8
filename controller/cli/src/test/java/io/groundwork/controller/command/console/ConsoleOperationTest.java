package io.groundwork.controller.command.console;

import static io.groundwork.controller.engine.RunScenario.service;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.engine.Cancellation.CancelReason;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.FakeGate;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.FactsBuilder;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.report.history.RunLogs;
import io.groundwork.controller.report.page.BrowserTab;
import io.groundwork.controller.report.page.HeadlessBrowser;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Runs the console on simulated hosts, with a component that it does not know. */
@Timeout(60)
class ConsoleOperationTest {
  private static final Duration STEP = Duration.ofMillis(20);
  private static final ConsolePace PACE =
      new ConsolePace(STEP, Duration.ofMillis(500), Duration.ofMillis(500), STEP);

  private final RunScenario scenario = new RunScenario();
  private final FakeComponent keeper = scenario.component("keeper", "keeper");
  private final FakeSession a = scenario.host("a", "keeper");
  private final FakeSession b = scenario.host("b");
  private final CompletableFuture<Verdict> never = new CompletableFuture<>();
  private volatile Supplier<Verdict> quorum = () -> new Verdict.Pass("one");
  private volatile CompletableFuture<Answer> clockOfB = answered();
  private CompletableFuture<?> serving = CompletableFuture.completedFuture(null);
  private String address = "";
  @TempDir Path work;

  private static CompletableFuture<Answer> answered() {
    return CompletableFuture.completedFuture(new Answer.Numeric(0));
  }

  @BeforeEach
  void oneServiceAndASpareMachine() {
    FakeGate gate =
        new FakeGate("keeper", "quorum", null, false, scenario.journal, () -> quorum.get());
    scenario.phase(keeper, "Start", false, null, List.of(gate), service("keeper", "/etc/keeper"));
    keeper.stopGates.add(scenario.open("keeper", "others suffice", null));
    keeper.dataDirectories.addAll(List.of("/data/1", "/data/2"));
    keeper.liveChecks =
        new LiveChecks() {
          @Override
          public List<LiveCheck<?>> all() {
            return List.of();
          }

          @Override
          public List<StatusLine> describeUse(NodeQueries nodeQueries) {
            return List.of(
                new StatusLine("keeper", null, "job 7", Level.PASS, "uses password=hunter22"));
          }

          @Override
          public String leader(NodeQueries nodeQueries) {
            return "a";
          }
        };
    a.facts.listener(1, "keeper.service");
    a.disks =
        keeper.dataDirectories.stream()
            .map(path -> new Answer.Disk(path, "/data", 30, 70, 0, 0, true))
            .toList();
    a.answers =
        query ->
            query instanceof NodeQuery.Clock
                ? new Answer.Numeric(0)
                : FakeAnswers.stopped("failed", "failed", null);
    b.answers = query -> clockOfB.join();
  }

  @AfterEach
  void end() {
    never.complete(new Verdict.NotYet("ended"));
    clockOfB.complete(new Answer.Numeric(0));
    scenario.cancellation.cancel(CancelReason.INTERRUPTED);
    serving.join();
    assertThat(scenario.journal.lines()).noneMatch(line -> line.matches(". (lock|apply.*)"));
  }

  private ConsoleOperation console(RunContext context) {
    return new ConsoleOperation(context, new RunLogs(work), PACE, null);
  }

  private void serve() {
    CompletableFuture<String> listening = new CompletableFuture<>();
    serving =
        CompletableFuture.runAsync(
            () -> scenario.run(context -> console(context).serve(0, listening::complete)),
            task -> new Thread(task).start());
    CompletableFuture.anyOf(listening, serving).join();
    assertThat(listening).isDone();
    address = listening.join();
  }

  static String text(String html) {
    return html.replaceAll("(?s)<(style|script)>.*?</\\1>|<[^>]*>", " ").replaceAll("\\s+", " ");
  }

  private String awaitPage(String part) throws IOException, InterruptedException {
    while (true) {
      try (InputStream in = URI.create(address).toURL().openStream()) {
        String page = text(new String(in.readAllBytes(), UTF_8));
        if (page.contains(part)) {
          return page;
        }
      }
      Thread.sleep(STEP.toMillis());
    }
  }

  private String write() throws IOException {
    Path file = work.resolve("cluster.html");
    scenario.run(context -> console(context).write(file));
    return text(Files.readString(file));
  }

  @Test
  void whateverAComponentReportsToStatusIsShown() throws IOException {
    assertThat(write())
        .contains("Healthy", "may stop now", "★ leader", "quorum · one", "job 7 · uses password=")
        .containsOnlyOnce("/data/1 +1 30 % full")
        .doesNotContain("hunter22", "Topics");
    assertThat(scenario.exit()).isZero();
  }

  @Test
  void aSecretOfTheInventoryNeverReachesThePage() throws IOException {
    Path secret = Files.writeString(work.resolve("secret"), "s3cret<&>word");
    scenario.edits.put("/sudo/password", "\"${file:" + secret + "}\"");
    quorum = () -> new Verdict.NotYet("refused s3cret<&>word");
    b.unreachable = "sudo refused s3cret<&>word";
    assertThat(write()).contains("quorum · refused ********").doesNotContain("s3cret");
  }

  @Test
  void theFileIsWrittenEvenIfNoMachineAnswers() throws IOException {
    a.unreachable = "no route to host";
    b.unreachable = "no route to host";
    assertThat(write())
        .contains("Needs attention: 2 problems", "hosts · a away", "no route to host");
    assertThat(scenario.exit()).isEqualTo(4);
  }

  @Test
  void hostsAreConnectedOnlyWhileAPageIsOpen() throws Exception {
    serve();
    assertThat(scenario.journal.lines()).isEmpty();
    awaitPage("Healthy");
    while (!scenario.journal.lines().containsAll(List.of("a close", "b close"))) {
      Thread.sleep(STEP.toMillis());
    }
    quorum = () -> new Verdict.NotYet("no leader");
    assertThat(awaitPage("Needs attention")).contains("no leader");
    assertThat(scenario.journal.lines()).filteredOn("a connect"::equals).hasSizeGreaterThan(1);
  }

  @Test
  void aDeadProcessIsNamedWhileAQuestionStillWaitsForIt() throws Exception {
    serve();
    awaitPage("may stop now");
    CompletableFuture<Void> asked = new CompletableFuture<>();
    quorum =
        () -> {
          asked.complete(null);
          return never.join();
        };
    while (!asked.isDone()) {
      awaitPage("Machines");
    }
    a.facts = new FactsBuilder("a", "10.0.0.1");
    assertThat(awaitPage("keeper · a away")).doesNotContain("may stop now", "★ leader");
  }

  @Test
  void aSilentMachineIsAwayUntilItAnswersAndTheRestIsShown() throws Exception {
    serve();
    awaitPage("Healthy");
    clockOfB = new CompletableFuture<>();
    assertThat(awaitPage("hosts · b away")).contains("has been silent", "1 of 1 running");
    clockOfB.complete(new Answer.Numeric(0));
    assertThat(awaitPage("Healthy")).contains("2 of 2 machines");
  }

  @Test
  @Timeout(180)
  @ExtendWith(HeadlessBrowser.class)
  void anOpenPageRefreshesItselfKeepsItsFocusAndSaysWhenTheConsoleHasEnded() throws Exception {
    Duration limit = Duration.ofSeconds(40);
    serve();
    try (BrowserTab tab = new BrowserTab(work)) {
      tab.open(address);
      tab.awaitText(limit, "header", "Healthy", "s old · refreshes itself");
      tab.tabTo("Overview");
      quorum = () -> new Verdict.NotYet("no leader");
      tab.awaitText(limit, "#problems", "keeper · quorum · no leader");
      assertThat(tab.evaluate("document.title")).isEqualTo("test · Needs attention: 1 problem");
      assertThat(tab.text(":focus")).isEqualTo("Overview");
      assertThat(tab.console()).isEmpty();

      scenario.cancellation.cancel(CancelReason.INTERRUPTED);
      tab.awaitText(limit, "#lost", "The console does not answer");
      assertThat(tab.text("h1")).isEqualTo("test");
    }
  }

  @Test
  void aMachineThatComesBackIsConnectedAgain() throws Exception {
    b.unreachable = "no route to host";
    serve();
    awaitPage("hosts · b away");
    b.unreachable = "";
    assertThat(awaitPage("Healthy")).contains("2 of 2 machines");
  }
}
