package io.groundwork.controller.engine.review;

import static io.groundwork.controller.engine.review.ChangingCommand.HAND_BACK;
import static io.groundwork.controller.engine.review.ChangingCommand.REBUILD;
import static io.groundwork.controller.engine.review.ChangingCommand.REMOVE_CONNECTOR;
import static io.groundwork.controller.engine.review.ChangingCommand.REMOVE_DEAD_HOST;
import static io.groundwork.controller.engine.review.ChangingCommand.REMOVE_MIRROR;
import static io.groundwork.controller.engine.review.ChangingCommand.RESET;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.checklist.MemberChecklist;
import io.groundwork.controller.component.ClusteredComponent;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledHost;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Compares the inventory with what is installed, for the commands that cannot be undone. Only a
 * difference that changes what the command does to its {@link Target} is refused.
 */
final class InstalledCheck {

  private final RunContext context;
  private final ChangingCommand command;
  private final Target target;
  private final Inventory inventory;
  private final PlanContext hosts;
  private final InstalledCluster cluster;
  private final Findings findings = new Findings();

  /**
   * @param facts of the hosts that were reached
   */
  InstalledCheck(
      RunContext context, ChangingCommand command, Target target, Map<String, Facts> facts) {
    this.context = context;
    this.command = command;
    this.target = target;
    this.inventory = context.runInputs().inventory();
    this.hosts = PlanContext.ofReached(inventory, facts);
    this.cluster = InstalledCluster.of(hosts);
  }

  List<Finding> findings(UnlistedHosts unlisted) {
    unlisted.of(hosts).stream()
        .filter(this::concerns)
        .forEach(host -> findings.add(unlisted.missing(hosts, host)));
    for (Host host : inventory.hosts().values()) {
      HostCheck check = new HostCheck(findings, host.name(), MemberChecklist.INSTALLED);
      Optional<Finding> unreadable =
          cluster.unreadable(host.name(), RecordKind.HOSTS, MemberChecklist.INSTALLED);
      if (unreadable.isPresent()) {
        findings.add(unreadable.get());
        continue;
      }
      InstalledHost installed = cluster.host(host);
      checkRoles(check, host, installed);
      if (target.hosts().contains(host.name()) && !isInCluster()) {
        InstalledHost listed = InstalledHost.listed(context.runInputs().components(), hosts, host);
        checkName(check, host, installed);
        if (!installed.address().equals(host.address())
            && (command == REMOVE_DEAD_HOST || rebuilds())) {
          findings.add(unlisted.moved(hosts, installed, host));
        }
        for (Component component : context.components(host)) {
          checkSettings(check, host, component, listed);
        }
        if (!hosts.isUnreachable(host) && isOwn(host)) {
          new InstalledDirectories(context, command, target, host, cluster)
              .check(check, context.components(host), listed);
        }
      }
    }
    return findings.all();
  }

  /** The check of the cluster's name has judged the directories that another name has recorded. */
  private boolean isOwn(Host host) {
    InstalledMachine machine = cluster.machine(host.name());
    return !machine.isInstalled() || machine.belongsTo(inventory.cluster());
  }

  private boolean rebuilds() {
    return command == REBUILD || command == ChangingCommand.RECOVER;
  }

  private boolean isReset() {
    return command == RESET || command == HAND_BACK;
  }

  /** Checks whether the command deletes something in a cluster, and leaves its members alone. */
  private boolean isInCluster() {
    return command == REMOVE_CONNECTOR || command == REMOVE_MIRROR;
  }

  private boolean isLimited() {
    return !target.hosts().containsAll(inventory.hosts().keySet());
  }

  /** Without a record, the roles of a host are not known: it may be a member. */
  private boolean concerns(InstalledHost unlisted) {
    return unlisted.roles().isEmpty()
        ? unlisted.isBlank()
        : unlisted.roles().stream().anyMatch(role -> concerns(role, !isLimited()));
  }

  /**
   * Checks whether the command would do something else if the inventory had a role.
   *
   * @param isOnTarget whether the command acts on the host that has the role
   */
  private boolean concerns(String role, boolean isOnTarget) {
    Component component = context.runInputs().components().get(role);
    if (component == null || isInCluster()) {
      return target.components().contains(role);
    }
    boolean isTouched =
        !isReset()
            || target.components().contains(role)
            || !Collections.disjoint(component.schema().needs(), target.components());
    return (isOnTarget && isTouched)
        || clusters().contains(ClusteredComponent.clusterOf(component, inventory));
  }

