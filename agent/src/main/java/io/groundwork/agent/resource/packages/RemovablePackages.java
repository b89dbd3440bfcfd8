package io.groundwork.agent.resource.packages;

import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.InstalledPackage;
import io.groundwork.agent.node.NodeView.PackageState;
import io.groundwork.agent.node.NodeView.RemovalPreview;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides which of the packages that Groundwork installed can be removed without removing others,
 * and why the rest must stay.
 */
public final class RemovablePackages {
  /** The packages that contain mount.nfs, for Debian and Red Hat systems. */
  private static final Set<String> MOUNTING = Set.of("nfs-common", "nfs-utils");

  private static final int MOST = 4 << 20;

  private final NodeView node;
  private final Set<String> along;
  private final Set<String> removable = new LinkedHashSet<>();
  private final Map<String, String> retained = new LinkedHashMap<>();

  private RemovablePackages(NodeView node, Collection<String> along) {
    this.node = node;
    this.along = Set.copyOf(along);
  }

  /**
   * Asks the package manager what a removal would affect.
   *
   * @param keep packages that other components on the host still need
   * @param along other packages that are removed in the same run, and therefore do not prevent a
   *     removal
   */
  public static RemovablePackages of(
      NodeView node, PackageRecord record, Collection<String> keep, Collection<String> along)
      throws IOException {
    RemovablePackages removablePackages = new RemovablePackages(node, along);
    removablePackages.classify(node.packages(record.installedPackages()), record, keep);
    removablePackages.checkRemoval();
    return removablePackages;
  }

  /** Returns the packages that can be removed, in the order of their installation. */
  public Set<String> removable() {
    return removable;
  }

  /** Returns the packages that must stay with the reason, in the same order. */
  public Map<String, String> retained() {
    return retained;
  }

  /** Returns whether NFS is mounted now, or may be mounted when a pod needs it. */
  private boolean mountsNfs() throws IOException {
    String mounts = node.text("/proc/self/mounts", MOST);
    return mounts.contains(" nfs ")
        || mounts.contains(" nfs4 ")
        || node.stat("/etc/kubernetes/kubelet.conf") != null;
  }

  private void classify(PackageState state, PackageRecord record, Collection<String> keep)
      throws IOException {
    Set<String> there = new LinkedHashSet<>();
    state.installed().stream().map(InstalledPackage::name).forEach(there::add);
    for (String name : record.installedPackages()) {
      if (!there.contains(name)) {
        continue;
      }
      if (keep.contains(name)) {
        retained.put(name, "needed by a component that remains");
      } else if (state.held().contains(name) && !record.held().contains(name)) {
        retained.put(name, "held, but not by Groundwork");
      } else if (MOUNTING.contains(name) && mountsNfs()) {
        retained.put(name, "needed for NFS mounts");
      } else {
        removable.add(name);
      }
    }
  }

  private void checkRemoval() throws IOException {
    if (removable.isEmpty() || reason(removable).isEmpty()) {
      return;
    }
    for (String name : List.copyOf(removable)) {
      String reason = reason(List.of(name));
      if (!reason.isEmpty()) {
        retained.put(name, reason);
      }
    }
    removable.removeAll(retained.keySet());
    // Another package may need any one of two of them: each can be removed, but not both.
    String reason = removable.isEmpty() ? "" : reason(removable);
    if (!reason.isEmpty()) {
      removable.forEach(name -> retained.put(name, reason));
      removable.clear();
    }
  }

  /** Returns why these packages cannot be removed; empty if they can. */
  private String reason(Collection<String> names) throws IOException {
    RemovalPreview removed = node.previewRemoval(new ArrayList<>(names));
    Set<String> others = new TreeSet<>(removed.names());
    others.removeAll(removable);
    others.removeAll(along);
    return others.isEmpty() ? removed.refusal() : "needed by " + String.join(", ", others);
  }
}
