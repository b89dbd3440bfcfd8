package io.groundwork.controller.command.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LogPage;
import io.groundwork.controller.command.logs.LogsOperation.Mode;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Report;
import io.groundwork.controller.report.ReportFactory;
import io.groundwork.controller.report.ResultEvent;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
class LogsOperationTest {
  private final PlanContextBuilder cluster = Kafka4Install.complete();
  private final RunScenario scenario = new RunScenario(cluster);
  private final Map<String, List<LogPage.Entry>> brokerLogs = new HashMap<>();
  private final AtomicInteger pages = new AtomicInteger();

  @TempDir Path directory;

  @BeforeEach
  void eachBrokerSendsOneEntryAPage() {
    scenario.nodes.forEach((host, node) -> {
      brokerLogs.put(host, new CopyOnWriteArrayList<>());
      node.answers =
          query ->
              query instanceof LogPage.Query wanted
                  ? page(host, wanted)
                  : new Answer.Failure("no", false);
    });
  }

  private LogPage page(String host, LogPage.Query query) {
    List<LogPage.Entry> log = brokerLogs.get(host);
    int at = (int) query.from().offset();
    if (!query.source().equals(new LogPage.File("/var/log/kafka/server.log")) || at == log.size()) {
      return new LogPage(List.of(), query.from(), true);
    }
    pages.incrementAndGet();
    return new LogPage(List.of(log.get(at)), new LogPage.Position("", at + 1, 0), false);
  }

  private void log(String host, long millis, String text) {
    brokerLogs.get(host).add(new LogPage.Entry(millis, text));
  }

  private List<String> run(Mode mode, BooleanSupplier isOutputLost) {
    scenario.run(new LogsOperation(new LogPage.Filter(0, ""), mode, isOutputLost));
    return shown();
  }

  private List<String> shown() {
    return scenario.events(ResultEvent.LogMessage.class).stream()
        .map(each -> each.host() + " " + each.service() + " " + each.text())
        .toList();
  }

  @Test
  void theLogsOfTheHostsThatAnswerAreMergedByTime() {
    log("node1", 1, "a");
    log("node1", 4, "d");
    log("node3", 2, "b");
    log("node3", 3, "c");
    scenario.nodes.get("node2").unreachable = "no route to host";

    assertThat(run(Mode.ONCE, () -> false))
        .containsExactly("node1 kafka a", "node3 kafka b", "node3 kafka c", "node1 kafka d");
    assertThat(scenario.exit()).isEqualTo(4);
  }

  @Test
  void aHostOutsideTheLimitIsNotMissed() {
    log("node1", 1, "a");
    log("node3", 2, "b");
    scenario.nodes.get("node2").unreachable = "no route to host";
    scenario.limit = List.of("node3");

    assertThat(run(Mode.ONCE, () -> false)).containsExactly("node3 kafka b");
    assertThat(scenario.exit()).isZero();
  }

