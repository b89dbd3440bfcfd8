package io.groundwork.controller.component.kuberneteskafka;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;
import static io.groundwork.inventory.OnChange.Effect.POD_RESTART;
import static io.groundwork.inventory.OnChange.Effect.REFUSED;

import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kubernetes.Quantity;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Heap;
import io.groundwork.inventory.value.Version;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of Kafka on Kubernetes. */
public record KubernetesKafkaSettings(
    @Setting(doc = "Kafka release, 3.5 to 3.9 or 4.0 to 4.4.", required = true)
        @OnChange(value = POD_RESTART, see = "docs/guides/kubernetes-workloads.md#upgrade-kafka")
        Version version,
    @Setting(
            doc =
                "Container image with Apache's tarball and Java. Default: the official one,"
                    + " apache/kafka:VERSION.")
        @OnChange(value = POD_RESTART, see = "docs/guides/kubernetes-workloads.md#upgrade-kafka")
        @Nullable String image,
    @Setting(doc = "Namespace in the Kubernetes cluster.", value = "kafka")
        @OnChange(value = REFUSED, note = "The data would stay behind.")
        String namespace,
    @Setting(doc = "Number of brokers. Default: one for each host with the role.", min = 1)
        @OnChange(value = DEPENDS, note = "More: brokers are added. Fewer: refused.")
        @Nullable Integer replicas,
    @Setting(
            doc =
                "Number of brokers that are controllers, too: 1, 3 or 5. Kafka 4 only; it cannot be"
                    + " changed. Default: 3, or 1 for less than three brokers.")
        @OnChange(value = REFUSED, note = "The API server refuses it, and no object changes.")
        @Nullable Integer controllers,
    @Setting(doc = "Java heap size, with the unit k, m or g.", value = "1g") @OnChange(POD_RESTART)
        Heap heap,
    @Setting(doc = "Port for clients in the Kubernetes cluster.", value = "9092")
        @OnChange(POD_RESTART)
        int port,
    @Setting(
            doc =
                "Port for clients outside, on every node: broker 0 has this one, broker 1 the next,"
                    + " and so on. It has no TLS and no login. Without it, only pods can connect.")
        @OnChange(
            value = POD_RESTART,
            note = "Removed: refused while its services exist.",
            see = "docs/reference/kubernetes.md#node-ports")
        @Nullable Integer nodePort,
    @Setting(doc = "Storage class of the volumes.", required = true)
        @OnChange(value = REFUSED, note = "The API server refuses it, and no object changes.")
        String storageClass,
    @Setting(doc = "Size of each volume, such as 10Gi.", value = "10Gi")
        @OnChange(value = REFUSED, note = "The API server refuses it, and no object changes.")
        Quantity size,
    @Setting(
            doc =
                "ZooKeeper for Kafka 3, as HOST:PORT,.../PATH. Default: kubernetes-zookeeper, with"
                    + " the path /kafka.")
        @OnChange(value = POD_RESTART, note = "Another path: refused.")
        @Nullable String zookeeper,
    @Setting(doc = "Additional lines of server.properties, by name.", value = "{}")
        @OnChange(POD_RESTART)
        Map<String, String> properties) {

  /** Checks whether this version runs without ZooKeeper. */
  boolean isKraft() {
    return KafkaSettings.isKafka4(version);
  }
}
