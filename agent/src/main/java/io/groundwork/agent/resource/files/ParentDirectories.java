package io.groundwork.agent.resource.files;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;

/** Creates the parent directories of a path. */
public final class ParentDirectories {

  private ParentDirectories() {}

  /** Creates missing parents, owned by root with mode 0755. */
  public static void make(Node node, String path) throws IOException {
    int slash = path.lastIndexOf('/');
    if (slash <= 0) {
      return;
    }
    String parent = path.substring(0, slash);
    PathStatus seen = node.stat(parent);
    if (seen == null) {
      make(node, parent);
      node.makeDirectory(parent, 0, 0, 0755);
    }
  }
}
