package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.TreeRemoval;
import java.io.IOException;

/**
 * Renames a data directory that a cloned machine has from its original.
 *
 * @param unit the unit that uses the directory, which must not run
 * @param target its new name in the same directory; it gets a number if that name is in use
 */
public record CopiedDataSetAside(String unit, String directory, String target) implements Resource {

  @Override
  public String id() {
    return "set aside " + directory;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return node.stat(directory) == null ? Drift.NONE : Drift.of("name", directory, unused(node));
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (node.unit(unit).mainPid() > 0) {
      throw new IOException(unit + " runs with this directory");
    }
    TreeRemoval.moveAside(node, directory, unused(node));
  }

  private String unused(NodeView node) throws IOException {
    String name = target;
    for (int number = 2; node.stat(name) != null; number++) {
      name = target + "." + number;
    }
    return name;
  }
}
