package io.groundwork.controller.component;

import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.RunAbortedException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the engine does for {@link LiveStages}. If a gate stays closed, a change fails or the run is
 * cancelled, its methods report the reason and throw an exception that ends the run.
 */
public interface RunControl {
  NodeQueries nodeQueries();

  /** Returns the names of the hosts that the run may change. */
  Set<String> changeableHosts();

  /** Returns the names of the components that the run may change. */
  Set<String> selectedComponents();

  /** Returns the bytes per second at which a member may copy its data again; empty for no limit. */
  OptionalLong copyRate();

  /** Checks whether a cluster must go through a {@link Stage.Timing#TRANSITION}. */
  boolean hasTransitions(PlanContext planContext);

  /** Reads the facts of the same hosts again. */
  PlanContext refreshFacts(PlanContext planContext);

  /** Returns the phases of some components on some hosts, in the order of the playbook. */
  List<Phase> phases(PlanContext planContext, Set<String> hosts, Set<String> components);

  /** Compares the hosts with these phases. */
  PlannedPhases plan(PlanContext planContext, List<Phase> phases);

  /** Runs the follow-ups of a command other than install. */
  void followUp(String component, LiveStages stages, PlanContext present);

  /** Waits until all gates pass. */
  void requireOpen(List<Gate> gates);

  /** Does the same with short timeouts, for gates that nothing in this run would open. */
  void requireOpenNow(List<Gate> gates);

  /** Repeats a step until it passes. */
  void run(Step step);

  /** Returns a monotonic time in nanoseconds: that by which gates wait. */
  long nanos();

  void throwIfCancelled();

  void report(Event event);

  /** Reports what the run does or has seen. */
  default void note(@Nullable String host, String component, String text) {
    report(new Event.Note(host, component, text));
  }

  /** Records that a step has changed the host. */
  void markChanged(String host);

  /** Reports the findings, and ends the run if one is an error. */
  void stopAtError(List<? extends Event> findings);

  /** Reports why the run is refused, and ends it. */
  RunAbortedException refuse(@Nullable String host, String what, String why, String next);

  /** Phases that have been compared with the hosts. */
  interface PlannedPhases {
    boolean hasDrift();

    /** Returns the availability that the restarts would cost. */
    List<Finding> availabilityRisks();

    /** Returns the members that would start without their data. */
    List<Finding> membersWithoutData();

    /** Applies them. More work follows, so the hosts stay incomplete. */
    void apply();

    /** Applies them as the last work on their hosts. */
    void finish();
  }
}
