package io.groundwork.controller.command.status;

import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.StatusKind;
import io.groundwork.controller.report.StatusLine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the components that have lost their majority while others depend on them, such as Kafka's
 * controllers. Questions to the dependent ones would only wait for their time limits.
 */
final class LostMajorities {
  private final List<StatusLine> lines = new ArrayList<>();
  private final Set<String> components = new HashSet<>();

  /**
   * Checks the gates of each component that lacks a majority according to the facts. They decide,
   * because a member whose SSH fails may still serve.
   *
   * @param gates in the order of the playbook, in which a component follows those that it needs
   * @param check checks gates once
   */
  LostMajorities(
      RunInputs runInputs,
      ServiceStates services,
      List<Gate> gates,
      Function<List<Gate>, List<StatusLine>> check) {
    List<String> order = gates.stream().map(Gate::component).distinct().toList();
    for (String name : order) {
      String cluster = cluster(runInputs, name);
      List<String> dependent =
          order.subList(order.indexOf(name) + 1, order.size()).stream()
              .filter(other -> cluster != null && cluster.equals(cluster(runInputs, other)))
              .toList();
      if (dependent.isEmpty() || components.contains(name) || services.hasMajority(name)) {
        continue;
      }
      List<StatusLine> verdicts =
          services.isDown(name)
              ? List.of()
              : check.apply(gates.stream().filter(gate -> gate.component().equals(name)).toList());
      if (verdicts.stream().noneMatch(line -> line.level() == Level.PASS)) {
        lines.addAll(verdicts);
        components.add(name);
        components.addAll(dependent);
        StatusKind kind = name.equals(Controllers.NAME) ? StatusKind.QUORUM_LOST : StatusKind.OTHER;
        dependent.forEach(other ->
            lines.add(
                new StatusLine(other, null, "not asked", Level.WARNING, name + " has no majority")
                    .withKind(kind)
                    .withNextStep("Bring back the members of " + name + ".")));
      }
    }
  }

  private static @Nullable String cluster(RunInputs runInputs, String component) {
    return ClusteredComponent.clusterOf(
        runInputs.components().get(component), runInputs.inventory());
  }

  /** Returns the closed gates, and a line for each dependent component. */
  List<StatusLine> lines() {
    return lines;
  }

  /** Checks whether a component can still be asked. */
  boolean spares(String component) {
    return !components.contains(component);
  }
}
