package io.groundwork.controller.component;

import java.time.Duration;
import java.util.List;

/**
 * A change of a running cluster that is no resource of a host, such as removing a voter. The engine
 * repeats it until it passes or its time is over, so it must be harmless to repeat. Commands that
 * only plan or verify never run a step. The result is reported like that of a gate.
 */
public interface Step {

  /** Returns what is true afterwards, for display: {@code controller has left}. */
  String name();

  /** Returns the component whose cluster is changed. */
  String component();

  /** Returns how long the step may fail, without progress, before the run stops. */
  Duration timeout();

  /** See {@link Gate#extendsOnProgress}. */
  default boolean extendsOnProgress() {
    return false;
  }

  /** Returns the services to diagnose if the step fails. */
  default List<Gate.Suspect> suspects() {
    return List.of();
  }

  /**
   * Returns whether gates of its phase wait for what the step does. It then runs while they are
   * checked, instead of after them.
   */
  default boolean opensGates() {
    return false;
  }

  /** Makes one attempt. */
  Verdict run(NodeChanges nodeChanges);

  /** See {@link Gate#stallCauses}. */
  default List<StallCause> stallCauses(NodeQueries nodeQueries) {
    return List.of();
  }

  /** See {@link Gate#isAdvancing}. */
  default boolean isAdvancing() {
    return false;
  }
}
