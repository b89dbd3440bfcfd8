package io.groundwork.agent.node;

import java.util.regex.Pattern;

/** Quotes texts, so that a POSIX shell reads each as one word. */
public final class ShellWords {
  private static final Pattern PLAIN = Pattern.compile("[\\w./@:,%+-]+");

  private ShellWords() {}

  /** Returns the text in single quotes. Scripts on the hosts contain the result. */
  public static String quote(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }

  /** Returns the text as it is if no character of it is special, and otherwise in quotes. */
  public static String word(String text) {
    return PLAIN.matcher(text).matches() ? text : quote(text);
  }
}
