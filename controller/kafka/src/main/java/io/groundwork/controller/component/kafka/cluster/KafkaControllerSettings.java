package io.groundwork.controller.component.kafka.cluster;

import static io.groundwork.inventory.OnChange.Effect.REFUSED;
import static io.groundwork.inventory.OnChange.Effect.RESTART;

import io.groundwork.controller.component.shared.service.LogSettings;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import io.groundwork.inventory.value.Heap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of Kafka's controllers in the inventory. Version and tarball are those of kafka. */
public record KafkaControllerSettings(
    @Setting(doc = "Port for brokers and other controllers.", value = "9093")
        @OnChange(
            value = RESTART,
            of = {"kafka-controller", "kafka"},
            note =
                "For all controllers at once: refused, unless they run and the brokers are stopped. A single controller changes it in a stopped cluster.",
            see = "docs/guides/changes.md#change-addresses-and-ports")
        int port,
    @Setting(doc = "Java heap size, with the unit k, m or g.", value = "512m")
        @OnChange(
            value = RESTART,
            of = "kafka-controller",
            note = "Refused if the machine cannot hold it.")
        Heap heap,
    @Setting(doc = "Additional JVM options, for example [-Xss1m].", value = "[]")
        @OnChange(
            value = RESTART,
            of = "kafka-controller",
            note = "An option that Java does not know stops the run at the first member.")
        List<String> jvmOptions,
    @Setting(doc = LogSettings.DOC, value = "{}") LogSettings logging,
    @Setting(doc = "Directory for the cluster's metadata.", value = "/var/lib/kafka-controller")
        @OnChange(
            value = RESTART,
            of = "kafka-controller",
            note =
                "For one of three or more running controllers, in a run that restarts no other: it copies the metadata. Otherwise refused until you have moved the data.",
            see = "docs/guides/changes.md#change-data-directories")
        String dataDir,
    @Setting(doc = "Additional lines of controller.properties, by name.", value = "{}")
        @OnChange(
            value = RESTART,
            of = "kafka-controller",
            note =
                "Refused: invalid values, names that are settings of their own, and a metadata.log.dir without the metadata.",
            see = "docs/guides/kafka.md#properties-that-controllers-inherit")
        Map<String, String> properties,
    @Setting(
            doc =
                "Node id, 0 or more, which no broker has. Default: the id on the controller's disk.",
            hostOnly = true,
            numberedFrom = 3000,
            min = 0)
        @OnChange(value = REFUSED, note = "Also with a new directory.")
        @Nullable Integer id)
    implements LogSettings.LoggedService {}
