package io.groundwork.controller.report;

import io.groundwork.agent.engine.Converger;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.Event.Outcome;
import io.groundwork.controller.report.Terminal.Style;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats one event as the line that the console prints during a run. */
final class ConsoleLines {

  /** How much the console prints during a run. */
  enum Detail {
    /** Only failures and problems; the summary shows the rest. */
    BRIEF,
    /** Also warnings, and what differs or is wrong. Changes are summed up by phase. */
    NORMAL,
    /** Also every resource, gate and diagnosis, and the current activity of each host. */
    ALL
  }

  private final Style style;
  private final Detail detail;

  ConsoleLines(Style style, Detail detail) {
    this.style = style;
    this.detail = detail;
  }

  /** Returns the text for the event, possibly of several lines, or null if nothing is printed. */
  @Nullable String of(Event event) {
    return switch (event) {
      case Event.Failed e -> style.bad(Format.failure(e));
      case Event.ProblemFound e -> Format.problem(e.problem(), style);
      case ResultEvent.PageWritten e ->
          Format.continued("Wrote " + e.file() + ", the report of " + e.run());
      default -> detail == Detail.BRIEF ? null : told(event);
    };
  }

  /**
   * Returns the text of failures and findings, each with its line break. What several hosts share
   * is printed once.
   */
  List<String> merged(List<? extends Event> events) {
    if (!style.isScreen()) {
      return SharedAdvice.join(events).stream()
          .map(this::of)
          .filter(Objects::nonNull)
          .map(line -> line + "\n")
          .toList();
    }
    List<? extends Event> shown = events.stream().filter(event -> of(event) != null).toList();
    Stream<String> passed =
        shown.stream()
            .filter(event -> ErrorBlocks.of(event) == null)
            .map(event -> of(event) + "\n");
    return Stream.concat(passed, Stream.of(ErrorBlocks.text(shown, style))).toList();
  }

  private @Nullable String told(Event event) {
    return switch (event) {
      case Event.ResourceDone e -> resource(e);
      case Event.GateChecked e -> gate(e);
      case Event.Finding e -> finding(e);
      case Event.Note e -> Format.joined(who(e.host()), e.component(), e.text());
      case ResultEvent.PlannedChanges e ->
          String.join("\n", e.components().stream().map(this::change).toList());
      case Event.Diagnosis e when detail == Detail.ALL ->
          "diagnosis of "
              + (e.unit().isEmpty() ? e.host() : e.unit() + " on " + e.host())
              + ":\n"
              + Format.indent(e.text(), "  | ");
      case Event.HostActivity e when detail == Detail.ALL ->
          style.faint(Format.joined(e.host(), e.activity()));
      case Event.Progress e when detail == Detail.ALL ->
          style.faint(Format.joined(e.host(), e.what()));
      default -> null;
    };
  }

  private String change(ComponentChange change) {
    return style.strong(Format.continued(change.text()));
  }

  private @Nullable String resource(Event.ResourceDone e) {
    if (e.outcome() != Outcome.STUCK && detail != Detail.ALL) {
      return null;
    }
    String outcome =
        switch (e.outcome()) {
          case SAME -> style.faint("unchanged");
          case CHANGED -> style.changed("changed") + Format.drift(e.drift());
          case WOULD_CHANGE -> style.changed("differs") + Format.drift(e.drift());
          case STUCK -> style.bad("failed") + Format.drift(e.drift());
        };
    return Format.joined(
        e.host(),
        e.component(),
        e.phase(),
        e.resource(),
        outcome,
        error(e),
        reason(e.reason(), e.host()),
        Format.time(e.millis()));
  }

  /** Returns the error without the name of the resource, which the line has already. */
  static String error(Event.ResourceDone e) {
    return e.error() == null ? "" : e.error().replace(e.resource() + Converger.NOT_APPLIED, "");
  }

  /** Returns the reason, unless the end of the run names it. */
  static String reason(@Nullable Reason reason, @Nullable String host) {
    return reason != null && reason.explanation().isEmpty() ? Format.reason(reason, host) : "";
  }

  private @Nullable String gate(Event.GateChecked e) {
    boolean pass = e.verdict().equals("pass");
    if (pass && detail != Detail.ALL) {
      return null;
    }
    String verdict =
        pass
            ? style.good("pass")
            : style.bad("closed (" + e.verdict() + " after " + Format.time(e.millis()) + ")");
    return Format.joined(
        who(e.host()),
        e.component(),
        "gate " + e.gate(),
        verdict,
        e.explanation(),
        reason(e.reason(), e.host()),
        pass ? Format.time(e.millis()) : "");
  }

  private @Nullable String finding(Event.Finding e) {
    boolean needsNoAction = e.level() == Level.PASS || e.fixedByInstall();
    if (needsNoAction && e.level() != Level.ERROR && detail != Detail.ALL) {
      return null;
    }
    String level = style.of(e.level(), e.level().name().toLowerCase(Locale.ROOT));
    return Format.joined(who(e.host()), e.id(), level, e.seen(), e.why(), e.action());
  }

  private static String who(@Nullable String host) {
    return host == null ? "cluster" : host;
  }
}
