package io.groundwork.controller.component.kuberneteszookeeper;

import io.groundwork.controller.component.kubernetes.StatefulService.Storage;
import io.groundwork.controller.component.kubernetes.WorkloadRules;
import io.groundwork.controller.component.kubernetesstorage.StorageVolumes;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.shared.setting.SettingRules;
import io.groundwork.controller.component.zookeeper.ZooKeeperProperties;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the settings of ZooKeeper on Kubernetes, before any connection is made. */
final class KubernetesZooKeeperValidation {
  private static final String NAME = KubernetesZooKeeper.NAME;
  private static final long LEAST_HEAP = 64L << 20;

  private static final Map<String, String> OURS =
      Map.of(
          "clientPort", "set kubernetes-zookeeper.client_port",
          "clientPortAddress", "ZooKeeper serves clients on every address",
          "dataDir", "the data is on the volume of the pod",
          "dataLogDir", "the data is on the volume of the pod",
          "server.*", "there is a member for each replica",
          "dynamicConfigFile", "the members are those of the pods",
          "reconfigEnabled", "the members are those of the pods",
          "4lw.commands.whitelist", "the health checks need srvr, which is the default");

  private KubernetesZooKeeperValidation() {}

  static void check(Inventory inventory, Problems problems) {
    if (inventory.with(NAME).isEmpty()) {
      return;
    }
    WorkloadRules.requireCluster(inventory, problems, NAME);
    WorkloadRules.refuseEncryption(inventory, problems, NAME);
    WorkloadRules.requireSameSettings(inventory, problems, NAME);
    SettingProblems settings = new SettingProblems(inventory, problems, NAME);
    int replicas = KubernetesZooKeeper.replicas(inventory);
    settings.check(h -> SettingRules.version(of(h).version(), 3, 5, 10, ""), "version");
    settings.check(h -> WorkloadRules.image(of(h).image()), "image");
    settings.check(h -> WorkloadRules.namespace(of(h).namespace()), "namespace");
    settings.check(h -> SettingRules.heap(of(h).heap(), LEAST_HEAP), "heap");
    settings.check(h -> ports(of(h)));
    settings.check(
        h -> WorkloadRules.replicas(replicas, inventory.with(NAME).size(), NAME), "replicas");
    settings.check(h -> even(replicas), "replicas");
    settings.check(h -> storage(inventory, of(h), replicas), "storage_class");
    settings.checkProperties(
        h -> of(h).properties(), (h, name) -> property(name, of(h), inventory));
    ZooKeeperProperties.check(inventory, settings, h -> of(h).version(), h -> of(h).properties());
  }

  private static KubernetesZooKeeperSettings of(Host host) {
    return KubernetesZooKeeper.settings(host);
  }

  private static @Nullable Violation ports(KubernetesZooKeeperSettings s) {
    return ZooKeeperProperties.checkPorts(s.clientPort(), s.peerPort(), s.electionPort());
  }

  private static @Nullable Violation even(int replicas) {
    return replicas % 2 == 1
        ? null
        : Violation.warning(
            replicas + " ZooKeeper members tolerate no more failures than " + (replicas - 1),
            "use an odd number: 3 tolerate one failure, 5 tolerate two");
  }

  private static @Nullable Violation storage(
      Inventory inventory, KubernetesZooKeeperSettings settings, int replicas) {
    Storage storage = new Storage(settings.storageClass(), settings.size());
    return StorageVolumes.shortage(inventory, NAME, storage, replicas);
  }

  private static @Nullable Violation property(
      String name, KubernetesZooKeeperSettings settings, Inventory inventory) {
    Violation ours = SettingRules.property(name, OURS);
    return ours != null
        ? ours
        : WorkloadRules.secret(name, settings.properties().get(name), inventory);
  }
}
