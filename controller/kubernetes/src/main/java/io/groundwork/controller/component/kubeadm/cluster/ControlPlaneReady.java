package io.groundwork.controller.component.kubeadm.cluster;

import static io.groundwork.agent.query.objects.ObjectRow.NODE;
import static io.groundwork.agent.query.objects.ObjectRow.READY;

import io.groundwork.agent.query.objects.ObjectRow;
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
  private static final String COMPONENT = ".metadata.labels.component";
  private static final List<String> COLUMNS = List.of(NODE, COMPONENT, READY);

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

  private Verdict evaluate(List<ObjectRow> pods) {
    List<String> missing = new ArrayList<>(PreflightRules.MANIFESTS);
    for (ObjectRow pod : pods) {
      if (pod.node().equals(KubeNode.nodeName(node)) && pod.isReady()) {
        missing.remove(pod.text(COMPONENT));
      }
    }
    return missing.isEmpty()
        ? new Verdict.Pass("the API server answers; " + String.join(", ", PreflightRules.MANIFESTS))
        : new Verdict.NotYet(String.join(", ", missing) + " not ready");
  }
}
