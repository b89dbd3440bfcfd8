package io.groundwork.controller.engine.review;

import io.groundwork.agent.takeover.DataPlace;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.shared.service.HandBackValues;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.plan.AdoptedMember;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Refusal;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the members of a hand-back that their former installation can no longer run. */
record HandBackObstacles(RunInputs runInputs, ClusterPlan plan) {

  /** Returns the refusal for the first one; empty if there is none, or nothing is handed back. */
  Optional<Event.Failed> first() {
    if (runInputs.components().keySet().stream()
        .allMatch(component -> HandBackValues.handBack(plan.drifted(component)).isEmpty())) {
      return Optional.empty();
    }
    for (AdoptedMember member : AdoptedMember.all(runInputs, plan.planContext())) {
      String change = changeSinceTakeover(member);
      if (change != null) {
        return Optional.of(
            new Refusal(
                    "reset refused",
                    "the former installation can no longer run "
                        + member.component()
                        + ": "
                        + change,
                    "Nothing was changed. Take the change back with install, if that is possible."
                        + " To stop the cluster and remove Groundwork's installation, add"
                        + " --no-hand-back.")
                .failure(member.host().name()));
      }
    }
    return Optional.empty();
  }

  private @Nullable String changeSinceTakeover(AdoptedMember member) {
    FormerMember former = member.former();
    if (member.state() != AdoptedMember.State.TAKEN_OVER || former == null) {
      return null;
    }
    String change =
        runInputs.components().get(member.component()) instanceof ClusteredComponent clustered
            ? clustered.changeSinceTakeover(plan.planContext(), member.host(), former)
            : null;
    Set<String> then = new TreeSet<>(former.data().stream().map(DataPlace::wanted).toList());
    return change != null || then.equals(Set.copyOf(member.target().directories()))
        ? change
        : "it was taken over with its data in "
            + String.join(", ", then)
            + ", but the inventory has other directories";
  }
}
