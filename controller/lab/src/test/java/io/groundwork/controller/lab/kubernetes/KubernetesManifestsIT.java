package io.groundwork.controller.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.KubernetesPrograms;
import io.groundwork.controller.lab.Lab;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Applies the manifests of the example inventories to a real API server of Kubernetes. */
@Tag(Suite.KUBERNETES)
@OnLab(own = true)
class KubernetesManifestsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final List<String> WORKLOADS =
      List.of(
          "kubernetes-storage",
          "kubernetes-zookeeper",
          "kubernetes-kafka",
          "kafka-console",
          "pulsar");

  private static List<Path> examples() throws IOException {
    try (Stream<Path> files = Files.list(Lab.sources().resolve("inventory/examples"))) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> !workloads(file).isEmpty())
          .sorted()
          .toList();
    }
  }

  /** Returns the workloads that hosts of an inventory have as roles. */
  private static List<String> workloads(Path inventory) {
    HostsYaml yaml = HostsYaml.read(inventory);
    return yaml.hosts().stream()
        .flatMap(host -> yaml.list("/hosts/" + host + "/roles").stream())
        .filter(WORKLOADS::contains)
        .distinct()
        .toList();
  }

  @Test
  void everyWorkloadHasAnExample() throws IOException {
    assertThat(examples().stream().flatMap(example -> workloads(example).stream()).distinct())
        .containsExactlyInAnyOrderElementsOf(WORKLOADS);
  }

  @ParameterizedTest
  @MethodSource("examples")
  void theApiServerAcceptsAllManifests(Path example, @TempDir Path directory) throws IOException {
    String version = KubernetesPrograms.ofRelease().version();
    HostsYaml inventory = HostsYaml.read(example).set("/components/kubeadm/version", version);
    Groundwork.run("manifests", "-i", inventory.write().toString(), "-o", directory.toString())
        .expectExit(0);
    String script = KubernetesPrograms.script("check-manifests");
    RunningCommand.start(
            Map.of(), List.of(script, directory.toString(), KubernetesPrograms.RELEASE))
        .await(TIMEOUT)
        .expectExit(0);
  }
}
