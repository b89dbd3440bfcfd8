package io.groundwork.controller.report;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.report.Terminal.Style;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists the settings that a plan changes: lines of files, and values. A change that several hosts
 * share is listed once. New files and other additions are left out, and so are services, because
 * the plan says for each component where they start and restart.
 */
final class PlannedSettings {
  /** A digest of the unit's other lines, which changes together with any of them. */
  private static final String UNIT_DIGEST = "Environment=GROUNDWORK_UNIT=";

  /** Names the version in use, which the plan says for each component. */
  private static final String CURRENT_VERSION = "/current";

  /** Longer lines are shown as the words that differ. */
  private static final int LONG_LINE = 72;

  /** Maximum number of lines for one resource. All objects of a manifest are named. */
  private static final int MOST_LINES = 12;

  /** The changes of a resource that the same hosts share. */
  private record Shared(String resource, Set<String> hosts) {}

  private PlannedSettings() {}

  /** Returns the changed settings, each resource with its hosts first; empty if there are none. */
  static String text(List<Event.ResourceDone> drifted, Style style) {
    Map<String, Map<String, Set<String>>> hostsByChange = new LinkedHashMap<>();
    for (Event.ResourceDone event : drifted) {
      for (String change :
          has(event, Drift.RESTART) ? restart(event, drifted) : changes(event, style)) {
        hostsByChange
            .computeIfAbsent(event.resource(), resource -> new LinkedHashMap<>())
            .computeIfAbsent(change, text -> new LinkedHashSet<>())
            .add(event.host());
      }
    }
    Map<Shared, List<String>> shared = new LinkedHashMap<>();
    hostsByChange.forEach((resource, changes) ->
        changes.forEach((change, hosts) ->
            shared
                .computeIfAbsent(new Shared(resource, hosts), key -> new ArrayList<>())
                .addAll(change.lines().toList())));
    List<String> manifests =
        drifted.stream()
            .filter(
                event -> event.drift().stream().anyMatch(it -> it.kind() == Difference.Kind.OBJECT))
            .map(Event.ResourceDone::resource)
            .toList();
    StringBuilder out = new StringBuilder();
    shared.forEach((key, lines) -> {
      out.append(Format.continued(key.resource()))
          .append(" on ")
          .append(Format.shortList(List.copyOf(key.hosts())))
          .append('\n');
      int most = manifests.contains(key.resource()) ? lines.size() : MOST_LINES;
      lines.stream().limit(most).forEach(l -> out.append("  ").append(l).append('\n'));
      if (lines.size() > most) {
        out.append("  ... ").append(lines.size() - most).append(" more\n");
      }
    });
    return out.toString();
  }

  private static boolean has(Event.ResourceDone event, String what) {
    return event.drift().stream().anyMatch(each -> each.what().equals(what));
  }

  /** Returns why a service restarts, unless other changes of its component on the host show it. */
  private static List<String> restart(Event.ResourceDone event, List<Event.ResourceDone> drifted) {
    Stream<Event.ResourceDone> same =
        drifted.stream()
            .filter(o -> o.host().equals(event.host()) && o.component().equals(event.component()));
    return same.count() > 1
        ? List.of()
        : event.drift().stream().map(Difference::seen).filter(seen -> !seen.isEmpty()).toList();
  }

  private static List<String> changes(Event.ResourceDone event, Style style) {
    List<String> changes = new ArrayList<>();
    boolean isKnown = has(event, Drift.RUNNING) || event.resource().endsWith(CURRENT_VERSION);
    for (Difference each : isKnown ? List.<Difference>of() : event.drift()) {
      if (each.kind() == Difference.Kind.OBJECT) {
        changes.add(Format.oneLine(each.what()) + (each.seen().isEmpty() ? ": new" : ": changes"));
        continue;
      }
      if (each.seen().isEmpty() || each.wanted().isEmpty()) {
        continue;
      }
      if (each.what().equals("content") || each.seen().contains("\n")) {
        DiffUtils.diff(settings(each.seen()), settings(each.wanted()))
            .getDeltas()
            .forEach(delta -> changes.add(lines(delta, style)));
      } else {
        changes.add(Format.oneLine(each.what() + ": " + each.seen() + " -> " + each.wanted()));
      }
    }
    return changes;
  }

  private static List<String> settings(String text) {
    return text.lines().filter(line -> !line.startsWith(UNIT_DIGEST)).toList();
  }

  private static String lines(AbstractDelta<String> delta, Style style) {
    List<String> old = delta.getSource().getLines();
    List<String> changed = delta.getTarget().getLines();
    if (old.size() == 1 && changed.size() == 1 && old.get(0).length() > LONG_LINE) {
      return words(old.get(0), changed.get(0));
    }
    List<String> lines = new ArrayList<>();
    old.forEach(line -> lines.add(style.bad("-" + line)));
    changed.forEach(line -> lines.add(style.good("+" + line)));
    return String.join("\n", lines);
  }

  private static String words(String old, String changed) {
    List<String> words = new ArrayList<>();
    DiffUtils.diff(List.of(old.split(" ", -1)), List.of(changed.split(" ", -1)))
        .getDeltas()
        .forEach(delta -> words.add(words(delta)));
    return String.join("\n", words);
  }

  private static String words(AbstractDelta<String> delta) {
    String old = String.join(" ", delta.getSource().getLines());
    String changed = String.join(" ", delta.getTarget().getLines());
    return switch (delta.getType()) {
      case INSERT -> "added: " + changed;
      case DELETE -> "removed: " + old;
      default -> old + " -> " + changed;
    };
  }
}
