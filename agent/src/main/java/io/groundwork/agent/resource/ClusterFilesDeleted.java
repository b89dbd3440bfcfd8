package io.groundwork.agent.resource;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.files.TreeRemoval;
import io.groundwork.agent.resource.takeover.DataEntries;
import io.groundwork.agent.resource.takeover.DataEntries.Content;
import io.groundwork.agent.takeover.TakeoverTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes what Kafka and ZooKeeper have written into a directory that Groundwork did not create.
 * Such a directory may also hold programs or backups. Whatever is not recognized stays, with every
 * directory around it.
 *
 * @param path absolute
 */
public record ClusterFilesDeleted(String path, Content content) implements Resource {
  private static final int NAMED = 5;

  /** The names in the directory, without lost+found, which belongs to the file system. */
  private record Entries(List<String> own, List<String> others) {}

  /** Deletes the data of a member with this role. */
  public static ClusterFilesDeleted ofData(String path, TakeoverTarget.Role role) {
    return new ClusterFilesDeleted(
        path, role == TakeoverTarget.Role.ZOOKEEPER ? Content.ZOOKEEPER_DATA : Content.DATA);
  }

  @Override
  public String id() {
    return (content == Content.LOGS ? "no logs in " : "no data in ") + path;
  }

  @Override
  public Drift observe(NodeView node) throws IOException {
    Entries entries = entries(node);
    if (entries.others().isEmpty()) {
      return whole().observe(node);
    }
    return entries.own().isEmpty()
        ? Drift.NONE
        : Drift.of("content", some(entries.own()) + "; other files remain", "");
  }

  @Override
  public List<String> leftovers(NodeView node) throws IOException {
    List<String> others = entries(node).others();
    return others.isEmpty() ? List.of() : List.of(path + " (it also holds " + some(others) + ")");
  }

  @Override
  public void apply(Node node, Drift drift) throws IOException {
    Entries entries = entries(node);
    if (entries.others().isEmpty()) {
      whole().apply(node, drift);
      return;
    }
    for (String name : entries.own()) {
      TreeRemoval.removeTree(node, path + "/" + name);
    }
  }

  private Resource whole() {
    return new Directory.Reverted(path, true);
  }

  private Entries entries(NodeView node) throws IOException {
    Entries entries = new Entries(new ArrayList<>(), new ArrayList<>());
    if (node.isDirectory(path)) {
      for (String name : node.list(path)) {
        if (!name.equals("lost+found")) {
          (isOwn(node, name) ? entries.own() : entries.others()).add(name);
        }
      }
    }
    return entries;
  }

  private boolean isOwn(NodeView node, String name) throws IOException {
    String entry = path + "/" + name;
    if (!node.isDirectory(entry)) {
      return content.has(name);
    }
    boolean isVersion = content == Content.ZOOKEEPER_DATA && name.equals(DataEntries.VERSION);
    if (!isVersion && !(content == Content.DATA && DataEntries.PARTITION.matcher(name).matches())) {
      return false;
    }
    for (String file : node.list(entry)) {
      if (!(isVersion ? DataEntries.IN_VERSION : DataEntries.IN_PARTITION)
          .matcher(file)
          .matches()) {
        return false;
      }
    }
    return true;
  }

  /** Returns the first few names, and the number of the others. */
  static String some(List<String> names) {
    String first = String.join(", ", names.subList(0, Math.min(NAMED, names.size())));
    return names.size() > NAMED ? first + " and " + (names.size() - NAMED) + " more" : first;
  }
}
