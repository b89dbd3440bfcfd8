package io.groundwork.controller.command.rebuild;

import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.accounts.ClusterAccounts;
import io.groundwork.controller.component.kafka.topics.TopicPhases;
import io.groundwork.controller.component.kubeadm.cluster.AppliedManifests;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ChangeSummary;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.Planner;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds what the other hosts lack of the inventory, which a rebuild leaves to install. */
final class PendingEdits {
  private PendingEdits() {}

  /**
   * Reports the edits of the inventory that the rebuilt host gets before the others.
   *
   * @return the sentence for the question; none without such edits
   */
  static List<String> announce(RunContext context, PlanContext planContext, String host) {
    Set<String> others = new TreeSet<>(planContext.facts().keySet());
    others.remove(host);
    List<Phase> all =
        PhaseList.of(context, planContext, others, context.runInputs().components().keySet())
            .phases();
    if (all.stream().anyMatch(ClusterAccounts::changesAccounts)) {
      context.note(null, "", "rebuild leaves edits of users and ACLs to the next install");
    }
    List<Phase> own =
        ClusterAccounts.leaveToInstall(planContext, TopicPhases.leaveTopics(all)).stream()
            .map(AppliedManifests::withoutFiles)
            .toList();
    List<String> edits =
        ChangeSummary.of(new Planner(context).plan(new PhaseList(own), planContext));
    if (edits.isEmpty()) {
      return List.of();
    }
    String text =
        host
            + " gets the inventory's values, but the other hosts keep theirs until the next install: "
            + String.join("; ", edits);
    context.note(null, "", text);
    return List.of(text + ".");
  }
}
