package io.groundwork.controller.component.kafkaconsole;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;
import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.POD_RESTART;

import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Secret;
import io.groundwork.inventory.Setting;
import org.jspecify.annotations.Nullable;

/** The settings of the web console for Kafka. */
public record KafkaConsoleSettings(
    @Setting(doc = "Container image of Kafbat UI.", value = "ghcr.io/kafbat/kafka-ui:v1.5.0")
        @OnChange(value = POD_RESTART, see = "docs/guides/kubernetes-workloads.md")
        String image,
    @Setting(doc = "Namespace in the Kubernetes cluster.", value = "kafka")
        @OnChange(
            value = DEPENDS,
            note =
                "The console is installed there. Delete the former one first: it stays, and holds node_port.")
        String namespace,
    @Setting(
            doc =
                "Port for browsers, on every node, without TLS. Without it, use kubectl port-forward.")
        @OnChange(
            value = NO_RESTART,
            note = "Removed: refused while its service has the port.",
            see = "docs/reference/kubernetes.md#node-ports")
        @Nullable Integer nodePort,
    @Setting(
            doc =
                "Brokers to connect to, as HOST:PORT,... Default: kubernetes-kafka, else the hosts"
                    + " with the role kafka.")
        @OnChange(value = POD_RESTART, see = "docs/guides/kubernetes-workloads.md")
        @Nullable String brokers,
    @Setting(doc = "Login name.", value = "admin")
        @OnChange(value = POD_RESTART, see = "docs/guides/kubernetes-workloads.md")
        String user,
    @Setting(
            doc =
                "Password, from the environment or a file. Its user can change Kafka. Default: a"
                    + " generated one, with which the console is read-only.")
        @OnChange(value = POD_RESTART, see = "docs/guides/kubernetes-workloads.md")
        @Nullable Secret password) {}
