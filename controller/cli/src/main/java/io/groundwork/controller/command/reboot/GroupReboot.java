package io.groundwork.controller.command.reboot;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.command.reboot.MachineGate.EarlierCommandEnded;
import io.groundwork.controller.command.reboot.RebootRecord.Stage;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostDrain;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kubernetes.KubernetesWorkload;
import io.groundwork.controller.engine.ComponentHooks;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.ClusterServices;
import io.groundwork.controller.engine.apply.DrainRunner;
import io.groundwork.controller.engine.facts.Preflight;
import io.groundwork.controller.engine.gate.ClockCorrect;
import io.groundwork.controller.report.RunAbortedException;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Takes machines out of their clusters, reboots them at the same time, and brings them back. Every
 * step may be repeated, so a later run continues with the same steps.
 */
final class GroupReboot {
  private final RunContext context;
  private final RebootOptions options;
  private final List<RebootHost> hosts;
  private final List<String> others;
  private ClusterServices services;

  GroupReboot(
      RunContext context, RebootOptions options, ClusterServices services, List<RebootHost> hosts) {
    this.context = context;
    this.options = options;
    this.services = services;
    this.hosts = hosts;
    this.others = new ArrayList<>(services.planContext().facts().keySet());
    others.removeAll(names(hosts));
  }

  /**
   * Returns the services with the facts that the hosts have afterwards.
   *
   * @throws RunAbortedException if a host is not back; the reason has been reported
   */
  ClusterServices run() {
    try {
      leave(hosts.stream().filter(host -> !host.hasRebooted()).toList());
      rebootMachines();
      refreshFacts(names(hosts));
      rejoin();
    } catch (RunAbortedException | SessionException e) {
      hosts.stream().filter(RebootHost::isUnfinished).forEach(this::noteUnfinished);
      throw e;
    }
    for (RebootHost host : hosts) {
      host.advance(Stage.DONE);
      context.hostOutcomes().markComplete(host.name());
    }
    return services;
  }

  private void leave(List<RebootHost> leaving) {
    Set<String> names = names(leaving);
    services
        .gateRunner()
        .requireOpen(
            leaving.stream()
                .filter(host -> host.runsEarlierCommand(options))
                .<Gate>map(host -> new EarlierCommandEnded(host.name()))
                .toList());
    // A clock that is wrong now would keep the services from starting again.
    services
        .gateRunner()
        .withShortTimeouts()
        .requireOpen(names.stream().<Gate>map(name -> new ClockCorrect(name, others)).toList());
    services
        .gateRunner()
        .requireOpen(names.stream().flatMap(name -> hooks().gatesBefore(name).stream()).toList());
    services.awaitStopGates(names);
    for (RebootHost host : leaving) {
      context.cancellation().throwIfCancelled();
      boolean isUntouched = !host.isUnfinished();
      host.begin(hooks().dataDirectories(host.name()));
      drain(host, hooks().drains(host.name()))
          .begin("not rebooted", isUntouched ? host::removeRecord : () -> {});
    }
    services.stop(names);
  }

  private DrainRunner drain(RebootHost host, List<HostDrain> drains) {
    return new DrainRunner(context, services.gateRunner(), host.name(), drains);
  }

  /** If a machine fails, the others of the group start their services before the run ends. */
  private void rebootMachines() {
    Map<String, CompletableFuture<Void>> ends = new LinkedHashMap<>();
    for (RebootHost host : hosts) {
      MachineReboot reboot = new MachineReboot(context, options, services, host);
      ends.put(host.name(), context.executor().start(() -> reboot.run(others)));
    }
    try {
      HostExecutor.awaitAll(List.copyOf(ends.values()));
    } catch (RunAbortedException | SessionException e) {
      ends.values().removeIf(CompletableFuture::isCompletedExceptionally);
      if (!ends.isEmpty() && !context.cancellation().isCancelled()) {
        refreshFacts(ends.keySet());
        services.phases().forEach(phase -> services.start(phase.component(), ends.keySet()));
      }
      throw e;
    }
  }

  private void refreshFacts(Set<String> names) {
    PlanContext before = services.planContext();
    Map<String, Facts> some = new LinkedHashMap<>(before.facts());
    some.keySet().retainAll(names);
    Map<String, Facts> facts = new LinkedHashMap<>(before.facts());
    facts.putAll(new Preflight(context).refreshFacts(with(before, some)).facts());
    services = new ClusterServices(context, with(before, facts));
    services.requireData(names);
  }

  private static PlanContext with(PlanContext all, Map<String, Facts> facts) {
    return new PlanContext(all.inventory(), facts, all.archives(), all.unreachable());
  }

  /** Starts and verifies one component after the other, in the order of an install. */
  private void rejoin() {
    Map<String, List<Phase>> phases =
        services.installPhases().stream()
            .collect(
                Collectors.groupingBy(Phase::component, LinkedHashMap::new, Collectors.toList()));
    phases.keySet().retainAll(affectedComponents());
    phases.forEach(
        (component, all) -> {
          services.start(component, names(hosts));
          hosts.forEach(host -> drain(host, hooks().drains(host.name(), component)).end());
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
            .filter(gate -> isService || gate.host() == null || !others.contains(gate.host()))
            .toList();
    services.gateRunner().requireOpen(gates.stream().filter(gate -> !gate.writes()).toList());
    if (isService) {
      services.gateRunner().run(phase.steps());
      services.gateRunner().run(ClusterServices.policy(phase).stepsAfterReboot());
    }
    if (isService
        || hosts.stream()
            .anyMatch(h -> h.host().has(phase.component()) && hooks().isDrained(h.name()))) {
      services.gateRunner().requireOpen(gates.stream().filter(Gate::writes).toList());
    }
  }

  /** Returns the components of the hosts, the others of their clusters, and what was drained. */
  private Set<String> affectedComponents() {
    Inventory inventory = context.runInputs().inventory();
    List<Component> own = hosts.stream().flatMap(host -> hooks().components(host.name())).toList();
    Set<String> clusters =
        own.stream()
            .map(component -> ClusteredComponent.clusterOf(component, inventory))
            .filter(Objects::nonNull)
            .collect(Collectors.toSet());
    boolean isDrained = names(hosts).stream().anyMatch(hooks()::isDrained);
    return context.runInputs().components().values().stream()
        .filter(
            component ->
                own.contains(component)
                    || clusters.contains(ClusteredComponent.clusterOf(component, inventory))
                    || (isDrained && component instanceof KubernetesWorkload))
        .map(component -> component.schema().name())
        .collect(Collectors.toSet());
  }

  private void noteUnfinished(RebootHost host) {
    host.note(
        "not finished: it may be out of service. The same command continues here; "
            + (hooks().isDrained(host.name())
                ? "'kubectl uncordon' only lets it run pods again"
                : "'groundwork start' only starts its Kafka and ZooKeeper services"));
  }

  private ComponentHooks hooks() {
    return new ComponentHooks(context, services.planContext());
  }

  private static Set<String> names(List<RebootHost> hosts) {
    return hosts.stream().map(RebootHost::name).collect(Collectors.toCollection(TreeSet::new));
  }
}