  /** Returns the clusters that lose a member, or get one back. */
  private Set<String> clusters() {
    Set<String> clusters = new HashSet<>();
    for (Host host : inventory.hosts().values()) {
      for (Component component :
          target.hosts().contains(host.name()) ? context.components(host) : List.<Component>of()) {
        String cluster = ClusteredComponent.clusterOf(component, inventory);
        if (cluster != null && target.components().contains(component.schema().name())) {
          clusters.add(cluster);
        }
      }
    }
    return clusters;
  }

  private void checkRoles(HostCheck check, Host host, InstalledHost installed) {
    Set<String> missing = new TreeSet<>();
    for (Component component : context.components()) {
      String name = component.schema().name();
      boolean isListed =
          host.roles().contains(name) || (!component.schema().isOnEveryHost() && host.has(name));
      if (!isListed
          && (installed.has(name) || isLeftRunning(host, name))
          && concerns(name, target.hosts().contains(host.name()))) {
        missing.add(name);
      }
    }
    if (!missing.isEmpty()) {
      Set<String> roles = new TreeSet<>(host.roles());
      roles.addAll(missing);
      InstalledHost whole =
          new InstalledHost(host.name(), host.address(), List.copyOf(roles), installed.marks());
      check.error(
          "it has the role " + String.join(", ", missing) + ", which the inventory lacks",
          "the command would act as if that were not installed",
          "Restore this below hosts, with the role's other settings: "
              + whole.inventoryLine()
              + (missing.stream().anyMatch(installed::has)
                  ? ""
                  : ". If nothing needs its service any more, stop that with systemctl."));
    }
  }

  /**
   * An install without the role takes it out of the records, but does not stop its service. Its
   * cluster has done without it since, so it only counts where its programs or secrets are deleted.
   */
  private boolean isLeftRunning(Host host, String component) {
    InstalledMachine machine = cluster.machine(host.name());
    boolean isCleaned = !rebuilds() && target.hosts().contains(host.name());
    return (isCleaned || !machine.isInstalled()) && machine.serves(component + ".service");
  }

  /** Keys are locked out, and nodes of Kubernetes deleted, by the name of their host. */
  private void checkName(HostCheck check, Host host, InstalledHost installed) {
    if (!installed.name().equals(host.name())
        && !installed.roles().isEmpty()
        && (!isReset() || isLimited())) {
      check.error(
          "the machine at " + host.address() + " was installed as " + installed.name(),
          "its clusters know it by that name, and the command may be meant for another machine",
          "Restore this below hosts: " + installed.inventoryLine());
    }
  }

  private void checkSettings(
      HostCheck check, Host host, Component component, InstalledHost listed) {
    String name = component.schema().name();
    if (!target.components().contains(name)) {
      return;
    }
    Map<String, String> settings = cluster.settings(host, component);
    if (component instanceof InstalledValues values) {
      settings.keySet().removeIf(setting -> isReset() && !values.decidesReset(setting));
    }
    if (isReset()) {
      settings.remove(InstalledHost.ID); // A reset tells no cluster that a member leaves.
    }
    settings.forEach((setting, value) -> {
      // An id may be left out of the inventory, because the cluster knows it.
      String other = listed.settings(name).getOrDefault(setting, value);
      if (!Objects.equals(value, other)) {
        check.error(
            name + " is installed with " + setting + " " + value + ", the inventory has " + other,
            "the command would act on something else than what is installed",
            "Restore this for " + host.name() + ": " + name + ": {" + setting + ": " + value + "}");
      }
    });
    // With deleted data, the plan of the reset refuses the same.
    if (cluster.machine(host.name()).isTakenOver(name + ".service")
        && !target.deletesData()
        && !rebuilds()
        && component.requirements(inventory, host).takeovers().isEmpty()) {
      check.error(
          name + " was taken over here, but the inventory does not say so",
          "the command would neither hand it back nor spare the former installation",
          "Put 'adopted: true' back into the inventory.");
    }
  }
}
