package io.groundwork.agent.node;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;

/** A node below a temporary directory. It works without root, too; see {@link FileOwners}. */
public final class TempNode extends LiveNode {
  /** Creates a node without processes. */
  public TempNode(
      Path root,
      CommandRunner commands,
      ArchiveFetcher fetcher,
      Function<NodeQuery<?>, Answer> queries) {
    this(root, commands, (pid, signal) -> false, fetcher, queries);
  }

  public TempNode(
      Path root,
      CommandRunner commands,
      ProcessSignals signals,
      ArchiveFetcher fetcher,
      Function<NodeQuery<?>, Answer> queries) {
    super(root, commands, signals, fetcher, queries);
  }

  /** Returns a view that sees the same owners as such a node. */
  public static LiveView view(Path root, CommandRunner commands) {
    return new LiveView(root, commands) {
      @Override
      public PathStatus stat(String path) throws IOException {
        return FileOwners.shown(at(path), super.stat(path));
      }
    };
  }

  @Override
  public PathStatus stat(String path) throws IOException {
    return FileOwners.shown(at(path), super.stat(path));
  }

  @Override
  public void write(String path, byte[] content, int uid, int gid, int mode) throws IOException {
    FileOwners.change(
        Path.of(root + path),
        uid,
        gid,
        (user, group) -> super.write(path, content, user, group, mode));
  }

  @Override
  public void makeDirectory(String path, int uid, int gid, int mode) throws IOException {
    FileOwners.change(
        Path.of(root + path),
        uid,
        gid,
        (user, group) -> super.makeDirectory(path, user, group, mode));
  }

  @Override
  public void chown(String path, int uid, int gid) throws IOException {
    FileOwners.change(
        Path.of(root + path), uid, gid, (user, group) -> super.chown(path, user, group));
  }
}
