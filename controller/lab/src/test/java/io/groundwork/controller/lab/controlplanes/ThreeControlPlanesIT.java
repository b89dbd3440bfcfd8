package io.groundwork.controller.lab.controlplanes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.KubernetesTools;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabRegistry;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.RunningCommand;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Follows the example with three control planes from bare hosts to the removal of two of them. */
@Tag(Suite.CONTROL_PLANES)
@OnLab(own = true)
class ThreeControlPlanesIT {
  private static final Path EXAMPLE =
      Lab.sources().resolve("inventory/examples/three-control-planes");
  private static final String KUBEADM = "/components/kubeadm";
  private static final String CLUSTER = KUBEADM + "/cluster";
  private static final String SET_ASIDE = "/var/lib/groundwork/etcd-snapshots/before-removal";

  private final Lab lab;
  @TempDir Path folder;
  private HostsYaml inventory;
  private KubernetesTools kubectl;
  private String address;

  ThreeControlPlanesIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void theExampleServesThroughAPowerFailureChangesAndRemovals() throws Exception {
    lab.up("3", "--kubernetes", "--repository", "--kubernetes-version", KubernetesPrograms.RELEASE);
    try (LabRegistry registry = LabRegistry.start(lab, LabRegistry.Access.PASSWORD)) {
      adaptExample(registry);
      run(0, "install");
      Path config = folder.resolve("kubeconfig");
      run(0, "kubeconfig", "-o", config.toString());
      kubectl =
          new KubernetesTools(
              KubernetesPrograms.ofRelease().directory().resolve("kubectl"), config);

      Assertions.assertAll(
          this::secondRunChangesNothing,
          this::holderLosesPowerAndIsRebuilt,
          this::maxPodsChanges,
          this::misspeltArgumentIsTakenBack,
          this::firstControlPlaneLeaves,
          this::oneOfTwoLeavesWithItsData,
          this::taintReturnsWithAWarning,
          this::stoppedKeepalivedIsStarted);
    }
  }

  /** The lab has its own addresses, programs and registry, and no firewalld. */
  private void adaptExample(LabRegistry registry) throws IOException {
    assertThat(Files.readAllLines(EXAMPLE.resolve("hosts.yaml"))).hasSizeLessThanOrEqualTo(50);
    inventory =
        HostsYaml.read(EXAMPLE.resolve("hosts.yaml"))
            .remove("/secrets")
            .remove(KUBEADM + "/repository")
            .remove(KUBEADM + "/registries");
    JsonNode ofLab = new YAMLMapper().readTree(lab.inventory().write().toFile());
    Stream.concat(
            Stream.of("/ssh", KUBEADM + "/version", KUBEADM + "/archives", CLUSTER + "/images"),
            Lab.NODES.stream().map(node -> "/hosts/" + node + "/address"))
        .forEach(path -> inventory.set(path, ofLab.at(path).toString()));
    inventory.set(
        "/components/baseline/repositories",
        ofLab.at("/hosts/node1/baseline/repositories").toString());
    Lab.NODES.forEach(node -> inventory.set("/hosts/" + node + "/accept", "[firewall]"));
    address = inventory.get("/hosts/node1/address").replaceFirst("\\d+$", "100");
    registry.addTo(inventory.set(CLUSTER + "/endpoint", address + ":6443"));
    for (String name : List.of("audit.yaml", "shop.yaml")) {
      Files.writeString(
          folder.resolve(name),
          Files.readString(EXAMPLE.resolve(name))
              .replace("registry.example.com/shop:1", registry.image()));
    }
  }

  private CommandOutput run(int exit, String... arguments) throws IOException {
    Path file = Files.write(folder.resolve("hosts.yaml"), Files.readAllBytes(inventory.write()));
    String[] all =
        Stream.concat(Stream.of(arguments), Stream.of("-i", file.toString(), "--output", "json"))
            .toArray(String[]::new);
    return Groundwork.start(all).await(Duration.ofMinutes(12)).expectExit(exit);
  }

