package io.groundwork.controller.command.execution;

import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.baseline.BaselineSettings;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Validates {@code download: hosts} of all components, and the proxy that belongs to it. */
final class DownloadSettings {
  private static final String BASELINE = "baseline";

  private DownloadSettings() {}

  /** Checks an inventory that is otherwise valid. */
  static void validate(Inventory inventory, Collection<Component> components, Problems problems) {
    List<ArchiveSpec> downloads =
        ArchiveSpec.all(inventory, components).stream().filter(ArchiveSpec::isForHosts).toList();
    downloads.forEach(spec -> validate(spec, problems));
    if (downloads.isEmpty()
        && inventory.with(BASELINE).stream()
            .anyMatch(host -> host.settings(BASELINE, BaselineSettings.class).proxy() != null)) {
      problems.warning(
          "proxy has no effect, because no archive has download: hosts",
          "your machine uses https_proxy, and baseline.internet also serves packages and images",
          "components",
          BASELINE,
          "proxy");
    }
  }

  private static void validate(ArchiveSpec spec, Problems problems) {
    if (!spec.isRemote()) {
      problems.error(
          "download: hosts needs an http: or https: URL, but the file is " + spec.shown(),
          "give its URL, or set download: here",
          place(spec, "download"));
      return;
    }
    try {
      var _ = spec.url();
    } catch (InvalidInputException e) {
      problems.error(
          e.failure().why(), e.failure().nextStep(), place(spec, spec.asIs() ? "file" : "archive"));
    }
  }

  private static String[] place(ArchiveSpec spec, String key) {
    List<String> keys =
        new ArrayList<>(
            spec.host() == null ? List.of("components") : List.of("hosts", spec.host()));
    keys.addAll(List.of(spec.component().split("\\.", -1)));
    keys.add(key);
    return keys.toArray(String[]::new);
  }
}
