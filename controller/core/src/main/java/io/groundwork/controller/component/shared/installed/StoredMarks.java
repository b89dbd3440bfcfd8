package io.groundwork.controller.component.shared.installed;

import java.util.List;
import java.util.stream.Stream;

/** Reads the marks of an {@link InstalledHost} from a record, and converts older ones. */
final class StoredMarks {
  private static final List<String> PULSAR_VOLUMES = List.of("zookeeper", "journal", "ledgers");

  private StoredMarks() {}

  /**
   * Returns the values of a mark. Version 1.2.0 recorded only the directory above Pulsar's volumes,
   * and later records may have copied that.
   */
  static List<String> values(String key, String stored) {
    List<String> values = stored.isEmpty() ? List.of() : List.of(stored.split("\t", -1));
    boolean isOfPulsar =
        Stream.of(InstalledHost.DIRECTORIES, InstalledHost.KEPT)
            .anyMatch(kind -> key.equals("pulsar." + kind));
    return isOfPulsar && values.size() == 1
        ? PULSAR_VOLUMES.stream().map(volume -> stored + "/" + volume).toList()
        : values;
  }
}