  @Test
  void aLogThatCannotBeReadIsReportedAndTheOthersGoOn() {
    log("node1", 1, "a");
    scenario.only = List.of("kafka");
    scenario.nodes.get("node2").answers = query -> new Answer.Failure("Input/output error", false);

    assertThat(run(Mode.ONCE, () -> false)).containsExactly("node1 kafka a");
    assertThat(scenario.events(Event.Failed.class))
        .extracting(Event.Failed::host)
        .containsOnly("node2");
    assertThat(scenario.exit()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({
    "kubernetes.yaml, kubelet.service",
    "kafka-on-kubernetes-nfs.yaml, nfs-server.service",
    "connect.yaml, kafka-connect.service"
  })
  void eachHostCanBeReadWithoutTheOthers(String example, String unit) {
    PlanContextBuilder hosts = PlanContextBuilder.example(example);
    List<LogPage.Source> sources = new CopyOnWriteArrayList<>();
    for (String host : hosts.hosts()) {
      RunScenario alone = new RunScenario(hosts);
      alone.limit = List.of(host);
      alone.nodes.get(host).answers =
          query -> {
            sources.add(((LogPage.Query) query).source());
            return new LogPage(List.of(), LogPage.Position.START, true);
          };
      alone.run(new LogsOperation(new LogPage.Filter(0, ""), Mode.ONCE, () -> false));
    }

    assertThat(sources)
        .anyMatch(each -> each instanceof LogPage.Journal journal && journal.unit().equals(unit));
  }

  @Test
  void aSelectionWithoutServicesIsRefused() {
    scenario.only = List.of("jdk");

    assertThatThrownBy(() -> run(Mode.ONCE, () -> false))
        .hasMessageContaining("Check --limit and --only");
  }

  @Test
  void pagesAreFetchedOnlyAsFastAsTheyArePrinted() {
    IntStream.range(0, 1000).forEach(i -> log("node1", i, "a"));

    assertThat(run(Mode.ONCE, () -> shown().size() == 5)).hasSize(5);
    assertThat(pages).hasValueLessThan(8);
  }

  @Test
  void followingShowsEachNewEntryOnce() {
    log("node1", 1, "a");

    List<String> shown =
        run(
            Mode.FOLLOW,
            () -> {
              if (shown().size() == 1 && brokerLogs.get("node2").isEmpty()) {
                log("node2", 2, "b");
              }
              return shown().size() == 2;
            });

    assertThat(shown).containsExactly("node1 kafka a", "node2 kafka b");
    assertThat(scenario.events(Event.class))
        .as("the console prints what it has buffered before the pause")
        .containsSubsequence(
            scenario.events(ResultEvent.LogMessage.class).getFirst(),
            new Event.HostActivity("node1", ""),
            scenario.events(ResultEvent.LogMessage.class).get(1));
  }

  @Test
  void neitherTheOutputNorTheArchiveHasAPasswordAKeyOrAnEscape() throws IOException {
    cluster.set("/sudo", "{password: pass-of-sudo}");
    log(
        "node1",
        1,
        "WARN pass-of-sudo \u001b[2Jssl.key.password=pass-of-key\n-----BEGIN PRIVATE KEY-----\nMIGHAgEA");
    run(Mode.ARCHIVE, () -> false);
    Path archive = directory.resolve("support.tar.gz");

    String printed = print(null);
    assertThat(print(archive)).contains(archive.toString()).doesNotContain("WARN");
    String packed;
    try (InputStream in = new GZIPInputStream(Files.newInputStream(archive))) {
      packed = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }

    assertThat(printed.lines()).hasSize(2).allMatch(line -> line.startsWith("node1 kafka "));
    assertThat(packed)
        .contains(
            "support/logs.txt",
            "support/node3/kafka-controller.service.txt",
            "support/node1/facts.json");
    for (String text : List.of(printed, packed)) {
      assertThat(text).contains("WARN ********").doesNotContain("pass-of-", "MIGHAgEA", "\u001b");
    }
  }

  @Test
  void anArchiveThatCannotBeWrittenLeavesAnExistingFile() throws IOException {
    Path taken = Files.writeString(directory.resolve("taken"), "mine");

    assertThat(print(taken)).contains("cannot be written", "exit 5");
    assertThat(taken).hasContent("mine");
  }

  private String print(@Nullable Path archive) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (Report report =
        ReportFactory.open(
            ReportFactory.CommandKind.LOGS,
            scenario.inputs().runInfo(),
            new ReportFactory.OutputOptions(false, false, false, false, archive),
            new PrintStream(out, true, StandardCharsets.UTF_8),
            directory,
            System.nanoTime())) {
      report.mask(InventorySecrets.mask(cluster.inventory()));
      scenario.events(Event.class).forEach(report::add);
      report.finish(Report.HostStates.of(3));
    }
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void aMemberOfKubernetesShowsItsKubeletItsRuntimeAndItsNetwork() {
    RunScenario members = new RunScenario(KubernetesMembers.of("1.34.3", "1.34.3"));
    members.limit = List.of("w1");
    List<String> units = new CopyOnWriteArrayList<>();
    members.nodes.get("w1").answers =
        query -> {
          units.add(((LogPage.Journal) ((LogPage.Query) query).source()).unit());
          return new LogPage(List.of(), LogPage.Position.START, true);
        };

    members.run(new LogsOperation(new LogPage.Filter(0, ""), Mode.ONCE, () -> false));

    assertThat(units)
        .containsExactlyInAnyOrder(
            "kubelet.service",
            "containerd.service",
            "groundwork-kernel-repair.service",
            "groundwork-pod-network.service",
            "groundwork-pod-network-repair.service");
  }

  @Test
  void aGapIsNamedOnceAlthoughNothingIsFound() {
    scenario.only = List.of("kafka");
    scenario.nodes.get("node2").answers =
        query -> new LogPage(List.of(), LogPage.Position.START, true, List.of("a gap"));
    run(Mode.ONCE, () -> false);

    assertThat(print(null)).containsOnlyOnce("node2 · log-gap · warning · a gap");
    assertThat(scenario.exit()).isZero();
  }
}
