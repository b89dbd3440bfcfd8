package io.groundwork.controller.command.reset;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.AdoptedMember;
import io.groundwork.controller.engine.plan.AdoptedMember.State;
import java.util.List;

/**
 * Refuses the reset of an adopted cluster, before the first change, if it would break the cluster
 * or the former installation.
 *
 * @param members all, also those that are not selected
 */
record HandBackChecks(RunContext context, PlanContext planContext, List<AdoptedMember> members) {
  private static final String REFUSED = "reset refused";
  private static final String UNINSTALL =
      " To stop the cluster and remove Groundwork's installation, add --no-hand-back.";

  /** Checks that every member is selected, and has a place in the former installation. */
  void requireHandBack() {
    if (!members.stream().allMatch(this::isSelected)) {
      throw context.refuse(
          null,
          REFUSED,
          "an adopted cluster is handed back only as a whole",
          "Nothing was changed. Omit --limit and --only.");
    }
    for (AdoptedMember member : members) {
      if (member.state() == State.ADDED || member.state() == State.DELETED) {
        throw context.refuse(
            member.host().name(),
            REFUSED,
            member.component()
                + " was added, rebuilt or deleted here after the take-over, so it cannot be handed"
                + " back",
            "Nothing was changed. Take it out of the cluster with 'groundwork remove'."
                + UNINSTALL);
      }
    }
  }

  /** Checks that no former process uses the data, and that no take-over is left halfway. */
  void requireUninstall() {
    for (AdoptedMember member : members) {
      if (isSelected(member) && (member.runsFormerProcess() || member.state() == State.HALFWAY)) {
        throw context.refuse(
            member.host().name(),
            REFUSED,
            member.runsFormerProcess()
                ? "the former installation runs " + member.component() + " here, on the same data"
                : "the take-over or hand-back of " + member.component() + " was interrupted",
            "Nothing was changed. Run 'groundwork reset' without --delete-data and --no-hand-back,"
                + " which leaves the cluster to the former installation. Or complete the take-over"
                + " with 'groundwork install' first.");
      }
    }
  }

  boolean isSelected(AdoptedMember member) {
    return context.changeableHosts().contains(member.host().name())
        && context.selectedComponents().contains(member.component());
  }
}
