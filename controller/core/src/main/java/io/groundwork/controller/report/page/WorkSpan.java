package io.groundwork.controller.report.page;

/**
 * An activity with its start and end.
 *
 * @param host "" if it does not belong to a single host
 * @param kind connect, look, settle, resource, transfer, gate, wait, prepare or open
 * @param begin milliseconds since the start of the run
 * @param end milliseconds since the start of the run
 */
record WorkSpan(
    String host, String kind, String component, String what, boolean bad, long begin, long end) {
  long millis() {
    return end - begin;
  }

  /** Returns component: what, or only what. */
  String label() {
    return component.isEmpty() ? what : component + ": " + what;
  }
}
