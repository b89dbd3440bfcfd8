package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.inventory.Host;
import java.util.List;

/**
 * Passes when the servers of a control plane are ready with their present manifests. After a change
 * of these, {@link ControlPlaneReady} would pass for the pods that are about to end.
 */
record ControlPlaneCurrent(Host node) implements ClusterGate {
  static List<Gate> of(List<KubeNode> controlPlanes) {
    return controlPlanes.stream().<Gate>map(each -> new ControlPlaneCurrent(each.host())).toList();
  }

  @Override
  public String name() {
    return "control plane on " + node.name() + " up to date";
  }

  @Override
  public String controlPlane() {
    return node.name();
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return Verdict.ofText(
        nodeQueries.ask(
            node.name(),
            new KubernetesQuery.ServersCurrent(KubeNode.nodeName(node), KUBECTL_MILLIS)));
  }
}
