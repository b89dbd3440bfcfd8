package io.groundwork.controller.component;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.report.Issue;
import io.groundwork.controller.report.StatusSample;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Defines one thing that Groundwork installs, such as Kafka or a JDK. {@link
 * java.util.ServiceLoader} finds the implementations; playbooks/site.yaml defines their order.
 * Components whose hosts form a cluster implement {@link ClusteredComponent}.
 */
public interface Component {
  /** Returns the component's name, its settings, and the components that it requires. */
  ComponentSchema schema();

  /**
   * Returns the components that this one requires on a host.
   *
   * @param host has the component
   */
  default List<String> needs(Host host) {
    return schema().needs();
  }

  /**
   * Returns the directories below /opt and /var/cache from which it runs programs, jars or native
   * libraries on any host, each with a final slash. A host with fapolicyd must allow them.
   */
  default List<String> programDirectories() {
    return List.of();
  }

  /** Validates the inventory across hosts, without facts: ids, members, ports. */
  default void validate(Inventory inventory, Problems problems) {}

  /**
   * Returns what the component needs of a host.
   *
   * @param host has the component
   */
  default HostRequirements requirements(Inventory inventory, Host host) {
    return new HostRequirements();
  }

  /** Checks whether its required ports must differ from those of the other components. */
  default boolean reservesPorts(Inventory inventory) {
    return true;
  }

  /**
   * Says how the hosts show that a missing data directory was in use, although its host has no
   * record of it: it was reinstalled, or an earlier version installed it.
   *
   * @param path declared in {@link #requirements}
   * @return a clause such as "it is exported"; empty for a new directory
   */
  default Optional<String> useOfDirectory(
      PlanContext planContext, Host host, String path, NodeQueries nodeQueries) {
    return Optional.empty();
  }

  /** Returns the requests that show the component. They go to every host, whatever its roles. */
  default List<FactRequest<?>> requestsOnEveryHost() {
    return List.of();
  }

  /** Checks the plan against the facts before anything is changed. Errors stop the run. */
  default void preflight(PlanContext planContext, Findings findings) {}

  /** Checks whether its preflight plans the others, which may need what their own one provides. */
  default boolean plansOthers() {
    return false;
  }

  /**
   * Checks the plan against conditions that only {@code check}, and {@code install} before its
   * first change, query from the nodes.
   */
  default void preflightConditions(
      PlanContext planContext, Map<String, Condition> conditions, Findings findings) {}

  /**
   * Returns the packages, units and kernel modules that the review checks. It is also asked after
   * {@link #preflight} has found errors.
   *
   * @param host has the component
   */
  default Prerequisites prerequisites(PlanContext planContext, Host host) {
    return Prerequisites.ofUnits();
  }

  /**
   * Returns the units whose journals {@code logs} reads.
   *
   * @param host has the component
   */
  default List<String> loggedUnits(PlanContext planContext, Host host) {
    return prerequisites(planContext, host).units();
  }

  /** Returns the secrets that the inventory does not contain, so that logs can mask them, too. */
  default List<Secret> computedSecrets(Inventory inventory) {
    return List.of();
  }

  /**
   * Asks a host whether it can get what else the component needs from outside, such as images. Runs
   * together with {@link #preflightConditions}.
   *
   * @param host has the component
   */
  default void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {}

  /**
   * Warns of what will stop working at a known time, such as a certificate that expires. Part of
   * the preflight checks, and of {@code status}.
   */
  default void checkExpiry(PlanContext planContext, Findings findings) {}

  /** Returns when each certificate on the reached hosts expires, however far away that is. */
  default List<StatusSample> certificateEnds(PlanContext planContext) {
    return List.of();
  }

  /** Returns the checks that ask the installed or running services. */
  default LiveChecks liveChecks(PlanContext planContext) {
    return LiveChecks.NONE;
  }

  /**
   * Adds what its part of {@code status} names in the questions to a host, so that a viewer may ask
   * them, too. The addresses, ports, units and directories of {@link #requirements} are known.
   *
   * @param host has the component
   */
  default void showToViewers(PlanContext planContext, Host host, ViewerNames names) {}

  /** Returns the stages that depend on what the running services answer, for one run. */
  default LiveStages liveStages(RunControl run) {
    return LiveStages.NONE;
  }

  /**
   * Returns the phases that install this component on its hosts. A pure function: the same context
   * gives the same phases.
   */
  List<Phase> phases(PlanContext planContext);

  /**
   * Returns the phases that a reset reverts. They contain everything that an install may have put
   * on the hosts, also where {@link #phases} no longer changes it.
   */
  default List<Phase> installedPhases(PlanContext planContext) {
    return phases(planContext);
  }

  /** Checks whether its phases come even before those that {@link Phase#precedesServices}. */
  default boolean preparesMachine() {
    return false;
  }

  /** Returns the resources of any host in its phases that {@link Phase#precedesServices}. */
  default List<Resource> beforeServices(PlanContext planContext, Host host) {
    return List.of();
  }

  /** Returns the commands with which users can try the finished cluster, in their order. */
  default List<FirstCommand> firstCommands(Inventory inventory) {
    return List.of();
  }

  /** Returns the endpoints of the finished cluster for display, one line each. */
  default List<String> endpoints(PlanContext planContext) {
    return List.of();
  }

  /**
   * Returns why the component cannot be reverted on this host now, and what to do about it:
   * something that Groundwork did not install depends on it, or data would be lost. Returns null if
   * it can.
   *
   * @param host has the component
   * @param deletesData whether the user wants data to be deleted, too
   */
  default @Nullable Issue revertBlockedBy(PlanContext planContext, Host host, boolean deletesData) {
    return null;
  }

  /** Returns what a host needs after a reset. A file among them replaces the installed one. */
  default List<Resource> keptByReset(PlanContext planContext, Host host) {
    return List.of();
  }
}
