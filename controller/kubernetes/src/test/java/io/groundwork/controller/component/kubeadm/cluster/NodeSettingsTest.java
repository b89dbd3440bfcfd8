package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.FactRequest.PrivateFile;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.KubernetesSettings;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.kubernetes.ProgramSettings;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.kubeadm.KubeadmComponent;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Issue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits the settings of Kubernetes' programs on three control planes and a worker. */
class NodeSettingsTest {
  private final PlanContextBuilder cluster = KubernetesMembers.of("1.34.3", "1.34.3");

  private void set(String name, String value) {
    cluster.set("/components/kubeadm/" + name, value);
  }

  /** Returns each task's host, and the control planes that must be healthy before it. */
  private List<String> turns() {
    return new KubeadmComponent()
        .stages(cluster.planContext()).stream()
            .flatMap(stage -> stage.tasks().stream())
            .map(task ->
                task.phase().resourcesByHost().keySet()
                    + " after "
                    + task.gatesBefore().stream()
                        .map(gate -> ((ClusterGate) gate).controlPlane())
                        .toList())
            .toList();
  }

  @Test
  void withoutSettingsNothingRestarts() {
    assertThat(turns()).isEmpty();
    assertThat(cluster.resources("kubeadm", "cp1")).noneMatch(KubernetesSettings.class::isInstance);
  }

  @Test
  void serversChangeOneAtATimeAndAnInterruptedOneFirst() {
    set("cluster/scheduler", "{arguments: {profiling: false}}");
    cluster.facts("cp2").file(ProgramSettings.formerFiles("kube-scheduler"), "# Written\n");

    assertThat(turns())
        .containsExactly("[cp2] after []", "[cp1] after [cp2, cp3]", "[cp3] after [cp1, cp2]");
  }

  @Test
  void etcdChangesOneMemberAtATimeAndANewClusterGetsItsArguments() {
    set("cluster/etcd", "{arguments: {quota-backend-bytes: 4294967296}}");
    assertThat(turns())
        .containsExactly(
            "[cp1] after [cp2, cp3]", "[cp2] after [cp1, cp3]", "[cp3] after [cp1, cp2]");

    assertThat(cluster.resource(KubernetesMember.class, "kubeadm", "cp1").config())
        .contains(
            "\netcd:\n  local: {extraArgs: [{name: quota-backend-bytes, value: \"4294967296\"}]}\n");
  }

  @Test
  void aFlagOfTheKubeletIsDueUntilItsFileHasIt() {
    cluster.set("/hosts/w1/kubeadm", "{kubelet_arguments: {cloud-provider: external}}");
    cluster
        .facts("w1")
        .file(ProgramSettings.recordPath("kubelet"), "format=1\n--cloud-provider=external\n")
        .file(ProgramSettings.KUBELET_FLAGS, "KUBELET_KUBEADM_ARGS=\"--v=2\"\n");
    assertThat(turns()).containsExactly("[w1] after []");

    cluster
        .facts("w1")
        .file(
            ProgramSettings.KUBELET_FLAGS,
            "KUBELET_KUBEADM_ARGS=\"--cloud-provider=external --v=2\"\n");
    assertThat(turns()).isEmpty();
    assertThat(cluster.resource(KubernetesMember.class, "kubeadm", "w1").config())
        .contains("{name: cloud-provider, value: \"external\"}");
  }

  @Test
  void onlyTheInventorysFlagsAreReplaced() {
    var wanted = new ProgramSettings(Map.of("--v", "4", "maxPods", "9"), Map.of(), "", "");
    String file = "KUBELET_KUBEADM_ARGS=\"--former=a --node-ip=10.0.0.1 --v=2 --own\"\n";

    assertThat(wanted.replaceFlags(file, Map.of("--former", "a")))
        .isEqualTo("KUBELET_KUBEADM_ARGS=\"--node-ip=10.0.0.1 --own --v=4\"\n");
  }

  @Test
  void aControlPlaneIsRebuiltOnlyWithTheArgumentsInForce() {
    set("cluster/scheduler", "{arguments: {profiling: false}}");
    assertThat(refusalOfRebuild()).contains("changes the settings of kube-scheduler");

    cluster
        .facts("cp1")
        .file(ProgramSettings.recordPath("kube-scheduler"), "format=1\n--profiling=false\n");
    assertThat(refusalOfRebuild()).isEmpty();
  }

