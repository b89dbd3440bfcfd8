package io.groundwork.controller.engine;

import io.groundwork.agent.condition.Condition.ConditionRequest;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostDrain;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RebootHooks;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Asks the components of a host what its reboot or drain involves. */
public record ComponentHooks(RunContext context, PlanContext planContext) {

  public List<String> dataDirectories(String name) {
    return components(name)
        .flatMap(
            each ->
                each.requirements(planContext.inventory(), host(name)).dataDirectories().stream())
        .distinct()
        .toList();
  }

  public void check(String name, Findings findings) {
    ConditionRequest request =
        new ConditionRequest(host(name).address(), List.of(), List.of(), false);
    hooks(components(name))
        .forEach(
            each ->
                each.checkReboot(
                    planContext,
                    host(name),
                    () -> context.sessionPool().session(name).gatherConditions(request),
                    findings));
    hooks(context.components().stream().filter(each -> !host(name).has(each.schema().name())))
        .forEach(each -> each.checkUnlistedReboot(planContext, host(name), findings));
  }

  /** Returns the gates that must pass before the host is drained or its services stop. */
  public List<Gate> gatesBefore(String name) {
    List<Gate> gates = new ArrayList<>();
    drains(name).forEach(drain -> gates.addAll(drain.gatesBefore()));
    // Also those that the inventory does not give the host: they may still run there.
    hooks(context.components().stream())
        .forEach(each -> gates.addAll(each.gatesBeforeReboot(planContext, host(name))));
    return gates;
  }

  public List<HostDrain> drains(String name) {
    return drains(name, components(name));
  }

  public List<HostDrain> drains(String name, String component) {
    return drains(name, components(name).filter(each -> each.schema().name().equals(component)));
  }

  private List<HostDrain> drains(String name, Stream<Component> components) {
    return hooks(components).flatMap(each -> each.drain(planContext, host(name)).stream()).toList();
  }

  public boolean isDrained(String name) {
    return !drains(name).isEmpty();
  }

  public Stream<Component> components(String name) {
    return context.components(host(name)).stream();
  }

  private static Stream<RebootHooks> hooks(Stream<Component> components) {
    return components.filter(RebootHooks.class::isInstance).map(RebootHooks.class::cast);
  }

  private Host host(String name) {
    return Objects.requireNonNull(planContext.inventory().hosts().get(name));
  }
}
