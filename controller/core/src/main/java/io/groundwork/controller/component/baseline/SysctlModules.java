package io.groundwork.controller.component.baseline;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.KernelModule;
import java.util.Map;
import java.util.Optional;

/**
 * Names the modules that bring kernel settings. A boot applies a setting only if its module is
 * loaded.
 */
final class SysctlModules {
  private static final Map<String, String> BY_PREFIX =
      Map.of(
          "net.netfilter.nf_conntrack_",
          "nf_conntrack",
          "net.nf_conntrack_max",
          "nf_conntrack",
          "net.bridge.",
          "br_netfilter",
          "net.ipv4.vs.",
          "ip_vs",
          "sunrpc.",
          "sunrpc");

  private SysctlModules() {}

  /** Returns the module of a setting, if it is known and the host can load modules. */
  static Optional<KernelModule> of(Facts facts, String key) {
    if (!facts.traits().container().isEmpty() || !facts.traits().hasKernelModules()) {
      return Optional.empty();
    }
    return BY_PREFIX.entrySet().stream()
        .filter(each -> key.startsWith(each.getKey()))
        .map(each ->
            new KernelModule(each.getValue(), !facts.traits().modules().contains(each.getValue())))
        // A setting that exists without its module is built in.
        .filter(module -> !module.wasAbsent() || !facts.exists(Baseline.sysctlPath(key)))
        .findFirst();
  }
}
