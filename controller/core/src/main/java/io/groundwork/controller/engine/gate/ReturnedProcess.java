package io.groundwork.controller.engine.gate;

import io.groundwork.agent.diagnosis.Sign;
import io.groundwork.agent.former.FormerProcess;
import io.groundwork.agent.query.FormerMembers;
import io.groundwork.agent.resource.Takeover;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Recognizes a former process that runs again beside the service which has taken its place. The
 * service then logs errors about ports, locks or permissions, and none of them is the cause.
 */
record ReturnedProcess(RunContext context) {
  private static final int SEARCH_MILLIS = 20_000;

  /**
   * Reports such a process, and returns it as a sign.
   *
   * @param unit that has failed; empty if none is concerned
   */
  Optional<Sign> sign(String host, String unit) {
    Optional<Sign> sign =
        find(host, unit)
            .map(
                process ->
                    new Sign(
                        Sign.Kind.FORMER_PROCESS,
                        Takeover.runsAgain(process),
                        Map.of("pid", String.valueOf(process.pid()))));
    sign.ifPresent(found -> context.note(host, "", found.line()));
    return sign;
  }

  private Optional<FormerProcess> find(String host, String unit) {
    List<TakeoverTarget> targets = targets(host, unit);
    if (targets.isEmpty()) {
      return Optional.empty();
    }
    FormerMembers.Query query = new FormerMembers.Query(targets, SEARCH_MILLIS);
    return context
        .sessionPool()
        .ask(host, query)
        .map(FormerMembers::members)
        .orElse(List.of())
        .stream()
        .filter(
            member ->
                member.stage() == FormerMember.Stage.BEGUN
                    || member.stage() == FormerMember.Stage.TAKEN_OVER)
        .findFirst()
        .map(FormerMember::process);
  }

  private List<TakeoverTarget> targets(String name, String unit) {
    Inventory inventory = context.runInputs().inventory();
    Host host = inventory.hosts().get(name);
    return host == null
        ? List.of()
        : context.components(host).stream()
            .flatMap(component -> component.requirements(inventory, host).takeovers().stream())
            .filter(target -> target.unit().equals(unit))
            .toList();
  }
}
