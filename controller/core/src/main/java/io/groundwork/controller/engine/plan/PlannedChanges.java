package io.groundwork.controller.engine.plan;

import io.groundwork.agent.resource.Takeover;
import io.groundwork.agent.resource.drift.Difference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The changes of a plan, in a form that is the same whichever release has planned them. So a saved
 * plan stays valid when a later release words or divides a change differently.
 */
final class PlannedChanges {
  /** Files that 1.0.0 and 1.1.0 did not write. No service reads them, so they need no review. */
  private static final Set<String> NOT_COMPARED =
      Set.of(
          "file /etc/needrestart/conf.d/zz-groundwork.conf",
          "file /etc/profile.d/zz-groundwork-zookeeper-variables.sh",
          "record of accepted losses");

  /** A resource that a plan changes. */
  record Change(String host, String component, String phase, String resource) {}

  private final Map<Change, List<Difference>> differences = new LinkedHashMap<>();

  /** Adds the differences of a resource. */
  void add(Change change, List<Difference> planned) {
    if (NOT_COMPARED.contains(change.resource())) {
      return;
    }
    // Up to 1.1.0, one phase raised and lowered quotas.
    Change whole =
        change.resource().equals("raised quotas")
            ? new Change(change.host(), change.component(), "Quotas", "quotas")
            : change;
    differences
        .computeIfAbsent(whole, key -> new ArrayList<>())
        .addAll(
            planned.stream()
                .filter(each -> !isRemark(each))
                .map(PlannedChanges::reworded)
                .toList());
  }

  /** Returns the differences of each resource that changes. */
  Map<Change, List<Difference>> byResource() {
    return differences;
  }

  /** A take-over names the former unit's settings, which 1.1.0 left out without a word. */
  private static boolean isRemark(Difference difference) {
    return difference.what().equals("settings") && difference.wanted().startsWith("left out;");
  }

  /** Returns a difference of a take-over without the words in which the releases differ. */
  private static Difference reworded(Difference difference) {
    String what = difference.what();
    if (what.equals(Takeover.PROCESS)) {
      String seen = difference.seen().replaceFirst("^process [0-9]+ of ", "the former process of ");
      return new Difference(what, seen, difference.wanted());
    }
    return what.equals("confirmed") && difference.wanted().matches("(after the gates of|once) .*")
        ? new Difference(what, "no", "yes")
        : difference;
  }
}
