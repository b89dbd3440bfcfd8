package io.groundwork.controller.component.hosts;

import io.groundwork.agent.node.ShellWords;
import io.groundwork.agent.resource.ActiveTimer;
import io.groundwork.agent.resource.EnabledUnit;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.HostsFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.RevertContext;
import io.groundwork.agent.resource.Unit;
import io.groundwork.agent.resource.system.HostsText;
import io.groundwork.controller.component.Components;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.shared.check.LoopbackName;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Restores the cluster's names after another program has written /etc/hosts: at a boot before the
 * services that resolve them, and later whenever the file changes. It does not depend on the
 * writer, whose own settings often cannot be changed on the machine, as with cloud-init's user
 * data.
 */
public final class HostsRepair {
  private static final String SCRIPT_PATH = "/etc/systemd/groundwork-hosts.sh";
  private static final String SERVICE = "groundwork-hosts-repair.service";
  private static final String WATCH = "groundwork-hosts-repair.path";
  private static final String SCRIPT = Templates.verbatim(HostsRepair.class, "hosts.sh");

  /** Default dependencies would be a cycle where the boot itself needs a network file system. */
  private static final String SERVICE_TEXT =
      """
      # Written by Groundwork; its next run undoes what is changed here.
      [Unit]
      Description=Restore the names of the cluster in /etc/hosts
      DefaultDependencies=no
      After=systemd-remount-fs.service network-online.target cloud-init.service cloud-init-network.service
      Wants=remote-fs-pre.target
      Before=remote-fs-pre.target nfs-server.service kubelet.service %s

      [Service]
      Type=oneshot
      ExecStart=/bin/sh %s
      TimeoutStartSec=60
      StartLimitInterval=0
      SyslogIdentifier=groundwork

      [Install]
      WantedBy=multi-user.target
      """;

  private static final String WATCH_TEXT =
      """
      # Written by Groundwork; its next run undoes what is changed here.
      [Unit]
      Description=Watch /etc/hosts for the names of the cluster
      DefaultDependencies=no

      [Path]
      PathChanged=/etc/hosts

      [Install]
      WantedBy=multi-user.target
      """;

  private HostsRepair() {}

  /** Returns the script. It precedes the names, because the former one would undo them. */
  static File script(PlanContext planContext, Host host, HostsFile names) {
    boolean isOwn = LoopbackName.leadsOutside(planContext, host);
    String text =
        SCRIPT
            .replace("@begin@", HostsText.BEGIN)
            .replace("@end@", HostsText.END)
            .replace("'@own@'", ShellWords.quote(isOwn ? host.address() : ""))
            .replace("'@kept@'", ShellWords.quote(kept(planContext, host, names)))
            .replace("'@block@'", ShellWords.quote(HostsText.render("", names.entries()).strip()));
    return new File(SCRIPT_PATH, text, "root", "root", "0644", false);
  }

  /** Returns the operator's addresses of the machines that the inventory knows only by a name. */
  private static String kept(PlanContext planContext, Host host, HostsFile names) {
    String text =
        planContext.facts(host).answer(LoopbackName.HOSTS_LINES).optionalText().orElse("");
    if (text.isEmpty()) {
      return ""; // It is requested only where the inventory has names.
    }
    Set<String> wanted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    Components.of(planContext.inventory()).stream()
        .filter(each -> host.has(each.schema().name()))
        .forEach(each -> wanted.addAll(each.requirements(planContext.inventory(), host).names()));
    for (Host each : planContext.inventory().hosts().values()) {
      if (!IpAddresses.isLiteral(each.address())) {
        wanted.addAll(List.of(each.name(), each.address()));
      }
    }
    names.entries().values().forEach(line -> line.forEach(wanted::remove));
    return LoopbackName.lines(HostsText.render(text, Map.of()))
        .filter(words -> !HostsFile.isLoopback(words.get(0)))
        .flatMap(words ->
            words.stream().skip(1).filter(wanted::contains).map(w -> words.get(0) + "\t" + w))
        .distinct()
        .sorted()
        .collect(Collectors.joining("\n"));
  }

  /** Returns the units. They follow the names, so that a reset stops them first. */
  static List<Resource> units() {
    String members =
        MemberComponent.NAMES.stream()
            .map(name -> name + ".service")
            .collect(Collectors.joining(" "));
    return List.of(
        new Unit(SERVICE, SERVICE_TEXT.formatted(members, SCRIPT_PATH)),
        new Unit(WATCH, WATCH_TEXT),
        new EnabledUnit(SERVICE),
        new ActiveTimer(WATCH));
  }

  /**
   * Returns what removes the repair from a host that leaves its cluster, but keeps its own name.
   */
  public static List<Resource> removal(List<Resource> planned) {
    List<Resource> removal = new ArrayList<>();
    RevertContext context = new RevertContext(planned, List.of(), false);
    List<Resource> units = units();
    planned.stream()
        .filter(each -> units.contains(each) || each.startupFile().equals(SCRIPT_PATH))
        .forEach(each -> removal.addAll(0, each.revert(context)));
    return removal;
  }
}
