package io.groundwork.controller.engine.members;

/** The state of a cluster's member in one reading. A member has the first one that applies. */
public enum MemberState {
  /** Its machine does not answer. */
  UNREACHABLE,
  /** Its host does not take part in this run. */
  NOT_READ,
  /** A path that it uses fails or hangs, as on a dead disk. */
  DISK_ABSENT,
  SERVING,
  /** It awaits its take-over, or the first installation of its component. That is no damage. */
  PLANNED,
  /** It was never started on this system: the host is new, or was reinstalled. */
  NEVER_RUN,
  /** A data directory is gone, was emptied, or lies on another file system. */
  EMPTY,
  /** A search has found files with which it cannot start. */
  DAMAGED,
  /** A check refuses its disk: that is full, cannot be written, or lacks a log. */
  DISK_REFUSED,
  /** It has only a part of its data, as after an old backup. Others must lead what it lacks. */
  OUTDATED,

  /** Nothing is known against its start. */
  STOPPED;

  /** Checks whether the member should run, does not, and can be read. */
  public boolean isDown() {
    return lacksData() || this == DISK_REFUSED || mayStart();
  }

  /** Checks whether start is the next command. Its gates decide about an outdated member. */
  boolean mayStart() {
    return this == STOPPED || this == OUTDATED;
  }

  /** Checks whether only other members can give the member its data. */
  public boolean lacksData() {
    return this == NEVER_RUN || this == EMPTY || this == DAMAGED;
  }

  /** Checks whether the run can count on the member, if that runs or is started. */
  boolean isReadable() {
    return this != UNREACHABLE && this != NOT_READ && this != DISK_ABSENT;
  }
}
