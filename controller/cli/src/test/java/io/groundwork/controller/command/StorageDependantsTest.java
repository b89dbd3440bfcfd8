package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Exports;
import io.groundwork.controller.command.reset.ResetOperation;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Outage;
import io.groundwork.controller.component.StorageProvider;
import io.groundwork.controller.component.kubernetes.FakeApiServer;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.ConditionBuilder;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Takes an NFS server or a node away from the pods and clients that use its directories. */
class StorageDependantsTest {
  private static final String EXPORT = "/nfs_share/k8s/kafka/pv1";
  private static final String ON_W1 =
      "matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w1]}]";
  private static final String POD_MOUNT = "/var/lib/kubelet/pods/1/volumes/kubernetes.io~nfs/pv";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml");
  private final List<String> questions = new ArrayList<>();
  private final FakeApiServer api = new FakeApiServer();

  StorageDependantsTest() {
    volume("pv", "kafka", "data-kafka-0", "nfs: {server: 10.9.0.5, path: " + EXPORT + "}");
    pod("kafka", "kafka-0", "data-kafka-0");
    pod("other", "web", "data-kafka-0");
    for (String node : List.of("cp1", "w1", "w2")) {
      api.put(
          "Node",
          node,
          "metadata: {labels: {kubernetes.io/hostname: %s, topology.topolvm.io/node: %<s, rack: %s}}"
              .formatted(node, node.charAt(0)));
    }
    api.put("Node", "w1", "metadata: {labels: {openebs.io/nodeid: id-7, slots: '8'}}");
    cluster.facts("storage1").file(Exports.PATH, "").fileSystems("nfsd");
    cluster.facts("cp1").listener("", 6443, 9, "kube-apiserver", "");
    for (String node : List.of("cp1", "w1")) {
      cluster
          .facts(node)
          .file("/etc/kubernetes/kubelet.conf", "")
          .file("/etc/kubernetes/pki/ca.crt", "ours");
    }
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = "streams")
  void theServerOfRunningPodsIsNotReset(String deletedData) {
    RunScenario run = reset(deletedData, List.of("storage1"), List.of());

    assertThat(run.exit()).isEqualTo(3);
    assertThat(problems(run))
        .containsExactly(
            "E storage1 volume-in-use: it has volumes of the pods kafka/kafka-0; claims: kafka/data-kafka-0");
    assertThat(run.journal.of(" apply ")).isEmpty();
    assertThat(questions).isEmpty();
  }

