package io.groundwork.controller.command.init;

import io.groundwork.controller.component.kubeadm.machine.ContainerdRelease;
import io.groundwork.controller.component.kubeadm.machine.OfficialRepositories;
import io.groundwork.controller.component.kubeadm.node.KubernetesMinorVersion;
import io.groundwork.inventory.tree.YamlText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The settings of a new Kubernetes cluster, for machines with apt, dnf or yum.
 *
 * @param hasCgroup1 whether a node is known to have control groups of version 1
 * @param arch the processor of the control plane, as uname prints it
 */
record StarterKubernetes(boolean hasCgroup1, String arch) {
  static final StarterKubernetes UNINSPECTED = new StarterKubernetes(false, "x86_64");

  static final String COMPONENT = "kubeadm";

  /** The line with which a machine reports control groups of version 1. */
  static final String CGROUP_1 = "cgroup 1";

  private static final String SOURCES_AND_CLUSTER =
      """
          repository:      # {minor} follows the version, {format} is deb or rpm
            url: "%s"
            key: "%s"
          docker_repository:   # has containerd for dnf and yum; not used with apt
            url: "%s"
            key: "%s"
          cluster:         # both networks must not overlap with those of your machines
            pod_network: 10.244.0.0/16
            service_network: 10.96.0.0/16
      """
          .formatted(
              OfficialRepositories.KUBERNETES_URL,
              OfficialRepositories.KUBERNETES_KEY,
              OfficialRepositories.DOCKER_URL,
              OfficialRepositories.DOCKER_KEY);

  /** Returns the block of the component, which ends within that of the cluster. */
  String block(StarterArchives archives, boolean needsHelm) throws IOException {
    List<String> lines = new ArrayList<>(List.of("version: " + version()));
    if (needsHelm || !hasCgroup1) {
      lines.add("archives:");
    }
    if (!hasCgroup1) {
      lines.add(
          "  # Debian has only containerd 1, which Kubernetes 1.39 is to drop. These are for "
              + arch
              + ".");
      lines.add("  # Without them, the nodes get their package of containerd.");
      ContainerdRelease.archives(arch).forEach(line -> lines.add("  - " + line));
    }
    if (needsHelm) {
      lines.add("  - name: helm   # installs Pulsar; for the processor of the control plane");
      archives.helm(arch).forEach(line -> lines.add("    " + line));
    }
    return StarterInventory.block(COMPONENT, lines) + SOURCES_AND_CLUSTER;
  }

  private String version() {
    String older = KubernetesMinorVersion.SUGGESTED_FOR_CGROUP_1;
    return hasCgroup1
        ? older + "   # past its end of life, but later series need control groups of version 2"
        : KubernetesMinorVersion.suggested()
            + "   # Groundwork is tested up to "
            + KubernetesMinorVersion.TESTED
            + "; a stock EL7 or EL8 needs "
            + older;
  }

  /** Returns the settings of a control plane. Without workers, it must take the pods. */
  static String controlPlane(boolean hasWorkers) {
    return "kubeadm: {node: control-plane" + (hasWorkers ? "}" : ", workloads: true}");
  }

  /** Returns the further lines of the block cluster: several control planes need one address. */
  static List<String> endpoint(List<AssignedRoles> roles, List<String> addresses) {
    List<String> planes =
        IntStream.range(0, roles.size())
            .filter(i -> roles.get(i).isControlPlane())
            .mapToObj(addresses::get)
            .toList();
    if (planes.size() < 2) {
      return List.of();
    }
    String first = planes.get(0).contains(":") ? "[" + planes.get(0) + "]" : planes.get(0);
    return List.of(
        "endpoint: "
            + YamlText.quoted(first + ":6443")
            + "   # only the first control plane; before the first install, name your load balancer,",
        "# virtual_address: true   # or a free address of their subnet, which the control planes then share");
  }
}
