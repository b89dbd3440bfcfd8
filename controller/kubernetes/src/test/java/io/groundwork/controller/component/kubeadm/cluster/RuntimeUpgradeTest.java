package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.SourceQuery.PackageTrial;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Packages;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.RuntimeChange;
import io.groundwork.agent.resource.SwapOff;
import io.groundwork.agent.resource.archive.ArchiveRecord;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.RecordKeeper;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.kubeadm.KubeadmComponent;
import io.groundwork.controller.component.kubeadm.machine.NodeRuntime;
import io.groundwork.controller.component.kubeadm.machine.RuntimeEntry;
import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits the container runtime of a worker that has containerd 1.7.24 from an archive. */
class RuntimeUpgradeTest {
  private static final String FORMER = "a".repeat(64);
  private static final String NEW = "b".repeat(64);
  private static final String RUNC =
      "{name: runc, archive: /d/runc, version: 1.1.5, sha256: " + FORMER + "}";

  private final FakeKubernetesCluster node = new FakeKubernetesCluster();
  private PlanContextBuilder cluster;

  @BeforeEach
  void install() {
    install("1.34.3", "1.34.3");
  }

  private void install(String present, String wanted) {
    cluster = KubernetesMembers.of(present, wanted);
    cluster.facts("w1").directory("/opt/containerd", "1.7.24", "bin", "lib");
    Map.of("containerd", "1.7.24", "runc", "1.1.5")
        .forEach((name, version) ->
            cluster
                .facts("w1")
                .link("/usr/local/bin/" + name, "/opt/" + name + "/" + version + "/bin/" + name)
                .file(ArchiveRecord.file("/opt/" + name + "/" + version), "sha256:" + FORMER));
    node.answers.put(NodeQuery.Output.class, new Answer.Text("containerd github.com/c v1.7.24 x"));
    name("1.7.24", FORMER);
  }

  private void name(String version, String digest) {
    String archives =
        "{name: kubeadm, archive: /d/a}, {name: kubelet, archive: /d/l}, {name: kubectl, archive: /d/c}";
    String containerd = "{name: containerd, archive: /d/containerd-%s.tgz, sha256: %s}";
    cluster.set(
        "/hosts/w1/kubeadm",
        "{archives: [%s, %s, %s]}"
            .formatted(archives, RUNC, containerd.formatted(version, digest)));
  }

  /** Does what every install does before its first change. */
  private void record() {
    var planned = new RecordKeeper.Planned("w1", "kubeadm", new SwapOff(""), Drift.NONE);
    Resource file =
        new KubeadmComponent().records(cluster.planContext(), List.of(planned), node).get("w1");
    if (file instanceof File record) {
      cluster.facts("w1").file(record.path(), record.content());
    }
  }

  private List<String> stages() {
    return new KubeadmComponent().stages(cluster.planContext()).stream().map(Stage::text).toList();
  }

  private List<String> work() {
    return new KubeadmComponent()
        .stages(cluster.planContext()).get(0).tasks().stream()
            .flatMap(task ->
                task.phase().resourcesByHost().get("w1").stream()
                    .map(each -> task.drainedHosts() + " " + each.id()))
            .toList();
  }

  private List<Finding> findings() {
    Findings findings = new Findings();
    new KubeadmComponent()
        .preflightSources(cluster.planContext(), cluster.host("w1"), node, findings);
    cluster.preflight("kubeadm").forEach(findings::add);
    return findings.all().stream()
        .filter(f -> f.id().matches("runtime-.*|containerd-v.*|pack.*"))
        .toList();
  }

  private List<String> errors() {
    return FindingText.problems(findings()).stream().filter(each -> each.startsWith("E")).toList();
  }

  @Test
  void theArchivesThatANodeHasChangeNothing() {
    assertThat(stages()).isEmpty();
    assertThat(FindingText.problems(findings())).isEmpty();
  }

  @Test
  void anEditIsTriedBeforeTheDrainAndTheFormerVersionGoesAfterIt() {
    record();
    name("2.1.9", NEW);

    assertThat(stages())
        .containsExactly(
            "change to containerd 2.1.9: one node after the other is drained, and its other pods restart: w1");
    assertThat(work())
        .containsExactly(
            "[] archive /opt/containerd/2.1.9",
            "[] trial of the new container runtime",
            "[w1] container runtime",
            "[] no links /usr/local/bin to /opt/containerd/1.7.24",
            "[] no tree /opt/containerd/1.7.24",
            "[] no directory /var/lib/groundwork/runtime-scratch",
            "[] no directory /var/lib/groundwork/runtime-change");
  }

