package io.groundwork.controller.explorer;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What goes wrong in a step. Power, network and disks return when its command has ended.
 *
 * @param event the fault follows this many changes, gates and notes of the command; with 0 it
 *     precedes the command
 * @param second strikes another host before this fault is repaired
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Fault(Type type, String host, int event, @Nullable Fault second) {
  enum Type {
    /** Groundwork gets SIGKILL. The host plays no part. */
    KILL,
    POWER,
    NETWORK,
    /** The host dies. If the command succeeds, a blank machine takes its place. */
    LOSS,
    /** The host gets an empty system and a new host key. */
    WIPE,
    /** An empty directory takes the place of the first log directory, and the broker restarts. */
    UNMOUNT,
    /** The broker stops, and its log directories are emptied for good. */
    EMPTY,
    /** The two other hosts lose the data of their controller, or without one of their ZooKeeper. */
    LOST_QUORUM,
    /** The broker is stopped by hand. */
    STOP,
    /** The broker's process is suspended, until Groundwork restarts it. */
    FREEZE,
    /** The broker is killed, and systemd starts it again. */
    CRASH,
    /** The same, and the crash has emptied a file of a partition. */
    DAMAGE,
    /** The host boots as a clone of the next one. */
    CLONE,
    /** A firewall rejects new connections to the broker. */
    REJECT,
    /** The network drops large packets to the host, except those of SSH. */
    MTU,
    /** A share group reads the topic archive. The host plays no part. */
    SHARE_GROUP,
    /** The file system with the broker's configuration is full. */
    FULL_DISK,
    FILE_EDIT,
    TOPIC_EDIT
  }

  /** Checks whether a host's replicas can be lost, so that all others must be in sync. */
  boolean costsReplicas() {
    return type == Type.LOSS
        || type == Type.WIPE
        || type == Type.UNMOUNT
        || type == Type.EMPTY
        || type == Type.LOST_QUORUM
        || type == Type.DAMAGE
        || type == Type.CLONE
        || (second != null && second.costsReplicas());
  }
}
