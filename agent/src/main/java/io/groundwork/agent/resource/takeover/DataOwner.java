package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.Account;
import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the owner of data that already exists on a node. */
public final class DataOwner {

  private DataOwner() {}

  /**
   * Returns the uid that owns the data in these directories. Returns null if there is no data, or
   * if root owns it: no service runs as root, and the check of the directory reports that.
   */
  public static @Nullable Integer of(NodeView node, List<String> directories) throws IOException {
    Integer owner = null;
    String first = "";
    for (String directory : directories) {
      PathStatus seen = node.stat(directory);
      if (seen == null || !seen.isDirectory() || seen.uid() == 0 || isEmpty(node, directory)) {
        continue;
      }
      if (owner != null && owner != seen.uid()) {
        throw new IOException(
            "the data in "
                + first
                + " belongs to "
                + name(node, owner)
                + ", but the data in "
                + directory
                + " belongs to "
                + name(node, seen.uid())
                + "; one service cannot own both: correct the owner manually");
      }
      owner = seen.uid();
      first = directory;
    }
    return owner;
  }

  /**
   * Returns whether a directory has no data. The lost+found of a new file system does not count.
   */
  public static boolean isEmpty(NodeView node, String directory) throws IOException {
    for (String name : node.list(directory)) {
      if (!name.equals("lost+found")) {
        return false;
      }
    }
    return true;
  }

  /** Formats an owner for messages: uid 1005 (alice). */
  public static String name(NodeView node, int uid) throws IOException {
    Account account = node.user(uid);
    return account == null ? "uid " + uid : "uid " + uid + " (" + account.name() + ")";
  }
}
