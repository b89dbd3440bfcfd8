package io.groundwork.controller.report;

/** Shows events one after the other. Secrets and terminal escapes are already removed from them. */
interface EventView extends AutoCloseable {
  void show(Event event);

  /** Restores the state of the terminal. */
  @Override
  default void close() {}
}
