package io.groundwork.controller.component.kubernetesstorage;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;
import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;

import io.groundwork.controller.component.kubernetes.Quantity;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The settings of the volumes that hosts with the role kubernetes-storage provide. */
public record StorageSettings(
    @Setting(
            doc = "Volumes on the exports of the component nfs, one for each export.",
            value = "[]")
        @OnChange(
            value = DEPENDS,
            note =
                "Added: a further volume. Removed, or another path: the former volume and its files stay, and pods keep their claims.",
            see = "docs/guides/kubernetes-workloads.md#the-datas-lifetime")
        List<NfsVolumes> nfs,
    @Setting(doc = "Volumes on directories of the Kubernetes nodes.", value = "[]")
        @OnChange(
            value = DEPENDS,
            note =
                "Added: a further volume. Removed, or another path: the former volume and its files stay, and pods keep their claims.",
            see = "docs/guides/kubernetes-workloads.md#the-datas-lifetime")
        List<LocalVolume> local,
    @Setting(doc = "Storage class for claims that name none; one of those above.")
        @OnChange(NO_RESTART)
        @Nullable String defaultClass) {

  /** The volumes on the exports below a directory. */
  record NfsVolumes(
      @Setting(doc = "Storage class with which pods ask for such a volume.", required = true)
          String storageClass,
      @Setting(doc = "Size of each volume for Kubernetes, such as 10Gi.", required = true)
          Quantity size,
      @Setting(doc = "Only exports below this directory.", value = "/") String below,
      @Setting(
              doc = "Whether claims for several pods get them, too: ReadWriteMany, ReadOnlyMany.",
              value = "false")
          boolean shared) {

    boolean contains(String path) {
      return below.equals("/") || path.equals(below) || path.startsWith(below + "/");
    }
  }

  /** The volume on a directory of each node. */
  record LocalVolume(
      @Setting(doc = "Storage class with which pods ask for such a volume.", required = true)
          String storageClass,
      @Setting(doc = "Size of the volume for Kubernetes, such as 10Gi.", required = true)
          Quantity size,
      @Setting(
              doc = "Absolute path of the directory; created if it is missing.",
              required = true,
              directory = true)
          String path) {}
}
