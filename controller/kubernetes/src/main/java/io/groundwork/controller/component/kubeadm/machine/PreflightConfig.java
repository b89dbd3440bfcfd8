package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kubeadm.node.KubeNode;

/**
 * The template model of the configuration file for kubeadm's preflight. It sets the version, so
 * that kubeadm does not look it up on the internet, and the runtime, so that kubeadm does not have
 * to detect it.
 *
 * @param api version of the file's format
 * @param version of Kubernetes
 * @param address that the API server would advertise; empty if the inventory has a name
 * @param socket of the runtime
 * @param join whether the node joins a cluster
 */
public record PreflightConfig(
    String api, String version, String address, String socket, boolean join) {

  static PreflightConfig of(KubeNode kubeNode) {
    String address = kubeNode.host().address();
    return new PreflightConfig(
        kubeNode.minorVersion().configVersion(),
        kubeNode.settings().version().toString(),
        IpAddresses.isLiteral(address) ? address : "",
        kubeNode.criSocket(),
        !kubeNode.settings().controlPlane());
  }

  String text() {
    return Templates.render("kubeadm/preflight.yaml", this);
  }
}
