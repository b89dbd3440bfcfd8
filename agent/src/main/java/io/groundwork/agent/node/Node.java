package io.groundwork.agent.node;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;

/**
 * The node for code that applies resources: the read-only view, and a few operations that write.
 * None of them follows a link that a user other than root could have created.
 */
public interface Node extends NodeView, CommandRunner, ProcessSignals {

  /**
   * Writes a complete file atomically and durably: it is created beside the target with mode 0600,
   * gets its owner and mode, is synced and renamed. An existing file or link is replaced.
   */
  void write(String path, byte[] content, int uid, int gid, int mode) throws IOException;

  /** Opens a file that is too large for {@link #read}, in a directory that only root can write. */
  InputStream open(String path) throws IOException;

  /** Creates one directory. Its parent must exist. */
  void makeDirectory(String path, int uid, int gid, int mode) throws IOException;

  /** Changes the owner of a file or directory, not recursively. */
  void chown(String path, int uid, int gid) throws IOException;

  /** Changes the mode of a file or directory. */
  void chmod(String path, int mode) throws IOException;

  /** Creates or replaces a symbolic link atomically. */
  void link(String path, String target) throws IOException;

  /** Deletes a file or link, but no directory. */
  void delete(String path) throws IOException;

  default void deleteIfPresent(String path) throws IOException {
    if (stat(path) != null) {
      delete(path);
    }
  }

  /**
   * Renames a file, link or directory atomically and durably.
   *
   * @return false, and changes nothing, if the new name is on another file system
   */
  boolean rename(String path, String to) throws IOException;

  /** Sets the active value of a kernel setting. */
  void setSysctl(String key, String value) throws IOException;

  /** Runs a program; see {@link CommandRunner}. */
  @Override
  CommandResult run(Duration limit, List<String> argv) throws IOException;

  /**
   * Changes a live system through its own protocol, and waits until the change is complete.
   *
   * @return the proof of the change
   * @throws IOException with the reason if the change failed
   */
  String change(NodeQuery<Answer.Text> query) throws IOException;

  /** Fetches the bytes of a tarball from the controller or its URL. The caller must verify them. */
  InputStream fetch(String digest) throws IOException;

  /**
   * Starts a tree that later replaces the target in one step. It is created beside the target, on
   * the same file system. Remains of killed runs are removed.
   */
  Staging stage(String target) throws IOException;

  /** Fetches the bytes of a tarball from the controller or its URL. The caller must verify them. */
  @FunctionalInterface
  interface ArchiveFetcher {

    /**
     * Returns the bytes of the tarball with this digest. The caller must verify them and close the
     * stream.
     */
    InputStream fetch(String digest) throws IOException;
  }

  /**
   * A tree that is being built and becomes visible only when it is published. All of it belongs to
   * root. Closing it without publishing removes it. Names are relative. The caller must ensure that
   * they have no empty, {@code .} or {@code ..} elements, and that all elements except the last are
   * directories that were created here.
   */
  interface Staging extends Closeable {

    /** Creates a directory with mode 0755. Its parent must exist. */
    void directory(String name) throws IOException;

    /**
     * Writes a file.
     *
     * @param mtimeMillis modification time
     */
    void file(String name, boolean executable, long mtimeMillis, InputStream content)
        throws IOException;

    /** Creates a symbolic link. */
    void symbolicLink(String name, String target) throws IOException;

    /** Creates a hard link to a file that was written here. */
    void hardLink(String name, String existing) throws IOException;

    /**
     * Syncs the tree and renames it to the target. An existing directory is renamed first and
     * deleted afterwards.
     */
    void publish() throws IOException;

    /** Removes the tree if it was not published. */
    @Override
    void close() throws IOException;
  }
}
