package io.groundwork.controller.engine.review;

import io.groundwork.controller.engine.facts.MissingData.GoneDirectory;
import java.util.Set;

/**
 * What the user says about data directories that differ from their record, each as HOST:PATH.
 *
 * @param lost their data is given up
 * @param moved their data was copied to the file system that they are on now
 */
public record DataDecisions(Set<String> lost, Set<String> moved) {
  public static final DataDecisions NONE = new DataDecisions(Set.of(), Set.of());

  boolean names(GoneDirectory directory) {
    return lost.contains(directory.name()) || moved.contains(directory.name());
  }
}
