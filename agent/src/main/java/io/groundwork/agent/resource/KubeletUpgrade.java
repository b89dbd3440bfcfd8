package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.UpgradeRecord.Milestone;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.Systemctl;
import java.io.IOException;

/** A kubelet that was restarted after its program had been replaced. The node must be drained. */
public record KubeletUpgrade(String from, String to) implements Resource {
  @Override
  public String id() {
    return "upgrade of the kubelet";
  }

  @Override
  public String unit() {
    return "kubelet.service";
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return new UpgradeRecord(from, to, Milestone.RESTARTED).drift(node);
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    // The packages may have brought other unit files.
    Systemctl.reload(node);
    Systemctl.run(node, "restart", unit());
    new UpgradeRecord(from, to, Milestone.RESTARTED).write(node);
  }
}
