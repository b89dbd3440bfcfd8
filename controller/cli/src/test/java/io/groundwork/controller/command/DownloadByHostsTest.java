package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.download.DownloadRetries;
import io.groundwork.agent.download.HostDownloader;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.DownloadQuery;
import io.groundwork.agent.query.handler.DownloadQueries;
import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.Link;
import io.groundwork.controller.archive.LoopbackMirror;
import io.groundwork.controller.archive.SampleTarball;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.Operation;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.ExitCodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands on simulated hosts that download their JDK from a real server. */
class DownloadByHostsTest {
  private static final byte[] JDK = SampleTarball.jdk().bytes();
  private static final Archive UNPACKED = RunScenario.archive("/opt/jdk/17.0.12");

  @TempDir Path temp;
  private final LoopbackMirror mirror = new LoopbackMirror();
  private final Set<String> offline = new HashSet<>();
  private final Set<String> installed = new HashSet<>();
  private final List<String> unreachable = new ArrayList<>();
  private PlanContextBuilder cluster;
  private RunScenario run;

  @BeforeEach
  void describeCluster() {
    mirror.files.put("/jdk.tar.gz", JDK);
    mirror.login = "ci:hunter2";
    cluster =
        PlanContextBuilder.of(
            """
            cluster: lab
            components:
              jdk: {archive: "%s", sha512: %s, download: hosts}
            hosts:
              node1: {address: 10.0.0.1, roles: [jdk]}
            """
                .formatted(url().replace("//", "//ci:hunter2@"), SampleTarball.sha512(JDK)));
    cluster.set("/hosts/node2", "{address: 10.0.0.2, roles: [jdk]}");
  }

  @AfterEach
  void stopMirror() {
    mirror.close();
  }

  private String url() {
    return mirror.url("/jdk.tar.gz");
  }

  private int run(Operation command) {
    run = new RunScenario(cluster);
    run.exit = new ExitCodes(2);
    run.cache = temp.resolve("cache");
    DownloadQueries host =
        new DownloadQueries(
            new HostDownloader(temp.resolve("host"), List.of(), new DownloadRetries(1, 1)));
    run.nodes.forEach((name, node) -> {
      node.unreachable = unreachable.contains(name) ? "no route" : "";
      node.answers =
          query ->
              offline.contains(name)
                  ? new Answer.Failure("the connection failed", false)
                  : host.answer((DownloadQuery<?>) query);
      if (installed.contains(name)) {
        node.differs(new Link("/opt/jdk/current", "17.0.12"), "target");
      } else {
        node.differs(UNPACKED, "present");
      }
    });
    run.run(command);
    assertThat(run.events.toString()).doesNotContain("hunter2");
    return run.exit();
  }

  private List<String> problems(String check) {
    return FindingText.problems(
        run.events(Finding.class).stream().filter(each -> each.id().equals(check)).toList());
  }

  private List<String> notes() {
    return run.events(Event.Note.class).stream().map(Event.Note::text).toList();
  }

  private long completeDownloads() {
    return mirror.requests.stream().filter(request -> !request.contains("bytes=")).count();
  }

  @Test
  void oneHostReadsTheArchiveOnceAndNothingLeavesThisMachine() {
    assertThat(run(new PlanCommand())).isEqualTo(2);
    assertThat(notes())
        .contains("0 B will leave your machine; the hosts download " + 2 * JDK.length + " B");
    assertThat(run.events(Event.PlanDetail.class))
        .extracting(Event.PlanDetail::text)
        .containsOnly("downloads jdk.tar.gz, " + JDK.length + " B");

    assertThat(run(new PlanCommand())).isEqualTo(2);
    assertThat(completeDownloads()).isOne();
  }

  @Test
  void theContentOfTheArchiveIsStillCheckedBeforeAnyChange() {
    byte[] other = SampleTarball.kafka().bytes();
    mirror.files.put("/jdk.tar.gz", other);
    cluster.set("/components/jdk/sha512", SampleTarball.sha512(other));

    assertThat(run(new InstallCommand())).isEqualTo(3);
    assertThat(problems("jdk-archive")).hasSize(2).allMatch(p -> p.contains("not contain a JDK"));
  }

  @Test
  void anotherDigestIsBadInput() {
    cluster.set("/components/jdk/sha512", "ab".repeat(64));

    assertThat(run(new InstallCommand())).isEqualTo(5);
    Event.Failed failure = run.events(Event.Failed.class).get(0);
    assertThat(failure.what()).isEqualTo(url());
    assertThat(failure.why()).contains(SampleTarball.sha512(JDK));
  }

  @Test
  void aPageWithTheGivenDigestIsNoArchive() {
    byte[] page = new byte[100];
    mirror.files.put("/jdk.tar.gz", page);
    cluster.set("/components/jdk/sha512", SampleTarball.sha512(page));

    assertThat(run(new PlanCommand())).isEqualTo(5);
    assertThat(run.events(Event.Failed.class).get(0).why()).contains("not a complete .tar.gz");
  }

  @Test
  void checkNamesTheHostThatCannotDownloadAndInstallChangesNothing() {
    offline.add("node1");
    for (Operation command : List.of(new CheckCommand(), new InstallCommand())) {
      assertThat(run(command)).isEqualTo(3);
      assertThat(problems("download"))
          .containsExactly("E node1 download: cannot download " + url());
      assertThat(run.journal.lines()).noneMatch(line -> line.contains(" apply "));
    }
  }

  @Test
  void ifNoHostCanDownloadEachSaysWhy() {
    mirror.files.clear();

    assertThat(run(new CheckCommand())).isEqualTo(3);
    assertThat(run.events(Finding.class))
        .extracting(each -> each.host() + ": " + each.why())
        .containsExactly(
            "node1: the server responded with 404 Not Found",
            "node2: the server responded with 404 Not Found");
  }

