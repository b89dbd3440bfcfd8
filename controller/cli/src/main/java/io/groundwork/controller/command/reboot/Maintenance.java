package io.groundwork.controller.command.reboot;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubernetes.KubernetesWorkload;
import io.groundwork.controller.engine.ComponentHooks;
import io.groundwork.controller.engine.DueGates;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.ClusterServices;
import io.groundwork.controller.engine.apply.DrainRunner;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.ClockCorrect;
import io.groundwork.inventory.Inventory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Takes hosts out of their clusters, and brings them back. Every step may be repeated. */
public record Maintenance(RunContext context, ClusterServices services, Set<String> hosts) {
  /**
   * Waits until the clusters can do without the hosts. All gates are due from then on.
   *
   * @param others hosts that keep running meanwhile
   */
  public void awaitGates(List<String> others) {
    // A clock that is wrong now would keep the services from starting again.
    services
        .gateRunner()
        .withShortTimeouts()
        .requireOpen(hosts.stream().<Gate>map(name -> new ClockCorrect(name, others)).toList());
    services.gateRunner().requireOpen(hooks().gatesBefore(hosts));
    services.awaitStopGates(hosts);
    new DueGates(context).beforeChange(services.planContext(), hosts, component -> true);
  }

  /** Moves the work of the hosts to others; see {@link DrainRunner#begin}. */
  public List<String> drain(String stopped, Consumer<String> undo) {
    return runner().begin(List.copyOf(hosts), stopped, undo);
  }

  private DrainRunner runner() {
    return new DrainRunner(context, hooks(), services.gateRunner());
  }

  /** Reads the facts of the hosts again, and refuses if a service would lack its data. */
  ClusterServices refreshed() {
    PlanContext before = services.planContext();
    Map<String, Facts> some = new LinkedHashMap<>(before.facts());
    some.keySet().retainAll(hosts);
    Map<String, Facts> facts = new LinkedHashMap<>(before.facts());
    facts.putAll(new ClusterReader(context).refresh(with(before, some)).facts());
    ClusterServices now = new ClusterServices(context, with(before, facts));
    requireSameServices(now);
    now.requireData(hosts);
    return now;
  }

  /**
   * A cluster has no phases if an id on a disk contradicts the inventory, as after two disks have
   * changed places. Nothing would then start or verify its services.
   */
  private void requireSameServices(ClusterServices now) {
    Set<String> lost = new TreeSet<>();
    services.phases().forEach(phase -> lost.add(phase.component()));
    now.phases().forEach(phase -> lost.remove(phase.component()));
    if (!lost.isEmpty()) {
      throw context.refuse(
          null,
          String.join(", ", lost) + " not started on " + String.join(", ", hosts),
          "the ids in the data directories are not those from before the reboot",
          "Check which disk is mounted where; 'groundwork check' shows the ids. Names such as /dev/sdb can change at a boot, so use UUID= in /etc/fstab. Keep the inventory's ids, and run the same command again.");
    }
  }

  private static PlanContext with(PlanContext all, Map<String, Facts> facts) {
    return new PlanContext(all.inventory(), facts, all.archives(), all.unreachable());
  }

  /** Starts and verifies one component after the other, in the order of an install. */
  public void rejoin() {

    Map<String, List<Phase>> phases =
        services.installPhases().stream()
            .collect(
                Collectors.groupingBy(Phase::component, LinkedHashMap::new, Collectors.toList()));
    phases.keySet().retainAll(affectedComponents());
    phases.forEach((component, all) -> {
      services.start(component, hosts);
      runner().end(hosts.stream().flatMap(h -> hooks().drains(h, component).stream()));
      all.forEach(this::verify);
    });
  }

  /**
   * The phase of a clustered service returns leaders and sends test messages. The components of a
   * drained host send their test data, too, because its network was set up anew.
   */
  private void verify(Phase phase) {
    boolean isService = phase.rollingRestartPolicy() != null;
    List<Gate> gates =
        phase.gates().stream()
            .filter(gate -> isService || gate.host() == null || hosts.contains(gate.host()))
            .map(Gate::withoutChanges)
            .toList();
    services.gateRunner().requireOpen(gates.stream().filter(gate -> !gate.writes()).toList());
    if (isService) {
      services.gateRunner().run(phase.steps());
      services.gateRunner().run(ClusterServices.policy(phase).stepsAfterReboot());
    }
    if (isService
        || services.planContext().hostsWith(phase.component()).stream()
            .anyMatch(h -> hosts.contains(h.name()) && hooks().isDrained(h.name()))) {
      services.gateRunner().requireOpen(gates.stream().filter(Gate::writes).toList());
    }
  }

  /** Returns the components of the hosts, the others of their clusters, and what was drained. */
  private Set<String> affectedComponents() {
    Inventory inventory = context.runInputs().inventory();
    List<Component> own = hosts.stream().flatMap(host -> hooks().components(host)).toList();
    Set<String> clusters =
        own.stream()
            .map(component -> ClusteredComponent.clusterOf(component, inventory))
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    boolean isDrained = hosts.stream().anyMatch(hooks()::isDrained);
    return context.components().stream()
        .filter(component ->
            own.contains(component)
                || clusters.contains(ClusteredComponent.clusterOf(component, inventory))
                || (isDrained && component instanceof KubernetesWorkload))
        .map(component -> component.schema().name())
        .collect(Collectors.toSet());
  }

  private ComponentHooks hooks() {
    return new ComponentHooks(context, services.planContext());
  }
}
