package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.system.CheckedCommand;
import java.io.IOException;
import java.util.List;

/**
 * Moves the files of a former member out of etcd's data directory, where a disk has kept them. With
 * them, the new member would start under the id that its cluster has removed.
 *
 * @param target a path in an existing directory; what is there already gets a number
 */
public record EtcdDataSetAside(String target) implements Resource {
  /** The entry of the data directory that has all files of a member. */
  public static final String MEMBER = "member";

  private static final String FILES = KubernetesMember.ETCD_DATA + "/" + MEMBER;

  @Override
  public String id() {
    return "former data of etcd";
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    return node.stat(FILES) == null ? Drift.NONE : Drift.of("place", FILES, target);
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (node.stat(KubernetesMember.ETCD) != null) {
      throw new IOException("etcd may be using them, because " + KubernetesMember.ETCD + " exists");
    }
    RecordedData.forget(node, KubernetesMember.ETCD_DATA);
    CheckedCommand.run(node, List.of("mv", "-T", "--backup=numbered", "--", FILES, target));
  }
}
