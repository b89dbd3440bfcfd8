package io.groundwork.controller.lab.kubernetesupgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.FaultScenario;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.KubernetesTools;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a Kubernetes cluster that runs ZooKeeper and Kafka by one minor version, while clients
 * outside of it write and read. Then its certificates come near their end.
 */
@Tag(Suite.KUBERNETES_UPGRADE)
@OnLab(own = true)
@UnderLoad
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesUpgradeIT {
  private static final String FROM = "1.33.4";
  private static final String TO = "1.34.3";
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final String SNAPSHOT = "/var/lib/groundwork/etcd-snapshots/before-" + TO + ".db";

  /** The port of the first broker on all nodes; the others have the following ones. */
  private static final int NODE_PORT = 30092;

  private final Lab lab;
  private Path upgraded = Path.of("");
  private KubernetesTools tools = new KubernetesTools(upgraded, upgraded);

  KubernetesUpgradeIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeAll
  void createCluster(@TempDir Path directory) throws IOException, NoSuchAlgorithmException {
    lab.up("3", "--kubernetes", "--repository", "--kubernetes-version", FROM);
    KubernetesPrograms programs = KubernetesPrograms.of(TO);
    List<String> command = List.of(KubernetesPrograms.script("control-plane-images"), TO);
    String images = RunningCommand.start(Map.of(), command).await(TIMEOUT).expectExit(0).text();
    String digest = Files.readString(Path.of(images + ".sha256")).strip();
    List<String> archives =
        List.of(
            programs.archive("kubeadm"), programs.archive("kubelet"), programs.archive("kubectl"));
    upgraded =
        lab.inventory()
            .set("/components/kubeadm/version", TO)
            .set("/components/kubeadm/archives", archives.toString())
            .set(
                "/components/kubeadm/cluster/images",
                "[{file: " + images + ", sha256: " + digest + "}]")
            .write();

    Path inventory = lab.inventory().write();
    run("install", inventory).expectExit(0);
    Path kubeconfig = directory.resolve("kubeconfig");
    run("kubeconfig", inventory, "-o", kubeconfig.toString()).expectExit(0);
    tools = new KubernetesTools(programs.directory().resolve("kubectl"), kubeconfig);
  }

  private static RunningCommand start(String command, Path inventory, String... more) {
    List<String> arguments =
        new ArrayList<>(List.of(command, "-i", inventory.toString(), "--output", "json"));
    arguments.addAll(List.of(more));
    return Groundwork.start(arguments.toArray(String[]::new));
  }

  private static CommandOutput run(String command, Path inventory, String... more) {
    return start(command, inventory, more).await(TIMEOUT);
  }

  @Test
  @Order(1)
  void anUpgradeThatIsKilledContinuesAndLosesNoMessage() throws InterruptedException {
    String config = "/var/lib/kubelet/config.yaml";
    lab.asRoot("node3", "echo 'maxPods: 50' >>" + config);
    assertThat(run("install", upgraded).expectExit(3).out()).contains(config + ": maxPods");
    lab.asRoot("node3", "sed -i /^maxPods/d " + config);
    tools.run(
        "create",
        "pdb",
        "second",
        "-n",
        "kafka",
        "--selector=app.kubernetes.io/name=kafka",
        "--max-unavailable=1");
    assertThat(run("plan", upgraded).expectExit(2).out()).contains("kafka/kafka, kafka/second");
    tools.run("delete", "pdb", "second", "-n", "kafka");
    assertThat(run("plan", upgraded).expectExit(2).out())
        .contains("upgrade from " + FROM + " to " + TO)
        .doesNotContain("manual-edits");

    LoadSettings settings = new LoadSettings("upgrade", 6, 50, 100, TIMEOUT);
    try (KafkaLoad load = KafkaLoad.start(brokers(), settings)) {
      RunningCommand first = start("install", upgraded);
      first.awaitOutput(RunningCommand.change("links /usr/local/bin to /opt/kubeadm/"));
      lab.asRoot(
          "node1", FaultScenario.waitUntil("test -f /var/lib/groundwork/kubernetes-upgrade"));
      kill(first);
      String snapshot = lab.asRoot("node1", "sha256sum " + SNAPSHOT);

      RunningCommand second = start("install", upgraded);
      second.awaitOutput(Pattern.compile("\"gate\":\"node2 drained\",\"verdict\":\"pass\""));
      kill(second);
      assertThat(nodes())
          .contains("node1 v" + TO, "node3 v" + FROM)
          .anyMatch(node -> node.matches("node2 .* true.+"));

      run("install", upgraded).expectExit(0);
      lab.end(load, "an upgrade of Kubernetes");
      assertThat(lab.asRoot("node1", "sha256sum " + SNAPSHOT)).isEqualTo(snapshot);
    }

    assertThat(nodes()).containsExactly("node1 v" + TO, "node2 v" + TO, "node3 v" + TO);
    assertThat(tools.list("pods", "{.spec.containers[0].image}"))
        .filteredOn(image -> image.contains("/kube-"))
        .hasSize(6)
        .allMatch(image -> image.endsWith(":v" + TO));
    assertThat(lab.asRoot("node1", "stat -c '%a %U' " + SNAPSHOT)).isEqualTo("600 root");
    assertThat(lab.asRoot("node1", "grep -c /registry/statefulsets/kafka/kafka " + SNAPSHOT))
        .isNotEqualTo("0");
    assertThat(lab.asRoot("node2", "ls /opt/kubelet")).contains(TO).doesNotContain(FROM);
  }

  /** Kills a run, and waits for its agents, which get two minutes to finish their last change. */
  private void kill(RunningCommand run) {
    run.kill();
    run.await(TIMEOUT);
    String ended = "while pgrep -f " + FaultScenario.AGENT + " >/dev/null; do sleep 1; done";
    Lab.NODES.forEach(node -> lab.asRoot(node, ended));
  }

  private List<String> brokers() {
    HostsYaml inventory = lab.inventory();
    return Stream.of(0, 1, 2)
        .map(id ->
            inventory.get("/hosts/" + Lab.NODES.get(id) + "/address") + ":" + (NODE_PORT + id))
        .toList();
  }

  /** Returns each node with its version, and with what a drain has left on it. */
  private List<String> nodes() {
    String drain = "{.spec.unschedulable}{.metadata.annotations.groundwork-drain}";
    return tools
        .list("nodes", "{.metadata.name} {.status.nodeInfo.kubeletVersion} " + drain)
        .stream()
        .map(String::strip)
        .toList();
  }

  @Test
  @Order(2)
  void theSecondRunChangesNothingAndTheWayBackIsRefused() {
    assertThat(run("install", upgraded).expectExit(0).changedResources()).isEmpty();

    CommandOutput refused = run("install", lab.inventory().write()).expectExit(3);
    assertThat(refused.out()).contains("Kubernetes cannot be downgraded");
    assertThat(refused.changedResources()).isEmpty();
  }

  @Test
  @Order(3)
  void certificatesNearTheirEndAreWarnedOfAndRenewed() {
    lab.asRoot(
        "node1",
        """
        cat >/run/short.yaml <<END
        apiVersion: kubeadm.k8s.io/v1beta4
        kind: ClusterConfiguration
        kubernetesVersion: v%s
        certificateValidityPeriod: 240h
        END
        /usr/local/bin/kubeadm certs renew all --config=/run/short.yaml
        """
            .formatted(TO));
    List<String> before = containers();
    assertThat(run("status", upgraded).out()).contains("cluster-certificate", "expires at");

    CommandOutput renewed = run("install", upgraded).expectExit(0);

    assertThat(renewed.changedResources())
        .containsExactly("node1 certificates of the control plane");
    List<String> replaced = new ArrayList<>(before);
    replaced.removeAll(containers());
    assertThat(replaced)
        .extracting(container -> container.split(" ", 2)[0])
        .containsExactlyInAnyOrder(
            "etcd-node1",
            "kube-apiserver-node1",
            "kube-controller-manager-node1",
            "kube-scheduler-node1");
    assertThat(run("plan", upgraded).expectExit(0).out()).doesNotContain("cluster-certificate");
  }

  /**
   * Returns the pods of the control plane, Kafka and ZooKeeper, with the ids of their containers.
   */
  private List<String> containers() {
    return tools
        .list("pods", "{.metadata.name} {.status.containerStatuses[*].containerID}")
        .stream()
        .filter(pod -> pod.matches("(\\S+-node1|kafka-\\d|zookeeper-\\d) .*"))
        .toList();
  }
}
