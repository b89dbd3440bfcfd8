package io.groundwork.controller.report;

import io.groundwork.controller.report.Event.Level;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the events that report an error or a warning into blocks for a terminal. */
final class ErrorBlocks {
  /** A gate gives its cause as a phrase, and may follow it with whole sentences on what to do. */
  private static final Pattern INSTRUCTION = Pattern.compile("\\. ([A-Z][^\\n]{1,500}\\.)$");

  private static final String GATE_STEP =
      "Remove the cause, then run the command again. groundwork status names the clusters' problems, each with its next step.";

  private ErrorBlocks() {}

  /** Returns the blocks of the events, those of equal errors merged. Other events are left out. */
  static String text(List<? extends Event> events, Terminal.Style style) {
    List<ErrorBlock> blocks =
        events.stream().map(ErrorBlocks::of).filter(Objects::nonNull).toList();
    return text(blocks, style, Integer.MAX_VALUE);
  }

  static String text(List<ErrorBlock> blocks, Terminal.Style style, int mostCauses) {
    return ErrorBlock.merge(blocks).stream()
        .map(block ->
            block.text(block.level() == Level.ERROR ? "Error" : "Warning", style, mostCauses))
        .collect(Collectors.joining());
  }

  /** Returns null for an event that reports nothing wrong. */
  static @Nullable ErrorBlock of(Event event) {
    return switch (event) {
      case Event.Failed e -> of(e);
      case Event.Finding e when e.level() != Level.PASS ->
          ErrorBlock.of(
              e.level(), e.host(), e.id(), e.seen(), e.why(), steps(e.action(), e.advice()));
      case Event.GateChecked e when e.why() != null -> gate(e);
      case Event.ResourceDone e when e.outcome() == Event.Outcome.STUCK -> resource(e);
      default -> null;
    };
  }

  static ErrorBlock of(Event.Failed e) {
    return ErrorBlock.of(
        Level.ERROR, e.host(), e.what(), e.why(), "", steps(e.nextStep(), e.advice()));
  }

  /** Gives each alternative of an advice with which the text ends its own line. */
  static List<String> steps(String text, @Nullable Advice advice) {
    List<String> sentences =
        advice != null && text.endsWith(advice.text()) ? advice.sentences() : List.of();
    String before = text.substring(0, text.length() - String.join(" ", sentences).length());
    return Stream.concat(Stream.of(before.strip()), sentences.stream())
        .filter(step -> !step.isEmpty())
        .toList();
  }

  private static ErrorBlock gate(Event.GateChecked e) {
    Advice advice = e.advice();
    Reason reason = e.reason();
    // The end of the run gives the next step of a reason that has an explanation.
    boolean isExplainedLater = reason != null && !reason.explanation().isEmpty();
    String seen = e.explanation();
    Matcher instruction = INSTRUCTION.matcher(seen);
    List<String> steps;
    if (advice != null && (seen.endsWith(advice.text()) || !isExplainedLater)) {
      steps = advice.sentences();
      seen = Format.withoutEnd(seen, advice.text());
    } else if (instruction.find()) {
      steps = List.of(instruction.group(1));
      seen = seen.substring(0, instruction.start());
    } else {
      steps = List.of(isExplainedLater ? "See 'Why' below." : GATE_STEP);
    }
    return ErrorBlock.of(
        Level.ERROR,
        e.host(),
        Format.joined(e.component(), "gate " + e.gate() + " is closed"),
        seen,
        ConsoleLines.reason(reason, e.host()),
        steps);
  }

  /** The agent sends the cause and the next step of an error as parts of one text. */
  private static ErrorBlock resource(Event.ResourceDone e) {
    String error = ConsoleLines.error(e);
    int last = error.lastIndexOf(" · ");
    return ErrorBlock.of(
        Level.ERROR,
        e.host(),
        Format.joined(e.component(), e.phase(), e.resource() + " failed" + Format.drift(e.drift())),
        last < 0 ? error : error.substring(0, last),
        ConsoleLines.reason(e.reason(), e.host()),
        last < 0 ? List.of() : List.of(error.substring(last + " · ".length())));
  }
}
