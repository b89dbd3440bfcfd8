package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.topics.Deletion;
import io.groundwork.agent.topics.RetentionPolicy;
import io.groundwork.agent.topics.RiskyValue;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.agent.topics.TopicReader.PolicyChange;
import io.groundwork.agent.topics.WantedTopic;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks a stricter default of the brokers against the topics that inherit it. What it deletes is a
 * warning. It is refused if it would reach a listed topic before that topic's own settings do.
 *
 * @param defaults the brokers' policy before and after their restart
 * @param listed the topics of the inventory, by name
 * @param changedFirst the names of those whose settings the run changes before any broker restarts
 */
public record DefaultRetention(
    PolicyChange defaults, Map<String, WantedTopic> listed, Set<String> changedFirst) {
  private static final TopicState INHERITS_ALL =
      new TopicState(List.of(), Map.of(), Map.of(), List.of());
  private static final String REMEDY =
      "Restore the former default in kafka.properties. Lower it once an install without --limit has given these topics their settings, while all brokers run.";

  /** Checks the topics of a running cluster. */
  public void check(TopicReader reader, Findings findings) {
    List<Map<String, PolicyChange>> batches = new ArrayList<>();
    List<String> late = new ArrayList<>();
    try {
      for (List<String> names : TopicReader.batches(reader.locate(List.of()).others())) {
        Map<String, TopicState> states = reader.describe(names).byName();
        Map<String, PolicyChange> changes = new HashMap<>();
        states.forEach((name, state) -> changes.put(name, change(name, state)));
        batches.add(changes);
        states.entrySet().stream()
            .filter(each -> isLate(each.getKey(), each.getValue()))
            .forEach(each -> late.add(each.getKey()));
      }
    } catch (IOException e) {
      findings.add(uncounted(e));
      checkUnread(String.valueOf(e.getMessage()), findings);
      return;
    }
    refuse(
        late,
        "they do not have these settings yet, and this run does not change them first",
        REMEDY,
        findings);
    count(batches, reader, findings);
  }

  /** Checks the listed topics while their present settings are unknown. */
  public void checkUnread(String reason, Findings findings) {
    refuse(
        possiblyLate(),
        "it is unknown whether they have these settings yet: " + reason,
        REMEDY
            + " If they have them already, you can instead leave them out of kafka.topics for this run.",
        findings);
  }

  /** Returns the listed topics that lose messages to the default if they lack their settings. */
  List<String> possiblyLate() {
    return listed.keySet().stream().filter(name -> isLate(name, INHERITS_ALL)).toList();
  }

  /**
   * Checks whether the default would keep less of a topic than its own settings, which come later.
   */
  private boolean isLate(String topic, TopicState state) {
    WantedTopic wanted = listed.get(topic);
    if (wanted == null || changedFirst.contains(topic)) {
      return false;
    }
    RetentionPolicy meanwhile = policy(state, defaults.wanted(), Map.of());
    List<RiskyValue> stricter =
        new ArrayList<>(
            meanwhile.stricterThan(policy(state, defaults.wanted(), wanted.settings())));
    stricter.retainAll(meanwhile.stricterThan(policy(state, defaults.former(), Map.of())));
    return !stricter.isEmpty();
  }

  private static void refuse(List<String> topics, String why, String action, Findings findings) {
    if (!topics.isEmpty()) {
      findings.add(
          new Finding(
              null,
              RiskFindings.RETENTION,
              Level.ERROR,
              "the brokers' new default could delete messages that kafka.topics keeps in "
                  + Format.shortList(topics.stream().sorted().toList()),
              why,
              action,
              false));
    }
  }

  private static void count(
      List<Map<String, PolicyChange>> batches, TopicReader reader, Findings findings) {
    Map<String, Deletion> deletions = new TreeMap<>();
    try {
      for (Map<String, PolicyChange> changes : batches) {
        deletions.putAll(reader.deletions(changes));
      }
    } catch (IOException e) {
      findings.add(uncounted(e));
      return;
    }
    if (deletions.isEmpty()) {
      return;
    }
    Deletion all = deletions.values().stream().reduce(Deletion.NOTHING, Deletion::plus);
    List<String> topics =
        deletions.entrySet().stream()
            .sorted(Comparator.comparingLong(each -> -each.getValue().messages()))
            .map(each -> each.getKey() + " (" + each.getValue().messages() + ")")
            .toList();
    findings.add(
        warning(
            "the brokers' new default would delete " + all.count() + RiskFindings.size(all),
            "these topics have no setting of their own: " + Format.shortList(topics)));
  }

  private PolicyChange change(String topic, TopicState state) {
    WantedTopic wanted = changedFirst.contains(topic) ? listed.get(topic) : null;
    Map<String, String> first = wanted == null ? Map.of() : wanted.settings();
    return new PolicyChange(
        policy(state, defaults.former(), first), policy(state, defaults.wanted(), first));
  }

  private static RetentionPolicy policy(
      TopicState state, RetentionPolicy ofBrokers, Map<String, String> changed) {
    Map<String, String> values = new HashMap<>(ofBrokers.settings());
    values.keySet().removeAll(state.own().keySet());
    state.fromCluster().forEach(values::remove);
    values.putAll(changed);
    return RetentionPolicy.of(state, values);
  }

  private static Finding uncounted(IOException e) {
    return warning(
        "what the brokers' new default deletes cannot be counted", String.valueOf(e.getMessage()));
  }

  private static Finding warning(String seen, String why) {
    return new Finding(
        null,
        RiskFindings.RETENTION,
        Level.WARNING,
        seen,
        why,
        "To keep a topic's messages, give it its own retention and cleanup in kafka.topics, and plan again.",
        false);
  }
}
