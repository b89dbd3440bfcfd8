package io.groundwork.controller.component.kafka.process;

import io.groundwork.controller.component.PropertiesFormat;
import java.util.List;
import java.util.Map;

/**
 * The template model for the configuration of a broker or controller that runs without ZooKeeper.
 *
 * @param role broker, controller, or both with a comma
 * @param lines the remaining lines
 */
public record KraftProperties(String role, int id, List<String> lines) {

  public KraftProperties(String role, int id, Map<String, String> properties) {
    this(role, id, PropertiesFormat.lines(properties));
  }
}
