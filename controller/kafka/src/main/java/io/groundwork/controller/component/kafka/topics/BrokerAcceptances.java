package io.groundwork.controller.component.kafka.topics;

import io.groundwork.agent.topics.Acceptance;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the entries of kafka.accept: NAME/VALUE, or NAME/changed for a value that is no single
 * word. As for topics, an entry gives up data once. For another time, it needs a number.
 */
public record BrokerAcceptances(PlanContext planContext, Brokers brokers) {
  public static final String CHANGED = "changed";

  private static final Pattern ENTRY = Pattern.compile("([^/\\s]+)/(\\w+)(?:/([1-9][0-9]{0,5}))?");

  /** Reads one entry; empty if it has another form. */
  public static Optional<Acceptance> parse(String text) {
    return Optional.of(ENTRY.matcher(text))
        .filter(Matcher::matches)
        .map(entry ->
            new Acceptance(
                Acceptance.BROKERS,
                entry.group(1),
                entry.group(2),
                entry.group(3) == null ? 1 : Integer.parseInt(entry.group(3))));
  }

  /** Returns how an entry names a value. */
  public static String word(String value) {
    return value.strip().matches("\\w+") ? value.strip() : CHANGED;
  }

  /**
   * Checks for an entry that is unused.
   *
   * @param isUnderWay whether a part of the brokers has the value, so that a used entry counts, too
   */
  public boolean accepts(String property, String word, boolean isUnderWay) {
    return brokers.all().stream()
        .flatMap(broker -> broker.settings().accept().stream())
        .flatMap(text -> parse(text).stream())
        .filter(entry -> entry.setting().equals(property) && entry.value().equals(word))
        .anyMatch(entry -> isUnderWay || !UsedAcceptances.of(planContext).contains(entry));
  }

  /** Returns the first entry for a value that is not used. */
  public String nextEntry(String property, String word) {
    UsedAcceptances used = UsedAcceptances.of(planContext);
    int number = 1;
    while (used.contains(new Acceptance(Acceptance.BROKERS, property, word, number))) {
      number++;
    }
    return property + "/" + word + (number == 1 ? "" : "/" + number);
  }
}
