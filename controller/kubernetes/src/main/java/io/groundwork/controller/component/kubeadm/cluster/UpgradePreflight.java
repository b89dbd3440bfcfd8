package io.groundwork.controller.component.kubeadm.cluster;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.kubeadm.checklist.KubeadmChecklist;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubeadm.node.NodeVersion;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.util.Optional;

/** Refuses versions that a member of the cluster cannot reach from its present one. */
final class UpgradePreflight {
  private final NodeVersion versions;
  private final Version wanted;
  private final HostCheck check;

  UpgradePreflight(KubeNode node, Findings findings) {
    this.versions = new NodeVersion(node);
    this.wanted = versions.wanted();
    this.check = new HostCheck(findings, node.name(), KubeadmChecklist.KUBERNETES_VERSION);
  }

  /**
   * @param raisedTo the version to which the control planes are going to be upgraded, if they are
   */
  void check(Optional<Version> raisedTo) {
    try {
      versions.node().installed().kubernetesUpgrade();
    } catch (IOException e) {
      check.error(
          String.valueOf(e.getMessage()),
          "it says how far an upgrade of this node has come",
          "Finish the upgrade with the version of Groundwork that began it.");
      return;
    }
    if (versions.kubelet().isEmpty()) {
      versions
          .content(NodeVersion.PACKAGED_KUBELET)
          .or(() -> versions.content(NodeVersion.LINKED_KUBELET))
          .ifPresent(output ->
              check.warning(
                  "the kubelet does not print its version: " + output.strip(),
                  "install cannot tell whether it needs an upgrade",
                  "Install the kubelet again, in the version that it had."));
    }
    versions
        .oldest()
        .ifPresent(oldest -> compare(oldest, versions.newest().orElseThrow(), raisedTo));
  }

  private void compare(Version oldest, Version newest, Optional<Version> raisedTo) {
    String seen = "the node has Kubernetes " + oldest + ", the inventory has " + wanted;
    boolean isUnfinished = versions.record().isPresent();
    if (isUnfinished && (newest.compareTo(wanted) > 0 || minor(newest) != minor(wanted))) {
      check.error(
          "the upgrade from "
              + oldest
              + " to "
              + newest
              + " is unfinished, the inventory has "
              + wanted,
          "a part of the node may have the new version already",
          "Set kubeadm.version: " + newest + ", and run install to finish it.");
    } else if (newest.compareTo(wanted) > 0) {
      check.error(
          "the node has Kubernetes " + newest + ", the inventory has " + wanted,
          "Kubernetes cannot be downgraded",
          "Set kubeadm.version: " + newest + ".");
    } else if (minor(wanted) > minor(oldest) + 1) {
      check.error(
          seen,
          "Kubernetes is upgraded one minor version at a time",
          "Set kubeadm.version to a release of 1."
              + (minor(oldest) + 1)
              + ", and run install first.");
    } else if (raisedTo.filter(cluster -> minor(cluster) > minor(oldest) + 1).isPresent()) {
      check.error(
          "the node has Kubernetes " + oldest + ", the control planes would get " + raisedTo.get(),
          "an upgrade may leave a kubelet at most one minor version behind",
          "Upgrade this node to the present version of the control planes first.");
    } else if (versions.needsUpgrade()) {
      checkSource(seen);
    } else {
      check.pass("Kubernetes " + oldest);
    }
  }

  /** Programs from the other source would stay in use, or be found first. */
  private void checkSource(String seen) {
    boolean isPackaged = versions.content(NodeVersion.PACKAGED_KUBELET).isPresent();
    if (versions.node().fromArchives()
        ? isPackaged
        : !isPackaged && versions.content(NodeVersion.LINKED_KUBELET).isPresent()) {
      check.error(
          "the node's Kubernetes is from " + (isPackaged ? "packages" : "archives"),
          "an upgrade cannot change between packages and archives",
          isPackaged
              ? "Remove kubeadm.archives for this host."
              : "Set kubeadm.archives for this host.");
    } else {
      check.pass(seen + ": install upgrades it");
    }
  }

  private static int minor(Version version) {
    return version.number(1);
  }
}
