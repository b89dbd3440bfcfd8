package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.AccountTools;
import java.io.IOException;
import java.util.List;

/** A system group. */
public record Group(String name) implements Resource {

  @Override
  public String id() {
    return "group " + name;
  }

  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return node.group(name) == null ? Drift.of("present", "", "group") : Drift.NONE;
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    AccountTools.run(node, List.of("groupadd", "-r", name));
  }
}
