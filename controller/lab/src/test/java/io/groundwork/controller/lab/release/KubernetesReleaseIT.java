package io.groundwork.controller.lab.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ReleasedVersion;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnitHistory;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Installs Kubernetes and Kafka on it with a released version, and continues with today's code. */
@Tag(Suite.RELEASE)
@OnLab(own = true)
class KubernetesReleaseIT {
  private static final String CONTAINERS =
      """
      /usr/local/bin/kubectl --kubeconfig=/etc/kubernetes/admin.conf get pods -A -o \
      'jsonpath={range .items[*]}{.metadata.name} {.status.containerStatuses[*].containerID}{"\\n"}{end}'
      """;

  private final Lab lab;

  KubernetesReleaseIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void neitherAPodNorANodesServiceOfTheLastReleaseRestarts() {
    continueWithoutRestarts(ReleasedVersion.V1_6_0);
  }

  @Test
  void neitherAPodNorANodesServiceWithTheFormerNetworkUnitRestarts() {
    continueWithoutRestarts(ReleasedVersion.V1_4_0);
  }

  private void continueWithoutRestarts(ReleasedVersion release) {
    lab.up("3", "--kubernetes", "--repository", "--kubernetes-version", KubernetesPrograms.RELEASE);
    HostsYaml inventory = lab.kafka4Inventory();
    release.run("install", "-i", inventory.write().toString()).expectExit(0);
    // The pods of the network's test are on their way out.
    List<String> pods = containers().stream().filter(pod -> !pod.startsWith("groundwork")).toList();
    List<String> services = services();

    assertThat(Groundwork.install(inventory).expectExit(0).changedResources())
        .allMatch(resource -> resource.matches(".*groundwork-(hosts|kernel|pod-network).*"));

    assertThat(Groundwork.install(inventory).expectExit(0).changedResources()).isEmpty();
    ConnectWorkers.run(inventory, "verify").expectExit(0);
    ConnectWorkers.run(inventory, "status").expectExit(0);
    assertThat(pods).anyMatch(pod -> pod.startsWith("kafka-")).isSubsetOf(containers());
    assertThat(services()).isEqualTo(services);
  }

  private List<String> containers() {
    return lab.asRoot("node1", CONTAINERS).lines().toList();
  }

  private List<String> services() {
    return UnitHistory.processes(lab, "kubelet containerd", Lab.NODES);
  }
}
