package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Heap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of Kafka's controllers in the inventory. Version and tarball are those of kafka. */
public record KafkaControllerSettings(
    @Setting(doc = "Port for brokers and other controllers.", value = "9093") int port,
    @Setting(doc = "Java heap size, with the unit k, m or g.", value = "512m") Heap heap,
    @Setting(doc = "Additional JVM options, for example [-Xss1m].", value = "[]")
        List<String> jvmOptions,
    @Setting(doc = "Directory for the cluster's metadata.", value = "/var/lib/kafka-controller")
        String dataDir,
    @Setting(doc = "Additional lines of controller.properties, by name.", value = "{}")
        Map<String, String> properties,
    @Setting(
            doc =
                "Node id, 0 or more, which no broker has. Default: the id on the controller's disk.",
            hostOnly = true,
            numberedFrom = 3000,
            min = 0)
        @Nullable Integer id) {}
