package io.groundwork.controller.command.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.EtcdAnswer;
import io.groundwork.agent.query.EtcdAnswer.NodeFile;
import io.groundwork.agent.query.EtcdAnswer.NodeFiles;
import io.groundwork.agent.query.EtcdQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.kubernetes.StaticPodManifest;
import io.groundwork.controller.command.backup.Backup;
import io.groundwork.controller.command.backup.BackupFile;
import io.groundwork.controller.command.rebuild.FakeHostKeys;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InstalledHosts;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.inventory.Secret;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores etcd on the control planes cp1 and cp2, beside the worker w1. */
class EtcdRestoreOperationTest {
  private static final String CA = "/etc/kubernetes/pki/ca.crt";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.34.3")
          .set("/components/kubeadm/cluster", "{endpoint: 'api.test:6443'}")
          .set(
              "/hosts/cp2",
              "{address: 10.77.0.13, roles: [kubeadm], kubeadm: {node: control-plane}}");
  private final RunScenario scenario = new RunScenario(cluster);
  private final Map<String, NodeFiles> saved =
      new TreeMap<>(
          Map.of("cp1", files("cp1", "ours", "1.34.3"), "cp2", files("cp2", "ours", "1.34.3")));
  private final Map<String, NodeFiles> present = new HashMap<>(saved);
  private final List<String> changes = Collections.synchronizedList(new ArrayList<>());
  private final List<List<String>> options = new ArrayList<>();
  private String failing = "RestartKubelet cp2";
  private boolean dryRun;
  private Set<String> gone = Set.of();
  private String runningEtcd = "";

  EtcdRestoreOperationTest() {
    cluster
        .hosts()
        .forEach(
            host -> cluster.facts(host).file(KubeNode.MEMBER, "kind: Config").file(CA, "ours"));
  }

  private static NodeFiles files(String host, String authority, String version) {
    String address =
        Map.of("cp1", "10.77.0.11", "cp2", "10.77.0.13", "cp3", "10.77.0.14").get(host);
    return new NodeFiles(
        List.of(
            file(CA, authority),
            file(
                KubernetesMember.ETCD,
                "    - --name=%s\n    - --initial-advertise-peer-urls=https://%s:2380\n    image: registry.test:5000/etcd:3.6.5-0\n"
                    .formatted(host, address)),
            file(
                StaticPodManifest.path("kube-apiserver"),
                "    image: registry.test:5000/kube-apiserver:v" + version)));
  }

