package io.groundwork.controller.component.kubeadm.machine;

import io.groundwork.agent.facts.Facts.FileFact;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.KernelRequirements;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.YamlValues;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import java.util.List;
import java.util.Map;

/**
 * Checks whether the kernel supports what Kubernetes needs: modules, settings, control groups,
 * disabled swap.
 */
public final class KernelCapabilities {
  private final Findings findings;
  private final KubeNode kubeNode;

  public KernelCapabilities(Findings findings, KubeNode kubeNode) {
    this.findings = findings;
    this.kubeNode = kubeNode;
  }

  public void check() {
    KernelRequirements.MODULES.forEach(this::module);
    for (Map.Entry<String, String> each : KernelRequirements.sysctls(kubeNode.host()).entrySet()) {
      sysctl(each.getKey(), each.getValue());
    }
    controlGroups();
    swap();
  }

  private void module(String name) {
    if (kubeNode.hasModule(name)) {
      new HostCheck(findings, kubeNode.name(), KubeadmChecklist.MODULE.about(name))
          .pass(name + " is loaded");
    }
    if (kubeNode.supportsModule(name)) {
      return;
    }
    AcceptedLimitations.reportLimitation(
        findings,
        kubeNode.host(),
        KubeadmChecklist.MODULE.about(name),
        "the kernel does not include "
            + name
            + ", and there are no modules to load in /lib/modules",
        "the container runtime and the pod network need it",
        "Install the modules of the running kernel, or reboot into the installed kernel.");
  }

  /**
   * Checks that a setting has the wanted value or can be changed. A missing one may appear with its
   * module.
   */
  private void sysctl(String key, String wanted) {
    FileFact seen = kubeNode.facts().file(KernelRequirements.path(key));
    if (seen == null && key.startsWith("net.bridge.")) {
      bridge(key);
      return;
    }
    String is = kubeNode.facts().smallText(KernelRequirements.path(key)).orElse("missing").strip();
    if (seen != null && (is.equals(wanted) || seen.writable())) {
      new HostCheck(findings, kubeNode.name(), MachineChecklist.SYSCTL.about(key))
          .pass(key + " is " + is);
      return;
    }
    reportMissing(key, key + " is " + is + (seen == null ? "" : ", read-only"));
  }

  /**
   * Checks a setting that appears with br_netfilter: it is an error if the module is active without
   * it.
   */
  private void bridge(String key) {
    if (KernelRequirements.isAccepted(kubeNode.host(), key)
        || !kubeNode.supportsModule("br_netfilter")) {
      return; // reported for the module
    }
    if (kubeNode.has(KubeNode.BRIDGE)) {
      reportMissing(key, key + " is missing, although bridge netfilter is active");
    }
  }

  private void reportMissing(String key, String seen) {
    AcceptedLimitations.reportLimitation(
        findings,
        kubeNode.host(),
        MachineChecklist.SYSCTL.about(key),
        seen,
        "Kubernetes requires " + key + " = " + KernelRequirements.sysctls(kubeNode.host()).get(key),
        "Set it on the machine that runs this kernel.");
  }

  private void controlGroups() {
    if (!kubeNode.minorVersion().needsCgroup2()) {
      return;
    }
    HostCheck check = new HostCheck(findings, kubeNode.name(), KubeadmChecklist.CGROUP_VERSION);
    String seen = "the system uses control groups of version 1";
    String action =
        "Boot with systemd.unified_cgroup_hierarchy=1 if the system supports it, or upgrade the system.";
    boolean canOverride = kubeNode.minorVersion().hasCgroup1Override();
    if (kubeNode.has(KernelRequirements.CGROUP_2)) {
      check.pass("control groups of version 2");
    } else if (canOverride
        && !YamlValues.of(kubeNode.settings().kubelet()).path("failCgroupV1").asBoolean(true)) {
      AcceptedLimitations.reportLimitation(
          findings,
          kubeNode.host(),
          KubeadmChecklist.PREFLIGHT.about("SystemVerification"),
          seen,
          "Kubernetes will drop them, and kubeadm reports them although failCgroupV1 is false",
          action);
    } else {
      check.error(
          seen,
          "the kubelet refuses them from Kubernetes 1.35 on",
          action
              + (canOverride
                  ? " Until then, set kubeadm.kubelet: {failCgroupV1: false}."
                  : " Until then, set an older version."));
    }
  }

  private void swap() {
    List<String> swaps = kubeNode.facts().traits().swaps();
    if (swaps.isEmpty()) {
      new HostCheck(findings, kubeNode.name(), MachineChecklist.SWAP).pass("swap is off");
    } else if (kubeNode.isMember()) {
      new HostCheck(findings, kubeNode.name(), MachineChecklist.SWAP)
          .warning(
              "swap is on: " + String.join(", ", swaps),
              "the machine is a cluster member, so install does not switch it off",
              "Drain the node, run swapoff -a, and remove swap from /etc/fstab.");
    } else if (kubeNode.facts().traits().container().isEmpty()) {
      new HostCheck(findings, kubeNode.name(), MachineChecklist.SWAP)
          .pass("install switches it off: " + String.join(", ", swaps));
    } else {
      AcceptedLimitations.reportLimitation(
          findings,
          kubeNode.host(),
          MachineChecklist.SWAP,
          "swap is on: " + String.join(", ", swaps),
          "a container ("
              + kubeNode.facts().traits().container()
              + ") cannot switch off the machine's swap",
          "Switch it off on the machine that runs the container.");
    }
  }
}
