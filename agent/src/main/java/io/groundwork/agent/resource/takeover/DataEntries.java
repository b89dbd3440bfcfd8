package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.takeover.DataPlace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;

/**
 * The entries of a former data directory, which may also hold programs, backups, text logs or the
 * files of another service.
 *
 * @param own paths of what Kafka or ZooKeeper has written: ids, checkpoints, partitions, snapshots
 * @param ways paths of the directories that lead to another data directory of the same member
 * @param others all remaining paths
 */
public record DataEntries(List<String> own, List<String> ways, List<String> others) {
  /** What is deleted. */
  public enum Content {
    /** Kafka's partitions, metadata, checkpoints and ids. */
    DATA(
        "meta\\.properties(\\.tmp)?|\\.lock|\\.kafka_cleanshutdown|bootstrap\\.checkpoint"
            + "|(cleaner|log-start|recovery-point|replication)-offset-checkpoint(\\.tmp)?"),
    /** ZooKeeper's snapshots, transaction logs and id. */
    ZOOKEEPER_DATA("myid(\\.before-takeover)?|zookeeper_server\\.pid|initialize"),
    /** Text logs, also rotated ones. */
    LOGS(".+\\.(log|out)([.-][0-9][0-9.-]*(current)?)?(\\.gz)?");

    private final String files;

    Content(String files) {
      this.files = files;
    }

    public boolean has(String file) {
      return file.matches(files);
    }
  }

  public static final Pattern PARTITION =
      Pattern.compile(
          "[\\w.-]+-\\d+(\\.\\p{XDigit}{32}-(delete|future|stray))?|remote-log-index-cache");

  public static final Pattern IN_PARTITION =
      Pattern.compile(
          "(\\d{20}(-\\d{10})?|\\d+_[\\w-]+)"
              + "\\.(log|index|timeindex|txnindex|snapshot|checkpoint)"
              + "(\\.(deleted|cleaned|swap|part|tmp))*"
              + "|(leader-epoch-checkpoint|partition\\.metadata|quorum-state)(\\.tmp)?");

  public static final String VERSION = "version-2";

  public static final Pattern IN_VERSION =
      Pattern.compile(
          "(log|snapshot)\\.\\p{XDigit}+(\\.(gz|snappy))?"
              + "|(accepted|current|updating)Epoch(\\.tmp)?");

  /** Other builds of Kafka add files of these forms to Apache's. */
  private static final Pattern OF_KAFKA = Pattern.compile("[a-z-]+-checkpoint|\\d+\\.[\\w.]+");

  /**
   * @param directory where the data of the place are now
   * @param directories all data directories of the member; nested ones are left out
   */
  static DataEntries of(NodeView node, DataPlace place, String directory, List<String> directories)
      throws IOException {
    DataEntries entries = new DataEntries(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    for (String path : children(node, directory)) {
      if (isOwn(node, place, path)) {
        entries.own.add(path);
      } else if (!name(path).equals("lost+found")) {
        entries.addOther(node, path, directories);
      }
    }
    return entries;
  }

  private void addOther(NodeView node, String path, List<String> directories) throws IOException {
    if (directories.contains(path)) {
      return;
    }
    if (directories.stream().noneMatch(each -> FormerData.isWithin(each, path))) {
      others.add(path);
      return;
    }
    ways.add(path);
    for (String child : children(node, path)) {
      addOther(node, child, directories);
    }
  }

  private static boolean isOwn(NodeView node, DataPlace place, String path) throws IOException {
    PathStatus status = node.stat(path);
    String name = name(path);
    if (status == null || !status.isDirectory()) {
      return place.isOfZooKeeper()
          ? Content.ZOOKEEPER_DATA.has(name)
          : Content.DATA.has(name) || name.endsWith("-checkpoint");
    }
    if (place.isOfZooKeeper()) {
      return name.equals(VERSION);
    }
    if (!PARTITION.matcher(name).matches()) {
      return false;
    }
    List<String> files = node.list(path);
    return files.isEmpty() || files.stream().anyMatch(DataEntries::isDataFile);
  }

  /** Checks the name of a file in a partition, or among ZooKeeper's snapshots. */
  static boolean isDataFile(String name) {
    return IN_PARTITION.matcher(name).matches()
        || IN_VERSION.matcher(name).matches()
        || OF_KAFKA.matcher(name).matches();
  }

  /** Returns the other entries that are text logs. */
  List<String> logs() {
    return others.stream().filter(DataEntries::isLog).toList();
  }

  public static boolean isLog(String path) {
    return Content.LOGS.has(name(path));
  }

  /**
   * Gives the member's entries to a user. Links are neither changed nor followed.
   *
   * @param inner selects, by name and status, what changes in the directories among them
   */
  void chown(Node node, int uid, int gid, BiPredicate<String, PathStatus> inner)
      throws IOException {
    for (String path : ways) {
      chown(node, path, uid, gid);
    }
    for (String path : own) {
      chownContent(node, path, uid, gid, inner);
      chown(node, path, uid, gid);
    }
  }

  private static void chownContent(
      Node node, String directory, int uid, int gid, BiPredicate<String, PathStatus> inner)
      throws IOException {
    for (String path : children(node, directory)) {
      PathStatus status = node.stat(path);
      if (status != null && inner.test(name(path), status)) {
        chownContent(node, path, uid, gid, inner);
        chown(node, path, uid, gid);
      }
    }
  }

  /** Gives one file or directory to a user, unless it is theirs. */
  static void chown(Node node, String path, int uid, int gid) throws IOException {
    PathStatus status = node.stat(path);
    if (status != null && status.uid() != uid && (status.isFile() || status.isDirectory())) {
      node.chown(path, uid, gid);
    }
  }

  /** Returns the paths in a directory; none for a link or a file. */
  public static List<String> children(NodeView node, String path) throws IOException {
    return node.isDirectory(path)
        ? node.list(path).stream().map(name -> path + "/" + name).toList()
        : List.of();
  }

  static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }
}
