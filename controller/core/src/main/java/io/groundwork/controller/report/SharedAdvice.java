package io.groundwork.controller.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Joins failures and findings of several hosts that have the same advice, so that the advice is
 * printed once. The observation of each host is kept; if all are equal, it is printed once, too.
 */
final class SharedAdvice {

  /** Events with equal keys are joined. */
  private record Key(String what, String why, String advice, Object weight) {}

  private SharedAdvice() {}

  /** Returns the events in their order, with joined ones at the position of the first. */
  static List<Event> join(List<? extends Event> events) {
    Map<Object, List<Event>> groups = new LinkedHashMap<>();
    for (Event event : events) {
      Key key = key(event);
      groups.computeIfAbsent(key == null ? new Object() : key, k -> new ArrayList<>()).add(event);
    }
    return groups.values().stream().map(SharedAdvice::joined).toList();
  }

  /** Checks whether an event is a closed gate or a failed resource of one host. */
  static boolean isHostFailure(Event event) {
    return (event instanceof Event.GateChecked gate
            && gate.host() != null
            && !gate.verdict().equals("pass"))
        || (event instanceof Event.ResourceDone done && done.outcome() == Event.Outcome.STUCK);
  }

  /** Returns what a line shows of a reason; the end of the run names its explanation. */
  private static String shown(@Nullable Reason reason) {
    return reason == null
        ? ""
        : reason.explanation().isEmpty() ? reason.host() + reason.state() : reason.explanation();
  }

  /** Returns null for events that are never joined: those without a host or without advice. */
  private static @Nullable Key key(Event event) {
    if (event instanceof Event.Failed e && e.host() != null && !e.nextStep().isEmpty()) {
      return new Key(e.what(), "", e.nextStep(), e.exitCode());
    } else if (event instanceof Event.Finding e && e.host() != null && !e.action().isEmpty()) {
      return new Key(e.id(), e.why(), e.action(), e.level());
    } else if (event instanceof Event.GateChecked e && isHostFailure(e)) {
      return new Key(
          e.component() + " " + e.gate(), e.verdict(), shown(e.reason()), Event.GateChecked.class);
    } else if (event instanceof Event.ResourceDone e && isHostFailure(e)) {
      return new Key(
          e.component() + " " + e.resource(),
          String.valueOf(e.error()),
          shown(e.reason()),
          Format.drift(e.drift()));
    }
    return null;
  }

  private static Event joined(List<Event> group) {
    Event first = group.get(0);
    if (group.size() == 1) {
      return first;
    }
    Map<String, String> seen = new TreeMap<>();
    if (first instanceof Event.Failed e) {
      group.forEach(each -> put(seen, ((Event.Failed) each).host(), ((Event.Failed) each).why()));
      return new Event.Failed(hosts(seen), e.what(), texts(seen), e.nextStep(), e.exitCode());
    }
    if (first instanceof Event.GateChecked e) {
      group.forEach(each ->
          put(seen, ((Event.GateChecked) each).host(), ((Event.GateChecked) each).explanation()));
      return new Event.GateChecked(
          hosts(seen), e.component(), e.gate(), e.verdict(), texts(seen), e.millis(), e.reason());
    }
    if (first instanceof Event.ResourceDone e) {
      group.forEach(each -> put(seen, ((Event.ResourceDone) each).host(), ""));
      return new Event.ResourceDone(
          hosts(seen),
          e.component(),
          e.phase(),
          e.resource(),
          e.outcome(),
          e.drift(),
          e.millis(),
          e.error(),
          e.reason());
    }
    Event.Finding e = (Event.Finding) first;
    group.forEach(each -> put(seen, ((Event.Finding) each).host(), ((Event.Finding) each).seen()));
    return new Event.Finding(
        hosts(seen), e.check(), e.level(), texts(seen), e.why(), e.action(), e.fixedByInstall());
  }

  private static void put(Map<String, String> seen, @Nullable String host, String text) {
    // A run may check the same gate in several phases.
    seen.merge(
        String.valueOf(host),
        text,
        (one, other) ->
            (", " + one + ", ").contains(", " + other + ", ") ? one : one + ", " + other);
  }

  /**
   * Returns the host names, joined.
   *
   * @param seen texts by host
   */
  static String hosts(Map<String, String> seen) {
    return String.join(", ", seen.keySet());
  }

  /**
   * Returns the text if it is the same for all hosts, otherwise each text after the names of its
   * hosts.
   */
  static String texts(Map<String, String> seen) {
    if (seen.values().stream().distinct().count() == 1) {
      return seen.values().iterator().next();
    }
    Map<String, String> hostsByText = new LinkedHashMap<>();
    seen.forEach((host, text) -> hostsByText.merge(text, host, (one, other) -> one + ", " + other));
    List<String> texts = new ArrayList<>();
    hostsByText.forEach((text, hosts) -> texts.add(hosts + ": " + text));
    return String.join("; ", texts);
  }
}
