package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.inventory.value.Version;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The features that each Kafka release switches on. A cluster keeps its features when the software
 * is upgraded, so that it can still be downgraded; they are raised in a second step.
 *
 * <p>Source: {@code kafka-features.sh version-mapping --release-version} and {@code
 * MetadataVersion} of Kafka 4.4.0.
 */
public final class KafkaFeatures {
  /** The feature that older software must know in order to run in the cluster. */
  public static final String METADATA = "metadata.version";

  /** The lowest level of the metadata that Kafka 4 runs with: the last of 3.3. */
  public static final int LEAST_OF_KAFKA_4 = 7;

  /** The level from which controllers answer an admin client: the first of 3.7. */
  public static final int CONTROLLERS_ANSWER = 15;

  /** The releases of Kafka 3 by the highest level of the metadata that they know. */
  private static final NavigableMap<Integer, String> KAFKA_3 =
      new TreeMap<>(
          Map.of(7, "3.3", 8, "3.4", 11, "3.5", 14, "3.6", 19, "3.7", 20, "3.8", 21, "3.9"));

  /** The levels of Kafka 4 that change the metadata's records. Kafka never goes back past one. */
  private static final Set<Integer> WITH_NEW_RECORDS = Set.of(23, 30, 32, 33);

  private static final Map<String, Map<String, String>> LEVELS = new LinkedHashMap<>();

  static {
    add("4.0", 25, 2, 1, 0, 0, 0);
    add("4.1", 27, 2, 1, 1, 0, 0);
    add("4.2", 29, 2, 1, 1, 1, 1);
    add("4.3", 30, 2, 1, 1, 1, 1);
    add("4.4", 33, 2, 1, 1, 2, 1);
  }

  private KafkaFeatures() {}

  private static void add(
      String release,
      int metadata,
      int transaction,
      int group,
      int replicas,
      int share,
      int streams) {
    Map<String, String> levels = new TreeMap<>();
    levels.put(METADATA, Integer.toString(metadata));
    levels.put("transaction.version", Integer.toString(transaction));
    levels.put("group.version", Integer.toString(group));
    levels.put("eligible.leader.replicas.version", Integer.toString(replicas));
    levels.put("share.version", Integer.toString(share));
    levels.put("streams.version", Integer.toString(streams));
    LEVELS.put(release, levels);
  }

  /** Returns the levels of a release by the name of the feature; null if it is unknown. */
  public static @Nullable Map<String, String> levels(Version release) {
    return LEVELS.get(release.majorMinor().toString());
  }

  /** Checks whether Kafka refuses to go from a level of the metadata to that of a release. */
  public static boolean refusesDowngrade(int metadata, Version release) {
    int wanted =
        Integer.parseInt(Objects.requireNonNull(levels(release)).getOrDefault(METADATA, "0"));
    return WITH_NEW_RECORDS.stream().anyMatch(level -> wanted < level && level <= metadata);
  }

  /** Returns the first release that knows a level of the metadata; null if none does. */
  public static @Nullable String releaseWith(int metadata) {
    Map.Entry<Integer, String> old = KAFKA_3.ceilingEntry(metadata);
    if (old != null) {
      return old.getValue();
    }
    for (Map.Entry<String, Map<String, String>> release : LEVELS.entrySet()) {
      if (Integer.parseInt(release.getValue().getOrDefault(METADATA, "0")) >= metadata) {
        return release.getKey();
      }
    }
    return null;
  }

  /** Returns the known releases for messages: 4.0, 4.1. */
  public static String releases() {
    return String.join(", ", LEVELS.keySet());
  }
}
