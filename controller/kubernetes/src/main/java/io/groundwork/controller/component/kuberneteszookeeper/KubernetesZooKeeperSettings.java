package io.groundwork.controller.component.kuberneteszookeeper;

import io.groundwork.controller.component.kubernetes.Quantity;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Heap;
import io.groundwork.inventory.value.Version;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of ZooKeeper on Kubernetes. */
public record KubernetesZooKeeperSettings(
    @Setting(doc = "ZooKeeper release, 3.5 to 3.10.", required = true) Version version,
    @Setting(
            doc =
                "Container image with Apache's tarball and Java. Default: the official one,"
                    + " zookeeper:VERSION.")
        @Nullable String image,
    @Setting(doc = "Namespace in the Kubernetes cluster.", value = "kafka") String namespace,
    @Setting(
            doc =
                "Number of members; it cannot be changed later. Default: one for each host with the"
                    + " role.",
            min = 1)
        @Nullable Integer replicas,
    @Setting(doc = "Java heap size, with the unit k, m or g.", value = "512m") Heap heap,
    @Setting(doc = "Port for clients.", value = "2181") int clientPort,
    @Setting(doc = "Port for connections of followers to the leader.", value = "2888") int peerPort,
    @Setting(doc = "Port for leader election.", value = "3888") int electionPort,
    @Setting(doc = "Storage class of the volumes.", required = true) String storageClass,
    @Setting(doc = "Size of each volume, such as 10Gi.", value = "10Gi") Quantity size,
    @Setting(doc = "Additional lines of zoo.cfg, by name.", value = "{}")
        Map<String, String> properties) {}
