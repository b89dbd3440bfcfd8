package io.groundwork.controller.command.reboot;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.command.checklist.MaintenanceChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.Baseline;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.engine.ComponentHooks;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.apply.ClusterServices;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.ssh.SshRoute;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Checks before the first change that the machines can reboot, and names what that interrupts. */
public record RebootPreflight(RunContext context, ClusterServices services) {
  private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  /**
   * @param hosts the machines to reboot
   * @param stopped the components whose service does not run, by host
   */
  List<Finding> check(Collection<RebootHost> hosts, Map<String, List<String>> stopped) {
    Findings findings = new Findings();
    ComponentHooks hooks = new ComponentHooks(context, services.planContext());
    String ownBoot = ownBoot();
    PlanContext planContext = services.planContext();
    List<SshRoute> routes = SshRoute.to(planContext.reached());
    for (RebootHost host : hosts) {
      if (host.boot().equals(ownBoot)) {
        new HostCheck(findings, host.name(), MaintenanceChecklist.OWN_MACHINE)
            .error(
                "Groundwork is running on this machine",
                "its shutdown would end the run",
                "Run the command on another machine, or leave this one out: --limit '!"
                    + host.name()
                    + "'");
      }
      checkBastion(host.host(), routes, findings);
      checkData(host, hooks.dataDirectories(host.name()), findings);
      hooks.check(host.name(), findings);
    }
    List<String> names = hosts.stream().map(RebootHost::name).toList();
    services.phases().forEach(phase -> checkCluster(phase, names, stopped, findings));
    checkFirstGroup(
        hosts.stream()
            .filter(host -> !host.hasRebooted())
            .map(RebootHost::name)
            .filter(stopped::containsKey)
            .toList(),
        hosts.stream().filter(RebootHost::hasRebooted).map(RebootHost::name).toList(),
        stopped,
        findings);
    return findings.all();
  }

  /** Checks that a machine that keeps its system would be able to serve after its next boot. */
  List<Finding> checkNextBoot(RebootHost host, ClusterPlan plan) {
    ComponentHooks hooks = new ComponentHooks(context, services.planContext());
    return checkNextBoot(
        host.host(), host.obstacles(hooks.dataDirectories(host.name())), plan.items(host.name()));
  }

  static List<Finding> checkNextBoot(
      Host host, HostAnswer.RebootObstacles found, List<ClusterPlan.Item> plan) {
    Findings findings = new Findings();
    checkMounts(host, found, findings);
    checkFirewall(host, found, plan, findings);
    return findings.all();
  }

  private static void checkMounts(Host host, HostAnswer.RebootObstacles found, Findings findings) {
    for (String mount : found.manualMounts()) {
      // Only a warning, because ZFS, a script or a container's runtime may mount it.
      new HostCheck(findings, host.name(), MaintenanceChecklist.BOOT_MOUNT)
          .warning(
              mount + " has data, but neither /etc/fstab nor a mount unit mounts it",
              "unless something else does so at the boot, the machine stays out of service",
              "Add it to /etc/fstab before the reboot.");
    }
    if (!found.missingMounts().isEmpty()) {
      new HostCheck(findings, host.name(), MaintenanceChecklist.BOOT_MOUNT)
          .error(
              "/etc/fstab mounts what does not exist: " + String.join(", ", found.missingMounts()),
              "the machine would boot into emergency mode, without SSH",
              "Correct or delete each of these lines, or add the option nofail.");
    }
  }

  private static void checkFirewall(
      Host host, HostAnswer.RebootObstacles found, List<ClusterPlan.Item> plan, Findings findings) {
    HostCheck check = new HostCheck(findings, host.name(), MaintenanceChecklist.BOOT_FIREWALL);
    List<String> closed = zonesWithoutRules(plan, true);
    // Rules that are not active either are an edit of the inventory, which the boot does not
    // change.
    if (!closed.isEmpty() && zonesWithoutRules(plan, false).isEmpty()) {
      check.error(
          "firewalld's permanent rules lack the cluster's ports in " + String.join(", ", closed),
          "they apply from the next boot on, and may shut the cluster out",
          "Run install first.");
    } else if (!found.runtimeRules().isEmpty()) {
      check.warning(
          "firewalld admits only until the next boot: " + String.join(", ", found.runtimeRules()),
          "these rules are not permanent",
          "If SSH, the cluster or its clients need them, run 'firewall-cmd --runtime-to-permanent' there.");
    }
    if (found.startsClosedFirewall()) {
      String seen = "firewalld is stopped, but starts at the next boot";
      String why = "Groundwork has opened no ports in it, so it may shut the cluster out";
      String disable = " Or run 'systemctl disable firewalld' there.";
      if (Baseline.opensFirewall(host)) {
        check.error(seen, why, "Run 'systemctl start firewalld' there, then install." + disable);
      } else {
        check.warning(seen, why, "Make sure that its permanent rules open the ports." + disable);
      }
    }
  }

