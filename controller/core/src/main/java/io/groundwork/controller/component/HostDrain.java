package io.groundwork.controller.component;

import java.util.List;

/**
 * Defines how the work of a host moves to others before the host is maintained, and how it returns.
 * Hosts are drained one at a time. Every step may be repeated, also by a later run.
 */
public interface HostDrain {

  /** Returns the gates that must pass before {@link #begin}: the others can take over. */
  List<Gate> gatesBefore();

  /** Returns the step that keeps new work away from the host, and moves its present work. */
  Step begin();

  /** Returns the step that lets the host work again if {@link #begin} has failed. */
  Step cancel();

  /** Returns the gates that must pass after the maintenance: the host can work again. */
  List<Gate> gatesAfter();

  /** Returns the step that lets the host work again, and waits for the work that was moved. */
  Step end();
}
