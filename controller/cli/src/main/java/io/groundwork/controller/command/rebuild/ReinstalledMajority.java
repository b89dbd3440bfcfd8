package io.groundwork.controller.command.rebuild;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.session.HostKeys;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Optional;

/**
 * Finds a quorum that has no majority without its reinstalled hosts. Each of their rebuilds would
 * wait for the others, so only install or recover can start them, on the data that survived.
 *
 * @param rest the other hosts
 */
record ReinstalledMajority(RunContext context, PlanContext rest, Host host, HostKeys keys) {

  /** Returns the refusal of the reinstalled host, with the way forward. */
  Optional<Event.Failed> refusal() {
    Inventory all = context.runInputs().inventory();
    InstalledCluster installed = InstalledCluster.of(PlanContext.ofReached(all, rest.facts()));
    for (MemberComponent component : context.components(MemberComponent.class)) {
      String name = component.schema().name();
      List<Host> voters = component.voters(all);
      if (voters.stream().noneMatch(each -> each.name().equals(host.name()))) {
        continue;
      }
      List<Host> others =
          voters.stream()
              .filter(each -> !each.name().equals(host.name()))
              .filter(each -> installed.host(each).has(name))
              .toList();
      List<Host> reinstalled = others.stream().filter(each -> isReinstalled(each, name)).toList();
      if (!reinstalled.isEmpty()
          && !new Quorum(others.size() + 1).isMajority(others.size() - reinstalled.size())) {
        // For an adopted member that does not run, install would find nothing to take over.
        boolean isAdopted = !component.requirements(all, host).takeovers().isEmpty();
        return Optional.of(refusal(name, reinstalled, isAdopted ? "recover" : "install"));
      }
    }
    return Optional.empty();
  }

  private boolean isReinstalled(Host other, String component) {
    Facts facts = rest.facts().get(other.name());
    if (facts != null) {
      InstalledMachine machine = new InstalledMachine(facts);
      return !machine.isInstalled() && !machine.hasStarted(component + ".service");
    }
    try {
      return !keys.compare(other).trusted();
    } catch (SessionException e) {
      return false; // The run has reported that it cannot be reached.
    }
  }

  private Event.Failed refusal(String component, List<Host> reinstalled, String starter) {
    AdviceStep next =
        reinstalled.stream()
            .filter(each -> !rest.facts().containsKey(each.name()))
            .findFirst()
            .map(each -> AdviceStep.run("rebuild", "--host", each.name()))
            .orElse(AdviceStep.run(starter));
    AdviceStep recover = AdviceStep.run("recover");
    return new Event.Failed(
        host.name(),
        "not rebuilt",
        component
            + " has no majority without this host and "
            + String.join(", ", reinstalled.stream().map(Host::name).toList())
            + "; once rebuild has accepted all new host keys, "
            + starter
            + " starts them on the data that survived",
        next.equals(recover) ? Advice.of(next) : Advice.of(next).or(Premise.DATA_LOST, recover),
        ExitCodes.FAILED);
  }
}
