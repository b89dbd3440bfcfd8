package io.groundwork.agent.resource.files;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * Moves a directory, also to another file system. Whenever it is interrupted, the names tell where
 * the complete data are: a copy is made in TO.incoming, and only when that is on the disk does FROM
 * become FROM.moved, and the copy TO.
 */
public record DirectoryMove(String from, String to) {
  private static final Duration LIMIT = Duration.ofHours(24);

  public DirectoryMove back() {
    return new DirectoryMove(to, from);
  }

  /** Moves the data, unless there are none at the source. */
  public void run(Node node) throws IOException {
    settle(node);
    back().settle(node);
    if (!hasData(node, from)) {
      return;
    }
    if (hasData(node, to)) {
      throw new IOException(
          "both "
              + from
              + " and "
              + to
              + " hold data; find out which are current, and move the others away");
    }
    PathStatus target = node.stat(to);
    if (target != null && target.isLink()) {
      node.delete(to);
    } else if (target != null) {
      TreeRemoval.removeEmpty(node, to);
    }
    ParentDirectories.make(node, to);
    if (!node.rename(from, to)) {
      CommandResult copied = node.run(LIMIT, List.of("cp", "-a", "-T", "--", from, incoming()));
      if (!copied.ok() || !node.run(LIMIT, List.of("sync")).ok()) {
        settle(node);
        throw new IOException(
            from + " could not be copied to " + to + ": " + copied.output().strip());
      }
      TreeRemoval.rename(node, from, moved());
      settle(node);
    }
  }

  /** Completes a move whose copy is complete, and discards any other copy. */
  private void settle(Node node) throws IOException {
    boolean hasCopy = node.stat(incoming()) != null;
    if (node.stat(moved()) != null) {
      if (hasCopy) {
        TreeRemoval.rename(node, incoming(), to);
      }
      if (hasData(node, to)) {
        TreeRemoval.removeTree(node, moved());
      } else {
        // A reboot has emptied the place of the copy.
        TreeRemoval.rename(node, moved(), from);
      }
    } else if (hasCopy && hasData(node, from)) {
      TreeRemoval.removeTree(node, incoming());
    }
  }

  static boolean hasData(NodeView node, String path) throws IOException {
    return node.isDirectory(path) && !node.list(path).isEmpty();
  }

  private String incoming() {
    return to + ".groundwork-incoming";
  }

  private String moved() {
    return from + ".groundwork-moved";
  }
}
