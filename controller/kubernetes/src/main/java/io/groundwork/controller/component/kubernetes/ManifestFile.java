package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;

/**
 * A file with manifests for Kubernetes, or with the values of a Helm chart.
 *
 * @param name of the file, such as kubernetes-kafka.yaml
 * @param isSecret whether the text must never be shown
 */
public record ManifestFile(String name, String text, boolean isSecret) {
  public ManifestFile(String name, String text) {
    this(name, text, false);
  }

  /** Returns its path on the control plane node. */
  public String path() {
    return KubernetesCluster.manifests() + "/" + name;
  }
}
