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
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.ConditionBuilder;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Takes an NFS server or a node away from the pods and clients that use its directories. */
class StorageDependantsTest {
  private static final String EXPORT = "/nfs_share/k8s/kafka/pv1";
  private static final String POD_MOUNT = "/var/lib/kubelet/pods/1/volumes/kubernetes.io~nfs/pv";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml");
  private final List<String> questions = new ArrayList<>();
  private String volumes = "kafka\tdata-kafka-0\tBound\t10.9.0.5\t" + EXPORT + "\t\t\n";
  private String pods =
      "kafka\tkafka-0\tRunning\tdata-kafka-0\nother\tweb\tRunning\tdata-kafka-0\n";

  StorageDependantsTest() {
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
        .containsExactly("E storage1 volume-in-use: it has volumes of the pods kafka/kafka-0");
    assertThat(run.journal.of(" apply ")).isEmpty();
    assertThat(questions).isEmpty();
  }

  @Test
  void norWithOnly() {
    assertThat(problems(reset(null, List.of(), List.of("nfs"))))
        .containsExactly("E storage1 volume-in-use: it has volumes of the pods kafka/kafka-0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"storage1", "STORAGE1.example.net"})
  void aVolumeMayCallTheServerByName(String name) {
    volumes = volumes.replace("10.9.0.5", name);
    assertThat(reset(null, List.of("storage1"), List.of()).exit()).isEqualTo(3);
  }

  @Test
  void aVolumeOnAnotherServerDoesNotCount() {
    volumes = volumes.replace("10.9.0.5", "10.9.0.50");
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
    pods = pods.replaceFirst("Running", "Succeeded");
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

  @Test
  void aWorkerWithTheLocalVolumeOfAPodIsNotRemovedUnlessItIsGone() {
    volumes = "other\tdata-kafka-0\tBound\t\t\tw1\t/data/web\n";
    Outage removal =
        new Outage(
            Outage.Kind.UNINSTALL,
            List.of(cluster.host("w1")),
            List.of(PlanContextBuilder.component("kubeadm")));

    assertThat(FindingText.problems(check(removal).all()))
        .containsExactly("E w1 volume-in-use: it has volumes of the pods other/web");
    assertThat(check(Outage.of(Outage.Kind.GONE, removal.hosts())).losses())
        .containsExactly("These claims lose their volumes on w1: other/data-kafka-0.");
    assertThat(check(Outage.of(Outage.Kind.GONE, List.of(cluster.host("w2")))).all()).isEmpty();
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
        ? new Answer.Text(objects.kind().equals("pods") ? pods : volumes)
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