  private static NodeFile file(String path, String text) {
    return new NodeFile(
        path, 0600, Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)), "");
  }

  private Answer answer(String host, NodeQuery<?> query) {
    if (query instanceof EtcdQuery.ReadFiles) {
      return present.get(host);
    }
    if (query instanceof NodeQuery.Connect to) {
      return to.host().equals(runningEtcd)
          ? new Answer.Text("open")
          : new Answer.Failure("No route to host", false, SystemError.NO_ROUTE);
    }
    if (!(query instanceof EtcdQuery) || query instanceof EtcdQuery.SaveSnapshot) {
      return new Answer.Failure("the API server does not answer", true);
    }
    if (query instanceof EtcdQuery.PrepareData prepare) {
      options.add(prepare.options());
    }
    String change = query.getClass().getSimpleName() + " " + host;
    changes.add(change);
    return change.equals(failing)
        ? new Answer.Failure("it has failed", true)
        : new Answer.Text("done");
  }

  private int restore() {
    Backup.Etcd etcd = new Backup.Etcd(new EtcdAnswer.Snapshot(1000, "digest"), saved);
    Backup backup =
        new Backup("lab", Instant.EPOCH, "", Backup.Folder.NONE, null, etcd, List.of(), List.of());
    BackupFile file =
        new BackupFile(
            Path.of("src/test/resources/backup-1/prod.tar.gpg"),
            new Secret("sieben magere Jahre \u00e4"));
    scenario.exit = new ExitCodes(ExitCodes.WOULD_CHANGE);
    scenario.nodes.forEach((host, node) -> node.answers = query -> answer(host, query));
    scenario.run(
        new EtcdRestoreOperation(
            new RestoreOptions(backup, dryRun, UserConsent.GIVEN),
            file,
            new GivenHostKeys(Map.of(), new FakeHostKeys()),
            gone));
    return scenario.exit();
  }

  private void assertRefused(int exit, String why) {
    assertThat(restore()).isEqualTo(exit);
    assertThat(scenario.events(Event.Failed.class)).last().asString().contains(why);
    assertThat(changes).isEmpty();
  }

  @Test
  void withoutAnApiServerAllMembersArePreparedThenAllStopAndOnlyThenGetTheSameData() {
    assertThat(restore()).isEqualTo(3);

    assertThat(changes)
        .containsExactlyElementsOf(
            Stream.of(
                    "WriteSnapshot", "PrepareData", "StopServers", "ReplaceData", "RestartKubelet")
                .flatMap(step -> Stream.of(step + " cp1", step + " cp2"))
                .toList());
    assertThat(options.get(0))
        .contains(
            "--initial-cluster=cp1=https://10.77.0.11:2380,cp2=https://10.77.0.13:2380",
            "--mark-compacted");
    assertThat(options.get(1))
        .filteredOn(each -> !options.get(0).contains(each))
        .containsExactly("--name=cp2", "--initial-advertise-peer-urls=https://10.77.0.13:2380");
  }

  @Test
  void nothingStopsIfOneMemberCannotReadTheSnapshot() {
    failing = "PrepareData cp2";

    assertThat(restore()).isEqualTo(3);
    assertThat(changes).last().isEqualTo(failing);
  }

  @Test
  void aDryRunWarnsThatRevokedAccessReturns() {
    dryRun = true;

    assertThat(restore()).isEqualTo(2);
    assertThat(scenario.events(Event.Finding.class))
        .anyMatch(each -> each.seen().contains("access that was revoked since then returns"));
    assertThat(changes).isEmpty();
  }

  @Test
  void aControlPlaneThatDoesNotAnswerCouldServeTheFormerState() {
    scenario.nodes.get("cp2").unreachable = "no route";
    assertRefused(4, "every control plane must take part");
  }

  @Test
  void aClusterWithAnotherAuthorityIsRefused() {
    present.put("cp1", files("cp1", "theirs", "1.34.3"));
    assertRefused(3, "its CA is not that of cp1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.33.9", "1.36.0"})
  void aVersionThatCannotReadTheBackupIsRefused(String installed) {
    present.put("cp2", files("cp2", "ours", installed));

    assertRefused(3, "the backup is of Kubernetes 1.34.3, but cp2 has " + installed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.33.4", "1.34.1"})
  void aBackupFromBeforeTheLastUpgradeIsRestoredUnderTheInstalledVersion(String former) {
    saved.replaceAll((host, files) -> files(host, "ours", former));

    restore();

    assertThat(changes).contains("ReplaceData cp1", "ReplaceData cp2");
    assertThat(scenario.events(Event.Finding.class))
        .anyMatch(each -> each.action().endsWith("cp1: kubeadm upgrade apply v1.34.3"));
  }

  @Test
  void aNewSystemAtAnotherAddressIsRefused() {
    scenario.nodes.get("cp2").facts = cluster.reinstall("cp2").facts("cp2");
    present.put("cp2", new NodeFiles(List.of()));
    saved.put("cp2", saved.get("cp1"));
    assertRefused(3, "an address that it does not have");
  }

  private void recordUnlisted(String name, String node) {
    var host =
        new InstalledHost(
            name, "10.77.0.14", List.of("kubeadm"), Map.of("kubeadm.node", List.of(node)));
    scenario
        .nodes
        .get("cp1")
        .facts
        .file(InstalledHosts.REQUEST, new InstalledHosts(1, List.of(host)).file().content());
  }

  @Test
  void aSilentControlPlaneThatTheInventoryLacksMustBeNamedAsGone() {
    recordUnlisted("cp3", "control-plane");
    assertRefused(3, "add --gone cp3");

    gone = Set.of("cp3");
    restore();

    assertThat(changes).contains("ReplaceData cp1", "ReplaceData cp2");
  }

  @Test
  void aSilentWorkerThatTheInventoryLacksStopsNothing() {
    recordUnlisted("w2", "worker");

    restore();

    assertThat(changes).contains("ReplaceData cp1", "ReplaceData cp2");
  }

  @Test
  void aControlPlaneThatOnlyTheBackupKnowsMustBeNamedAndSwitchedOff() {
    saved.put("cp3", files("cp3", "ours", "1.34.3"));
    runningEtcd = "10.77.0.14";
    assertRefused(3, "add --gone cp3");
    gone = Set.of("cp3");
    assertRefused(3, "cp3 is not gone");

    runningEtcd = "";
    restore();

    assertThat(changes).contains("ReplaceData cp1", "ReplaceData cp2");
  }

  @Test
  void aListedControlPlaneCannotBeNamedAsGone() {
    gone = Set.of("cp2");

    assertThatThrownBy(this::restore).hasMessageContaining("Delete it from the inventory");
  }

  @Test
  void aKeyThatWasWithdrawnSinceTheBackupIsNamed() {
    List<NodeFile> files = new ArrayList<>(saved.get("cp1").files().subList(0, 2));
    files.add(
        file(
            StaticPodManifest.path("kube-apiserver"),
            "    - --encryption-provider-config=/etc/kubernetes/keys\n    image: api:v1.34.3"));
    files.add(
        file(
            "/etc/kubernetes/keys",
            "resources: [{resources: [secrets], providers: [aescbc: {keys: [{name: old, secret: b25l}]}]}]"));
    saved.put("cp1", new NodeFiles(files));
    dryRun = true;

    restore();

    assertThat(scenario.events(Event.Finding.class))
        .anyMatch(each -> each.seen().endsWith("lacks the backup's aescbc old for secrets"));
  }
}
