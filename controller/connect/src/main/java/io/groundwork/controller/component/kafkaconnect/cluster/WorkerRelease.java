package io.groundwork.controller.component.kafkaconnect.cluster;

import io.groundwork.controller.component.ArchiveSpec;
import io.groundwork.controller.component.DownloadPlace;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.value.Version;
import java.util.Objects;

/**
 * The release of Kafka that a worker runs. Without an archive of its own, it shares the brokers'
 * directory below /opt.
 */
public record WorkerRelease(Version version, ArchiveSpec archive) {

  /** Returns the release on a host. The inventory must have a broker. */
  public static WorkerRelease of(Inventory inventory, Host host) {
    ConnectSettings own = Worker.settings(host);
    KafkaSettings kafka = Controllers.kafka(inventory, host);
    if (own.archive() == null) {
      String owner = host.has(Broker.NAME) ? host.name() : null;
      return new WorkerRelease(
          kafka.version(),
          new ArchiveSpec(
                  Broker.NAME,
                  kafka.version().toString(),
                  kafka.archive(),
                  kafka.sha512(),
                  kafka.sha256(),
                  owner)
              .downloadedOn(null, download(inventory, host)));
    }
    Version version = own.version() == null ? kafka.version() : own.version();
    return new WorkerRelease(
        version,
        new ArchiveSpec(
                Worker.NAME,
                version.toString(),
                own.archive(),
                own.sha512(),
                own.sha256(),
                host.name())
            .downloadedOn(own.download(), kafka.download()));
  }

  /**
   * Returns who downloads those of a worker's files that have a URL and no setting of their own.
   */
  public static DownloadPlace download(Inventory inventory, Host host) {
    return Objects.requireNonNullElse(
        Worker.settings(host).download(),
        inventory.with(Broker.NAME).isEmpty()
            ? DownloadPlace.HERE
            : Controllers.kafka(inventory, host).download());
  }

  /** Returns the name of its directory below /opt. */
  public String product() {
    return archive.component();
  }
}