  private String refusalOfRebuild() {
    return new NodeRecovery(cluster.host("cp3"), cluster.planContextWithout("cp3"))
        .refusal()
        .map(Issue::why)
        .orElse("");
  }

  @Test
  void aNodeJoinsWithItsFilesAndTheBackupHasThem(@TempDir Path folder) throws IOException {
    Path policy = Files.writeString(folder.resolve("audit.yaml"), "kind: Policy\n");
    set("kubelet", "{maxPods: 200}");
    set(
        "cluster/api_server",
        """
        files: [%s]
        names: [api.example.com]
        arguments:
          audit-policy-file: audit.yaml
          audit-log-path: /var/log/kubernetes/audit.log
          enable-admission-plugins: AlwaysPullImages
        """
            .formatted(policy));
    cluster.reinstall("cp3");

    assertThat(cluster.resources("kubeadm", "cp3"))
        .extracting(Resource::id)
        .containsSubsequence(
            "settings of kubelet", "settings of kube-apiserver", "Kubernetes node");
    KubernetesMember member = cluster.resource(KubernetesMember.class, "kubeadm", "cp3");
    assertThat(member.config())
        .contains("patches: {directory: " + ProgramSettings.folder("kubelet"));
    assertThat(member.issuerConfig())
        .contains(
            "NodeRestriction,AlwaysPullImages",
            "/groundwork-settings/kube-apiserver/audit.yaml",
            "\n  certSANs: [\"api.example.com\"]",
            "\"/var/log/kubernetes\", pathType: DirectoryOrCreate, readOnly: false");
    assertThat(new KubeadmComponent().localFiles(cluster.inventory())).containsExactly(policy);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubelet | {cgroupDriver: cgroupfs} | decided by Groundwork
          kubelet | {maxpods: 200} | no field maxpods, so Kubernetes would ignore it
          kubelet | {maxPod: 200} | no field maxPod in Kubernetes 1.37
          kubelet | {maxPods: many} | kubelet.maxPods cannot be "many"
          kubelet | {failSwapOn: never} | kubelet.failSwapOn cannot be
          kubelet | {memorySwap: LimitedSwap} | kubelet.memorySwap is not a map
          kubelet | {cpuManagerPolicy: Static} | kubelet.cpuManagerPolicy cannot be
          cluster/proxy | {mode: IPVS} | proxy.mode cannot be "IPVS"
          cluster/proxy | {ipvs: {strictArp: true}} | proxy.ipvs has no field strictArp
          kubelet | {evictionHard: {memory.available: 1Gi}} | omits: nodefs.available, nodefs.inodesFree
          kubelet_arguments | {node-ip: 10.0.0.1} | decided by Groundwork
          kubelet_arguments | {--v: 2} | not a valid name
          kubelet_arguments | {provider-id: a b} | has a blank
          cluster/etcd | {arguments: {data-dir: /srv/etcd}} | decided by Groundwork
          kubelet | {max-pods: 1} | not a valid name
          cluster/scheduler | {arguments: {--v: 1}} | not a valid name
          cluster/scheduler | {arguments: {config: own.yaml}} | own.yaml is not in files
          cluster/scheduler | {names: [a.example.com]} | no name of api_server
          cluster/api_server | {files: [none.yaml]} | none.yaml is missing
          cluster/api_server | {files: [a/x, b/x]} | needs a name of its own
          cluster/api_server | {arguments: {audit-log-path: /var/log/a}} | audit-policy-file
          cluster/api_server | {arguments: {disable-admission-plugins: NodeRestriction}} | NodeRestriction
          cluster/api_server | {arguments: {anonymous-auth: false}} | need anonymous-auth
          cluster/api_server | {arguments: {enable-bootstrap-token-auth: false}} | decided by Groundwork
          """)
  void wrongSettingsAreRefusedBeforeAnyConnection(String name, String value, String problem) {
    set(name, value);
    assertThat(cluster.validate("kubeadm").messagesWithPlace())
        .anyMatch(each -> each.contains(problem));
  }

  @Test
  void theKubeletFieldsOfKubernetes137AreKnown() {
    set(
        "kubelet",
        "{defaultPodSysctls: {net.ipv4.tcp_syncookies: '1'}, tlsCurvePreferences: [29],"
            + " memoryReservationPolicy: TieredReservation}");
    assertThat(cluster.validate("kubeadm").messagesWithPlace()).isEmpty();
  }

  @Test
  void validFieldsOfAnyShapeGetNoMessage() {
    set(
        "kubelet",
        "{evictionHard: {memory.available: 1Gi}, mergeDefaultEvictionSettings: true, failSwapOn: false, logging: {verbosity: 2}}");
    set("cluster/proxy", "{mode: ipvs, ipvs: {strictARP: true, syncPeriod: 5s}}");
    assertThat(cluster.validate("kubeadm").messages())
        .noneMatch(each -> each.matches("(kubelet|proxy|eviction).*"));
  }

  @ParameterizedTest
  @CsvSource({"253, 0", "254, 1"})
  void moreMaxPodsThanAddressesGetAWarning(int maxPods, int warnings) {
    set("kubelet", "{maxPods: " + maxPods + "}");
    assertThat(cluster.validate("kubeadm").messagesWithPlace())
        .filteredOn(each -> each.contains("addresses for only 253 pods"))
        .hasSize(warnings);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kubelet | {serverTLSBootstrap: true}
          cluster/api_server | {arguments: {kubelet-certificate-authority: /etc/kubernetes/pki/ca.crt}}
          """)
  void aKubeletWithoutAnAcceptedCertificateGetsAWarning(String name, String value) {
    Answer refusal = new Answer.Failure("remote error: tls: internal error", false);
    assertThat(findingsIfLogsGive(refusal)).isEmpty();

    set(name, value);

    assertThat(findingsIfLogsGive(refusal)).singleElement().asString().contains("on w1", "tls");
    assertThat(findingsIfLogsGive(new Answer.Text("a line"))).isEmpty();
  }

