package io.groundwork.agent.resource;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.resource.kubernetes.KubeadmOutput;
import io.groundwork.agent.resource.system.CheckedCommand;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Removes what kubeadm and the pod network created on a machine. */
final class KubeadmReset {

  /** Includes the attempts of kubeadm to reach an API server that does not answer any more. */
  private static final Duration LIMIT = Duration.ofMinutes(10);

  /**
   * Interfaces that a pod network creates and kubeadm leaves. With their old address, pods would
   * get no network after the machine has joined again.
   */
  private static final List<String> INTERFACES = List.of("cni0", "flannel.1");

  private KubeadmReset() {}

  /**
   * Resets the machine. A control plane that other hosts serve with leaves their etcd.
   *
   * @param socket of the container runtime
   */
  static void run(Node node, String socket) throws IOException {
    RecordedData.forget(node, KubernetesMember.ETCD_DATA);
    CommandResult result =
        node.run(LIMIT, List.of("kubeadm", "reset", "--force", "--cri-socket=" + socket));
    if (!result.ok()) {
      throw new IOException("kubeadm reset failed: " + KubeadmOutput.errors(result.output()));
    }
    for (String unfinished : List.of(UpgradeRecord.PATH, KubernetesCertificates.STARTED)) {
      if (node.stat(unfinished) != null) {
        node.delete(unfinished);
      }
    }
    for (String each : INTERFACES) {
      if (node.stat("/sys/class/net/" + each) != null) {
        CheckedCommand.run(node, List.of("ip", "link", "delete", each));
      }
    }
  }
}
