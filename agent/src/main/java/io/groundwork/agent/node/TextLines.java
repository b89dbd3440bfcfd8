package io.groundwork.agent.node;

import java.util.Optional;

/** Reads texts that have one value on each line, after a key. */
public final class TextLines {
  private TextLines() {}

  /** Returns the rest of the first line with this beginning, without blanks around it. */
  public static Optional<String> value(String text, String beginning) {
    return text.lines()
        .filter(line -> line.startsWith(beginning))
        .map(line -> line.substring(beginning.length()).strip())
        .findFirst();
  }
}
