package io.groundwork.controller.component.pulsar;

import io.groundwork.controller.component.kubernetes.Quantity;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Version;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of Pulsar. */
public record PulsarSettings(
    @Setting(doc = "Version of Pulsar's Helm chart, 4.7 or later.", value = "4.7.0") Version chart,
    @Setting(
            doc =
                "Repository of the chart, or an absolute path of the chart on the first control"
                    + " plane.",
            value = "https://pulsar.apache.org/charts")
        String source,
    @Setting(doc = "Image of Pulsar, as NAME:TAG. Default: the chart's.") @Nullable String image,
    @Setting(doc = "Namespace in the Kubernetes cluster.", value = "pulsar") String namespace,
    @Setting(
            doc = "Directory for the volumes on each host with the role.",
            value = "/var/lib/pulsar")
        String directory,
    @Setting(doc = "Size of the volumes of ZooKeeper.", value = "20Gi") Quantity zookeeperSize,
    @Setting(doc = "Size of the volumes with the journals.", value = "50Gi") Quantity journalSize,
    @Setting(doc = "Size of the volumes with the messages.", value = "50Gi") Quantity ledgersSize,
    @Setting(
            doc = "Whether the hosts run only Pulsar: other pods are kept away by a taint.",
            value = "false")
        boolean dedicated,
    @Setting(
            doc = "Whether to install Pulsar's web console, with a PostgreSQL database of its own.",
            value = "false")
        boolean manager,
    @Setting(
            doc = "Further values of the chart, merged last; not for authentication and volumes.",
            value = "{}")
        Map<String, Object> values) {}
