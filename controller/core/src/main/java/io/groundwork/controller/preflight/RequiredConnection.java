package io.groundwork.controller.preflight;

import io.groundwork.agent.condition.Condition.PortEndpoint;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PortUse;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.shared.check.LoopbackName;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * A connection that the finished cluster needs.
 *
 * @param from the host that connects
 * @param to the host that accepts the connection
 * @param what the port's name, for display
 */
public record RequiredConnection(String from, String to, PortEndpoint portEndpoint, String what) {

  /** Size from which only the first and last port of a range are tested. */
  private static final int WIDE = 8;

  /**
   * Returns all TCP connections between hosts that take part, from the components' required ports.
   */
  public static List<RequiredConnection> needed(
      PlanContext planContext, Collection<Component> components) {
    List<RequiredConnection> needed = new ArrayList<>();
    for (Host to : planContext.reached()) {
      for (Component component : components) {
        if (to.has(component.schema().name())) {
          component
              .requirements(planContext.inventory(), to)
              .ports(planContext, PortUse.SERVING, PortUse.CLOSING)
              .stream()
              .filter(requiredPort -> requiredPort.protocol().equals("tcp"))
              .forEach(requiredPort -> add(planContext, to, requiredPort, needed));
        }
      }
    }
    return needed.stream().distinct().toList();
  }

  private static void add(
      PlanContext planContext,
      Host to,
      RequiredPort requiredPort,
      List<RequiredConnection> needed) {
    for (String from : requiredPort.hosts()) {
      if (!from.equals(to.name()) && planContext.facts().containsKey(from)) {
        for (int port : ports(requiredPort)) {
          if (LoopbackName.hidesPort(to, planContext.facts(to), port)) {
            continue;
          }
          needed.add(
              new RequiredConnection(
                  from, to.name(), new PortEndpoint(to.address(), port), requiredPort.what()));
        }
      }
    }
  }

  private static Set<Integer> ports(RequiredPort requiredPort) {
    Set<Integer> ports = new TreeSet<>(Set.of(requiredPort.first()));
    ports.add(requiredPort.last());
    if (requiredPort.last() - requiredPort.first() < WIDE) {
      for (int port = requiredPort.first(); port < requiredPort.last(); port++) {
        ports.add(port);
      }
    }
    return ports;
  }
}
