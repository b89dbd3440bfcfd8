package io.groundwork.controller.component.metrics;

import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Setting;
import org.jspecify.annotations.Nullable;

/** The settings of metrics in the inventory. */
public record MetricsSettings(
    @Setting(
            doc = "Prometheus' JMX agent for Kafka: jmx_prometheus_javaagent, 1.0 or later.",
            required = true)
        AgentJar jmxAgent,
    @Setting(doc = "Port for the metrics of a broker.", value = "7071") int kafkaPort,
    @Setting(doc = "Port for the metrics of a controller.", value = "7072") int controllerPort,
    @Setting(doc = "Port for the metrics of a worker of Kafka Connect.", value = "7073")
        int connectPort,
    @Setting(doc = "Port for the metrics of a ZooKeeper member.", value = "7070")
        int zookeeperPort) {

  /** Returns the settings of a host that has them. */
  public static MetricsSettings of(Host host) {
    return host.settings(MetricsEndpoint.NAME, MetricsSettings.class);
  }

  /** The jar of the agent. */
  public record AgentJar(
      @Setting(doc = "The jar: a path, or a file: or https: URL.", required = true) String file,
      @Setting(doc = "SHA-512 of the jar, in hex.") @Nullable String sha512,
      @Setting(doc = "SHA-256 of the jar, in hex.") @Nullable String sha256,
      @Setting(doc = DownloadPlace.DOC, value = "here") DownloadPlace download) {}
}
