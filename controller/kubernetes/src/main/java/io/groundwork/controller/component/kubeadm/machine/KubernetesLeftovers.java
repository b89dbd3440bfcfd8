package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.PreflightRules;
import java.util.List;
import java.util.stream.Stream;

/** Lists the paths where kubeadm looks for the remains of an earlier cluster. */
public final class KubernetesLeftovers {
  private static final String KUBERNETES = "/etc/kubernetes/";
  private static final String MANIFESTS = KUBERNETES + "manifests";
  private static final String ETCD = "/var/lib/etcd";

  private KubernetesLeftovers() {}

  public static List<String> files(KubeNode kubeNode) {
    return kubeNode.settings().controlPlane()
        ? PreflightRules.MANIFESTS.stream().map(m -> MANIFESTS + "/" + m + ".yaml").toList()
        : List.of(KUBERNETES + "bootstrap-kubelet.conf", KUBERNETES + "pki/ca.crt");
  }

  public static List<String> directories(KubeNode kubeNode) {
    return List.of(kubeNode.settings().controlPlane() ? ETCD : MANIFESTS);
  }

  /**
   * Returns what one of the directories contains. The kubelet ignores manifests whose names begin
   * with a dot, and its package has one.
   */
  public static List<String> entries(KubeNode kubeNode, String directory) {
    FileFact there = kubeNode.facts().file(directory);
    return there == null
        ? List.of()
        : there.entries().stream()
            .filter(name -> !(directory.equals(MANIFESTS) && name.startsWith(".")))
            .toList();
  }

  /** Returns the paths for all roles of a node. */
  public static Stream<String> pathsToInspect() {
    Stream<String> manifests =
        PreflightRules.MANIFESTS.stream().map(m -> MANIFESTS + "/" + m + ".yaml");
    Stream<String> others =
        Stream.of(
            KubeNode.MEMBER,
            KUBERNETES + "bootstrap-kubelet.conf",
            KUBERNETES + "pki/ca.crt",
            MANIFESTS,
            ETCD);
    return Stream.concat(manifests, others);
  }
}