  @Test
  void norWithOnly() {
    assertThat(problems(reset(null, List.of(), List.of("nfs"))))
        .containsExactly(
            "E storage1 volume-in-use: it has volumes of the pods kafka/kafka-0; claims: kafka/data-kafka-0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"storage1", "STORAGE1.example.net"})
  void aVolumeMayCallTheServerByName(String name) {
    api.put("PersistentVolume", "pv", "spec: {nfs: {server: " + name + "}}");
    assertThat(reset(null, List.of("storage1"), List.of()).exit()).isEqualTo(3);
  }

  @Test
  void aVolumeOnAnotherServerDoesNotCount() {
    api.put("PersistentVolume", "pv", "spec: {nfs: {server: 10.9.0.50}}");
    assertThat(problems(reset(null, List.of("storage1"), List.of()))).isEmpty();
    assertThat(questions).singleElement().asString().startsWith("Reset storage1?");
  }

  @Test
  void podsThatAreResetTooDoNotCount() {
    assertThat(problems(reset(null, List.of(), List.of("nfs", "kubernetes-kafka")))).isEmpty();
    assertThat(problems(reset("streams", List.of(), List.of()))).isEmpty();
  }

  @Test
  void aSilentApiServerDoesNotMeanThatNoPodRuns() {
    cluster.facts("cp1").withoutListeners();

    assertThat(problems(reset(null, List.of("storage1"), List.of())))
        .containsExactly(
            "E storage1 volume-in-use: it has volumes for pods, and Kubernetes' API server does not answer");
  }

  @Test
  void thePodsOfAClusterThatTheInventoryDoesNotDescribeAreSeenByTheirMounts() {
    cluster.set(
        "/hosts", "{storage1: {address: 10.9.0.5, roles: [nfs]}, w1: {address: 10.9.0.11}}");
    cluster.facts("w1").mount("10.9.0.5:" + EXPORT, POD_MOUNT, "nfs4", -1);

    assertThat(problems(reset(null, List.of("storage1"), List.of())))
        .contains("E storage1 volume-in-use: its exports are mounted by a pod on w1");
  }

  @Test
  void theQuestionNamesClaimsWithoutAPodAndOtherClients() {
    api.put("Pod", "kafka-0", "status: {phase: Succeeded}");
    cluster.facts("w2").mount("10.9.0.5:" + EXPORT, "/mnt", "nfs4", -1);

    reset("streams", List.of("storage1"), List.of());

    assertThat(questions)
        .singleElement()
        .asString()
        .contains(
            "These claims lose their data on storage1: kafka/data-kafka-0.",
            "The NFS clients of storage1 lose their exports: w2 at /mnt.");
  }

  @Test
  void stopSaysThatTheServerKeepsServingItsClients() {
    cluster.facts("w2").mount("10.9.0.5:" + EXPORT, POD_MOUNT, "nfs4", -1);
    RunScenario run = scenario(List.of("storage1"), List.of());

    run.run(CommandLine.populateCommand(new StopCommand()));

    assertThat(run.exit()).isZero();
    assertThat(problems(run))
        .containsExactly(
            "W storage1 nfs-clients: an NFS server for 10.9.0.0/24; connected now: a pod on w2");
  }

  @Test
  void aRebootNamesThePods() {
    assertThat(check(Outage.of(Outage.Kind.REBOOT, List.of(cluster.host("storage1")))).losses())
        .containsExactly(
            "These pods cannot use their volumes while storage1 reboots: kafka/kafka-0.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          local: {path: /data/web}       | matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w1]}]
          hostPath: {path: /opt/local/a} | matchFields: [{key: metadata.name, operator: In, values: [w1]}]
          csi: {driver: topolvm.io}      | matchExpressions: [{key: topology.topolvm.io/node, operator: In, values: [lost, w1]}]
          csi: {driver: zfs.openebs.io}  | matchExpressions: [{key: rack, operator: Exists}, {key: openebs.io/nodeid, operator: In, values: [id-7]}]
          local: {path: /dev/sdb}        | matchExpressions: [{key: slots, operator: Gt, values: ['4']}]
          """)
  void aWorkerWithTheVolumeOfAPodIsNotRemovedUnlessItIsGone(String source, String term) {
    nodeVolume(source, term);

    assertThat(FindingText.problems(check(removal("w1")).all()))
        .containsExactly(
            "E w1 volume-in-use: it has volumes of the pods other/web; claims: other/data-kafka-0");
    assertThat(check(Outage.of(Outage.Kind.GONE, List.of(cluster.host("w1")))).losses())
        .containsExactly("These claims lose their volumes on w1: other/data-kafka-0.");
    assertThat(check(removal("w2")).all()).isEmpty();

    api.put("Pod", "web", "status: {phase: Succeeded}");
    assertThat(FindingText.problems(check(removal("w1")).all()))
        .containsExactly("W w1 volume-in-use: it has the volumes of the claims other/data-kafka-0");
  }

  @Test
  void aVolumeOfSeveralNodesIsLostOnlyWithTheLastOne() {
    nodeVolume(
        "csi: {driver: zonal}", "matchExpressions: [{key: rack, operator: In, values: [w]}]");

    assertThat(check(removal("w1")).all()).isEmpty();
    assertThat(FindingText.problems(check(removal("w1", "w2")).all()))
        .hasSize(2)
        .allMatch(line -> line.startsWith("E "));
  }

  @Test
  void aDirectoryWithoutAffinityIsNamedWhereItsPodRuns() {
    volume("web-pv", "other", "data-kafka-0", "hostPath: {path: /srv/web}");

    assertThat(FindingText.problems(check(removal("w1")).all()))
        .containsExactly(
            "W w1 volume-in-use: the claim other/data-kafka-0 uses /srv/web on this node");
    assertThat(check(removal("w2")).all()).isEmpty();
  }

  @Test
  void aReleasedVolumeCountsOnlyIfItKeepsItsData() {
    nodeVolume("hostPath: {path: /srv/web}", ON_W1);
    api.put("PersistentVolume", "web-pv", "status: {phase: Released}");

    assertThat(check(removal("w1")).losses())
        .containsExactly(
            "These claims lose their volumes on w1: other/data-kafka-0 (deleted; its volume is web-pv).");
    api.put("PersistentVolume", "web-pv", "spec: {persistentVolumeReclaimPolicy: Delete}");
    assertThat(check(removal("w1")).all()).isEmpty();
  }

  @Test
  void deletingOurVolumesOnANodeThatStaysConcernsNoOtherVolume() {
    nodeVolume("hostPath: {path: /srv/web}", ON_W1);
    Outage deletion =
        new Outage(
            Outage.Kind.DELETION,
            List.of(cluster.host("w1")),
            List.of(PlanContextBuilder.component("kubernetes-storage")));
    assertThat(check(deletion).all()).isEmpty();

    api.put("PersistentVolume", "web-pv", "metadata: {name: w1-srv-web}");
    assertThat(FindingText.problems(check(deletion).all()))
        .singleElement()
        .asString()
        .startsWith("E w1");
  }

  @Test
  void aNodeThatLeavesWithoutAnApiServerGetsAWarning() {
    cluster.facts("cp1").withoutListeners();

    assertThat(FindingText.problems(check(removal("w1")).all()))
        .containsExactly("W w1 volume-in-use: Kubernetes' API server does not answer");
  }

  private void volume(String name, String namespace, String claim, String source) {
    api.put(
        "PersistentVolume",
        name,
        "spec: {claimRef: {namespace: %s, name: %s}, persistentVolumeReclaimPolicy: Retain, %s}, status: {phase: Bound}"
            .formatted(namespace, claim, source));
  }

  private void nodeVolume(String source, String term) {
    String affinity = ", nodeAffinity: {required: {nodeSelectorTerms: [{" + term + "}]}}";
    volume("web-pv", "other", "data-kafka-0", source + affinity);
  }

  private void pod(String namespace, String name, String claim) {
    api.put(
        "Pod",
        name,
        "metadata: {namespace: %s}, spec: {nodeName: w1, volumes: [{persistentVolumeClaim: {claimName: %s}}]}, status: {phase: Running}"
            .formatted(namespace, claim));
  }

  private Outage removal(String... hosts) {
    return new Outage(
        Outage.Kind.UNINSTALL,
        Stream.of(hosts).map(cluster::host).toList(),
        List.of(PlanContextBuilder.component("kubeadm")));
  }

  private Findings check(Outage outage) {
    Findings findings = new Findings();
    ((StorageProvider) PlanContextBuilder.component("kubernetes-storage"))
        .checkDependants(
            cluster.planContext(),
            outage,
            (host, query) -> answer(query),
            host -> new ConditionBuilder(host.name(), host.address(), Map.of()).build(),
            findings);
    return findings;
  }

  private Answer answer(NodeQuery<?> query) {
    return query instanceof KubernetesQuery.Objects objects
        ? api.send("cp1", objects)
        : new Answer.Failure("unexpected: " + query, true);
  }

  private RunScenario scenario(List<String> limit, List<String> only) {
    RunScenario run = new RunScenario(cluster);
    run.nodes.values().forEach(node -> node.answers = this::answer);
    run.nodes.get("storage1").differs(new Exports(List.of(), false), "content");
    run.limit = limit;
    run.only = only;
    return run;
  }

  private RunScenario reset(String deletedData, List<String> limit, List<String> only) {
    RunScenario run = scenario(limit, only);
    run.run(new ResetOperation(true, deletedData, true, questions::add));
    return run;
  }

  private static List<String> problems(RunScenario run) {
    return FindingText.problems(run.events(Finding.class));
  }
}
