package io.groundwork.controller.component;

import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.report.Event.Finding;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;

/**
 * The stages of a component that depend on what its cluster answers, such as moves of replicas. The
 * runner asks for those that are due, applies the first, and asks again. Only the steps of a stage
 * may change anything.
 */
public interface LiveStages {
  /** No stages. */
  LiveStages NONE = (timing, present) -> List.of();

  /** Returns the context to plan with, so that a restart that is due joins the other changes. */
  default PlanContext target(PlanContext present) {
    return present;
  }

  /**
   * Reads what a plan needs, and returns the stages to expect.
   *
   * @param drifted the resources of all components that the plan changes
   * @param bytesPerSecond the rate at which a member may copy data
   */
  default List<Stage> expect(
      PlanContext planContext, Collection<Resource> drifted, long bytesPerSecond) {
    return List.of();
  }

  /** Reports the details of the expected stages, and returns the reasons against them. */
  default List<Finding> review() {
    return List.of();
  }

  /** Reports it as drift if an interrupted run has left work that no resource shows. */
  default void reportUnfinished() {}

  /** Checks whether a preparation gives a member the data that it would lack now. */
  default boolean restoresData(Finding memberWithoutData) {
    return false;
  }

  /** Returns queries whose answers show the availability that the preparations will bring. */
  default NodeQueries afterPreparations(NodeQueries now) {
    return now;
  }

  /** Returns the index of the first phase that waits for {@link Timing#AFTER_RESTARTS}, if any. */
  default OptionalInt pauseBefore(List<Phase> phases) {
    return OptionalInt.empty();
  }

  /** Returns the stages of a timing that are left, in order. */
  List<Stage> due(Timing timing, PlanContext present);
}
