package io.groundwork.controller.command.status;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.PendingStages;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.ClusterPlan.Item;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.StatusLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Counts what {@code install} would change now. */
final class PlannedDrift {
  private static final String NAME = "install";
  private static final int SHOWN = 3;

  private PlannedDrift() {}

  static List<StatusLine> lines(RunContext context, PlanContext planContext) {
    List<String> unread =
        planContext.facts().entrySet().stream()
            .filter(host -> !host.getValue().unreadable().isEmpty())
            .map(Map.Entry::getKey)
            .toList();
    if (!unread.isEmpty()) {
      String text = "unknown while paths cannot be read on " + String.join(", ", unread);
      return List.of(new StatusLine(NAME, null, "would change", Level.WARNING, text));
    }
    ClusterPlan plan = new PendingStages(context, planContext).planWithPreview();
    List<StatusLine> lines = new ArrayList<>();
    new TreeMap<>(plan.itemsByHost())
        .forEach((host, items) -> {
          List<String> drifted =
              items.stream().filter(Item::hasDrift).map(item -> item.resource().id()).toList();
          if (!drifted.isEmpty()) {
            String more = drifted.size() > SHOWN ? ", ..." : "";
            String names = String.join(", ", drifted.subList(0, Math.min(SHOWN, drifted.size())));
            lines.add(
                new StatusLine(
                        NAME,
                        host,
                        "would change",
                        Level.WARNING,
                        drifted.size() + ": " + names + more)
                    .withNextStep("Run groundwork plan for the differences."));
          }
        });
    return lines.isEmpty()
        ? List.of(new StatusLine(NAME, null, "would change", Level.PASS, "nothing"))
        : lines;
  }
}
