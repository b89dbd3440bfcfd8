package io.groundwork.agent.resource;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.agent.resource.system.CheckedCommand;
import java.io.IOException;
import java.util.List;

/**
 * A symbolic link.
 *
 * @param path absolute
 * @param target the target as written into the link
 * @param trial a command that must succeed before the link is created or moved; may be empty
 */
public record Link(String path, String target, List<String> trial) implements Resource {

  /** Creates a link without a trial. */
  public Link(String path, String target) {
    this(path, target, List.of());
  }

  @Override
  public String id() {
    return "link " + path;
  }

  @Override
  public List<Resource> revert(RevertContext context) {
    return List.of(new Reverted(path, target), RevertContext.parent(path));
  }

  @Override
  public DiagnosisRequest diagnosis() {
    return DiagnosisRequest.ofPaths(List.of(path), List.of());
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    PathStatus seen = node.stat(path);
    if (seen == null) {
      return Drift.described("present", "", "link to %s", target);
    }
    if (!seen.isLink()) {
      throw new IOException(
          ResourceErrors.describeConflict(node, path, seen, "a link to " + target));
    }
    return new Drift.Collector().compare("target", node.readLink(path), target).drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (!trial.isEmpty()) {
      CheckedCommand.run(node, trial);
    }
    node.link(path, target);
  }

  /**
   * Removes a link that Groundwork created. A link with another target is kept.
   *
   * @param path absolute
   * @param target the target that Groundwork has set
   */
  public record Reverted(String path, String target) implements Resource {

    @Override
    public String id() {
      return "no link " + path;
    }

    @Override
    public Drift observe(NodeView node) throws IOException {
      PathStatus seen = node.stat(path);
      return seen != null && seen.isLink() && node.readLink(path).equals(target)
          ? Drift.described("present", "link to %s", "", target)
          : Drift.NONE;
    }

    @Override
    public void apply(Node node, Drift drift) throws IOException {
      node.delete(path);
    }
  }
}
