package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kubernetes.Quantity;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Heap;
import io.groundwork.inventory.value.Version;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of Kafka on Kubernetes. */
public record KubernetesKafkaSettings(
    @Setting(doc = "Kafka release, 3.5 to 3.9 or 4.0 to 4.4.", required = true) Version version,
    @Setting(
            doc =
                "Container image with Apache's tarball and Java. Default: the official one,"
                    + " apache/kafka:VERSION.")
        @Nullable String image,
    @Setting(doc = "Namespace in the Kubernetes cluster.", value = "kafka") String namespace,
    @Setting(doc = "Number of brokers. Default: one for each host with the role.", min = 1)
        @Nullable Integer replicas,
    @Setting(
            doc =
                "Number of brokers that are controllers, too: 1, 3 or 5. Kafka 4 only; it cannot be"
                    + " changed. Default: 3, or 1 for less than three brokers.")
        @Nullable Integer controllers,
    @Setting(doc = "Java heap size, with the unit k, m or g.", value = "1g") Heap heap,
    @Setting(doc = "Port for clients in the Kubernetes cluster.", value = "9092") int port,
    @Setting(
            doc =
                "Port for clients outside, on every node: broker 0 has this one, broker 1 the next,"
                    + " and so on.",
            value = "30092")
        int nodePort,
    @Setting(doc = "Storage class of the volumes.", required = true) String storageClass,
    @Setting(doc = "Size of each volume, such as 10Gi.", value = "10Gi") Quantity size,
    @Setting(
            doc =
                "ZooKeeper for Kafka 3, as HOST:PORT,.../PATH. Default: kubernetes-zookeeper, with"
                    + " the path /kafka.")
        @Nullable String zookeeper,
    @Setting(doc = "Additional lines of server.properties, by name.", value = "{}")
        Map<String, String> properties) {

  /** Checks whether this version runs without ZooKeeper. */
  boolean isKraft() {
    return KafkaSettings.isKafka4(version);
  }
}
