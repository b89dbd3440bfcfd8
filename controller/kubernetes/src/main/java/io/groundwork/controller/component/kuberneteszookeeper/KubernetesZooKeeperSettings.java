package io.groundwork.controller.component.kuberneteszookeeper;

import static io.groundwork.inventory.OnChange.Effect.POD_RESTART;
import static io.groundwork.inventory.OnChange.Effect.REFUSED;

import io.groundwork.controller.component.kubernetes.Quantity;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Heap;
import io.groundwork.inventory.value.Version;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of ZooKeeper on Kubernetes. */
public record KubernetesZooKeeperSettings(
    @Setting(doc = "ZooKeeper release, 3.5 to 3.10.", required = true) @OnChange(POD_RESTART)
        Version version,
    @Setting(
            doc =
                "Container image with Apache's tarball and Java. Default: the official one,"
                    + " zookeeper:VERSION.")
        @OnChange(POD_RESTART)
        @Nullable String image,
    @Setting(doc = "Namespace in the Kubernetes cluster.", value = "kafka")
        @OnChange(value = REFUSED, note = "The data would stay behind.")
        String namespace,
    @Setting(
            doc =
                "Number of members; it cannot be changed later. Default: one for each host with the"
                    + " role.",
            min = 1)
        @OnChange(REFUSED)
        @Nullable Integer replicas,
    @Setting(doc = "Java heap size, with the unit k, m or g.", value = "512m")
        @OnChange(POD_RESTART)
        Heap heap,
    @Setting(doc = "Port for clients.", value = "2181")
        @OnChange(
            value = REFUSED,
            note =
                "Pods with different ports cannot serve together. Only a single member restarts instead.")
        int clientPort,
    @Setting(doc = "Port for connections of followers to the leader.", value = "2888")
        @OnChange(
            value = REFUSED,
            note =
                "Pods with different ports cannot serve together. Only a single member restarts instead.")
        int peerPort,
    @Setting(doc = "Port for leader election.", value = "3888")
        @OnChange(
            value = REFUSED,
            note =
                "Pods with different ports cannot serve together. Only a single member restarts instead.")
        int electionPort,
    @Setting(doc = "Storage class of the volumes.", required = true)
        @OnChange(value = REFUSED, note = "The API server refuses it, and no object changes.")
        String storageClass,
    @Setting(doc = "Size of each volume, such as 10Gi.", value = "10Gi")
        @OnChange(value = REFUSED, note = "The API server refuses it, and no object changes.")
        Quantity size,
    @Setting(doc = "Additional lines of zoo.cfg, by name.", value = "{}") @OnChange(POD_RESTART)
        Map<String, String> properties) {}
