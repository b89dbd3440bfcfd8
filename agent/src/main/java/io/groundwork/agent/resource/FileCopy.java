package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.FileModes;
import io.groundwork.agent.resource.files.Ownership;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;

/**
 * A copy of a file of the node that only one user can read, such as the keystore of another
 * installation. Its content is never shown. The copy stays when the original has gone.
 *
 * @param path of the copy, in a directory of root
 * @param source the original; links that others than root could have made are not followed
 * @param owner name of the user, and of its group
 */
public record FileCopy(String path, String source, String owner) implements Resource {
  private static final int MODE = 0400;
  private static final int MOST = 16 << 20;

  @Override
  public String id() {
    return "file " + path;
  }

  @Override
  public String startupFile() {
    return path;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted(path, source));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    PathStatus seen = node.stat(path);
    if (seen == null || !seen.isFile()) {
      return Drift.described("present", "", "copy of %s", source);
    }
    Drift.Collector drift = new Drift.Collector();
    if (!Arrays.equals(node.read(path, MOST), content(node))) {
      drift.add(Difference.described("content", "an earlier copy", "copy of %s", source));
    }
    return drift
        .compare("owner", Ownership.ownerOf(node, seen), owner)
        .compare("mode", FileModes.text(seen.mode()), FileModes.text(MODE))
        .drift();
  }

  private byte[] content(NodeView node) throws IOException {
    boolean isGone = node.stat(source) == null;
    if (isGone && node.stat(path) == null) {
      throw new IOException(source + " does not exist");
    }
    byte[] content = node.read(isGone ? path : source, MOST + 1);
    if (content.length > MOST) {
      throw new IOException(source + " is too large for a copy; let " + owner + " read it");
    }
    return content;
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    Ownership wanted = Ownership.of(node, owner, owner);
    node.write(path, content(node), wanted.uid(), wanted.gid(), MODE);
  }

  /** Removes the copy, unless the original has gone. */
  public record Reverted(String path, String source) implements Resource {
    @Override
    public String id() {
      return "no file " + path;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      return node.stat(path) != null && node.stat(source) != null
          ? Drift.described("present", "copy of %s", "", source)
          : Drift.NONE;
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      node.delete(path);
    }
  }
}
