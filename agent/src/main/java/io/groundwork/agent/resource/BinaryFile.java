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
import java.util.Base64;
import java.util.List;

/**
 * A small file of root that is not a text, such as a keytab. Its content is never shown. It cannot
 * carry Groundwork's notice, so it belongs into a directory that has only Groundwork's files.
 *
 * @param content in Base64
 * @param mode octal, for example 0640
 */
public record BinaryFile(String path, String content, String group, String mode)
    implements Resource {
  private static final String OWNER = "root";

  @Override
  public String id() {
    return "file " + path;
  }

  @Override
  public String toString() {
    return id();
  }

  @Override
  public String startupFile() {
    return path;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted(path));
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    PathStatus seen = node.stat(path);
    if (seen == null || !seen.isFile()) {
      return Drift.of("present", "", "file");
    }
    byte[] wanted = Base64.getDecoder().decode(content);
    Drift.Collector drift = new Drift.Collector();
    if (!Arrays.equals(node.read(path, wanted.length + 1), wanted)) {
      drift.add(Difference.described("content", "other bytes", "%s bytes", wanted.length));
    }
    return drift
        .compare("owner", Ownership.ownerOf(node, seen), OWNER)
        .compare("group", Ownership.groupOf(node, seen), group)
        .compare("mode", FileModes.text(seen.mode()), FileModes.text(FileModes.parse(mode)))
        .drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    Ownership wanted = Ownership.of(node, OWNER, group);
    node.write(
        path,
        Base64.getDecoder().decode(content),
        wanted.uid(),
        wanted.gid(),
        FileModes.parse(mode));
  }

  /** Removes a file, whatever its content. */
  public record Reverted(String path) implements Resource {
    @Override
    public String id() {
      return "no file " + path;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      return node.isFile(path) ? Drift.of("present", "file", "") : Drift.NONE;
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      node.delete(path);
    }
  }
}
