package io.groundwork.controller.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;

/** Builds clusters that together have every component, with default ports and directories. */
public final class AllComponents {
  private static final String DIGEST = "sha256: " + "d".repeat(64);

  static final String VIEWER_KEY =
      "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl";

  private AllComponents() {}

  public static List<Component> components() {
    return ServiceLoader.load(Component.class).stream().map(ServiceLoader.Provider::get).toList();
  }

  /**
   * Returns the clusters, and fails if a component is in none of them.
   *
   * @param authority an empty folder for the certificate authority
   */
  public static List<PlanContextBuilder> clusters(Path authority) {
    List<PlanContextBuilder> clusters =
        List.of(
            encrypted(withMachineSettings(PlanContextBuilder.kafka4()), authority),
            withViewer(encrypted(PlanContextBuilder.threeNodes(), authority), authority),
            PlanContextBuilder.threeNodes().set("/components/zookeeper/dynamic_reconfig", "true"),
            PlanContextBuilder.example("kafka-on-kubernetes.yaml")
                .set("/components/kafka-console/node_port", "30080"),
            PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml")
                .set("/components/nfs/versions", "[3, 4]"),
            PlanContextBuilder.example("pulsar.yaml"),
            kubernetesFromArchives());
    assertThat(components().stream().map(component -> component.schema().name()))
        .as("components to add to a cluster in AllComponents")
        // The agent's paths are not planned, and those of a playbook are the user's own.
        .filteredOn(name -> !List.of("agent", "playbook").contains(name))
        .filteredOn(name -> clusters.stream().allMatch(c -> c.inventory().with(name).isEmpty()))
        .isEmpty();
    return clusters;
  }

  private static PlanContextBuilder withViewer(PlanContextBuilder cluster, Path folder) {
    try {
      return cluster.set(
          "/components/viewers/keys/monitor",
          Files.writeString(folder.resolve("monitor.pub"), VIEWER_KEY).toString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static PlanContextBuilder withMachineSettings(PlanContextBuilder cluster) {
    return cluster
        .set(
            "/components/baseline",
            "{time: chrony, time_servers: [ntp, node1], limits: {nofile: 9000}}")
        .set("/components/node-exporter", "{version: 1.12.0, archive: /n.tgz, " + DIGEST + "}")
        .set("/hosts/node1/roles", "[kafka, kafka-controller, node-exporter, kafka-connect]");
  }

  private static PlanContextBuilder encrypted(PlanContextBuilder cluster, Path authority) {
    cluster
        .set("/components/metrics", "{jmx_agent: {file: /dist/agent.jar, " + DIGEST + "}}")
        .set("/components/security", "{encryption: both, authority: " + authority + "}");
    // The checks create the authority.
    cluster.preflight("security");
    return cluster;
  }

  private static PlanContextBuilder kubernetesFromArchives() {
    List<String> archives =
        List.of("kubeadm", "kubelet", "kubectl", "crictl", "cni-plugins", "containerd", "runc")
            .stream()
            .map(name -> "{name: %s, archive: /%1$s.tgz, version: 1.0, %s}".formatted(name, DIGEST))
            .toList();
    return PlanContextBuilder.kubernetesNodes("1.34.3")
        .set("/components/kubeadm/archives", archives.toString());
  }
}
