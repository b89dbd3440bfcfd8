package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.topics.RiskyValue;
import io.groundwork.agent.topics.TopicReader.PolicyChange;
import io.groundwork.controller.component.kafka.topics.RetentionLines.RetentionLine;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A broker's change to a default that keeps fewer messages.
 *
 * @param unaccepted the lower settings that the operator has not accepted; what they would delete
 *     is refused
 * @param unwritten those of them whose value is in force only because a line is missing
 * @param entries what kafka.accept needs for them, after the missing lines are written
 */
record LowerDefault(
    DefaultSource source,
    RetentionLines former,
    RetentionLines wanted,
    List<RiskyValue> unaccepted,
    List<RiskyValue> unwritten,
    List<String> entries) {

  /** What brings the lower default. */
  enum DefaultSource {
    /** The inventory: a line of kafka.properties and an entry of kafka.accept accept the value. */
    EDIT,
    /** The former installation's files: reset --accept does. */
    HAND_BACK
  }

  /**
   * Describes an edit. A value counts as written if its line is new or has changed: a line that
   * comes into force only because one with a finer unit is missing does not.
   *
   * @param isUnderWay whether another broker was started with the wanted lines
   */
  static LowerDefault ofEdit(
      RetentionLines started,
      RetentionLines wanted,
      BrokerAcceptances acceptances,
      boolean isUnderWay) {
    List<RiskyValue> missing =
        wanted.lowerThan(started).stream()
            .filter(setting -> {
              RetentionLine line = wanted.inForce(setting);
              return !wanted.has(setting) || line.value().equals(started.values().get(line.name()));
            })
            .toList();
    List<RiskyValue> unaccepted = new ArrayList<>();
    List<String> entries = new ArrayList<>();
    for (RiskyValue setting : wanted.lowerThan(started)) {
      RetentionLine line =
          missing.contains(setting)
              ? lineToWrite(started, wanted, setting)
              : wanted.inForce(setting);
      String word = BrokerAcceptances.word(line.value());
      if (missing.contains(setting) || !acceptances.accepts(line.name(), word, isUnderWay)) {
        unaccepted.add(setting);
        entries.add(acceptances.nextEntry(line.name(), word));
      }
    }
    return new LowerDefault(DefaultSource.EDIT, started, wanted, unaccepted, missing, entries);
  }

  /** Describes a hand-back. An accepted value may have another unit than the former file. */
  static LowerDefault ofHandBack(
      RetentionLines started, RetentionLines restored, RetentionLines accepted) {
    List<RiskyValue> unnamed =
        restored.lowerThan(started).stream()
            .filter(setting ->
                !accepted.has(setting)
                    || restored.lowerThan(accepted).contains(setting)
                    || accepted.lowerThan(restored).contains(setting))
            .toList();
    return new LowerDefault(
        DefaultSource.HAND_BACK, started, restored, unnamed, List.of(), List.of());
  }

  /** Checks whether anything is lower at all. */
  boolean isLower() {
    return !wanted.lowerThan(former).isEmpty();
  }

  boolean hasAcceptedPart() {
    return !unaccepted.containsAll(wanted.lowerThan(former));
  }

  PolicyChange change() {
    return new PolicyChange(former.policy(), wanted.policy());
  }

  /** Returns the change from what the operator has accepted to what the broker would get. */
  PolicyChange unacceptedChange() {
    RetentionLines accepted = wanted;
    for (RiskyValue setting : unaccepted) {
      accepted = accepted.with(setting, former);
    }
    return new PolicyChange(accepted.policy(), wanted.policy());
  }

  /** Names the default, as the subject of a sentence. */
  String subject() {
    return source == DefaultSource.EDIT
        ? "the brokers' new default"
        : "the former installation's default";
  }

  /** Says where the unaccepted values come from. */
  String reason() {
    String now = join(" and ", setting -> former.inForce(setting).toString());
    return "the brokers were started with "
        + now
        + (unwritten.equals(unaccepted) ? ", which is missing in the inventory" : "")
        + (source == DefaultSource.EDIT ? ", and would get " : ", and would go back to ")
        + join(" and ", setting -> wanted.inForce(setting).toString());
  }

  /** Says how to keep the messages of the unaccepted values, and how to give them up. */
  String advice() {
    if (source == DefaultSource.HAND_BACK) {
      return "To keep a topic's messages, give it its own retention and cleanup in kafka.topics,"
          + " and run install first. To give them up, add "
          + join(" ", setting -> "--accept " + wanted.inForce(setting).toString().replace(" ", ""))
          + " to reset.";
    }
    return "To keep the messages, put "
        + join(" and ", setting -> former.inForce(setting).inYaml())
        + " back into kafka.properties; a topic's own retention and cleanup spare it, too. To give them up, "
        + (unwritten.isEmpty()
            ? ""
            : unwritten.stream()
                .map(setting -> lineToWrite(former, wanted, setting).inYaml())
                .collect(Collectors.joining(" and ", "write ", " under kafka.properties, and ")))
        + "add to kafka: accept: "
        + entries;
  }

  /** Says how listed topics get their settings before the default reaches them. */
  String adviceForLateTopics() {
    return source == DefaultSource.EDIT
        ? "Restore the former default in kafka.properties. Lower it once an install without --limit has given these topics their settings."
        : "Run install first, which gives these topics their settings.";
  }

  /** If the inventory already has the coarser line, only the missing one can accept its value. */
  private static RetentionLine lineToWrite(
      RetentionLines former, RetentionLines wanted, RiskyValue setting) {
    return setting == RiskyValue.RETENTION && wanted.has(setting)
        ? wanted.timeAs(former.inForce(setting))
        : wanted.inForce(setting);
  }

  private String join(String separator, Function<RiskyValue, String> words) {
    return unaccepted.stream().map(words).collect(Collectors.joining(separator));
  }
}
