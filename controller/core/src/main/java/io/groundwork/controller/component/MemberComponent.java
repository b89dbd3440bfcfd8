package io.groundwork.controller.component;

import io.groundwork.agent.data.Quorum;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.PortResults;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.ServiceLoader;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A component whose members run as the unit NAME.service. Encryption, metrics and the care of hosts
 * ask it what it is. What every service must answer has no default, so that it cannot be forgotten.
 */
public interface MemberComponent extends ClusteredComponent {
  /** All of them in the order of their names, only for what this interface declares. */
  List<MemberComponent> ALL =
      ServiceLoader.load(Component.class).stream()
          .filter(each -> MemberComponent.class.isAssignableFrom(each.type()))
          .map(each -> (MemberComponent) each.get())
          .sorted(Comparator.comparing(each -> each.schema().name()))
          .toList();

  /** Their names. */
  List<String> NAMES = ALL.stream().map(each -> each.schema().name()).toList();

  @Override
  default Prerequisites prerequisites(PlanContext planContext, Host host) {
    return Prerequisites.ofUnits(schema().name() + ".service");
  }

  /**
   * Checks whether the component exists to be a quorum, which starts before the others. Only {@link
   * #voters} says who counts for a majority.
   */
  boolean isQuorum();

  /** Checks whether a host's member was adopted with listeners that are not Groundwork's. */
  default boolean keepsListeners(Host host) {
    return false;
  }

  /** Returns the hosts whose members form a quorum; none if the component has no quorum. */
  default List<Host> voters(Inventory inventory) {
    return isQuorum() ? inventory.with(schema().name()) : List.of();
  }

  /** Checks whether it has voters, of which a majority should run in the hosts' present state. */
  default boolean needsMajority(PlanContext planContext) {
    return !voters(planContext.inventory()).isEmpty();
  }

  /** Checks whether the cluster can serve with only those of its members that pass a test. */
  default boolean servesWith(Inventory inventory, Predicate<Host> runs) {
    List<Host> voters = voters(inventory);
    return isDispensable()
        || (voters.isEmpty()
            ? inventory.with(schema().name()).stream().anyMatch(runs)
            : Quorum.hasMajority(voters, runs));
  }

  /** Checks whether the facts show that a stopped member has only a part of its data. */
  default boolean isOutdated(Host host, Facts facts) {
    return false;
  }

  /** Checks whether its members can refuse the key of one host, without new keys for all. */
  default boolean refusesSingleKeys(Inventory inventory) {
    return false;
  }

  /** Returns the line that names the service's key; null if it gets no keys. */
  @Nullable FileLines keyLine();

  /**
   * Returns how the service serves its metrics on a host that wants metrics; null if not at all.
   */
  @Nullable Metrics metrics(Host host);

  /**
   * Checks whether its install stops a member of another component whose host has lost the role.
   */
  default boolean retires(PlanContext planContext, Host host, String role) {
    return false;
  }

  /** Returns the ports at which the member on a host serves others while it runs. */
  List<PortResults.Target> servedPorts(PlanContext planContext, Host host);

  /** Returns texts of the log entries that show a step of a member's start or shutdown. */
  default List<String> loggedSteps() {
    return List.of();
  }

  /**
   * Returns for how long a member with closed ports has taken no step. Empty if it does work that
   * may take any time, or waits for others: it is not hung then.
   */
  default OptionalLong idleSeconds(ClosedProcess process) {
    return OptionalLong.of(process.work().stateSeconds());
  }

  /** Returns the ports that the member on a host opens at the host's address. */
  default List<Integer> portsAtAddress(PlanContext planContext, Host host) {
    return servedPorts(planContext, host).stream()
        .filter(target -> target.address().equalsIgnoreCase(host.address()))
        .map(PortResults.Target::port)
        .toList();
  }

  /** Returns its graphs on the dashboard. */
  List<Panel> panels();

  /**
   * A port for Prometheus.
   *
   * @param setting the key below metrics that defines the port
   * @param metric one that every version of the service has
   * @param needsAgent whether the JMX agent serves the metrics, and not the service itself
   */
  record Metrics(int port, String setting, String metric, boolean needsAgent) {}

  /**
   * A graph on the dashboard.
   *
   * @param unit Grafana's name of the unit
   * @param query for Prometheus; {@code $c} stands for the selection of the cluster
   */
  record Panel(String title, String unit, String query, String legend) {
    /** Creates a graph with one line for each host. */
    public Panel(String title, String unit, String query) {
      this(title, unit, query, "{{host}}");
    }
  }
}
