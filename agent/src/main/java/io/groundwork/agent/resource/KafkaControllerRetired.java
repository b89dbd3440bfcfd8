package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.TreeRemoval;
import java.io.IOException;
import java.util.List;

/**
 * A stopped controller whose cluster has gone back to ZooKeeper. Its data directory gets another
 * name, so that it is kept, and the next migration begins with an empty one.
 *
 * @param unit the controller's unit, which must not run
 * @param directory its data directory
 * @param forgotten Groundwork's directories with what it remembers of the controller, in the order
 *     of their deletion
 */
public record KafkaControllerRetired(String unit, String directory, List<String> forgotten)
    implements Resource {
  private static final String MARK = "meta.properties";
  private static final String SUFFIX = ".former-";

  /** The content of the directory. The file that marks it as formatted is the last one. */
  private static final List<String> CONTENT =
      List.of("__cluster_metadata-0", "bootstrap.checkpoint", MARK);

  public KafkaControllerRetired {
    forgotten = List.copyOf(forgotten);
  }

  @Override
  public String id() {
    return "set aside " + directory;
  }

  /** Returns false: there is nothing of Groundwork's to leave. */
  @Override
  public boolean isLeft(RevertContext context) {
    return false;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Drift.Collector drift = new Drift.Collector();
    if (node.stat(directory + "/" + MARK) != null) {
      drift.compare("name", directory, unusedName(node, directory));
    }
    for (String record : forgotten) {
      drift.compare(record, node.stat(record) == null ? "" : "present", "");
    }
    return drift.drift();
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    if (node.unit(unit).mainPid() > 0) {
      throw new IOException(unit + " runs with this directory");
    }
    if (drift.has("name")) {
      RecordedData.forget(node, directory);
      setAside(node);
    }
    for (String record : forgotten) {
      TreeRemoval.removeTree(node, record);
    }
  }

  /** A mount point cannot be renamed, and a link would take the place with it: their content is. */
  private void setAside(Node node) throws IOException {
    if (node.isDirectory(directory) && !isMountPoint(node)) {
      TreeRemoval.moveAside(node, directory, unusedName(node, directory));
      return;
    }
    for (String name : CONTENT) {
      String path = directory + "/" + name;
      if (node.stat(path) != null) {
        TreeRemoval.moveAside(node, path, unusedName(node, path));
      }
    }
  }

  private boolean isMountPoint(NodeView node) throws IOException {
    return node.textIfPresent("/proc/self/mounts", 1 << 22).contains(" " + directory + " ");
  }

  private static String unusedName(NodeView node, String path) throws IOException {
    int number = 1;
    while (node.stat(path + SUFFIX + number) != null) {
      number++;
    }
    return path + SUFFIX + number;
  }
}
