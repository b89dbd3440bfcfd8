package io.groundwork.controller.command.remove;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.command.execution.HostArgument;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ClusterMember;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.shared.installed.UnlistedMember;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.RunScope;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.Problems;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A host that leaves its clusters.
 *
 * @param role the only role that it loses; null if it leaves all its clusters
 * @param componentsToRemove what to remove from the host
 * @param remaining the inventory without the host, or with its other roles only
 */
record HostRemoval(
    Host host, @Nullable String role, ComponentsToRemove componentsToRemove, Inventory remaining) {
  static final String KAFKA = "kafka";
  static final String ZOOKEEPER = "zookeeper";
  static final String CONTROLLER = Controllers.NAME;

  /** The roles that can leave a host alone. */
  private static final List<String> ROLES = List.of(KAFKA, CONTROLLER, ZOOKEEPER, Worker.NAME);

  /**
   * Returns the removal of a host that can be reached.
   *
   * @throws InvalidInputException if there is no such host, or the inventory is invalid without it
   */
  static HostRemoval of(RunInputs runInputs, String name, @Nullable String role) {
    Inventory all = runInputs.inventory();
    Host host = HostArgument.require(all, "--host", name);
    ComponentsToRemove componentsToRemove =
        role == null
            ? ComponentsToRemove.of(runInputs, host)
            : ComponentsToRemove.keeping(runInputs, host, otherRoles(host, role));
    return right(
        runInputs,
        new HostRemoval(
            host,
            role,
            componentsToRemove,
            componentsToRemove.stays() ? all.with(componentsToRemove.host()) : without(all, name)));
  }

  /**
   * Returns the removal of a host whose machine is gone for good. All of its roles are removed.
   *
   * @throws InvalidInputException if there is no such host, or the inventory is invalid without it
   */
  static HostRemoval gone(RunInputs runInputs, String name) {
    Inventory all = runInputs.inventory();
    Host host = HostArgument.require(all, "--host", name);
    return right(
        runInputs,
        new HostRemoval(host, null, ComponentsToRemove.of(runInputs, host), without(all, name)));
  }

  private static List<String> otherRoles(Host host, String role) {
    if (!ROLES.contains(role)) {
      throw new InvalidInputException(
          "--role " + role,
          "only these roles can be removed alone: " + String.join(", ", ROLES),
          "Name one of them. To take the host out of all its clusters, leave --role out.");
    }
    if (role.equals(CONTROLLER) && Controllers.isCombined(host)) {
      throw new InvalidInputException(
          "--role " + role,
          "the controller of " + host.name() + " runs in the process of its broker",
          "Such a controller cannot leave: see docs/guides/adopted.md.");
    }
    if (!host.roles().contains(role)) {
      throw new InvalidInputException(
          "--role " + role,
          "in the inventory, " + host.name() + " has the roles " + host.roles(),
          "Keep the role in the inventory, with its id, until this command has finished.");
    }
    return host.roles().stream().filter(each -> !each.equals(role)).toList();
  }

  private static Inventory without(Inventory all, String name) {
    return all.filter(other -> !other.name().equals(name));
  }

  private static HostRemoval right(RunInputs runInputs, HostRemoval hostRemoval) {
    hostRemoval.validate(runInputs);
    return hostRemoval;
  }

  String name() {
    return host.name();
  }

  /** Checks whether a component is removed from the host. */
  boolean loses(String component) {
    return componentsToRemove.components().contains(component);
  }

  private String refused() {
    return (role == null ? name() : "the role " + role + " of " + name()) + " cannot be removed";
  }

  /** Returns the names of the components whose hosts are members of a cluster. */
  static Set<String> clustered(RunInputs runInputs) {
    return runInputs.components().entrySet().stream()
        .filter(e -> ClusteredComponent.clusterOf(e.getValue(), runInputs.inventory()) != null)
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private void validate(RunInputs runInputs) {
    if (clustered(runInputs).stream().noneMatch(host::has)) {
      throw new InvalidInputException(
          refused(),
          "it is not a member of a cluster",
          "Delete it from the inventory. What is installed on it stays there.");
    }
    List<String> wrong = new ArrayList<>();
    Problems problems =
        new Problems() {
          @Override
          public void errorForInstall(String message, @Nullable String hint, String... place) {
            // A removal installs no more of the inventory than the cluster has.
          }

          @Override
          public void error(String message, @Nullable String hint, String... place) {
            wrong.add(message + (hint == null ? "" : " (" + hint + ")"));
          }

          @Override
          public void warning(String message, @Nullable String hint, String... place) {
            // Ignored here: all other commands report warnings.
          }

          @Override
          public void add(Problem problem) {
            // Ignored here: a playbook may name the host until it is removed.
          }
        };
    for (Component component : runInputs.components().values()) {
      component.validate(remaining, problems);
    }
    if (!wrong.isEmpty()) {
      throw new InvalidInputException(
          refused(),
          "without it, the inventory would not be valid: " + String.join("; ", wrong),
          "Correct this first, or add another host.");
    }
  }

  /** Returns the run context of the remaining hosts. */
  RunContext others(RunContext context) {
    Set<String> change = new HashSet<>(context.changeableHosts());
    change.retainAll(remaining.hosts().keySet());
    RunScope scope = context.scope().withHosts(change);
    return new RunContext(
        context.runInputs().withInventory(remaining),
        scope,
        context.executor(),
        context.sessionPool(),
        context.hostOutcomes(),
        context.passedGates(),
        context.cancellation());
  }

  /** Returns the plan context of the remaining hosts, once the leaving services have stopped. */
  PlanContext remaining(PlanContext planContext) {
    Map<String, Facts> facts = new LinkedHashMap<>(planContext.facts());
    facts.keySet().retainAll(remaining.hosts().keySet());
    facts.computeIfPresent(name(), (name, own) -> withoutLeavingServices(own));
    PlanContext rest =
        new PlanContext(remaining, facts, planContext.archives(), planContext.unreachable());
    Set<ClusterMember> away = new HashSet<>(planContext.leftDown());
    away.removeIf(each ->
        each.host().equals(name())
            && (!componentsToRemove.stays()
                || componentsToRemove.components().contains(each.component())));
    return away.isEmpty() ? rest : rest.forRepair(away);
  }

  private Facts withoutLeavingServices(Facts facts) {
    List<String> units =
        componentsToRemove.components().stream().map(UnlistedMember::unit).toList();
    return facts.with(
        facts.listeners().stream().filter(each -> !units.contains(each.unit())).toList(),
        facts.answers(),
        facts.former());
  }

  /**
   * Checks that the clusters can do without the host.
   *
   * @param why why the ensemble cannot, or null if it can or the host is not a member of one
   * @param next what the user can do if they cannot
   */
  void requireDispensable(RunContext context, @Nullable String why, String next) {
    if (loses(KAFKA) && remaining.with(KAFKA).isEmpty()) {
      refuse(context, "it is the only broker, and no other host has its data", next);
    }
    if (why != null) {
      refuse(context, why, next);
    }
  }

  /**
   * Returns how the host leaves the clusters that have no steps of their own, after checking that
   * they can do without it.
   *
   * @param all the plan context of all hosts, without the facts of this one if its machine is gone
   * @param next what the user can do if another member must be added first
   */
  List<MemberExit> memberExits(RunContext context, PlanContext all, PlanContext rest, String next) {
    List<MemberExit> exits = new ArrayList<>();
    for (String name : clustered(context.runInputs())) {
      MemberExit exit =
          loses(name)
                  && context.runInputs().components().get(name) instanceof ClusteredComponent member
              ? member.exit(all, rest, host)
              : null;
      if (exit == null) {
        continue;
      }
      Issue refusal = exit.refusal();
      if (refusal != null) {
        refuse(context, refusal.why(), refusal.next().isEmpty() ? next : refusal.next());
      }
      exits.add(exit);
    }
    return exits;
  }

  private void refuse(RunContext context, String why, String next) {
    throw context.refuse(new Issue(refused(), why, next).failure(null));
  }

  /** Checks whether a unit of the host listens on a port. */
  boolean runs(PlanContext planContext, String unit) {
    return planContext.facts(host).isListening(unit);
  }

  /** Returns the roles that the host loses. */
  List<String> left() {
    return host.roles().stream()
        .filter(role -> !componentsToRemove.host().roles().contains(role))
        .toList();
  }

  /**
   * The components to remove from a host that leaves its clusters: those of the clusters, those
   * that need them, and those that only they need, such as the JDK. Components that other roles of
   * the host need stay, and so do those that every machine has.
   *
   * @param components names of the components to remove
   * @param host the host without them
   */
  record ComponentsToRemove(Set<String> components, Host host) {

    static ComponentsToRemove of(RunInputs runInputs, Host host) {
      Map<String, Component> components = runInputs.components();
      Set<String> clustered = clustered(runInputs);
      List<String> roles =
          host.roles().stream()
              .filter(
                  role -> Collections.disjoint(needed(components, host, List.of(role)), clustered))
              .toList();
      return keeping(runInputs, host, roles);
    }

    /** Returns all that these roles of the host do not need. */
    static ComponentsToRemove keeping(RunInputs runInputs, Host host, List<String> roles) {
      Map<String, Component> components = runInputs.components();
      Set<String> needed = needed(components, host, roles);
      Set<String> goes = new TreeSet<>();
      for (String name : host.settings().keySet()) {
        Component component = components.get(name);
        if (component != null && !component.schema().isOnEveryHost() && !needed.contains(name)) {
          goes.add(name);
        }
      }
      Map<String, Record> settings = new LinkedHashMap<>(host.settings());
      settings.keySet().removeAll(goes);
      return new ComponentsToRemove(
          goes,
          new Host(
              host.name(),
              host.address(),
              roles,
              host.groups(),
              host.ssh(),
              host.sudo(),
              host.accept(),
              settings));
    }

    /** Checks whether the host has other roles, and therefore stays in the inventory. */
    boolean stays() {
      return !host.roles().isEmpty();
    }

    private static Set<String> needed(
        Map<String, Component> components, Host host, List<String> roles) {
      Set<String> needed = new HashSet<>();
      Deque<String> open = new ArrayDeque<>(roles);
      while (!open.isEmpty()) {
        String name = open.pop();
        Component component = components.get(name);
        if (needed.add(name) && component != null) {
          open.addAll(component.needs(host));
        }
      }
      return needed;
    }
  }
}
