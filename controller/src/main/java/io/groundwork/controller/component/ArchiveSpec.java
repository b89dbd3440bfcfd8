package io.groundwork.controller.component;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes a tarball, or another file that is sent to hosts, as the inventory specifies it.
 *
 * @param component the component that it belongs to
 * @param version of the component, if the settings have one; known releases have known digests
 * @param location a path, file: or https: URL, as written
 * @param host the host whose block specifies it; null if the cluster's block does
 * @param asIs whether the file is not a tarball of a release, such as a manifest
 */
public record ArchiveSpec(
    String component,
    @Nullable String version,
    String location,
    @Nullable String sha512,
    @Nullable String sha256,
    @Nullable String host,
    boolean asIs) {

  /** Describes a tarball, or a single program. */
  public ArchiveSpec(
      String component,
      @Nullable String version,
      String location,
      @Nullable String sha512,
      @Nullable String sha256,
      @Nullable String host) {
    this(component, version, location, sha512, sha256, host, false);
  }

  /** Returns the setting that names the file, for messages. */
  public String setting() {
    return "components." + component + (asIs ? ".file" : ".archive");
  }

  /**
   * Returns the tarballs that all hosts need, one entry for each combination of tarball and digest.
   * A tarball that all hosts of a component share counts as the cluster's, even if it is set in the
   * blocks of the hosts.
   */
  public static List<ArchiveSpec> all(Inventory inventory, Collection<Component> components) {
    Map<String, Map<ArchiveSpec, ArchiveSpec>> byComponent = new LinkedHashMap<>();
    for (Component component : components) {
      for (Host host : inventory.with(component.schema().name())) {
        for (ArchiveSpec spec : component.requirements(inventory, host).archives()) {
          byComponent
              .computeIfAbsent(spec.component(), name -> new LinkedHashMap<>())
              .putIfAbsent(spec.shared(), spec);
        }
      }
    }
    return byComponent.values().stream()
        .flatMap(all -> (all.size() == 1 ? all.keySet() : all.values()).stream())
        .toList();
  }

  /** Returns the same file as a setting of the cluster. */
  public ArchiveSpec shared() {
    return new ArchiveSpec(component, version, location, sha512, sha256, null, asIs);
  }
}
