package io.groundwork.controller.command.rebuild;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.KafkaComponent;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.gate.GateRunner;
import io.groundwork.controller.engine.members.MemberReader;
import io.groundwork.controller.engine.members.NextCommand;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event;
import java.util.ArrayList;
import java.util.List;

/** Checks that the other members have what the rebuild of a host uses. */
record OtherMembers(RunContext context, PlanContext hosts, String rebuilt) {

  /** Aborts the run if a gate stays closed, with the commands that start what is stopped. */
  void require(List<MemberRecovery> recoveries) {
    require(recoveries, List.of());
  }

  /**
   * @param ifRefused further ways forward, which are reported only with a refusal
   */
  void require(List<MemberRecovery> recoveries, List<Event.Finding> ifRefused) {
    List<Gate> gates = recoveries.stream().flatMap(each -> each.repairGates().stream()).toList();
    if (new GateRunner(context).findClosedGates(gates).isEmpty()) {
      return;
    }
    context.report(ifRefused);
    MemberReader members = new MemberReader(context, hosts);
    context.stopAtError(List.copyOf(members.lostQuorums().values()));
    // The quorum may need the host's own member, if that has its data.
    List<AdviceStep> steps =
        new ArrayList<>(
            NextCommand.starts(
                members.all(),
                (component, host) ->
                    component.isQuorum()
                        || (component instanceof KafkaComponent && !host.equals(rebuilt))));
    String why = "the cluster cannot do without this host now, see the closed gates above";
    if (steps.isEmpty()) {
      context.report(NextCommand.repairsBesides(members.all(), rebuilt));
      throw context.refuse(
          rebuilt,
          "not rebuilt",
          why,
          "Nothing was changed. Repair the other members first ('groundwork verify' shows what is wrong), then run this command again.");
    }
    steps.add(AdviceStep.again());
    throw context.refuse(rebuilt, "not rebuilt", why, Advice.of(steps.toArray(AdviceStep[]::new)));
  }
}