  private List<String> findingsIfLogsGive(Answer log) {
    FakeQueries hosts =
        (host, query) ->
            switch (query) {
              case KubernetesQuery.Read _ -> log;
              case KubernetesQuery.Objects objects when objects.kind().equals("networkpolicies") ->
                  new Answer.Text("");
              default -> listOf("w1\tRunning\tkube-proxy-a\tkube-proxy");
            };
    LiveChecks checks = new KubeadmComponent().liveChecks(cluster.planContext());
    return FindingText.problems(
        Findings.of(findings -> checks.run(LiveCheck.WORK, hosts, findings)).all());
  }

  @Test
  void keptKeysAreDueAlsoWithoutSettings() {
    cluster
        .facts("cp1")
        .file(ProgramSettings.recordPath("kube-apiserver"), "format=1\nkeys=kept\n");

    assertThat(turns()).containsExactly("[cp1] after [cp2, cp3]");
    assertThat(refusalOfRebuild()).contains("settings of kube-apiserver");
  }

  @Test
  void anEditedFileIsDueAndHindersNoRebuild(@TempDir Path folder) throws IOException {
    Path policy = Files.writeString(folder.resolve("audit.yaml"), "kind: Policy\n");
    set("cluster/api_server", "{files: [" + policy + "]}");
    String path = ProgramSettings.folder("kube-apiserver") + "/audit.yaml";
    String record = "format=1\n" + path + "=" + HexDigest.sha256(Files.readAllBytes(policy));
    for (String host : List.of("cp1", "cp2", "cp3")) {
      cluster
          .facts(host)
          .file(ProgramSettings.recordPath("kube-apiserver"), record)
          .file(new PrivateFile(path), host.equals("cp1") ? "edited" : "kind: Policy\n");
    }

    assertThat(turns()).containsExactly("[cp1] after [cp2, cp3]");
    assertThat(refusalOfRebuild()).isEmpty();
  }

  @Test
  void theFilesOfTheNodeThatSettingsNameAreNeededBeforeItJoins() {
    set("kubelet", "{resolvConf: /etc/pods.conf}");
    set(
        "cluster/api_server",
        """
        arguments:
          oidc-ca-file: /etc/company/oidc.pem
          client-ca-file: /etc/kubernetes/pki/ca.crt
          audit-policy-file: audit.yaml
          audit-log-path: /srv/audit
        files: [audit.yaml]
        """);

    assertThat(
            new KubeadmComponent()
                .requirements(cluster.inventory(), cluster.host("cp1"))
                .namedPaths()
                .inputs())
        .filteredOn(path -> !path.endsWith("certs.d"))
        .containsExactly("/etc/pods.conf", "/etc/company/oidc.pem");
  }
}
