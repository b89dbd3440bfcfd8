package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.kubeadm.cluster.ControlPlaneServer;
import io.groundwork.controller.component.kubeadm.node.KubernetesClusterSettings.UserManifest;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Validates what the pod network or an entry of {@code manifests} says about a chart.
 *
 * @param name of the release
 * @param path of the entry below {@code kubeadm}
 */
public record ChartValidation(
    Inventory inventory, String name, UserManifest entry, List<String> path) {
  private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,%d}[a-z0-9])?";
  private static final String PULL = "download the chart with 'helm pull', and name its .tgz file";

  public void check(SettingProblems problems) {
    String chart = entry.chart();
    if (chart == null) {
      if (entry.namespace() != null || entry.values() != null || entry.skipCrds()) {
        problems.checkShared(
            new Violation(
                "namespace, values and skip_crds are only for a chart",
                "remove them, or set chart instead of file"),
            at());
      }
      return;
    }
    problems.checkShared(label(name, "release", 53), at());
    problems.checkShared(chart(chart), at("chart"));
    problems.checkShared(label(entry.releaseNamespace(), "namespace", 63), at("namespace"));
    problems.checkShared(values(), at("values"));
  }

  private String[] at(String... keys) {
    return Stream.concat(path.stream(), Stream.of(keys)).toArray(String[]::new);
  }

  private static @Nullable Violation label(String text, String what, int longest) {
    return text.matches(LABEL.formatted(longest - 2))
        ? null
        : new Violation(
            "'" + text + "' is not a valid name for a " + what,
            "use lower-case letters, digits and hyphens, at most " + longest);
  }

  private @Nullable Violation chart(String chart) {
    if (chart.matches("(?i)(https?|file):.*")) {
      return null;
    }
    if (chart.startsWith("oci:")) {
      return new Violation("charts are not read from registries", PULL);
    }
    try {
      Path file = ControlPlaneServer.localPath(inventory, chart);
      if (Files.isDirectory(file)) {
        return new Violation(chart + " is a folder", "pack it with 'helm package'");
      }
      if (!Files.exists(file) && chart.endsWith("gz")) {
        return null; // It is reported like every missing archive.
      }
      try (InputStream in = Files.newInputStream(file)) {
        boolean isGzip = List.of(in.read(), in.read()).equals(List.of(0x1f, 0x8b));
        return isGzip ? null : new Violation(chart + " is not a packaged chart", PULL);
      }
    } catch (IOException | InvalidPathException e) {
      return new Violation(chart + " is no readable file, and repositories are not read", PULL);
    }
  }

  private @Nullable Violation values() {
    try {
      ChartValues.of(inventory, entry);
      return null;
    } catch (IllegalArgumentException e) {
      return new Violation(
          String.valueOf(e.getMessage()),
          "expected a map, the path of a YAML file with a map, or a list of these");
    }
  }
}
