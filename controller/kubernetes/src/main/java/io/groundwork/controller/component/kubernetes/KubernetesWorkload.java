package io.groundwork.controller.component.kubernetes;

import io.groundwork.inventory.Inventory;
import java.util.List;

/**
 * A component that runs in the Kubernetes cluster of the inventory. Its role on a host means that
 * its pods may run on this node. Its manifests are applied on the first control plane node.
 */
public interface KubernetesWorkload extends UsesImages {
  /**
   * Returns the component's files; empty if no host has it. They depend on the inventory alone,
   * which must have been validated.
   */
  List<ManifestFile> manifests(Inventory inventory);

  @Override
  default List<ImageSource> images(Inventory inventory) {
    return manifests(inventory).stream().<ImageSource>map(ImageSource.OwnManifest::new).toList();
  }

  /** Checks whether a claim is for the component's pods. */
  default boolean owns(Inventory inventory, VolumeClaim claim) {
    return false;
  }
}
