package io.groundwork.controller.component.baseline;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.KernelModule;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.baseline.BaselineSettings.Disk;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Locale;

/** Checks the baseline settings against the facts of the machines. */
final class BaselinePreflight {

  private BaselinePreflight() {}

  static void check(PlanContext planContext, Findings findings) {
    boolean opens =
        planContext.hostsWith(Baseline.NAME).stream()
            .anyMatch(h -> Baseline.settings(h).firewall() == BaselineSettings.Firewall.OPEN);
    planContext.inventory().hosts().values().stream()
        .filter(host -> opens && FirewallRules.isUnknown(planContext, host))
        .forEach(host ->
            unknownAddress(new HostCheck(findings, host.name(), NetworkChecklist.FIREWALL), host));
    for (Host host : planContext.hostsWith(Baseline.NAME)) {
      BaselineSettings settings = Baseline.settings(host);
      Facts facts = planContext.facts(host);
      settings.sysctl().forEach((key, value) -> sysctl(findings, host, facts, key, value));
      hugePages(findings, host, facts, settings.transparentHugepage());
      seLinux(findings, host, facts, settings.selinux());
      clock(findings, host, facts, settings.time());
      if (Baseline.runsChrony(host)
          && new TimeServers(planContext.inventory(), host).keepsOwnServers()) {
        formerServers(new HostCheck(findings, host.name(), BaselineChecklist.TIME_SOURCE), facts);
      }
      firewall(planContext, findings, host, facts);
      clients(planContext, findings, host, facts);
      for (Disk disk : settings.disks()) {
        DataDisks.check(
            new HostCheck(findings, host.name(), BaselineChecklist.DATA_DISK),
            planContext,
            host,
            disk);
      }
    }
  }

  private static void unknownAddress(HostCheck check, Host host) {
    check.warning(
        "its IP addresses are unknown: the inventory has only the name " + host.address(),
        "the firewalls of the other hosts allow its addresses, so their rules cannot be compared",
        "Run the command again when the host can be reached.");
  }

  private static void sysctl(Findings findings, Host host, Facts facts, String key, String wanted) {
    String path = Baseline.sysctlPath(key);
    String value = String.join(" ", wanted.strip().split("\\s+"));
    if (Baseline.canSet(facts, path, is -> String.join(" ", is.split("\\s+")).equals(value))) {
      return;
    }
    boolean mayAppear =
        SysctlModules.of(facts, key).filter(KernelModule::wasAbsent).isPresent()
            || (!facts.exists(path)
                && Baseline.modules(host, facts).stream().anyMatch(KernelModule::wasAbsent));
    if (mayAppear && !MachineChecklist.SYSCTL.about(key).isAcceptedBy(host)) {
      return;
    }
    String seen = facts.smallText(path).orElse(null);
    AcceptedLimitations.reportLimitation(
        findings,
        host,
        MachineChecklist.SYSCTL.about(key),
        key + (seen == null ? " does not exist" : " is " + seen.strip() + ", read-only"),
        seen == null
            ? "this kernel has no such setting, or its module is not loaded"
            : "baseline.sysctl sets "
                + value
                + ", but a container cannot change settings of its machine",
        seen == null && facts.traits().container().isEmpty()
            ? "Correct the name, or add its module to baseline.modules."
            : "Set it on the machine that runs this kernel.");
  }

  private static void hugePages(
      Findings findings, Host host, Facts facts, BaselineSettings.HugePages wanted) {
    String shown = "[" + wanted.name().toLowerCase(Locale.ROOT) + "]";
    if (wanted == BaselineSettings.HugePages.LEAVE
        || Baseline.canSet(facts, Baseline.HUGE_PAGES, is -> is.contains(shown))) {
      return;
    }
    String seen = facts.smallText(Baseline.HUGE_PAGES).orElse(null);
    AcceptedLimitations.reportLimitation(
        findings,
        host,
        BaselineChecklist.TRANSPARENT_HUGEPAGE,
        seen == null
            ? "the kernel has no transparent huge pages"
            : "transparent huge pages are " + seen.strip() + ", read-only",
        "baseline.transparent_hugepage requires " + shown,
        "Set it on the machine that runs this kernel.");
  }

