package io.groundwork.controller.component.kafkaconsole;

import io.groundwork.inventory.Secret;
import io.groundwork.inventory.Setting;
import org.jspecify.annotations.Nullable;

/** The settings of the web console for Kafka. */
public record KafkaConsoleSettings(
    @Setting(doc = "Container image of Kafbat UI.", value = "ghcr.io/kafbat/kafka-ui:v1.5.0")
        String image,
    @Setting(doc = "Namespace in the Kubernetes cluster.", value = "kafka") String namespace,
    @Setting(doc = "Port for browsers, on every node.", value = "30080") int nodePort,
    @Setting(
            doc =
                "Brokers to connect to, as HOST:PORT,... Default: kubernetes-kafka, else the hosts"
                    + " with the role kafka.")
        @Nullable String brokers,
    @Setting(doc = "Login name.", value = "admin") String user,
    @Setting(
            doc =
                "Password, from the environment or a file. Without one, everybody can see the"
                    + " console, but change nothing.")
        @Nullable Secret password) {}
