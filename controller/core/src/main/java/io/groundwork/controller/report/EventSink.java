package io.groundwork.controller.report;

/**
 * Receives the events of a run in the order in which they happen. May be called by many threads.
 */
@FunctionalInterface
public interface EventSink {
  void add(Event event);
}
