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
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks the components of a host what its reboot or drain involves. */
public record ComponentHooks(RunContext context, PlanContext planContext) {

  public List<String> dataDirectories(String name) {
    return components(name)
        .flatMap(each ->
            each.requirements(planContext.inventory(), host(name)).dataDirectories().stream())
        .distinct()
        .toList();
  }

  public void check(String name, Findings findings) {
    ConditionRequest request =
        new ConditionRequest(host(name).address(), List.of(), List.of(), false);
    hooks(components(name))
        .forEach(each ->
            each.checkReboot(
                planContext,
                host(name),
                () -> context.sessionPool().session(name).gatherConditions(request),
                findings));
    hooks(context.components().stream().filter(each -> !host(name).has(each.schema().name())))
        .forEach(each -> each.checkUnlistedReboot(planContext, host(name), findings));
  }

  /** Returns the gates that must pass before the hosts are drained or their services stop. */
  public List<Gate> gatesBefore(Collection<String> round) {
    List<Gate> gates = new ArrayList<>();
    for (String name : round) {
      drains(name).forEach(drain -> gates.addAll(drain.gatesBefore(round)));
      // Also those that the inventory does not give the host: they may still run there.
      hooks(context.components().stream())
          .forEach(each -> gates.addAll(each.gatesBeforeReboot(planContext, host(name))));
    }
    return gates.stream().distinct().toList();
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

  /** Returns how many hosts may be drained with this one, itself included. */
  public int atOnce(String name) {
    return drains(name).stream().mapToInt(HostDrain::atOnce).min().orElse(1);
  }

  /** Checks whether an earlier run has left the host drained, perhaps together with others. */
  public boolean isLeftInRound(String name) {
    return atOnce(name) > 1 && drains(name).get(0).isBegun(context.sessionPool());
  }

  /** Returns why the drains of these hosts cannot overlap; null if they can. */
  public @Nullable String drainObstacle(Collection<String> names) {
    List<String> round = names.stream().filter(this::isDrained).toList();
    int limit = round.stream().mapToInt(this::atOnce).min().orElse(1);
    if (round.size() > limit) {
      return "nodes are drained " + (limit == 1 ? "one" : limit) + " at a time";
    }
    return hooks(round.size() < 2 ? Stream.empty() : components(round.get(0)))
        .flatMap(each -> each.drainObstacle(planContext, round, context.sessionPool()).stream())
        .findFirst()
        .orElse(null);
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
