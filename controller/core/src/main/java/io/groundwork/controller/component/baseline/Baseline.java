package io.groundwork.controller.component.baseline;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.agent.resource.KernelModule;
import io.groundwork.controller.checklist.NetworkChecklist;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.inventory.Host;
import java.util.List;

/** Names and helpers that the parts of the baseline component share. */
public final class Baseline {
  public static final String NAME = "baseline";
  static final String HUGE_PAGES = "/sys/kernel/mm/transparent_hugepage/enabled";

  private Baseline() {}

  public static BaselineSettings settings(Host host) {
    return host.settings(NAME, BaselineSettings.class);
  }

  static List<KernelModule> modules(Host host, Facts facts) {
    return settings(host).modules().stream()
        .map(name -> name.replace('-', '_'))
        .distinct()
        .map(name -> new KernelModule(name, !facts.traits().modules().contains(name)))
        .toList();
  }

  static boolean runsChrony(Host host) {
    return settings(host).time() == BaselineSettings.Time.CHRONY
        && !BaselineChecklist.CLOCK.isAcceptedBy(host);
  }

  /** Returns the path below /proc/sys of a kernel setting. */
  static String sysctlPath(String key) {
    return "/proc/sys/" + key.replace('.', '/');
  }

  /**
   * Checks whether a kernel setting has the wanted value, or can be changed.
   *
   * @param path of the setting below /proc or /sys
   * @param is matches the wanted value as the file shows it
   */
  static boolean canSet(Facts facts, String path, java.util.function.Predicate<String> is) {
    FileFact file = facts.file(path);
    return file != null && (file.writable() || is.test(facts.smallText(path).orElse("").strip()));
  }

  /**
   * Returns the advice for a host whose firewalld admits no client. It ends with the line to add.
   */
  public static String howToAdmitClients(Host host) {
    if (!settings(host).clients().isEmpty()) {
      return "Run install, which opens the ports for baseline.clients.";
    }
    return "Name your clients' addresses or networks, and run install. Add under "
        + (settings(host).firewall() == BaselineSettings.Firewall.OPEN
            ? "components.baseline: clients: [NETWORK]"
            : "components: baseline: {firewall: open, clients: [NETWORK]}");
  }

  /** Checks whether firewalld runs on the host, and install opens the ports in it. */
  static boolean managesFirewalld(PlanContext planContext, Host host) {
    return settings(host).firewall() == BaselineSettings.Firewall.OPEN
        && planContext.facts(host).traits().isFirewalldRunning();
  }

  /** Checks whether the host relies on install for its open ports, and not on its operator. */
  public static boolean opensFirewall(Host host) {
    return settings(host).firewall() == BaselineSettings.Firewall.OPEN
        && !NetworkChecklist.FIREWALL.isAcceptedBy(host);
  }
}
