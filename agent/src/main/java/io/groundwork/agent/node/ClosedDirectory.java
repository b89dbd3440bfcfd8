package io.groundwork.agent.node;

import io.groundwork.agent.node.NodeView.PathStatus;
import org.jspecify.annotations.Nullable;

/**
 * The users who may pass through a directory that is closed to all others. Before such a directory
 * is opened, its entries get modes that admit no further users.
 *
 * @param uid its owner
 * @param gid its group
 * @param admitsGroup whether that group may pass
 */
public record ClosedDirectory(int uid, int gid, boolean admitsGroup) {

  /** Describes a directory; returns null if every user may pass through it. */
  public static @Nullable ClosedDirectory of(int uid, int gid, int mode) {
    return (mode & 0001) == 0 ? new ClosedDirectory(uid, gid, (mode & 0010) != 0) : null;
  }

  /** Returns who may pass through this directory and through one above it. */
  public ClosedDirectory below(@Nullable ClosedDirectory outer) {
    return outer == null
        ? this
        : new ClosedDirectory(uid, gid, admitsGroup && outer.admitsGroup && gid == outer.gid);
  }

  /**
   * Returns an entry as it must be once the directory is open. If the directory's group has used
   * the rights of others, the entry passes them to that group.
   */
  public PathStatus protect(PathStatus entry) {
    int others = entry.mode() & 0007;
    int mode = entry.mode() & ~0077;
    int group = entry.gid();
    if (admitsGroup && group == gid) {
      mode |= entry.mode() & 0070;
    } else if (admitsGroup && others != 0) {
      mode = (mode | others << 3) & ~(entry.isFile() ? 02000 : 0);
      group = gid;
    }
    return new PathStatus(
        entry.kind(), mode, entry.uid(), group, entry.size(), entry.mtimeMillis());
  }
}
