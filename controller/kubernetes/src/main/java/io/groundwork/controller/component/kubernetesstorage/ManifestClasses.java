package io.groundwork.controller.component.kubernetesstorage;

import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks for a storage class in the user's manifests, before any connection is made. */
final class ManifestClasses {
  private ManifestClasses() {}

  /** Returns true, too, if an entry cannot be read here, such as a URL or a chart. */
  static boolean mayDefine(Inventory inventory, String storageClass) {
    Pattern name =
        Pattern.compile("name[\"']?: *[\"']?" + Pattern.quote(storageClass) + "(?![\\w.-])");
    return KubernetesCluster.of(inventory).stream()
        .flatMap(cluster -> cluster.settings().manifests().values().stream())
        .anyMatch(entry -> mayDefine(inventory, entry.file(), name));
  }

  private static boolean mayDefine(Inventory inventory, @Nullable String file, Pattern name) {
    if (file == null || file.matches("\\w+:.*")) {
      return true;
    }
    Path path = LocalPaths.resolve(file, inventory.file().toAbsolutePath().resolveSibling(""));
    try (Stream<Path> files = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
      for (Path each : files.filter(Files::isRegularFile).toList()) {
        // Some add-ons keep the class in a ConfigMap, so the text is searched.
        String text = TextFile.read(each).text();
        if (text.contains("StorageClass") && name.matcher(text).find()) {
          return true;
        }
      }
      return false;
    } catch (IOException | UncheckedIOException e) {
      return true; // The run reports the file itself.
    }
  }
}
