package io.groundwork.controller.report.page;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import tools.jackson.databind.ObjectMapper;

/** Reads a page and uses it by keyboard, in any browser. */
public abstract class OpenPage {
  static final ObjectMapper JSON = new ObjectMapper();
  static final Duration LOADING = Duration.ofMinutes(2);
  static final int POLL_MILLIS = 100;

  /** Returns the value of an expression as text. */
  public abstract String evaluate(String script);

  abstract void pressTab();

  public abstract void pressEnter();

  /** Returns the visible text of the first element that matches; empty if there is none. */
  public String text(String selector) {
    return evaluate(textOf(selector));
  }

  /** Waits until that text contains all of these. */
  public void awaitText(Duration limit, String selector, String... parts)
      throws InterruptedException {
    await(textOf(selector), text -> List.of(parts).stream().allMatch(text::contains), limit);
  }

  private static String textOf(String selector) {
    return "(e => e?.checkVisibility() ? e.innerText.replace(/\\s+/g, ' ') : '')"
        + "(document.querySelector(%s))".formatted(JSON.valueToTree(selector).toString());
  }

  void await(String script, Predicate<String> isWanted, Duration limit)
      throws InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    for (String seen = evaluate(script); !isWanted.test(seen); seen = evaluate(script)) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError(
            "after %d s, %s is: %s\n%s".formatted(limit.toSeconds(), script, seen, text("body")));
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  /** Presses Tab until an element with this text or id has the focus. */
  public void tabTo(String text) {
    for (int i = 0; i < 100; i++) {
      pressTab();
      if (evaluate("document.activeElement.textContent").equals(text)
          || evaluate("document.activeElement.id").equals(text)) {
        return;
      }
    }
    throw new AssertionError("the keyboard does not reach " + text);
  }
}
