package io.groundwork.controller.component.pulsar;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.kubernetes.ClusterObjects;
import io.groundwork.controller.component.kubernetes.Quantity;
import io.groundwork.controller.component.kubernetes.StaticVolumes;
import io.groundwork.controller.component.kubernetes.StaticVolumes.StaticVolume;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The volumes of Pulsar: directories on its hosts.
 *
 * @param hosts sorted by name
 */
record PulsarVolumes(PulsarSettings settings, List<Host> hosts) {
  /** Uid of the processes in the pods. They belong to the group root. */
  private static final String USER = "10000";

  /** As the chart's security context makes it, so that nothing changes when a pod starts. */
  private static final String MODE = "2770";

  private static final String MANAGER = "manager";

  /** Uid of the web console's database. Its container sets this owner and mode when it starts. */
  private static final String MANAGER_USER = "1000";

  private static final String MANAGER_MODE = "0750";
  private static final Quantity MANAGER_SIZE = Quantity.parse("1Gi");

  /** Returns the volumes of a host: their sizes by purpose, which is also the directory's name. */
  private Map<String, Quantity> sizes(Host host) {
    Map<String, Quantity> sizes = new LinkedHashMap<>();
    sizes.put("zookeeper", settings.zookeeperSize());
    sizes.put("journal", settings.journalSize());
    sizes.put("ledgers", settings.ledgersSize());
    if (settings.manager() && host.equals(hosts.get(0))) {
      sizes.put(MANAGER, MANAGER_SIZE);
    }
    return sizes;
  }

  private String path(String purpose) {
    return settings.directory() + "/" + purpose;
  }

  private Resource directory(String purpose) {
    return purpose.equals(MANAGER)
        ? new Directory(path(purpose), MANAGER_USER, MANAGER_USER, MANAGER_MODE, true)
        : new Directory(path(purpose), USER, "root", MODE, true);
  }

  List<String> paths(Host host) {
    return sizes(host).keySet().stream().map(this::path).toList();
  }

  List<Resource> directories(Host host) {
    return sizes(host).keySet().stream().map(this::directory).toList();
  }

  /** Returns the manifest of the namespace and the volumes. */
  String manifest() {
    List<StaticVolume> volumes = new ArrayList<>();
    for (Host host : hosts) {
      sizes(host)
          .forEach((purpose, size) ->
              volumes.add(
                  StaticVolume.ofDirectory(
                      host, path(purpose), PulsarValues.STORAGE_CLASS, size, purpose)));
    }
    return """
    apiVersion: v1
    kind: Namespace
    metadata:
      name: "%s"
    ---
    """
            .formatted(settings.namespace())
        + new StaticVolumes("Volumes of Pulsar", volumes, null).manifest();
  }

  /** Refuses another namespace or directory than that of the volumes in use. */
  Optional<Finding> findEdit(List<ClusterObjects.ClaimedVolume> claimed) {
    for (ClusterObjects.ClaimedVolume volume : claimed) {
      if (!volume.storageClass().equals(PulsarValues.STORAGE_CLASS)
          || !volume.claim().contains(PulsarValues.RELEASE + "-")) {
        continue;
      }
      if (!volume.namespace().equals(settings.namespace())) {
        return Optional.of(
            ClusterObjects.otherNamespace("pulsar", volume.namespace(), settings.namespace()));
      }
      if (!volume.path().startsWith(settings.directory() + "/")) {
        return Optional.of(
            ClusterObjects.refusal(
                "Pulsar has its data in "
                    + volume.path()
                    + ", the inventory has "
                    + settings.directory(),
                "the pods keep the volumes that they have claimed, and Groundwork moves no data",
                "Restore pulsar.directory. To use another disk, mount it at the former directory."));
      }
    }
    return Optional.empty();
  }
}
