package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.UserManifest;

/** A source of container images for a bundle: a name, a manifest, a chart or an archive. */
public sealed interface ImageSource {
  /** An image whose name is known. */
  record NamedImage(String name) implements ImageSource {}

  /** The images that kubeadm lists for the cluster's version. */
  record KubeadmImages() implements ImageSource {}

  /** The images in a manifest of Groundwork. */
  record OwnManifest(ManifestFile manifest) implements ImageSource {}

  /** The images in a manifest that the inventory names. */
  record GivenManifest(ArchiveSpec file) implements ImageSource {}

  /** The images that a chart of the inventory has with its values. */
  record GivenChart(String name, UserManifest entry, ArchiveSpec file) implements ImageSource {}

  /** An archive that the nodes import, so that its images need no download. */
  record ImageArchive(ArchiveSpec file) implements ImageSource {}

  /** Images that cannot be found out. The user must name them, and skip this name. */
  record UnknownImages(String name, String why, String next) implements ImageSource {}
}
