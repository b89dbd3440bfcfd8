package io.groundwork.agent.node;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.sun.security.auth.module.UnixSystem;
import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The owners of the files of tests. For root they are the real ones. Other users cannot give a file
 * away, so their files count as root's until another owner is noted here.
 */
public final class FileOwners {
  private static final UnixSystem SELF = new UnixSystem();
  public static final boolean ARE_REAL = SELF.getUid() == 0;
  public static final int ANY = -1;

  /** By inode, so that a renamed file keeps its owner. */
  private static final Map<Object, Owner> NOTED = new ConcurrentHashMap<>();

  /** While the file is open, no later one gets its inode. */
  private record Owner(int uid, int gid, FileChannel open) {}

  /** Creates or changes a file, with the ids that this process may give it. */
  interface Change {
    void apply(int uid, int gid) throws IOException;
  }

  private FileOwners() {}

  public static PathStatus stat(Path path) throws IOException {
    return shown(path, Attributes.stat(path));
  }

  public static void set(Path path, int uid, int gid) throws IOException {
    change(
        path,
        uid,
        gid,
        (user, group) -> {
          Files.setAttribute(path, "unix:uid", user, NOFOLLOW_LINKS);
          Files.setAttribute(path, "unix:gid", group, NOFOLLOW_LINKS);
        });
  }

  /** Does what {@code chown -R --from} does. */
  public static void replace(Path tree, int from, int uid, int gid) throws IOException {
    for (Path path : walk(tree)) {
      if (from == ANY || stat(path).uid() == from) {
        set(path, uid, gid);
      }
    }
  }

  /** Gives a copy the owners of its original, as {@code cp -a} does for root. */
  public static void copy(Path tree, Path copy) throws IOException {
    for (Path path : walk(tree)) {
      set(copy.resolve(tree.relativize(path)), stat(path).uid(), stat(path).gid());
    }
  }

  static void change(Path path, int uid, int gid, Change change) throws IOException {
    if (ARE_REAL) {
      change.apply(uid, gid);
      return;
    }
    change.apply((int) SELF.getUid(), (int) SELF.getGid());
    Owner former =
        uid == 0 && gid == 0
            ? NOTED.remove(inode(path))
            : NOTED.put(inode(path), new Owner(uid, gid, FileChannel.open(path)));
    if (former != null) {
      former.open().close();
    }
  }

  static PathStatus shown(Path path, PathStatus real) throws IOException {
    if (ARE_REAL || real == null) {
      return real;
    }
    Owner owner = NOTED.getOrDefault(inode(path), new Owner(0, 0, null));
    return new PathStatus(
        real.kind(), real.mode(), owner.uid(), owner.gid(), real.size(), real.mtimeMillis());
  }

  private static Object inode(Path path) throws IOException {
    return Files.getAttribute(path, "fileKey", NOFOLLOW_LINKS);
  }

  private static List<Path> walk(Path tree) throws IOException {
    try (Stream<Path> paths = Files.walk(tree)) {
      return paths.toList();
    }
  }
}
