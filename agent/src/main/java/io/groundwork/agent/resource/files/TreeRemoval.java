package io.groundwork.agent.resource.files;

import io.groundwork.agent.node.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Deletes directories. Never follows links or leaves the file system. */
public final class TreeRemoval {
  /** Enough even for terabytes of data, which are in few files; a JDK has about five hundred. */
  private static final Duration LIMIT = Duration.ofMinutes(10);

  private TreeRemoval() {}

  /** Deletes a directory and its content. */
  public static void removeTree(Node node, String path) throws IOException {
    run(node, List.of("rm", "-r", "-f", "--one-file-system", "--", path));
  }

  /** Deletes an empty directory. */
  public static void removeEmpty(Node node, String path) throws IOException {
    run(node, List.of("rmdir", "--", path));
  }

  /** Renames a directory to a name that is not in use. */
  public static void moveAside(Node node, String path, String to) throws IOException {
    if (node.stat(to) != null) {
      throw new IOException(
          path + " was changed, and " + to + " already exists; move one of them away");
    }
    run(node, List.of("mv", "-T", "--", path, to));
  }

  /** Gives an entry another name in its directory, atomically and durably. */
  public static void rename(Node node, String path, String to) throws IOException {
    if (!node.rename(path, to)) {
      throw new IOException(
          path + " cannot be renamed to " + to + ", which is on another file system");
    }
  }

  private static void run(Node node, List<String> argv) throws IOException {
    node.run(LIMIT, argv).orThrow(String.join(" ", argv) + " failed");
  }
}
