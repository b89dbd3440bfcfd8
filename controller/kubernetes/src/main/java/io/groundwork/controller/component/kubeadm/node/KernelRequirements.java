package io.groundwork.controller.component.kubeadm.node;

import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Lists what Kubernetes needs from a kernel, and the names under which a host may accept that
 * something is missing.
 */
public final class KernelRequirements {
  public static final String SWAP = "swap";

  /** Exists if the system uses control groups of version 2 alone. */
  public static final String CGROUP_2 = "/sys/fs/cgroup/cgroup.controllers";

  public static final List<String> MODULES = List.of("overlay", "br_netfilter");
  private static final String MODULE = "module/";
  private static final String SYSCTL = "sysctl/";
  private static final String PREFLIGHT = "preflight/";

  private KernelRequirements() {}

  /** Returns the kernel settings that Kubernetes needs, with their values. */
  public static Map<String, String> sysctls(Host host) {
    Map<String, String> all = new TreeMap<>();
    all.put("net.ipv4.ip_forward", "1");
    all.put("net.bridge.bridge-nf-call-iptables", "1");
    all.put("net.bridge.bridge-nf-call-ip6tables", "1");
    if (host.address().contains(":")) {
      all.put("net.ipv6.conf.all.forwarding", "1");
    }
    return all;
  }

  public static String module(String name) {
    return MODULE + name;
  }

  public static String sysctl(String key) {
    return SYSCTL + key;
  }

  public static String preflight(String check) {
    return PREFLIGHT + check;
  }

  public static String path(String sysctl) {
    return "/proc/sys/" + sysctl.replace('.', '/');
  }

  /**
   * Checks whether the host accepts a missing kernel setting, by its name or by that of its module.
   */
  public static boolean isAccepted(Host host, String sysctl) {
    return host.accept().contains(sysctl(sysctl))
        || (sysctl.startsWith("net.bridge.") && host.accept().contains(module("br_netfilter")));
  }

  /** Returns all names that a host may list in {@code accept}. */
  public static List<String> acceptable(Host host, KubernetesMinorVersion minorVersion) {
    List<String> names = new ArrayList<>(List.of(SWAP));
    MODULES.forEach(m -> names.add(module(m)));
    sysctls(host).keySet().forEach(s -> names.add(sysctl(s)));
    PreflightRules.checks(host, minorVersion).forEach(c -> names.add(preflight(c)));
    return names;
  }

  /** Returns the checks of kubeadm whose errors the host accepts. */
  public static List<String> ignored(Host host) {
    List<String> checks = new ArrayList<>();
    for (String name : host.accept()) {
      if (name.startsWith(PREFLIGHT)) {
        checks.add(name.substring(PREFLIGHT.length()));
      }
    }
    if (host.accept().contains(SWAP)) {
      checks.add("Swap");
    }
    for (String key : sysctls(host).keySet()) {
      if (isAccepted(host, key)) {
        checks.add(PreflightRules.content(key));
      }
    }
    return checks.stream().distinct().sorted().toList();
  }
}