  @Test
  void anotherBuildOfTheSameVersionDoesNotReplaceTheRunningOne() {
    record();
    name("1.7.24", NEW);

    assertThat(work()).first().asString().endsWith("/opt/containerd/1.7.24-bbbbbbbbbbbb");
  }

  @Test
  void aDifferenceThatWasThereFirstOnlyWarnsUntilItsEntryIsEdited() throws IOException {
    name("1.6.33", NEW);
    for (int run = 0; run < 2; run++) {
      assertThat(stages()).isEmpty();
      assertThat(FindingText.problems(findings()))
          .containsExactly(
              "W w1 runtime-change: the node has another containerd than kubeadm.archives");
      record();
    }
    Path sample = Path.of("src/test/resources/runtime-differences-1/runtime-differences");
    assertThat(cluster.gathered("w1").text(NodeRuntime.RECORD))
        .hasValue(Files.readString(sample).strip());

    name("2.1.9", "c".repeat(64));
    assertThat(stages()).hasSize(1);
  }

  @Test
  void suchADifferenceIsAppliedIfTheHostAcceptsThat() {
    name("2.1.9", NEW);
    record();
    cluster.set("/hosts/w1/accept", "[runtime-change]");

    assertThat(stages()).hasSize(1);
  }

  @Test
  void anUpgradeOfKubernetesAppliesItFirst() {
    install("1.33.4", "1.34.3");
    name("2.1.9", NEW);

    assertThat(stages())
        .extracting(each -> each.substring(0, 7))
        .containsExactly("change ", "upgrade");
  }

  @Test
  void anUnfinishedChangeEndsItsDrainAlsoAfterTheEditIsTakenBack() {
    cluster.remove("/hosts/w1/kubeadm").facts("w1").directory(RuntimeChange.STATE);

    assertThat(work()).contains("[w1] container runtime").noneMatch(each -> each.contains("/opt"));
  }

  @Test
  void controlPlanesGoLastUnlessTheirChangeIsUnfinished() {
    cluster = KubernetesMembers.of("1.34.3", "1.34.3");
    cluster.set("/components/kubeadm/runtime_packages", "{containerd: 2.1.9}");
    cluster.facts("cp2").directory(RuntimeChange.STATE);

    assertThat(stages()).singleElement().asString().endsWith(": cp2, w1, cp1, cp3");

    cluster.set("/hosts/cp2/kubeadm/runtime_packages", "{containerd: null}");
    assertThat(stages().get(0)).contains("(on cp2, only the end of an earlier change)");
  }

  @Test
  void aDowngradeMustBeAccepted() {
    record();
    name("1.7.20", NEW);
    assertThat(errors())
        .containsExactly(
            "E w1 runtime-downgrade: the node has containerd 1.7.24, the inventory has 1.7.20");

    cluster.set("/hosts/w1/accept", "[runtime-downgrade]");
    assertThat(errors()).isEmpty();
  }

  @Test
  void theLinesThatARefusedUpgradeNamesLiftTheRefusal() {
    install("1.38.1", "1.39.1");
    cluster.remove("/hosts/w1/kubeadm");
    assertThat(errors())
        .containsExactly(
            "E w1 containerd-version: Kubernetes 1.39 would run with containerd 1.7.24");
    String advice =
        findings().stream()
            .filter(f -> f.id().equals("containerd-version"))
            .findFirst()
            .orElseThrow()
            .action();

    node.answers.put(NodeQuery.Output.class, new Answer.Text("version 1.1.5"));
    cluster.set("/components/kubeadm/archives", advice.replaceFirst(".*?(\\{name.*}).*", "[$1]"));

    assertThat(cluster.validate("kubeadm").messages())
        .allMatch(each -> each.startsWith("warning:"));
    assertThat(errors()).isEmpty();
    assertThat(stages()).first().asString().startsWith("change to containerd 2.3.9, runc 1.5.4");
  }