  @Test
  void anotherFileAtTheUrlIsNoticedByItsSize() {
    assertThat(run(new PlanCommand())).isEqualTo(2);
    mirror.files.put("/jdk.tar.gz", new byte[7]);

    assertThat(run(new PlanCommand())).isEqualTo(3);
    assertThat(run.events(Finding.class)).anyMatch(each -> each.why().contains("offers 7 bytes"));
  }

  @Test
  void aMirrorThatIsDownBlocksNoHostThatHasTheArchive() {
    assertThat(run(new PlanCommand())).isEqualTo(2);
    offline.addAll(cluster.hosts());
    installed.addAll(cluster.hosts());

    assertThat(run(new PlanCommand())).isEqualTo(2);
    assertThat(problems("download")).isEmpty();
    assertThat(run(new CheckCommand())).isZero();
    assertThat(problems("download")).hasSize(2).allMatch(problem -> problem.startsWith("W "));
  }

  @Test
  void anUnknownArchiveOfUnreachableHostsEndsTheRunAsUnreachable() {
    unreachable.addAll(cluster.hosts());

    assertThat(run(new PlanCommand())).isEqualTo(4);
    assertThat(mirror.requests).isEmpty();
  }

  @Test
  void planCountsWhatLeavesThisMachineAndNamesTheSettingAboveOneGigabyte() {
    cluster.set("/components/jdk/download", "here").jdk("17.0.12", "x86_64");
    assertThat(run(new PlanCommand())).isEqualTo(2);
    assertThat(notes()).contains("398 MB will leave your machine");

    for (int number = 3; number <= 7; number++) {
      cluster.set("/hosts/node" + number, "{address: 10.0.0.%d, roles: [jdk]}".formatted(number));
    }
    cluster.set("/hosts/node7/jdk/download", "hosts");
    mirror.announcesLength = false;
    assertThat(run(new PlanCommand())).isEqualTo(2);
    assertThat(notes())
        .contains(
            "1.2 GB will leave your machine; the hosts download 199 MB. With"
                + " download: hosts beside the URL of an archive, each host fetches it itself");
    assertThat(completeDownloads()).isZero();
  }

  @Test
  void planCountsTheProbesOfNewMembersAndAnArchiveOfTwoComponentsOnce() {
    PlanContextBuilder kafka = PlanContextBuilder.kafka4();
    run = new RunScenario(kafka);
    for (FakeSession node : run.nodes.values()) {
      node.answers = query -> new Answer.Failure("not running", false);
      node.differs(RunScenario.archive("/opt/kafka/4.4.0"), "present");
      node.missingProbeBytes = 28_000_000;
    }

    run.run(new PlanCommand());

    assertThat(notes())
        .contains("147 MB will leave your machine, 84.0 MB of it Groundwork's own programs");
  }

  @Test
  void connectAndItsPlugInsFollowKafkaUnlessTheySayOtherwise() {
    PlanContextBuilder kafka = PlanContextBuilder.kafka4().addKafka4Node(4, "[kafka-connect]");
    kafka.set("/components/kafka/archive", "https://mirror.invalid/kafka_2.13-4.4.0.tgz");
    kafka.set("/components/kafka/download", "hosts");
    kafka.set("/components/kafka-connect/plugins/a", "{archive: 'https://mirror.invalid/a.zip'}");
    kafka.set("/components/kafka-connect/plugins/b", "{archive: /b.zip}");
    assertThat(downloadsOfNode4(kafka)).containsExactly("kafka_2.13-4.4.0.tgz", "a.zip");

    kafka.set("/components/kafka-connect/download", "here");
    assertThat(downloadsOfNode4(kafka)).isEmpty();

    kafka.set("/components/kafka-connect/plugins/a/download", "hosts");
    assertThat(downloadsOfNode4(kafka)).containsExactly("a.zip");
  }

  private static List<String> downloadsOfNode4(PlanContextBuilder kafka) {
    return new RunScenario(kafka)
        .inputs().downloads(kafka.host("node4")).archives().stream()
            .map(spec -> spec.url().name())
            .toList();
  }

  @Test
  void plugInsFollowKafkaAndSwitchingChangesNoResource() {
    PlanContextBuilder kafka = PlanContextBuilder.kafka4();
    kafka.set("/components/kafka/archive", "https://mirror.invalid/kafka_2.13-4.4.0.tgz");
    kafka.set(
        "/components/kafka/plugins",
        "[{file: 'https://mirror.invalid/a.jar', sha256: %s}, {file: /b.jar, sha256: %s},"
                .formatted("a1".repeat(32), "b1".repeat(32))
            + " {file: 'https://mirror.invalid/c.jar', sha256: %s, download: here}]"
                .formatted("c1".repeat(32)));
    var broker = kafka.resources("kafka", "node1");
    var controller = kafka.resources("kafka-controller", "node1");

    kafka.set("/components/kafka/download", "hosts").set("/components/baseline/proxy", "p:3128");

    assertThat(kafka.resources("kafka", "node1")).isEqualTo(broker);
    assertThat(kafka.resources("kafka-controller", "node1")).isEqualTo(controller);
    assertThat(new RunScenario(kafka).inputs().downloads(kafka.planContext(), "node1").values())
        .extracting(each -> each.source().name() + " through " + each.proxy())
        .containsExactly(
            "kafka_2.13-4.4.0.tgz through the proxy p:3128 (baseline.proxy)",
            "a.jar through the proxy p:3128 (baseline.proxy)");
  }
}
