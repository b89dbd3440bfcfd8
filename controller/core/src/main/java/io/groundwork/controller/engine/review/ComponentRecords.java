package io.groundwork.controller.engine.review;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.RecordKeeper;
import io.groundwork.controller.component.RecordKeeper.Planned;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Asks every {@link RecordKeeper} about a plan, whatever the run selects. */
public record ComponentRecords(RunContext context) {

  List<String> paths() {
    return context.components(RecordKeeper.class).stream().map(RecordKeeper::recordPath).toList();
  }

  /** Finds what the records forbid. */
  List<Finding> check(ChangingCommand command, ClusterPlan plan) {
    if (!command.appliesInventory()) {
      return List.of();
    }
    Findings findings = new Findings();
    for (RecordKeeper keeper : context.components(RecordKeeper.class)) {
      keeper.checkPlan(plan.planContext(), planned(plan), context.sessionPool(), findings);
    }
    return findings.all();
  }

  /** Reports what the plan puts on record, and returns the same sentences for the question. */
  public List<String> announce(ClusterPlan plan) {
    List<String> sentences = new ArrayList<>();
    for (Component component : context.components()) {
      String name = component.schema().name();
      if (component instanceof RecordKeeper keeper) {
        for (String each :
            keeper.consequences(plan.planContext(), planned(plan), context.sessionPool())) {
          context.note(null, name, each);
          sentences.add(each);
        }
      }
    }
    return sentences;
  }

  /** Returns each record for the hosts on which the plan changes it. */
  List<Map<String, Resource>> changes(ClusterPlan plan) {
    return context.components(RecordKeeper.class).stream()
        .map(each -> each.records(plan.planContext(), planned(plan), context.sessionPool()))
        .toList();
  }

  static List<Planned> planned(ClusterPlan plan) {
    return plan.items()
        .map(item -> new Planned(item.host(), item.component(), item.resource(), item.drift()))
        .toList();
  }
}
