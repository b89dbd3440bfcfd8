package io.groundwork.controller.report.page;

import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.history.LogEntry;
import io.groundwork.controller.report.history.RunLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Describes how a run ended, and why. */
final class RunResult {
  private RunResult() {}

  /** Returns the result in a few words. */
  static String of(RunLog log) {
    if (!log.ended()) {
      return log.atWork() ? "Still running" : "The run did not finish";
    }
    return switch (log.exit()) {
      case ExitCodes.DONE -> done(log);
      case ExitCodes.FAILED -> closed(log);
      default -> capital(log.exitMeaning());
    };
  }

  private static String done(RunLog log) {
    return switch (log.command()) {
      case "plan" -> "Nothing to change";
      case "check" -> "The machines meet the requirements";
      case "verify" -> "Verified: everything matches the inventory";
      default -> done(log.first("summary").number("changed") > 0, log.of("gate").isEmpty());
    };
  }

  /** Says 'verified' only if gates were checked, which is not so after a reset, for example. */
  private static String done(boolean changed, boolean unasked) {
    if (unasked) {
      return changed ? "Done" : "Nothing to do";
    }
    return changed ? "Done and verified" : "Nothing to do, verified";
  }

  /** Returns which of the causes of this exit code apply, according to the events. */
  private static String closed(RunLog log) {
    List<String> what = new ArrayList<>();
    if (log.of("failed").stream().anyMatch(e -> e.number("exit") == ExitCodes.FAILED)) {
      what.add(log.first("failed").text("what"));
    }
    if (log.of("resource").stream().anyMatch(e -> e.text("outcome").equals("stuck"))) {
      what.add("a resource could not be applied");
    }
    if (log.of("gate").stream().anyMatch(e -> !e.text("verdict").equals("pass"))) {
      what.add("a gate is closed");
    }
    if (log.of("finding").stream().anyMatch(e -> e.text("level").equals("error"))) {
      what.add("a check failed");
    }
    if (log.of("resource").stream().anyMatch(e -> e.text("outcome").equals("would-change"))) {
      what.add("hosts have drifted from the inventory");
    }
    return what.isEmpty() ? capital(log.exitMeaning()) : "Failed: " + String.join(", ", what);
  }

  /** Returns why the run failed; "" if it succeeded. */
  static String reason(RunLog log) {
    if (!log.ended()) {
      return unended(log);
    }
    List<String> reasons = new ArrayList<>();
    for (LogEntry e : log.entries()) {
      if (e.kind().equals("failed")) {
        reasons.add(joined(e.host(), e.text("what"), e.text("why")));
      } else if (e.kind().equals("gate") && !e.text("verdict").equals("pass")) {
        String who = e.host().isEmpty() ? "whole cluster" : e.host();
        reasons.add(
            joined(who, e.text("component") + ": " + e.text("gate") + " is closed", e.text("why")));
      } else if (e.text("outcome").equals("stuck")) {
        reasons.add(
            joined(e.host(), e.text("resource") + " could not be applied", e.text("error")));
      } else if (e.kind().equals("finding") && e.text("level").equals("error")) {
        reasons.add(joined(e.host(), e.text("check"), e.text("seen")));
      }
    }
    int more = reasons.size() - 1;
    return reasons.isEmpty()
        ? ""
        : reasons.get(0) + (more > 0 ? " (and " + more + " more, see below)" : "");
  }

  private static String unended(RunLog log) {
    String when = PageFormat.time(log.millis());
    return log.atWork()
        ? "This page shows the first " + when + " of the run."
        : "The log ends after "
            + when
            + " without a summary: Groundwork was killed, or its machine failed. The agents on"
            + " the hosts have finished their current step and ended. Run the same command"
            + " again to continue.";
  }

  private static String joined(String... parts) {
    return String.join(" · ", List.of(parts).stream().filter(part -> !part.isBlank()).toList());
  }

  private static String capital(String text) {
    return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1);
  }
}