  private static List<String> zonesWithoutRules(List<ClusterPlan.Item> plan, boolean kept) {
    return plan.stream()
        .filter(item -> item.resource() instanceof Firewall rules && rules.kept() == kept)
        .flatMap(item -> item.drift().differences().stream())
        .filter(zone -> !zone.wanted().isEmpty())
        .map(Difference::what)
        .toList();
  }

  /** Checks machines that go down outside of a round of reboots. */
  public List<Finding> checkMachines(List<Host> hosts, Map<String, List<String>> stopped) {
    return check(
        hosts.stream().map(host -> RebootHost.read(context, host, "no round")).toList(), stopped);
  }

  /** Returns what the reboots of these machines interrupt, in whatever order. */
  public List<Finding> availabilityRisks(
      List<String> rebooting, Map<String, List<String>> stopped) {
    List<Finding> risks = new ArrayList<>();
    for (Phase phase : services.phases()) {
      List<String> running = running(phase, rebooting, stopped);
      if (!running.isEmpty()) {
        risks.addAll(
            ClusterServices.policy(phase).availabilityRisks(running, context.sessionPool()));
      }
    }
    return risks;
  }

  /**
   * Machines with a stopped service go together, so no cluster may rely on two of them.
   *
   * @param rebooted machines whose services start only after the group has rebooted
   */
  private void checkFirstGroup(
      List<String> group,
      List<String> rebooted,
      Map<String, List<String>> stopped,
      Findings findings) {
    ComponentHooks hooks = new ComponentHooks(context, services.planContext());
    Set<List<String>> conflicts = new LinkedHashSet<>();
    conflicts.add(
        group.stream().filter(h -> hooks.isDrained(h) && !hooks.isLeftInRound(h)).toList());
    for (Phase phase : services.phases()) {
      Set<String> needed = new TreeSet<>(running(phase, group, stopped));
      if (!needed.isEmpty()) {
        rebooted.stream()
            .filter(host -> stopped.getOrDefault(host, List.of()).contains(phase.component()))
            .forEach(needed::add);
      }
      conflicts.add(List.copyOf(needed));
    }
    for (List<String> hosts : conflicts) {
      if (hosts.size() > 1) {
        new HostCheck(findings, hosts.get(0), MaintenanceChecklist.MEMBER_STOPPED)
            .error(
                "a service is stopped on each of " + String.join(", ", hosts),
                "such machines would be down together, but these also serve one cluster",
                "Start the services first: groundwork start --limit " + String.join(",", hosts));
      }
    }
  }

  private static List<String> running(
      Phase phase, List<String> hosts, Map<String, List<String>> stopped) {
    return ClusterServices.members(phase, hosts).stream()
        .filter(host -> !stopped.getOrDefault(host, List.of()).contains(phase.component()))
        .toList();
  }

  /** The reboot of a bastion would cut the connections to the hosts behind it. */
  private void checkBastion(Host host, List<SshRoute> routes, Findings findings) {
    Facts facts = services.planContext().facts(host);
    Set<String> addresses = new HashSet<>(facts.addresses());
    addresses.addAll(List.of(host.name(), host.address(), facts.hostname()));
    SshRoute own =
        routes.stream().filter(each -> each.host().equals(host.name())).findAny().orElseThrow();
    for (SshRoute other : routes) {
      if (!other.host().equals(host.name()) && other.leadsThrough(own, addresses)) {
        new HostCheck(findings, host.name(), MaintenanceChecklist.OWN_MACHINE)
            .error(
                "Groundwork reaches " + other.host() + " through this machine",
                "its shutdown would cut that connection",
                "Leave it out: --limit '!" + host.name() + "'");
        return;
      }
    }
  }

  private void checkData(RebootHost host, List<String> directories, Findings findings) {
    Facts facts = services.planContext().facts(host.host());
    for (String directory : directories) {
      if (PathFileSystem.isEmptiedAtBoot(facts, directory)) {
        new HostCheck(findings, host.name(), DiskChecklist.DATA_PLACE)
            .error(
                directory + " is in memory or below /tmp",
                "the data there would not survive a shutdown",
                "Move the data to a disk, or leave the machine out: --limit '!"
                    + host.name()
                    + "'");
      }
    }
  }

  private void checkCluster(
      Phase phase, List<String> rebooting, Map<String, List<String>> stopped, Findings findings) {

    if (ClusterServices.members(phase, rebooting).isEmpty()) {
      return;
    }
    stopped.forEach((host, components) -> {
      if (components.contains(phase.component()) && !rebooting.contains(host)) {
        new HostCheck(findings, host, MaintenanceChecklist.MEMBER_STOPPED)
            .error(
                phase.component() + " does not run, and the round leaves this machine out",
                "the cluster could not be verified when another machine is back",
                "Start it first: groundwork start --limit " + host);
      }
    });
  }

  /** Returns the boot id of this machine; empty on a system that has none. */
  private static String ownBoot() {
    try {
      return Files.exists(BOOT_ID) ? Files.readAllLines(BOOT_ID).get(0) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
