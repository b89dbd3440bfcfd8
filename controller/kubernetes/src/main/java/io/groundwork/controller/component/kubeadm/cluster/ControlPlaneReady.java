package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.PreflightRules;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;

/**
 * Passes when the API server of a control plane node answers, and all other parts of the control
 * plane run there, too.
 */
record ControlPlaneReady(Host node) implements ClusterGate {
  private static final List<String> COLUMNS =
      List.of(
          ".spec.nodeName",
          ".metadata.labels.component",
          ".status.conditions[?(@.type==\"Ready\")].status");

  @Override
  public String name() {
    return "control plane on " + node.name();
  }

  @Override
  public String controlPlane() {
    return node.name();
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return evaluate(nodeQueries, "pods", "tier=control-plane", COLUMNS, this::evaluate);
  }

  private Verdict evaluate(List<List<String>> pods) {
    List<String> missing = new ArrayList<>(PreflightRules.MANIFESTS);
    for (List<String> pod : pods) {
      if (pod.get(0).equals(KubeNode.nodeName(node)) && pod.get(2).equals("True")) {
        missing.remove(pod.get(1));
      }
    }
    return missing.isEmpty()
        ? new Verdict.Pass("the API server answers; " + String.join(", ", PreflightRules.MANIFESTS))
        : new Verdict.NotYet(String.join(", ", missing) + " not ready");
  }
}
