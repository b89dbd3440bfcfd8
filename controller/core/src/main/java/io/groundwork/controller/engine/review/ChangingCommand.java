package io.groundwork.controller.engine.review;

import static io.groundwork.controller.engine.review.Effect.ASKS_CLUSTER;
import static io.groundwork.controller.engine.review.Effect.DELETES;
import static io.groundwork.controller.engine.review.Effect.EDITS;
import static io.groundwork.controller.engine.review.Effect.INSTALLS;
import static io.groundwork.controller.engine.review.Effect.KEEPS_FILES;
import static io.groundwork.controller.engine.review.Effect.RESTARTS;
import static io.groundwork.controller.engine.review.Effect.STARTS;
import static io.groundwork.controller.engine.review.Effect.STOPS;
import static io.groundwork.controller.engine.review.Effect.UNINSTALLS;
import static io.groundwork.controller.engine.review.ReviewCheck.CLOCKS;
import static io.groundwork.controller.engine.review.ReviewCheck.DATA;
import static io.groundwork.controller.engine.review.ReviewCheck.FORMER_MEMBERS;
import static io.groundwork.controller.engine.review.ReviewCheck.INSTALLED;
import static io.groundwork.controller.engine.review.ReviewCheck.MEMBERS;
import static io.groundwork.controller.engine.review.ReviewCheck.QUORUM;
import static io.groundwork.controller.engine.review.ReviewCheck.REINSTALL_PENDING;
import static io.groundwork.controller.engine.review.ReviewCheck.STAGES;
import static io.groundwork.controller.engine.review.ReviewCheck.TAKEOVER_BEGUN;
import static io.groundwork.controller.engine.review.ReviewCheck.TAKEOVER_FINISHED;

import java.util.Set;

/**
 * The commands that change hosts or clusters. Their effects decide which checks they pass. A dry
 * run is reviewed like its command.
 */
public enum ChangingCommand {
  /** Also {@code plan}. */
  INSTALL,
  RESTART,
  START,
  STOP,
  REBOOT,
  /** Before its first host. The return of each host is reviewed as a {@link #REBUILD}. */
  REINSTALL,
  REBALANCE,
  REMOVE_HOST,
  /** {@code remove --host --gone}. */
  REMOVE_DEAD_HOST,
  /** Also the deletion of expired messages from full disks, before an install. */
  REMOVE_TOPIC,
  /** Also the deletion of only its offsets. */
  REMOVE_CONNECTOR,
  RESTART_CONNECTOR,
  REMOVE_MIRROR,
  /** In the receiving cluster, and in a source whose writes it denies. */
  FAILOVER,
  REBUILD,
  /** The repair of the quorum. The rest is reviewed as a {@link #START} and as rebuilds. */
  RECOVER,
  /** {@code restore --definitions} and {@code --group}. */
  RESTORE,
  RESTORE_ETCD,
  RESET,
  /** A {@code reset} that hands an adopted cluster back. */
  HAND_BACK;

  /** Checks whether the command must pass a check. */
  public boolean isCheckedBy(ReviewCheck check) {
    return check.concerns(effects()) && !exemptions().contains(check);
  }

  private Set<Effect> effects() {
    return switch (this) {
      case INSTALL -> Set.of(STARTS, RESTARTS, EDITS, INSTALLS);
      case START -> Set.of(STARTS, KEEPS_FILES);
      case RESTART -> Set.of(STARTS, KEEPS_FILES, RESTARTS);
      case REBOOT -> Set.of(STARTS, KEEPS_FILES, RESTARTS, STOPS);
      // What would refuse the rebuild of a host must refuse its reinstallation before.
      case REINSTALL -> Set.of(STARTS, KEEPS_FILES, RESTARTS, STOPS, EDITS, DELETES);
      case STOP -> Set.of(STOPS);
      case REMOVE_HOST -> Set.of(STARTS, RESTARTS, STOPS, EDITS, DELETES, UNINSTALLS);
      case REMOVE_DEAD_HOST -> Set.of(STARTS, RESTARTS, STOPS, EDITS, DELETES);
      case REBUILD -> Set.of(STARTS, RESTARTS, EDITS, DELETES);
      case RECOVER -> Set.of(STARTS, EDITS, DELETES);
      case RESTORE_ETCD -> Set.of(DELETES);
      case RESET -> Set.of(STOPS, UNINSTALLS, DELETES);
      case HAND_BACK -> Set.of(STOPS, UNINSTALLS, DELETES, RESTARTS);
      case REBALANCE, RESTART_CONNECTOR, FAILOVER, RESTORE -> Set.of(ASKS_CLUSTER);
      case REMOVE_TOPIC, REMOVE_CONNECTOR, REMOVE_MIRROR -> Set.of(ASKS_CLUSTER, DELETES);
    };
  }

  /** The only place where a command skips a check that concerns it: mostly, what it repairs. */
  private Set<ReviewCheck> exemptions() {
    return switch (this) {
      // It carries out the take-over and the stages.
      case INSTALL -> Set.of(TAKEOVER_BEGUN, TAKEOVER_FINISHED, STAGES);
      // They are the way back from a take-over.
      case RESET, HAND_BACK -> Set.of(TAKEOVER_BEGUN, TAKEOVER_FINISHED);
      // One member that cannot start must not keep the others down.
      case START -> Set.of(ReviewCheck.START);
      // It compares the clock of each machine before its services start.
      case REBOOT -> Set.of(CLOCKS);
      // It does the same, and finishes a host that is between its two systems.
      case REINSTALL -> Set.of(CLOCKS, REINSTALL_PENDING);
      // The member that leaves is one that the remaining inventory lacks.
      case REMOVE_HOST -> Set.of(MEMBERS);
      // A round of reinstalls may also be unable to continue with the lost host.
      case REMOVE_DEAD_HOST -> Set.of(MEMBERS, REINSTALL_PENDING);
      // It reads from the cluster what it acts on, and who owns that.
      case REMOVE_TOPIC -> Set.of(INSTALLED);
      // It repairs a member without data, also during a take-over or between two stages.
      case REBUILD -> Set.of(TAKEOVER_FINISHED, FORMER_MEMBERS, MEMBERS, STAGES, DATA);
      // No quorum answers, so it compares the voters and the data on the disks.
      case RECOVER -> Set.of(QUORUM, FORMER_MEMBERS, MEMBERS, DATA);
      default -> Set.of();
    };
  }

  /** Checks whether the inventory describes what is on the hosts of its plan afterwards. */
  boolean appliesInventory() {
    return this == INSTALL || removesHost() || this == REBUILD;
  }

  boolean removesHost() {
    return this == REMOVE_HOST || this == REMOVE_DEAD_HOST;
  }

  /** Checks whether its plan has the members' services, so that a repair must leave some out. */
  boolean mayRepair() {
    return appliesInventory() || this == START || this == RECOVER;
  }
}
