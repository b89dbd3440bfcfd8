package io.groundwork.controller.component.pulsar;

import io.groundwork.controller.component.kubernetes.ConfigFile;
import io.groundwork.controller.component.kubernetes.ManifestFile;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Keeps a pod of Pulsar's ZooKeeper from voting with an emptied volume. Its script is in a
 * ConfigMap that exists only after the first complete start, when all volumes have data.
 */
final class ZooKeeperGuard {
  private static final ConfigFile SCRIPT =
      ConfigFile.ofProgram(ZooKeeperGuard.class, "empty-volume.sh");
  private static final String COMMAND = "additionalCommand";

  private ZooKeeperGuard() {}

  static ManifestFile manifest(String namespace) {
    return new ManifestFile(
        "pulsar-complete.yaml",
        """
        # Written by Groundwork after the first complete start of Pulsar.
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: pulsar-complete
          namespace: "%s"
        data:
          %s: |
        %s
        """
            .formatted(namespace, SCRIPT.name(), SCRIPT.indented()));
  }

  /**
   * Adds the guard's values to those of the inventory, which would otherwise replace them.
   *
   * @param own Groundwork's values for ZooKeeper
   */
  static void keepIn(ObjectNode values, JsonNode own) {
    if (!(values.get("zookeeper") instanceof ObjectNode given)) {
      return;
    }
    given.put(
        COMMAND, (own.path(COMMAND).asString("") + " " + given.path(COMMAND).asString("")).strip());
    for (String key : List.of("extraVolumes", "extraVolumeMounts")) {
      ArrayNode all = given.arrayNode();
      own.path(key).forEach(all::add);
      given.path(key).forEach(all::add);
      given.set(key, all);
    }
  }
}
