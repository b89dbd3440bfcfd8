package io.groundwork.agent.query;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The answer to a {@link ConnectQuery}. */
public sealed interface ConnectAnswer extends Answer {

  /**
   * A worker that has completed its start.
   *
   * @param clusterId of the Kafka that it serves
   * @param whyStuck why it handles no requests; null if it is healthy
   */
  record Started(String version, String clusterId, @Nullable String whyStuck)
      implements ConnectAnswer {}

  /** The connectors, converters, transformations and predicates that a worker has loaded. */
  record Plugins(List<Plugin> all) implements ConnectAnswer {}

  /**
   * A class of a plug-in.
   *
   * @param type source, sink, converter, header_converter, transformation or predicate
   * @param version null if the class reports none
   */
  record Plugin(String className, String type, @Nullable String version) {
    public boolean isConnector() {
      return type.equals("source") || type.equals("sink");
    }
  }

  /** All connectors of a cluster, sorted by name. */
  record Connectors(Map<String, ConnectorState> byName) implements ConnectAnswer {}

  /**
   * The verdict of a connector's class on settings.
   *
   * @param errors empty if it accepts them
   * @param passwords the given settings that the class declares as passwords
   */
  record Validation(List<SettingError> errors, List<String> passwords) implements ConnectAnswer {

    /**
     * Returns why the settings must not be stored, each with the setting that it concerns.
     *
     * @param stored the settings as Connect would store them
     */
    public List<String> objections(Map<String, String> stored) {
      List<String> objections = new ArrayList<>();
      for (SettingError error : errors) {
        objections.add(
            error.setting() == null
                ? error.message()
                : "the setting " + error.setting() + " is refused: " + error.message());
      }
      for (String name : passwords) {
        String value = stored.getOrDefault(name, "");
        if (!value.isEmpty() && !value.contains("${")) {
          objections.add(
              "the setting "
                  + name
                  + " is a password, which Connect would store and show; write it as \"${env:NAME}\"");
        }
      }
      return objections;
    }
  }

  /**
   * An error that validation has found.
   *
   * @param setting null if the class has thrown an exception in place of naming one
   */
  record SettingError(@Nullable String setting, String message) {}

  /** The stored positions of a connector. */
  record Offsets(List<Position> all) implements ConnectAnswer {}

  /**
   * The position in one partition. Each source has its own fields; a sink has {@code kafka_topic},
   * {@code kafka_partition} and {@code kafka_offset}.
   */
  record Position(Map<String, String> partition, Map<String, String> offset) {}
}
