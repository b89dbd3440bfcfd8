package io.groundwork.controller.component.kafka;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.MetadataDirectory;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;

/** The directories, id and chroot of a broker, which decide what a removal or a reset acts on. */
interface InstalledBrokerValues extends InstalledValues {

  @Override
  default List<String> installedDirectories(Facts facts) {
    return MetadataDirectory.withStarted(RunningProcess.ofBroker(facts));
  }

  @Override
  default Map<String, String> listedSettings(Host host) {
    KafkaSettings settings = Broker.settings(host);
    String path = settings.zookeeperPath();
    return settings.stage().hasZooKeeperBrokers()
        ? Map.of("chroot", path.isEmpty() ? "/" : path)
        : Map.of();
  }

  /** A reset deletes nothing in ZooKeeper. */
  @Override
  default boolean decidesReset(String setting) {
    return false;
  }

  @Override
  default Map<String, String> installedSettings(Facts facts) {
    String id = RunningProcess.ofBroker(facts).id();
    return id == null ? Map.of() : Map.of("id", id);
  }

  @Override
  default String directorySettings(List<String> directories, Facts facts) {
    RunningProcess process = RunningProcess.ofBroker(facts);
    String metadata = MetadataDirectory.startedSetting(process);
    return "log_dirs: " + (metadata.isEmpty() ? directories : process.directories()) + metadata;
  }
}
