package io.groundwork.controller.component.kubernetes;

import io.groundwork.controller.component.NodeQueries;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * An event of Kubernetes.
 *
 * @param uid of its object; a former object of the same name has another one
 * @param time of its last repetition
 */
record ObjectEvent(String uid, boolean isWarning, String reason, String message, Instant time) {
  private static final List<String> PATHS =
      List.of(
          ".involvedObject.uid",
          ".type",
          ".reason",
          ".lastTimestamp",
          ".eventTime",
          ".series.lastObservedTime",
          ".message");

  /** Returns the events of a namespace, newest first; none if the cluster does not answer. */
  static List<ObjectEvent> list(NodeQueries nodeQueries, String controlPlane, String namespace) {
    return ObjectRows.list(nodeQueries, controlPlane, "events", namespace, "", PATHS)
        .orElse(List.of())
        .stream()
        .map(row ->
            new ObjectEvent(
                row.text(".involvedObject.uid"),
                row.text(".type").equals("Warning"),
                row.text(".reason"),
                row.text(".message").replace("(combined from similar events): ", ""),
                row.time(".lastTimestamp", ".eventTime", ".series.lastObservedTime")))
        // Most times have only seconds, and a failure follows its attempt.
        .sorted(
            Comparator.comparingLong((ObjectEvent event) -> event.time.getEpochSecond())
                .thenComparing(ObjectEvent::isWarning)
                .reversed())
        .toList();
  }

  String text() {
    return reason + ": " + message;
  }
}
