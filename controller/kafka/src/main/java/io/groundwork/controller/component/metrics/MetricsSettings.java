package io.groundwork.controller.component.metrics;

import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.RESTART;

import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The settings of metrics in the inventory. */
public record MetricsSettings(
    @Setting(
            doc = "Prometheus' JMX agent for Kafka: jmx_prometheus_javaagent, 1.0 or later.",
            required = true)
        @OnChange(
            value = RESTART,
            of = {"kafka-controller", "kafka"},
            see = "docs/guides/monitoring.md#metrics-of-kafka-and-zookeeper")
        AgentJar jmxAgent,
    @Setting(doc = "File with your own includeObjectNames and rules for the JMX agent.")
        @OnChange(value = NO_RESTART, see = "docs/reference/metrics.md#your-own-metrics")
        @Nullable String rules,
    @Setting(doc = "Port for the metrics of a broker.", value = "7071")
        @OnChange(value = RESTART, of = "kafka", note = "A port in use: refused.")
        int kafkaPort,
    @Setting(doc = "Port for the metrics of a controller.", value = "7072")
        @OnChange(value = RESTART, of = "kafka-controller", note = "A port in use: refused.")
        int controllerPort,
    @Setting(doc = "Port for the metrics of a worker of Kafka Connect.", value = "7073")
        @OnChange(value = RESTART, of = "kafka-connect", note = "A port in use: refused.")
        int connectPort,
    @Setting(doc = "Port for the metrics of a ZooKeeper member.", value = "7070")
        @OnChange(value = RESTART, of = "zookeeper", note = "A port in use: refused.")
        int zookeeperPort) {

  /** Returns the settings of a host that has them. */
  public static MetricsSettings of(Host host) {
    return host.settings(MetricsEndpoint.NAME, MetricsSettings.class);
  }

  Optional<Path> rulesFile(Inventory inventory) {
    Path folder = inventory.file().toAbsolutePath().resolveSibling("");
    return Optional.ofNullable(rules).map(file -> LocalPaths.resolve(file, folder));
  }

  /** The jar of the agent. */
  public record AgentJar(
      @Setting(doc = "The jar: a path, or a file: or https: URL.", required = true) String file,
      @Setting(doc = "SHA-512 of the jar, in hex.") @Nullable String sha512,
      @Setting(doc = "SHA-256 of the jar, in hex.") @Nullable String sha256,
      @Setting(doc = DownloadPlace.DOC, value = "here") DownloadPlace download) {}
}
