package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * PersistentVolumes whose directories exist already, and their storage classes: the template model
 * of their manifest.
 *
 * @param title what they are for, for the first lines of the file
 * @param defaultClass the class of claims that name none
 */
public record StaticVolumes(
    String title, List<StaticVolume> volumes, @Nullable String defaultClass) {
  /**
   * One volume.
   *
   * @param name unique in the cluster
   * @param server address of the NFS server; empty for a directory on a node
   * @param node the node with the directory; empty for NFS
   * @param purpose a label with which a claim can ask for this volume; empty for none
   */
  public record StaticVolume(
      String name,
      String storageClass,
      Quantity size,
      String path,
      String server,
      String node,
      String purpose,
      boolean isShared) {
    /** Returns a volume for a directory that a host exports over NFS. */
    public static StaticVolume ofExport(
        Host server, String path, String storageClass, Quantity size, boolean isShared) {
      return new StaticVolume(
          name(server, path), storageClass, size, path, server.address(), "", "", isShared);
    }

    /** Returns a volume for a directory of a node. */
    public static StaticVolume ofDirectory(
        Host host, String path, String storageClass, Quantity size, String purpose) {
      return new StaticVolume(
          name(host, path),
          storageClass,
          size,
          path,
          "",
          KubernetesCluster.nodeName(host),
          purpose,
          false);
    }

    static String name(Host host, String path) {
      return (host.name() + path)
          .toLowerCase(Locale.ROOT)
          .replaceAll("[^a-z0-9]+", "-")
          .replaceAll("-$", "");
    }

    public boolean isNfs() {
      return !server.isEmpty();
    }
  }

  /** Returns the names of the storage classes. */
  public List<String> classes() {
    return volumes.stream().map(StaticVolume::storageClass).distinct().sorted().toList();
  }

  /** Returns the manifest. */
  public String manifest() {
    return Templates.render("kubernetes/volumes.yaml", this);
  }
}
