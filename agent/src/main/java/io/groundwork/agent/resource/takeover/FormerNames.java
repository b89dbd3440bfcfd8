package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import io.groundwork.agent.resource.files.TreeRemoval;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Frees the paths that Groundwork needs and the former installation uses, by renaming what is
 * there. A link is renamed itself, and never followed.
 *
 * @param setAside the paths whose former content has the suffix {@value #ASIDE}, in the order of
 *     the renames
 * @param created the paths at which nothing was
 * @param directories the former owners and modes of the directories that both installations use,
 *     and of the files that are closed
 */
public record FormerNames(
    List<String> setAside, List<String> created, Map<String, FormerOwner> directories) {
  public static final FormerNames NONE = new FormerNames(List.of(), List.of(), Map.of());
  public static final String ASIDE = ".before-takeover";

  private static final String KEPT = ".kept-by-reset";

  static FormerNames read(RecordValues values) throws IOException {
    return new FormerNames(
        values.list("name.aside"),
        values.list("name.created"),
        FormerOwner.readAll(values, "name.directory"));
  }

  void write(RecordValues values) {
    values.putList("name.aside", setAside);
    values.putList("name.created", created);
    values.putMap("name.directory", directories);
  }

  /** Returns these names with directories. One that exists is used, a link is set aside. */
  public FormerNames withDirectories(NodeView node, List<String> paths) throws IOException {
    Map<String, FormerOwner> all = new TreeMap<>(directories);
    List<String> others = new ArrayList<>();
    for (String path : paths) {
      PathStatus status = node.stat(path);
      if (status != null && !status.isDirectory()) {
        others.add(path);
      } else if (status != null && !setAside.contains(path)) {
        all.putIfAbsent(path, FormerOwner.of(status));
      }
    }
    return new FormerNames(setAside, created, all).with(node, others);
  }

  /** Returns these names with paths that must be free. */
  public FormerNames with(NodeView node, List<String> paths) throws IOException {
    List<String> aside = new ArrayList<>(setAside);
    List<String> missing = new ArrayList<>(created);
    for (String path : paths) {
      if (aside.contains(path) || missing.contains(path)) {
        continue;
      }
      if (node.stat(path + ASIDE) != null) {
        throw new IOException(
            path + ASIDE + " exists, and is not from this take-over; move it away");
      }
      (node.stat(path) == null ? missing : aside).add(path);
    }
    return new FormerNames(aside, missing, directories);
  }

  /** Returns these names with the modes of the files that {@link #free} closes. */
  public FormerNames withProtected(NodeView node) throws IOException {
    Map<String, FormerOwner> all = new TreeMap<>(directories);
    for (String path : setAside) {
      boolean isOpened =
          directories.entrySet().stream()
              .anyMatch(each -> each.getValue().isClosed() && path.startsWith(each.getKey() + "/"));
      PathStatus status = node.stat(path + ASIDE) == null ? node.stat(path) : null;
      if (isOpened && status != null && status.isFile()) {
        all.putIfAbsent(path, FormerOwner.of(status));
      }
    }
    return new FormerNames(setAside, created, all);
  }

  /**
   * Renames what has not been renamed yet. A file that only its directory has protected is closed
   * to other users, because Groundwork opens the directory.
   */
  public void free(Node node) throws IOException {
    for (String path : setAside) {
      if (node.stat(path + ASIDE) == null && node.stat(path) != null) {
        PathStatus file = directories.containsKey(path) ? node.stat(path) : null;
        if (file != null && file.isFile()) {
          node.chmod(path, file.mode() & 0700);
        }
        TreeRemoval.rename(node, path, path + ASIDE);
      }
    }
  }

  /** Removes what Groundwork has put at the paths, and gives the former files their names back. */
  public void restore(Node node) throws IOException {
    for (String path : created) {
      if (!isBelowRestoredLink(node, path)) {
        clear(node, path);
      }
    }
    for (int i = setAside.size() - 1; i >= 0; i--) {
      String path = setAside.get(i);
      if (node.stat(path + ASIDE) != null) {
        clear(node, path);
        TreeRemoval.rename(node, path + ASIDE, path);
      }
    }
    for (Map.Entry<String, FormerOwner> directory : directories.entrySet()) {
      directory.getValue().restore(node, directory.getKey());
    }
  }

  /** After an interrupted {@link #restore}, such a path leads into the former installation. */
  private boolean isBelowRestoredLink(NodeView node, String path) throws IOException {
    for (String parent : setAside) {
      if (path.startsWith(parent + "/") && node.stat(parent + ASIDE) == null) {
        return true;
      }
    }
    return false;
  }

  /** Keeps logs, and directories with files that people may have added. */
  private static void clear(Node node, String path) throws IOException {
    PathStatus status = node.stat(path);
    if (status == null) {
      return;
    }
    if (status.isDirectory() && node.list(path).isEmpty()) {
      TreeRemoval.removeEmpty(node, path);
    } else if (status.isDirectory() || path.startsWith("/var/log/")) {
      String kept = path + KEPT;
      for (int i = 2; node.stat(kept) != null; i++) {
        kept = path + KEPT + "-" + i;
      }
      TreeRemoval.rename(node, path, kept);
    } else {
      node.delete(path);
    }
  }
}
