package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.SavedState;
import io.groundwork.agent.resource.files.TreeRemoval;
import io.groundwork.agent.store.RecordStore;
import java.io.IOException;
import java.util.List;

/**
 * A backup of a file from before Groundwork first wrote it, beside it with the suffix {@code
 * .before-groundwork}. It is for files without {@link File#MARK}; {@link File} backs up the others
 * itself. The node keeps a record of files that did not exist before.
 *
 * @param path the file that Groundwork is about to write
 */
public record FileBackup(String path) implements Resource {
  public static final String ENDING = ".before-groundwork";
  private static final String COPY = "copy of the current ";
  private static final String NO_FILE = "no file before Groundwork";
  private static final int MOST = 4 << 20;

  @Override
  public String id() {
    return "copy " + path + ENDING;
  }

  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new File.Reverted(record(), NO_FILE));
  }

  @Override
  public String records() {
    return RevertContext.BEFORE;
  }

  private String record() {
    return RecordStore.path(RevertContext.BEFORE + "/" + recordName());
  }

  private String recordName() {
    return "file" + path.replace("/", "%");
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    if (node.stat(record()) != null || node.stat(path + ENDING) != null) {
      return Drift.NONE;
    }
    return node.stat(path) == null
        ? Drift.described("present", "", NO_FILE)
        : Drift.described("present", "", COPY + "%s", path);
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (node.stat(path) != null) {
      keep(node, path);
    } else {
      SavedState.write(node, recordName(), NO_FILE);
    }
  }

  /** Restores the backup, or deletes the file if there is no backup. */
  static void giveBack(Node node, String path) throws IOException {
    if (node.stat(path + ENDING) == null) {
      node.delete(path);
    } else {
      TreeRemoval.rename(node, path + ENDING, path);
    }
  }

  /** Makes the present file or link the backup. An older backup gets its time into its name. */
  static void keep(Node node, String path) throws IOException {
    PathStatus seen = node.stat(path);
    PathStatus older = node.stat(path + ENDING);
    if (older != null) {
      TreeRemoval.rename(node, path + ENDING, path + "." + older.mtimeMillis() + ENDING);
    }
    if (seen != null && seen.isFile() && seen.size() <= MOST) {
      node.write(path + ENDING, node.read(path, MOST), seen.uid(), seen.gid(), seen.mode());
    } else {
      TreeRemoval.rename(node, path, path + ENDING);
    }
  }
}
