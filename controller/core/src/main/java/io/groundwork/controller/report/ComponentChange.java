package io.groundwork.controller.report;

import io.groundwork.agent.annotation.Unmasked;
import java.util.List;

/**
 * What a plan does to one component.
 *
 * @param from the installed version; empty if unknown, or if the version stays
 * @param to the version that will be installed; empty if the version stays
 * @param hosts hosts where something of the component changes
 * @param starts hosts where its services start
 * @param restarts hosts where its services restart, in this order if one at a time
 * @param oneAtATime whether the services form a cluster that keeps serving meanwhile
 * @param seconds the estimated duration; 0 if unknown
 */
public record ComponentChange(
    @Unmasked String component,
    String from,
    String to,
    @Unmasked List<String> hosts,
    @Unmasked List<String> starts,
    @Unmasked List<String> restarts,
    boolean oneAtATime,
    long seconds) {

  /** Returns the change as one line: what, from which version to which, where, and its effect. */
  public String text() {
    StringBuilder out = new StringBuilder(component);
    if (!to.isEmpty()) {
      out.append(from.isEmpty() ? " " + to + ", new" : " " + from + " → " + to);
    }
    out.append(" on ").append(Format.shortList(hosts));
    if (!starts.isEmpty()) {
      out.append("; starts").append(on(starts));
    }
    if (!restarts.isEmpty()) {
      out.append("; ").append(restart());
    }
    if (seconds > 0) {
      out.append("; about ").append(about(seconds));
    }
    return out.toString();
  }

  private String restart() {
    if (restarts.size() == 1) {
      return "one restart" + on(restarts);
    } else if (!oneAtATime) {
      return "restarts" + on(restarts);
    }
    return restarts.size() == hosts.size()
        ? "one restart each, " + restarts.get(0) + " first"
        : "restarts" + on(restarts) + ", in this order";
  }

  /** Names the hosts unless they are all that the line names already. */
  private String on(List<String> some) {
    return some.size() == hosts.size() ? "" : " on " + Format.shortList(some);
  }

  private static String about(long seconds) {
    if (seconds < 55) {
      return Math.max(5, Math.round(seconds / 5.0) * 5) + " seconds";
    }
    return Format.count((int) Math.max(1, Math.round(seconds / 60.0)), "minute");
  }
}
