package io.groundwork.controller.command.remove;

import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.partitions.PartitionMoveSteps;
import io.groundwork.controller.engine.review.IntendedChange;
import io.groundwork.inventory.Host;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The part of a removal that depends on whether the host's machine still exists. Each step changes
 * nothing if it is already complete.
 */
interface LeavingHost {
  /** Returns the host, with the ids by which the other members know it. */
  Host host();

  /** Returns the plan context of all machines that take part. */
  PlanContext reached();

  RemainingHostSteps remaining();

  /** Returns the same removal with the other hosts as the review has left them. */
  LeavingHost among(PlanContext rest);

  /**
   * Refuses the removal if the clusters cannot do without the host. Changes nothing.
   *
   * @return how it leaves the clusters other than the brokers and the ensemble
   */
  List<MemberExit> requireDispensable();

  /** Returns the steps that move partitions away from its broker. */
  PartitionMoveSteps moveSteps();

  /** Returns what is uninstalled from it; null if nothing. */
  IntendedChange.@Nullable Removal removal();

  /** Reports what will happen on the machine. */
  void announce(boolean dryRun);

  /** Returns the question, after it has asked for the name of a host whose data are deleted. */
  String question();

  /** Runs after the consent, before the first change. */
  default void begin() {}

  /** Runs when its partitions have been moved. */
  void leaveBrokers();

  void leaveEnsemble();

  void leave(MemberExit memberExit);

  /** Runs when the other hosts no longer know it, and says what is left to do. */
  void finish(List<MemberExit> memberExits);
}
