package io.groundwork.controller.component.pulsar;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;
import static io.groundwork.inventory.OnChange.Effect.REFUSED;

import io.groundwork.controller.component.kubernetes.Quantity;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Version;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of Pulsar. */
public record PulsarSettings(
    @Setting(doc = "Version of Pulsar's Helm chart, 4.7 or later.", value = "4.7.0")
        @OnChange(
            value = DEPENDS,
            note = "Helm upgrades the release, and the pods that differ restart.",
            see = "docs/guides/pulsar.md")
        Version chart,
    @Setting(
            doc =
                "Repository of the chart, or an absolute path of the chart on the first control"
                    + " plane.",
            value = "https://pulsar.apache.org/charts")
        @OnChange(
            value = DEPENDS,
            note = "Helm upgrades the release, and the pods that differ restart.",
            see = "docs/guides/pulsar.md")
        String source,
    @Setting(doc = "Image of Pulsar, as NAME:TAG. Default: the chart's.")
        @OnChange(
            value = DEPENDS,
            note = "Helm upgrades the release, and the pods that differ restart.",
            see = "docs/guides/pulsar.md")
        @Nullable String image,
    @Setting(doc = "Namespace in the Kubernetes cluster.", value = "pulsar")
        @OnChange(value = REFUSED, note = "The data would stay behind.")
        String namespace,
    @Setting(
            doc = "Directory for the volumes on each host with the role.",
            value = "/var/lib/pulsar")
        @OnChange(value = REFUSED, note = "The data would stay behind.")
        String directory,
    @Setting(doc = "Size of the volumes of ZooKeeper.", value = "20Gi")
        @OnChange(value = REFUSED, note = "Kubernetes cannot change the claims of existing pods.")
        Quantity zookeeperSize,
    @Setting(doc = "Size of the volumes with the journals.", value = "50Gi")
        @OnChange(value = REFUSED, note = "Kubernetes cannot change the claims of existing pods.")
        Quantity journalSize,
    @Setting(doc = "Size of the volumes with the messages.", value = "50Gi")
        @OnChange(value = REFUSED, note = "Kubernetes cannot change the claims of existing pods.")
        Quantity ledgersSize,
    @Setting(
            doc = "Whether the hosts run only Pulsar: other pods are kept away by a taint.",
            value = "false")
        @OnChange(
            value = DEPENDS,
            note = "Helm upgrades the release, and the pods that differ restart.",
            see = "docs/guides/pulsar.md")
        boolean dedicated,
    @Setting(
            doc = "Whether to install Pulsar's web console, with a PostgreSQL database of its own.",
            value = "false")
        @OnChange(
            value = DEPENDS,
            note = "Helm upgrades the release, and the pods that differ restart.",
            see = "docs/guides/pulsar.md")
        boolean manager,
    @Setting(
            doc = "Further values of the chart, merged last; not for authentication and volumes.",
            value = "{}")
        @OnChange(
            value = DEPENDS,
            note =
                "Helm upgrades the release, and the pods that differ restart. Some values are refused.",
            see = "docs/guides/pulsar.md#changes-that-are-refused-later")
        Map<String, Object> values) {}
