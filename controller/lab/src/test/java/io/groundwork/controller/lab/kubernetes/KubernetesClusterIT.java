package io.groundwork.controller.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.KubernetesTools;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UserPods;
import io.groundwork.controller.lab.Viewer;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadReport;
import io.groundwork.controller.load.LoadSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
 * Turns three bare hosts into a Kubernetes cluster that runs ZooKeeper and Kafka, with one install.
 * ZooKeeper has local volumes, and Kafka has volumes on the lab's stand-in for NFS. Then a worker
 * joins, is reinstalled, and leaves, and another one reboots.
 */
@Tag(Suite.KUBERNETES)
@OnLab(own = true)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubernetesClusterIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);
  private static final String TOPIC = "outside";

  /** The port of the first broker on all nodes; the others have the following ones. */
  private static final int NODE_PORT = 30092;

  private static final String WORKER = "node4";

  private final Lab lab;
  private Path kubeconfig = Path.of("");
  private KubernetesTools tools = new KubernetesTools(kubeconfig, kubeconfig);

  KubernetesClusterIT(Lab lab) {
    this.lab = lab;
  }

  @BeforeAll
  void createCluster(@TempDir Path directory) {
    KubernetesPrograms programs = KubernetesPrograms.ofRelease();
    lab.up("3", "--kubernetes", "--repository", "--kubernetes-version", KubernetesPrograms.RELEASE);
    // The stand-in mounts directories below /srv/nfs, so the exports must be there.
    lab.asRoot(
        "node1", "mkdir /nfs_share /srv/nfs/nfs_share; mount --bind /srv/nfs/nfs_share /nfs_share");
    CommandOutput installed = install(inventory());
    assertThat(installed.hosts("whole")).containsExactlyElementsOf(Lab.NODES);
    assertThat(installed.events("gate"))
        .isNotEmpty()
        .allMatch(gate -> gate.path("verdict").asString("").equals("pass"));
    kubeconfig = directory.resolve("kubeconfig");
    run("kubeconfig", inventory(), "-o", kubeconfig.toString()).expectExit(0);
    tools = new KubernetesTools(programs.directory().resolve("kubectl"), kubeconfig);
  }

  /** Returns the lab's inventory with the exports and ports of kafka-on-kubernetes-nfs.yaml. */
  private HostsYaml inventory() {
    HostsYaml inventory = lab.inventory();
    String network = inventory.get("/hosts/node1/address").replaceFirst("\\d+$", "0/24");
    String access =
        "owner: '1000', clients: {" + network + ": [rw, sync, no_subtree_check, no_root_squash]}";
    List<String> exports =
        Stream.of(1, 2, 3)
            .map(n -> "{path: /nfs_share/k8s/kafka/pv" + n + ", " + access + "}")
            .toList();
    inventory.hosts().forEach(host -> inventory.set("/hosts/" + host + "/accept", "[nfs-mount]"));
    return inventory
        .set("/components/nfs/exports", exports.toString())
        .set(
            "/components/kubernetes-storage/nfs",
            "[{storage_class: kafka-nfs-storage, size: 10Gi}]")
        .set("/components/kubernetes-zookeeper/client_port", "32181")
        .set("/components/kubernetes-kafka/storage_class", "kafka-nfs-storage")
        .set("/components/kubernetes-kafka/port", "39092")
        .set(
            "/hosts/node1/roles",
            "[nfs, kubeadm, kubernetes-storage, kubernetes-zookeeper, kubernetes-kafka]")
        .set("/hosts/node1/accept", "[nfs-mount, nfs-server]");
  }

  private static CommandOutput run(String command, HostsYaml inventory, String... more) {
    List<String> arguments = new ArrayList<>(List.of(command, "-i", inventory.write().toString()));
    arguments.addAll(List.of(more));
    return Groundwork.start(Map.of(), arguments.toArray(String[]::new)).await(TIMEOUT);
  }

  private static CommandOutput install(HostsYaml inventory) {
    return run("install", inventory, "--output", "json").expectExit(0);
  }

  /** Returns the lab's inventory with a fourth host that runs no Kafka and no ZooKeeper. */
  private HostsYaml withWorker() {
    return inventory().set("/hosts/" + WORKER + "/roles", "[kubeadm]");
  }

  private List<String> brokers() {
    HostsYaml inventory = inventory();
    return Stream.of(0, 1, 2)
        .map(broker ->
            inventory.get("/hosts/" + Lab.NODES.get(broker) + "/address")
                + ":"
                + (NODE_PORT + broker))
        .toList();
  }

  @Test
  @Order(1)
  void theSecondInstallChangesNothing() {
    assertThat(install(inventory()).changedResources()).isEmpty();
  }

  @Test
  @Order(1)
  void aViewerGetsTheVerdictsOfAnOperator(@TempDir Path folder) {
    Viewer viewer = Viewer.create(folder, "monitor");
    HostsYaml inventory = viewer.addTo(inventory());
    install(inventory);
    assertThat(install(inventory).changedResources()).isEmpty();

    viewer.expectOperatorsStatus(inventory.write(), 0);

    install(inventory());
  }

  @Test
  @Order(2)
  void onlyTheOwnerCanReadTheCredentials() throws IOException {
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(kubeconfig)))
        .isEqualTo("rw-------");
    assertThat(nodes()).containsExactlyElementsOf(Lab.NODES);
  }

  @Test
  @Order(2)
  void eachBrokerHasItsDataOnAnExport() {
    assertThat(
            lab.asRoot("node1", "grep -h ^broker.id /nfs_share/k8s/kafka/pv?/kafka/meta.properties")
                .lines())
        .containsExactlyInAnyOrder("broker.id=0", "broker.id=1", "broker.id=2");
  }

  private List<String> nodes() {
    return tools.list("nodes", "{.metadata.name}");
  }

  @Test
  @Order(3)
  void replacedPodsLoseNoMessageFromOutside() throws InterruptedException {
    LoadReport report;
    try (KafkaLoad load = KafkaLoad.start(brokers(), LoadSettings.of(TOPIC))) {
      tools.replacePod("kafka", "zookeeper", 1);
      tools.replacePod("kafka", "kafka", 1);
      report = lab.end(load, "replaced pods");
    }
    assertThat(readInside(report.acknowledged()))
        .contains("Processed a total of " + report.acknowledged() + " messages");
  }

  /** Reads messages in a pod, and returns what Kafka's consumer reports. */
  private String readInside(int messages) {
    String consumer =
        "exec /opt/kafka/bin/kafka-console-consumer.sh --bootstrap-server kafka:39092 --topic "
            + TOPIC
            + " --from-beginning --timeout-ms 60000 --max-messages "
            + messages
            + " >/dev/null";
    return tools.run("exec", "kafka-0", "--namespace=kafka", "--", "sh", "-c", consumer).err();
  }

  @Test
  @Order(4)
  void aWorkerJoinsReturnsAndLeavesWithoutARestartOnOtherNodes(@TempDir Path directory)
      throws IOException {
    List<String> before = processes();
    lab.addHosts("4");
    install(withWorker());
    assertThat(nodes()).contains(WORKER).hasSize(4);
    assertThat(install(withWorker()).changedResources()).isEmpty();

    lab.script("reimage", WORKER).expectExit(0);
    run("rebuild", withWorker(), "--host", WORKER, "--host-key", lab.sshFingerprint(WORKER))
        .expectExit(0);

    String version = inventory().get("/components/kubernetes-zookeeper/version");
    Path guest =
        Files.writeString(
            directory.resolve("guest.yaml"), UserPods.GUEST.replace("@version@", version));
    tools.run("apply", "--filename=" + guest);
    tools.run("rollout", "status", "deployment/guest", "--timeout=2m");
    assertThat(tools.list("pods", "{.metadata.name} {.spec.nodeName}"))
        .anyMatch(pod -> pod.matches("guest-.* node4"));
    lab.asRoot(
        "node1",
        """
        /usr/local/bin/kubectl --kubeconfig=/etc/kubernetes/admin.conf create -f - <<END
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: foreign}
        spec:
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          claimRef: {namespace: default, name: files, uid: deleted}
          hostPath: {path: /opt/foreign}
          nodeAffinity: {required: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [node4]}]}]}}
        END
        """);
    tools.run("wait", "pv/foreign", "--for=jsonpath={.status.phase}=Released", "--timeout=2m");
    assertThat(run("remove", withWorker(), "--host", WORKER, "--yes").expectExit(0).out())
        .contains("default/files");
    tools.run("delete", "pv/foreign");
    tools.run("rollout", "status", "deployment/guest", "--timeout=2m");
    assertThat(nodes()).containsExactlyElementsOf(Lab.NODES);
    assertThat(lab.asRoot(WORKER, "ls /etc/kubernetes")).doesNotContain("kubelet.conf");

    assertThat(processes()).containsAll(before);
  }

  @Test
  @Order(5)
  void aNodeRebootsOnlyWhenItIsDrainedAndAKilledRunContinues(@TempDir Path directory)
      throws IOException, InterruptedException {
    String version = inventory().get("/components/kubernetes-zookeeper/version");
    Path obstacles =
        Files.writeString(
            directory.resolve("pods.yaml"), UserPods.OBSTACLES.replace("@version@", version));
    tools.run("apply", "--filename=" + obstacles);
    tools.run("rollout", "status", "deployment/protected", "--timeout=2m");
    String bootId = "cat /proc/sys/kernel/random/boot_id";
    String before = lab.asRoot("node2", bootId);

    assertThat(rebootNode2().await(TIMEOUT).expectExit(3).out())
        .contains("default/bare", "it could not be drained");
    assertThat(drainMarks()).isEmpty();
    tools.run("delete", "pod", "bare");

    try (KafkaLoad load = KafkaLoad.start(brokers(), LoadSettings.of("rebooting"))) {
      RunningCommand killed = rebootNode2();
      while (podsOnNode2().stream().anyMatch(pod -> pod.startsWith("kafka-"))) {
        if (killed.endsWithin(Duration.ofSeconds(3))) {
          throw new AssertionError("the run has ended\n" + killed.await(TIMEOUT));
        }
      }
      killed.kill();
      killed.await(TIMEOUT);
      assertThat(podsOnNode2()).anyMatch(pod -> pod.startsWith("protected-"));
      assertThat(drainMarks()).startsWith("true").contains("kafka/StatefulSet/kafka");
      assertThat(lab.asRoot("node2", bootId)).isEqualTo(before);
      tools.run("delete", "poddisruptionbudget", "protected");

      rebootNode2().await(TIMEOUT).expectExit(0);
      lab.end(load, "a drained node");
    }
    assertThat(lab.asRoot("node2", bootId)).isNotEqualTo(before);
    assertThat(drainMarks()).isEmpty();
    assertThat(podsOnNode2())
        .anyMatch(pod -> pod.matches("kafka-.* True"))
        .anyMatch(pod -> pod.matches("protected-.* True"));
  }

  private RunningCommand rebootNode2() {
    String file = inventory().remove("/hosts/" + WORKER).write().toString();
    return Groundwork.start("reboot", "-i", file, "--limit", "node2", "--yes", "--output", "json");
  }

  /** Returns whether a node is cordoned, and the record of its drain; empty for neither. */
  private String drainMarks() {
    return String.join(
        "", tools.list("nodes", "{.spec.unschedulable}{.metadata.annotations.groundwork-drain}"));
  }

  /** Returns each pod on node2 with its readiness. */
  private List<String> podsOnNode2() {
    String ready = "{.status.conditions[?(@.type==\"Ready\")].status}";
    return tools.list("pods", "{.metadata.name} {.spec.nodeName} " + ready).stream()
        .filter(pod -> pod.contains(" node2 "))
        .toList();
  }

  /** Returns the services on the first three hosts and the containers, with their starts. */
  private List<String> processes() {
    List<String> all = new ArrayList<>();
    for (String node : Lab.NODES) {
      String times = "systemctl show -p Id -p ExecMainStartTimestamp containerd kubelet";
      all.add(node + " " + lab.asRoot(node, times));
    }
    tools
        .list(
            "pods", "{.metadata.name} {.metadata.uid} {.status.containerStatuses[*].restartCount}")
        .stream()
        // The pods of a gate are being deleted.
        .filter(pod -> !pod.startsWith("groundwork-"))
        .forEach(all::add);
    return all;
  }
}
