package io.groundwork.controller.component.kafka.cluster;

import java.util.Map;

/** Kafka's names for tiered storage. */
public final class TieredStorage {
  public static final String ENABLED = "remote.log.storage.system.enable";
  public static final String GUIDE = "docs/guides/tiered-storage.md";

  private static final String METADATA_MANAGER = "remote.log.metadata.manager.class.name";

  private TieredStorage() {}

  /** Checks whether a broker's properties switch it on. */
  public static boolean isOn(Map<String, String> properties) {
    return Boolean.parseBoolean(properties.getOrDefault(ENABLED, "").strip());
  }

  /** Checks whether it is on, with Kafka's own metadata manager. */
  public static boolean usesMetadataTopic(Map<String, String> properties) {
    String manager = properties.get(METADATA_MANAGER);
    return isOn(properties)
        && (manager == null || manager.strip().endsWith(".TopicBasedRemoteLogMetadataManager"));
  }

  /** Returns what precedes the properties of the storage plug-in. */
  public static String storagePrefix(Map<String, String> properties) {
    return properties.getOrDefault("remote.log.storage.manager.impl.prefix", "rsm.config.").strip();
  }

  /** Returns what precedes the properties of the metadata manager. */
  public static String metadataPrefix(Map<String, String> properties) {
    return properties
        .getOrDefault("remote.log.metadata.manager.impl.prefix", "rlmm.config.")
        .strip();
  }

  /** Checks whether the inventory has it, but a broker was last started without it. */
  public static boolean isBeingSwitchedOn(Brokers brokers) {
    return brokers.reachable().stream()
        .anyMatch(broker ->
            isOn(broker.settings().properties())
                && broker.process().isListening()
                && !isOn(broker.process().properties().values()));
  }
}
