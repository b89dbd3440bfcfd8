package io.groundwork.controller.command.reboot;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.controller.command.reboot.MachineGate.ClockCorrect;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.engine.ClusterPlan;
import io.groundwork.controller.engine.RunContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Checks the clocks of machines in an unfinished round of reboots, for other commands that start
 * their services. The round may have stopped because of a clock.
 */
public final class ClocksAfterReboot {
  private ClocksAfterReboot() {}

  /** Stops the run if such a machine is about to change, and its clock differs from the others. */
  public static void require(RunContext context, ClusterPlan plan) {
    Map<String, Facts> facts = plan.planContext().facts();
    List<Gate> gates = new ArrayList<>();
    plan.itemsByHost()
        .forEach(
            (host, items) -> {
              boolean isInRound =
                  facts.getOrDefault(host, Facts.NONE).files().containsKey(RebootQuery.RECORD);
              if (isInRound && items.stream().anyMatch(ClusterPlan.Item::hasDrift)) {
                List<String> others = new ArrayList<>(facts.keySet());
                others.remove(host);
                gates.add(new ClockCorrect(host, others));
              }
            });
    context.gateRunner(plan.phaseList()).withShortTimeouts().requireOpen(gates);
  }
}
