package io.groundwork.controller.component.kubernetesstorage;

import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.component.kubernetes.StaticVolumes.StaticVolume;
import io.groundwork.controller.component.kubernetes.WorkloadRules;
import io.groundwork.controller.component.kubernetesstorage.StorageSettings.LocalVolume;
import io.groundwork.controller.component.kubernetesstorage.StorageSettings.NfsVolumes;
import io.groundwork.controller.component.nfs.NfsHosts;
import io.groundwork.controller.component.nfs.NfsSettings.ExportSetting;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the settings of persistent volumes, before any connection is made. */
final class StorageValidation {
  private static final String NFS = "nfs";
  private static final String LOCAL = "local";
  private static final int OTHERS_WRITE = 0002;
  private static final int GROUP_WRITES = 0020;
  private static final int OWNER_WRITES = 0200;

  private StorageValidation() {}

  static void check(Inventory inventory, Problems problems) {
    if (inventory.with(StorageVolumes.NAME).isEmpty()) {
      return;
    }
    WorkloadRules.requireCluster(inventory, problems, StorageVolumes.NAME);
    SettingProblems settings = new SettingProblems(inventory, problems, StorageVolumes.NAME);
    settings.check(
        host ->
            first(of(host).nfs().stream().map(v -> WorkloadRules.storageClass(v.storageClass()))),
        NFS);
    settings.check(
        host ->
            first(of(host).local().stream().map(v -> WorkloadRules.storageClass(v.storageClass()))),
        LOCAL);
    settings.check(
        host -> first(of(host).local().stream().map(v -> SettingRules.directory(v.path()))), LOCAL);
    settings.check(StorageValidation::overlap, NFS);
    settings.check(
        host -> first(StorageVolumes.exports(host).map(e -> writable(inventory, e))), NFS);
    for (Host host : inventory.with(StorageVolumes.NAME)) {
      if (StorageVolumes.exports(host).findAny().isEmpty()
          && StorageVolumes.local(host).isEmpty()) {
        problems.error(
            host.name() + " has the role " + StorageVolumes.NAME + ", but no volumes",
            "give it exports and the role nfs, or make it a Kubernetes node with local volumes",
            "hosts",
            host.name(),
            "roles");
      }
    }
    checkNames(inventory, problems);
    settings.check(host -> defaultClass(inventory, of(host).defaultClass()), "default_class");
  }

  private static @Nullable Violation defaultClass(Inventory inventory, @Nullable String name) {
    if (name != null && !name.equals(StorageVolumes.defaultClass(inventory))) {
      return new Violation("the hosts have different default classes", "set it under components");
    }
    List<String> classes =
        StorageVolumes.of(inventory).stream().map(StaticVolume::storageClass).distinct().toList();
    return name == null || classes.contains(name)
        ? null
        : new Violation(
            "no volume has the storage class " + name, "use one of: " + String.join(", ", classes));
  }

  private static StorageSettings of(Host host) {
    return StorageVolumes.settings(host);
  }

  private static @Nullable Violation first(Stream<@Nullable Violation> violations) {
    return violations.filter(Objects::nonNull).findFirst().orElse(null);
  }

  /** Rejects directories that would be two volumes, whose pods would write to the same files. */
  private static @Nullable Violation overlap(Host host) {
    for (ExportSetting export : NfsHosts.exports(host)) {
      List<String> classes =
          of(host).nfs().stream()
              .filter(volumes -> volumes.contains(export.path()))
              .map(NfsVolumes::storageClass)
              .toList();
      if (classes.size() > 1) {
        return new Violation(
            export.path() + " would be a volume of " + String.join(" and of ", classes),
            "set below for each of them, so that every export belongs to one");
      }
    }
    Set<String> paths = new HashSet<>();
    return of(host).local().stream()
        .map(LocalVolume::path)
        .filter(path -> !paths.add(path))
        .findFirst()
        .map(path -> new Violation(path + " is listed twice", "use a directory for each volume"))
        .orElse(null);
  }

  /**
   * Requires that pods can mount and write the export. Kubernetes cannot change the owner of files
   * on NFS.
   */
  private static @Nullable Violation writable(Inventory inventory, ExportSetting export) {
    List<Host> nodes =
        KubernetesCluster.of(inventory).stream()
            .flatMap(each -> Stream.concat(each.workers().stream(), each.controlPlanes().stream()))
            .filter(host -> KubeNode.settings(host).takesOrdinaryPods())
            .toList();
    Violation denied = StorageVolumes.accessDenied(export, nodes);
    if (denied != null) {
      return denied;
    }
    String octal = Objects.requireNonNullElse(export.mode(), "0755");
    if (!octal.matches("[0-7]{3,4}")) {
      return null; // reported by nfs
    }
    int mode = Integer.parseInt(octal, 8);
    String user = Integer.toString(StatefulService.USER);
    boolean allowed =
        (mode & OTHERS_WRITE) != 0
            || (user.equals(export.group()) && (mode & GROUP_WRITES) != 0)
            || (user.equals(export.owner()) && (mode & OWNER_WRITES) != 0);
    return allowed
        ? null
        : new Violation(
            export.path() + " is not writable for the pods, which have uid and gid " + user,
            "set owner: \"" + user + "\" and group: \"" + user + "\" for this export of nfs");
  }

  private static void checkNames(Inventory inventory, Problems problems) {
    Set<String> names = new HashSet<>();
    for (StaticVolume volume : StorageVolumes.of(inventory)) {
      if (!names.add(volume.name())) {
        problems.error(
            "two volumes would have the name " + volume.name(),
            "names contain the host and the path, with hyphens for all other characters",
            "components",
            StorageVolumes.NAME);
      }
    }
  }
}
