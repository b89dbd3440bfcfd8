package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.query.TopicState;
import io.groundwork.agent.topics.Deletion;
import io.groundwork.agent.topics.RetentionPolicy;
import io.groundwork.agent.topics.TopicReader;
import io.groundwork.agent.topics.TopicReader.PolicyChange;
import io.groundwork.agent.topics.WantedTopic;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Format;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks a lower default of the brokers against the topics that inherit it. It is refused if it
 * would reach a listed topic before that topic's own settings do, or if a value that is not
 * accepted would delete messages. What an accepted value deletes is a warning.
 *
 * @param listed the topics of the inventory, by name
 * @param changedFirst the names of those whose settings the run changes before any broker restarts
 */
record DefaultRetention(
    LowerDefault lower, Map<String, WantedTopic> listed, Set<String> changedFirst) {

  /** A topic that inherits everything, and one that deletes whatever the brokers' cleanup is. */
  private static final List<TopicState> UNKNOWN =
      Stream.of(Map.<String, String>of(), Map.of(TopicState.CLEANUP, "delete"))
          .map(own -> new TopicState(List.of(), own, Map.of(), List.of()))
          .toList();

  /** Whether the run starts the brokers with their former policy before it lowers the default. */
  enum FirstStart {
    /** A gate then decides what the plan cannot. */
    WITH_FORMER_POLICY,
    DIRECT
  }

  /** Checks whether the default needs anything of the cluster before a broker may get it. */
  boolean needsGate() {
    return !lower.unaccepted().isEmpty() || !possiblyLate().isEmpty();
  }

  /** Checks the topics of a running cluster. */
  void check(TopicReader reader, FirstStart start, Findings findings) {
    Map<String, TopicState> states;
    try {
      states = ClusterTopics.readAll(reader);
    } catch (IOException e) {
      checkUnread(String.valueOf(e.getMessage()), start, findings);
      return;
    }
    List<String> late = late(states);
    if (!late.isEmpty()) {
      findings.add(
          tooEarly(
              late,
              "they do not have these settings yet, and this run does not change them first"));
    }
    try {
      Finding refusal = unacceptedLoss(states, reader).orElse(null);
      if (refusal != null) {
        findings.add(refusal);
      } else if (lower.hasAcceptedPart()) {
        warn(deletions(states, lower.change(), reader), findings);
      }
    } catch (IOException e) {
      reportUncounted(String.valueOf(e.getMessage()), start, findings);
    }
  }

  /** Checks what can be said while the topics are unknown. */
  void checkUnread(String reason, FirstStart start, Findings findings) {
    reportUncounted(reason, start, findings);
    if (start == FirstStart.DIRECT && !possiblyLate().isEmpty()) {
      findings.add(
          tooEarly(
              possiblyLate(), "it is unknown whether they have these settings yet: " + reason));
    }
  }

  /** Returns the listed topics that lose messages to the default if they lack their settings. */
  List<String> possiblyLate() {
    return listed.keySet().stream()
        .filter(name -> UNKNOWN.stream().anyMatch(state -> isLate(name, state)))
        .toList();
  }

  /** Returns the listed topics that lack the settings which keep their messages. */
  List<String> late(Map<String, TopicState> states) {
    return states.entrySet().stream()
        .filter(each -> isLate(each.getKey(), each.getValue()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the topics that keep less with the default, although they get their own settings. */
  List<String> shortened(Map<String, TopicState> states) {
    List<String> names = new ArrayList<>();
    states.forEach((name, state) -> {
      WantedTopic wanted = listed.get(name);
      Map<String, String> own = wanted == null ? Map.of() : wanted.settings();
      RetentionPolicy former = policy(state, lower.change().former(), own);
      if (policy(state, lower.change().wanted(), own).keepsLessThanBoth(former, former)) {
        names.add(name);
      }
    });
    return names;
  }

  /** Checks whether the default would delete what a topic keeps now, and with its own settings. */
  private boolean isLate(String topic, TopicState state) {
    WantedTopic wanted = listed.get(topic);
    PolicyChange defaults = lower.change();
    return wanted != null
        && !changedFirst.contains(topic)
        && policy(state, defaults.wanted(), Map.of())
            .keepsLessThanBoth(
                policy(state, defaults.former(), Map.of()),
                policy(state, defaults.wanted(), wanted.settings()));
  }

  /** Returns the refusal of the messages that values without acceptance would delete. */
  Optional<Finding> unacceptedLoss(Map<String, TopicState> states, TopicReader reader)
      throws IOException {
    Map<String, Deletion> lost = deletions(states, lower.unacceptedChange(), reader);
    return lost.isEmpty()
        ? Optional.empty()
        : Optional.of(
            finding(Level.ERROR, loss(lost), lower.reason() + "; " + topics(lost), lower.advice()));
  }

  private void warn(Map<String, Deletion> lost, Findings findings) {
    if (!lost.isEmpty()) {
      findings.add(warning(loss(lost), topics(lost)));
      findings.addLoss(
          "Kafka will delete "
              + total(lost).count()
              + " for good, by "
              + lower.subject()
              + ": "
              + counts(lost)
              + ".");
    }
  }

  private Map<String, Deletion> deletions(
      Map<String, TopicState> states, PolicyChange defaults, TopicReader reader)
      throws IOException {
    Map<String, Deletion> deletions = new TreeMap<>();
    for (List<Map.Entry<String, TopicState>> some :
        TopicReader.batches(List.copyOf(states.entrySet()))) {
      Map<String, PolicyChange> changes = new HashMap<>();
      some.forEach(
          each -> changes.put(each.getKey(), change(each.getKey(), each.getValue(), defaults)));
      deletions.putAll(reader.deletions(changes));
    }
    return deletions;
  }

  private PolicyChange change(String topic, TopicState state, PolicyChange defaults) {
    WantedTopic wanted = changedFirst.contains(topic) ? listed.get(topic) : null;
    Map<String, String> first = wanted == null ? Map.of() : wanted.settings();
    return new PolicyChange(
        policy(state, defaults.former(), first), policy(state, defaults.wanted(), first));
  }

  /** Returns the policy of a topic with this default in the files of its broker. */
  static RetentionPolicy policy(
      TopicState state, RetentionPolicy ofBrokers, Map<String, String> changed) {
    Map<String, String> values = new HashMap<>(ofBrokers.settings());
    values.keySet().removeAll(state.own().keySet());
    state.fromCluster().forEach(values::remove);
    values.putAll(changed);
    return RetentionPolicy.of(state, values);
  }

  private String loss(Map<String, Deletion> deletions) {
    Deletion all = total(deletions);
    return lower.subject() + " would delete " + all.count() + RiskFindings.size(all);
  }

  private static Deletion total(Map<String, Deletion> deletions) {
    return deletions.values().stream().reduce(Deletion.NOTHING, Deletion::plus);
  }

  private static String topics(Map<String, Deletion> deletions) {
    return "these topics have no setting of their own: " + counts(deletions);
  }

  private static String counts(Map<String, Deletion> deletions) {
    return Format.shortList(
        deletions.entrySet().stream()
            .sorted(Comparator.comparingLong(each -> -each.getValue().messages()))
            .map(each -> each.getKey() + " (" + each.getValue().messages() + ")")
            .toList());
  }

  private Finding tooEarly(List<String> topics, String why) {
    return finding(
        Level.ERROR,
        lower.subject()
            + " could delete messages that kafka.topics keeps in "
            + Format.shortList(topics),
        why,
        lower.adviceForLateTopics());
  }

  private void reportUncounted(String why, FirstStart start, Findings findings) {
    findings.add(uncounted(why, start));
    if (lower.hasAcceptedPart()) {
      findings.addLoss(
          "Kafka will delete the messages that "
              + lower.subject()
              + " does not keep; they cannot be counted now.");
    }
  }

  private Finding uncounted(String why, FirstStart start) {
    String seen = "what " + lower.subject() + " deletes cannot be counted";
    if (lower.unaccepted().isEmpty()) {
      return warning(seen, why);
    }
    String both = why + "; " + lower.reason();
    return start == FirstStart.DIRECT
        ? finding(
            Level.ERROR,
            seen,
            both,
            "Try again when all brokers answer: see 'groundwork status'. " + lower.advice())
        : finding(
            Level.WARNING,
            seen,
            both,
            "install starts the brokers with their former retention, and stops there if messages would go. "
                + lower.advice());
  }

  private static Finding warning(String seen, String why) {
    return finding(
        Level.WARNING,
        seen,
        why,
        "To keep a topic's messages, give it its own retention and cleanup in kafka.topics.");
  }

  private static Finding finding(Level level, String seen, String why, String action) {
    return new Finding(null, TopicChecklist.KAFKA_RETENTION, level, seen, why, action, false);
  }
}