  private String holder() {
    List<String> holders =
        inventory.hosts().stream()
            .filter(node -> !lab.asRoot(node, "ip -o address show to " + address).isBlank())
            .toList();
    assertThat(holders).hasSize(1);
    return holders.get(0);
  }

  private void secondRunChangesNothing() throws IOException {
    assertThat(run(0, "install").changedResources()).isEmpty();
    assertThat(kubectl.list("deployments", "{.metadata.name} {.status.readyReplicas}"))
        .contains("shop 3");
    kubectl.run("create", "secret", "generic", "audited");
    assertThat(lab.asRoot(holder(), "grep audited /var/log/kubernetes/audit.log"))
        .contains("create");
  }

  private void holderLosesPowerAndIsRebuilt() throws IOException {
    String lost = holder();
    lab.kill(lost);
    String ask =
        "until $0 --kubeconfig=$1 --request-timeout=2s get secret audited; do sleep 0.5; done";
    CommandOutput answer =
        RunningCommand.start(
                Map.of(),
                List.of(
                    "timeout",
                    "30",
                    "sh",
                    "-c",
                    ask,
                    kubectl.kubectl().toString(),
                    kubectl.config().toString()))
            .await(Duration.ofMinutes(1));
    System.out.println("kubectl answered " + answer.millis() + " ms after the power failure");

    lab.script("reimage", lost).expectExit(0);
    run(0, "rebuild", "--host", lost, "--host-key", lab.sshFingerprint(lost));

    answer.expectExit(0);
    assertThat(kubectl.list("nodes", "{.status.capacity.pods}{.spec.taints}"))
        .containsExactly("150", "150", "150");
    run(0, "plan");
  }

  private void maxPodsChanges() throws IOException {
    inventory.set(KUBEADM + "/kubelet/maxPods", "200");
    run(0, "install");
    assertThat(kubectl.list("nodes", "{.status.capacity.pods}"))
        .containsExactly("200", "200", "200");
  }

  private void misspeltArgumentIsTakenBack() throws IOException {
    String argument = CLUSTER + "/api_server/arguments/profilling";
    inventory.set(argument, "false");
    try {
      assertThat(run(3, "install").out()).contains("unknown flag: --profilling");
    } finally {
      inventory.remove(argument);
    }
    assertThat(run(0, "install").changedResources()).isEmpty();
  }

  private void firstControlPlaneLeaves() throws IOException {
    run(0, "remove", "--host", "node1", "--yes");
    inventory.remove("/hosts/node1");

    assertThat(kubectl.list("nodes", "{.metadata.name}")).containsExactly("node2", "node3");
    assertThat(lab.asRoot("node1", "cat /proc/[0-9]*/comm; ls " + SET_ASIDE))
        .contains("wal")
        .doesNotContain("keepalived", "kube-apiserver");
    run(0, "plan");
  }

  private void oneOfTwoLeavesWithItsData() throws IOException {
    String leaving = holder();
    run(0, "remove", "--host", leaving, "--yes", "--delete-data", leaving);
    inventory.remove("/hosts/" + leaving);

    lab.asRoot(leaving, "test ! -e " + SET_ASIDE);
    assertThat(kubectl.list("deployments", "{.metadata.name} {.status.readyReplicas}"))
        .contains("shop 3");
  }

  private void taintReturnsWithAWarning() throws IOException {
    Path policy =
        Files.writeString(
            folder.resolve("policy.yaml"),
            "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: deny}\nspec: {podSelector: {}}\n");
    kubectl.run("apply", "--filename=" + policy);
    assertThat(run(3, "status").out()).contains("default/deny", "accept: [network-policy]");
    inventory.remove(KUBEADM + "/workloads");
    inventory.set("/hosts/" + holder() + "/accept", "[firewall, network-policy]");

    assertThat(run(0, "install").out()).contains("workloads: true");
    assertThat(run(0, "status").out()).contains("default/deny", address + " is on " + holder());
  }

  private void stoppedKeepalivedIsStarted() throws IOException {
    String last = holder();
    lab.asRoot(last, "systemctl stop keepalived");
    run(0, "install");
    assertThat(holder()).isEqualTo(last);
  }
}