  @ParameterizedTest
  @CsvSource({
    "1.37.4, 1.38.1, 1.7.24, false, 0",
    "1.38.1, 1.39.1, 1.7.24, false, 1",
    "1.38.1, 1.39.1, 1.7.24, true, 0",
    "1.39.1, 1.39.1, 1.7.24, false, 0",
    "1.35.1, 1.36.1, 1.7.24, false, 0",
    "1.25.4, 1.26.1, 1.5.9, true, 1",
    "1.22.4, 1.23.1, 2.1.9, true, 1"
  })
  void onlyANewPairThatCannotWorkIsRefused(
      String present, String wanted, String containerd, boolean accepts, int refusals) {
    install(present, wanted);
    cluster.set("/hosts/w1/accept", accepts ? "[containerd-version, runtime-downgrade]" : "[]");
    name(containerd, containerd.equals("1.7.24") ? FORMER : NEW);

    assertThat(errors()).hasSize(refusals);
  }

  @ParameterizedTest
  @CsvSource({
    "apt, containerd, containerd",
    "apt, containerd.io, containerd.io",
    "dnf, containerd.io, containerd.io"
  })
  void aPackageKeepsItsMaker(String manager, String installed, String wanted) {
    cluster = KubernetesMembers.of("1.34.3", "1.34.3");
    cluster
        .facts("w1")
        .packageManager(manager)
        .answer(RuntimeEntry.PACKAGES, new Fact.Names(List.of(installed + " 1.7.24~ds1-6")));
    cluster.set("/hosts/w1/kubeadm", "{runtime_packages: {containerd: 1.7.24}}");
    assertThat(stages()).isEmpty();
    assertThat(cluster.resource(Packages.class, "kubeadm", "w1").wanted())
        .containsExactly(new Packages.Wanted(wanted, "1.7.24", true));

    cluster.set("/hosts/w1/kubeadm/runtime_packages/containerd", "2.1.9");
    assertThat(errors()).isEmpty();
    assertThat(stages()).hasSize(1);
    assertThat(node.queries(PackageTrial.class).get(0).versions()).containsEntry(wanted, "2.1.9");
  }

  @Test
  void aCommandThatKnowsNoDigestsCanListThePhases() {
    cluster.set("/hosts/cp1/kubeadm/archives", "[{name: helm, archive: /d/helm.tgz}]");
    cluster.facts("w1").wipe("/etc/kubernetes");
    Map<String, ArchiveFile> described = new HashMap<>(cluster.archives());
    described.replaceAll((place, file) -> new ArchiveFile(place, "sha256", "", 0, 0, "", Map.of()));
    PlanContext all = cluster.planContext();

    assertThat(
            new KubeadmComponent()
                .phases(
                    new PlanContext(all.inventory(), all.facts(), described, all.unreachable())))
        .extracting(Phase::title)
        .contains("Unpack");
  }

  @Test
  void runcIsRefusedBesideDockersPackageWhichContainsIt() {
    cluster = KubernetesMembers.of("1.34.3", "1.34.3");
    cluster
        .facts("w1")
        .packageManager("apt")
        .answer(RuntimeEntry.PACKAGES, new Fact.Names(List.of("containerd.io 1.7.24-1")));
    cluster.set("/hosts/w1/kubeadm", "{runtime_packages: {runc: 1.8.0}}");

    assertThat(errors()).singleElement().asString().contains("part of containerd.io");
  }

  @Test
  void aProgramThatWouldHideTheNewOneIsRefused() {
    cluster
        .facts("w1")
        .packageManager("apt")
        .answer(RuntimeEntry.PACKAGES, new Fact.Names(List.of("containerd 1.7.24-1")));
    cluster.set("/hosts/w1/kubeadm", "{runtime_packages: {containerd: 1.7.24}}");
    assertThat(errors())
        .containsExactly("E w1 runtime-change: /usr/local/bin/containerd is from no package");

    record();
    name("2.1.9", NEW);
    assertThat(errors()).isEmpty();
    cluster.facts("w1").file("/usr/local/sbin/containerd", "");
    assertThat(errors()).containsExactly("E w1 runtime-change: /usr/local/sbin/containerd exists");
  }

  @ParameterizedTest
  @CsvSource({
    "containerd.io, 1.7.24, no part of the runtime",
    "cni-plugins, latest, no version of a package",
    "runc, 1.2.0, has an archive"
  })
  void mistakesInTheVersionsOfPackagesAreNamed(String name, String version, String message) {
    cluster.set("/hosts/w1/kubeadm/runtime_packages", "{" + name + ": " + version + "}");

    assertThat(cluster.validate("kubeadm").messages().toString()).contains(message);
  }
}
