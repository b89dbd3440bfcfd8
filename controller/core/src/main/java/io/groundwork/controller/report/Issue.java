package io.groundwork.controller.report;

import org.jspecify.annotations.Nullable;

/**
 * What is wrong, why, and what to do next. Code hands a problem on in this form. It reaches the
 * user as a finding, a failure or a closed gate, each of which has its released JSON.
 *
 * @param advice the next step as a value; null if it is only a text
 */
public record Issue(String what, String why, String next, @Nullable Advice advice) {
  public Issue(String what, String why, String next) {
    this(what, why, next, null);
  }

  public Issue(String what, String why, Advice advice) {
    this(what, why, advice.text(), advice);
  }

  /** Replaces the next step. */
  public Issue withNext(String text) {
    return new Issue(what, why, text);
  }

  /** Returns all of it in one line. */
  public String text() {
    return what + ": " + why + ". " + next;
  }

  /** Returns the event that ends a run. The host is null if no single one is concerned. */
  public Event.Failed failure(@Nullable String host) {
    return new Event.Failed(host, what, why, next, ExitCodes.FAILED, advice, FailureKind.OTHER);
  }
}
