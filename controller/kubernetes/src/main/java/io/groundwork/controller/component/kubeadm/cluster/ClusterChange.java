package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeChanges;
import io.groundwork.controller.component.Step;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import java.time.Duration;

/** A step that consists of one request to a control plane. */
record ClusterChange(
    String name, Duration timeout, String controlPlane, NodeQuery<Answer.Text> query)
    implements Step {
  @Override
  public String component() {
    return KubeNode.NAME;
  }

  @Override
  public Verdict run(NodeChanges nodeChanges) {
    return Verdict.ofText(nodeChanges.change(controlPlane, query));
  }
}
