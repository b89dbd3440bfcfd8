package io.groundwork.agent.query;

import java.util.List;

/** Says for each NFS mount of a node whether its server still serves it. */
public record NfsMountStates(List<Mount> mounts) implements Answer {

  public NfsMountStates {
    mounts = List.copyOf(mounts);
  }

  /**
   * Asks the servers of mounts for their free space, all at once. A mount that has not answered
   * after half of the timeout hangs.
   *
   * @param paths the mount points
   */
  public record Query(List<String> paths, int timeoutMillis)
      implements NodeQuery<NfsMountStates>, NodeQuery.ReadOnly<NfsMountStates> {
    public Query {
      paths = List.copyOf(paths);
    }
  }

  /**
   * The state of one mount.
   *
   * @param detail the error; empty if it works
   */
  public record Mount(String path, State state, String detail) {}

  /** How a mount answers. */
  public enum State {
    WORKING,
    /** The server no longer knows the directory that was mounted. */
    STALE,
    /** The server does not answer. */
    HANGING,
    /** Root may not ask, as with Kerberos, or there is another error. */
    UNKNOWN
  }
}
