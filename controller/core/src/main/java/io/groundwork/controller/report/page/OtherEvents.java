package io.groundwork.controller.report.page;

import io.groundwork.controller.report.history.LogEntry;
import io.groundwork.controller.report.history.RunLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Shows events for which the page has no special format, as names and values. */
public record OtherEvents(String kind, String host, List<Field> fields) {
  private static final Set<String> KNOWN =
      Set.of(
          "start",
          "inventory",
          "host",
          "resource",
          "gate",
          "finding",
          "problem",
          "facts",
          "doing",
          "spent",
          "diagnosis",
          "endpoint",
          "note",
          "changes",
          "plan",
          "failed",
          "summary");

  private static final Set<String> HEAD = Set.of("event", "at", "host");

  /** A field of an event. */
  public record Field(String name, String value) {

    /** Returns whether the value is shown as preformatted text. */
    public boolean block() {
      return value.indexOf('\n') >= 0;
    }
  }

  /** Returns the events of kinds that the page does not know. */
  static List<OtherEvents> of(RunLog log) {
    return log.entries().stream()
        .filter(e -> !KNOWN.contains(e.kind()))
        .map(e -> of(e, Set.of()))
        .toList();
  }

  /**
   * Returns the fields of an event.
   *
   * @param but fields to omit, since the page shows them elsewhere
   */
  static OtherEvents of(LogEntry e, Set<String> but) {
    List<Field> fields = new ArrayList<>();
    for (Map.Entry<String, Object> field : e.fields().entrySet()) {
      if (!HEAD.contains(field.getKey()) && !but.contains(field.getKey())) {
        fields.add(new Field(field.getKey(), String.valueOf(field.getValue())));
      }
    }
    return new OtherEvents(e.kind(), e.host(), fields);
  }
}
