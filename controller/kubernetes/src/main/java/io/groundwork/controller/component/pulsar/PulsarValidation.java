package io.groundwork.controller.component.pulsar;

import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubernetes.WorkloadRules;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import org.jspecify.annotations.Nullable;

/** Validates the settings of Pulsar, before any connection is made. */
final class PulsarValidation {
  private static final String NAME = PulsarComponent.NAME;
  private static final String OLDEST_CHART = "4.7";
  private static final String OLDEST_KUBERNETES = "1.25";

  private PulsarValidation() {}

  static void check(Inventory inventory, Problems problems) {
    int nodes = inventory.with(NAME).size();
    if (nodes == 0) {
      return;
    }
    WorkloadRules.requireCluster(inventory, problems, NAME);
    WorkloadRules.refuseEncryption(inventory, problems, NAME);
    WorkloadRules.requireSameSettings(inventory, problems, NAME);
    SettingProblems settings = new SettingProblems(inventory, problems, NAME);
    settings.check(host -> chart(inventory, of(host)), "chart");
    settings.check(host -> source(of(host).source()), "source");
    settings.check(host -> image(of(host).image()), "image");
    settings.check(host -> WorkloadRules.namespace(of(host).namespace()), "namespace");
    settings.check(host -> SettingRules.directory(of(host).directory()), "directory");
    settings.check(PulsarValidation::dedicated, "dedicated");
    ChartValueValidation.check(inventory, settings);
    if (nodes == 2) {
      problems.error(
          "Pulsar has two nodes, but its ZooKeeper needs one or three",
          "add pulsar to the roles of a third host",
          "hosts");
    }
  }

  private static PulsarSettings of(Host host) {
    return PulsarComponent.settings(host);
  }

  private static @Nullable Violation chart(Inventory inventory, PulsarSettings settings) {
    if (!settings.chart().atLeast(OLDEST_CHART)) {
      return new Violation(
          "chart " + settings.chart() + " is not supported",
          "expected " + OLDEST_CHART + " or later");
    }
    return KubernetesCluster.of(inventory)
        .filter(cluster -> !cluster.version().atLeast(OLDEST_KUBERNETES))
        .map(cluster ->
            Violation.warning(
                "Pulsar's chart does not support Kubernetes " + cluster.version(),
                "use " + OLDEST_KUBERNETES + " or later, or helm refuses to install it"))
        .orElse(null);
  }

  private static @Nullable Violation source(String source) {
    return source.matches("https://[\\w.:/-]+") || SettingRules.directory(source) == null
        ? null
        : new Violation(
            "'" + source + "' is neither a repository nor a path",
            "expected an https: URL, or an absolute path on the first control plane");
  }

  private static @Nullable Violation image(@Nullable String image) {
    return image == null || (WorkloadRules.image(image) == null && !image.endsWith(":"))
        ? null
        : new Violation(
            "'" + image + "' is not a valid image",
            "expected a name such as registry.example.net/pulsar-all:4.0.12");
  }

  private static @Nullable Violation dedicated(Host host) {
    return of(host).dedicated()
            && host.roles().stream().anyMatch(r -> r.matches("kubernetes-(kafka|zookeeper)"))
        ? new Violation(
            host.name() + " is dedicated to Pulsar, but has another role for pods",
            "remove the other role, or set dedicated: false")
        : null;
  }
}