  private static void seLinux(
      Findings findings, Host host, Facts facts, BaselineSettings.SeLinux wanted) {
    if (wanted != BaselineSettings.SeLinux.LEAVE && facts.traits().selinux().equals("disabled")) {
      AcceptedLimitations.reportLimitation(
          findings,
          host,
          BaselineChecklist.SELINUX,
          "this kernel runs without SELinux",
          "baseline.selinux is " + wanted.name().toLowerCase(Locale.ROOT),
          "Boot with SELinux, relabel all files (touch /.autorelabel), and run the command again.");
    }
  }

  private static void clock(
      Findings findings, Host host, Facts facts, BaselineSettings.Time wanted) {
    if (wanted != BaselineSettings.Time.LEAVE && !facts.traits().container().isEmpty()) {
      AcceptedLimitations.reportLimitation(
          findings,
          host,
          BaselineChecklist.CLOCK,
          "a container (" + facts.traits().container() + ") uses the clock of its machine",
          "chrony cannot set the clock in a container",
          "Synchronize the clock of the machine that runs the container.");
    }
  }

  private static void formerServers(HostCheck check, Facts facts) {
    List<String> lines = new BaselinePhases.Chrony(facts, List.of()).formerServers();
    if (!lines.isEmpty()) {
      check.warning(
          "chrony does not take over the present time service's " + String.join("; ", lines),
          "it replaces that service, and asks the distribution's servers",
          "List your servers in baseline.time_servers; for a host that serves the others, in its own block.");
    }
  }

  /**
   * Warns that an unchanged firewall may block connections between hosts. If a service already
   * listens on one of the ports, there is no warning, because it has been reachable.
   */
  private static void firewall(PlanContext planContext, Findings findings, Host host, Facts facts) {
    List<String> openings = FirewallRules.of(planContext, host);
    boolean leave = Baseline.settings(host).firewall() == BaselineSettings.Firewall.LEAVE;
    boolean fresh =
        facts.listeners().stream()
            .noneMatch(l -> openings.stream().anyMatch(o -> o.startsWith(l.port() + "/")));
    if (leave && fresh && facts.traits().isFirewalldRunning() && !openings.isEmpty()) {
      new HostCheck(findings, host.name(), NetworkChecklist.FIREWALL)
          .warning(
              "firewalld is running, and install does not change it",
              "other hosts cannot connect unless it allows: " + String.join(", ", openings),
              "Set baseline.firewall: open, and list your clients' networks in baseline.clients.");
    }
  }

  /**
   * Warns before a service's first start. Afterwards, install and status read the rules in force.
   */
  private static void clients(PlanContext planContext, Findings findings, Host host, Facts facts) {
    BaselineSettings settings = Baseline.settings(host);
    if (!facts.traits().isFirewalldRunning()
        || settings.firewall() != BaselineSettings.Firewall.OPEN
        || !settings.clients().isEmpty()) {
      return;
    }
    List<Integer> ports =
        FirewallRules.ports(planContext, host)
            .filter(port -> port.clients() && port.first() == port.last())
            .filter(port -> settings.sources(port).isEmpty())
            .map(RequiredPort::first)
            .toList();
    if (!ports.isEmpty()
        && facts.listeners().stream().noneMatch(each -> ports.contains(each.port()))) {
      new HostCheck(findings, host.name(), NetworkChecklist.FIREWALL)
          .warning(
              "firewalld is running, and baseline.clients is empty",
              "install opens the ports only for the cluster's own hosts",
              Baseline.howToAdmitClients(host));
    }
  }
}
