package io.groundwork.controller.report;

/**
 * Makes untrusted text safe to print: output of nodes may contain escape sequences that change the
 * screen, the window title or the clipboard. Line breaks and tabs are kept.
 */
final class TerminalSanitizer {
  private static final char ESCAPE = 0x1b;
  private static final char BELL = 0x07;

  private TerminalSanitizer() {}

  /**
   * Returns the text without escape sequences, control characters and changes of the writing
   * direction.
   */
  static String clean(String text) {
    int bad = firstBad(text);
    if (bad < 0) {
      return text;
    }
    StringBuilder out = new StringBuilder(text.length()).append(text, 0, bad);
    int i = bad;
    while (i < text.length()) {
      char c = text.charAt(i);
      if (c == ESCAPE) {
        i = afterEscape(text, i + 1);
      } else {
        if (!isBad(c)) {
          out.append(c);
        }
        i++;
      }
    }
    return out.toString();
  }

  private static int firstBad(String text) {
    char[] all = text.toCharArray();
    for (int i = 0; i < all.length; i++) {
      if ((all[i] < ' ' || all[i] > '~') && isBad(all[i])) {
        return i;
      }
    }
    return -1;
  }

  /**
   * Returns whether the character is removed: C0 except line feed and tab, DEL, C1, bidirectional
   * controls, and the line separators of Unicode.
   */
  private static boolean isBad(char c) {
    if (c < 0x20) {
      return c != '\n' && c != '\t';
    }
    return (c >= 0x7f && c <= 0x9f)
        || c == '\u061c'
        || (c >= '\u200e' && c <= '\u200f')
        || (c >= '\u2028' && c <= '\u202e')
        || (c >= '\u2066' && c <= '\u2069');
  }

  /**
   * Returns the index after the escape sequence whose escape character is just before {@code i}.
   */
  private static int afterEscape(String text, int i) {
    if (i >= text.length()) {
      return i;
    }
    return switch (text.charAt(i)) {
      case '[' -> afterControlSequence(text, i + 1);
      case ']', 'P', 'X', '^', '_' -> afterString(text, i + 1);
      default -> afterPlain(text, i);
    };
  }

  /**
   * Skips a control sequence (ECMA-48, 5.4): parameter and intermediate bytes, then one final byte
   * from @ to ~.
   */
  private static int afterControlSequence(String text, int start) {
    int i = start;
    while (i < text.length() && text.charAt(i) >= 0x20 && text.charAt(i) <= 0x3f) {
      i++;
    }
    boolean ends = i < text.length() && text.charAt(i) >= 0x40 && text.charAt(i) <= 0x7e;
    return ends ? i + 1 : i;
  }

  /**
   * Skips a control string (ECMA-48, 5.6): it ends at the string terminator or at BEL. An
   * unterminated one ends with its line.
   */
  private static int afterString(String text, int start) {
    for (int i = start; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == BELL || c == 0x9c) {
        return i + 1;
      }
      if (c == ESCAPE) {
        return i + 1 < text.length() && text.charAt(i + 1) == '\\' ? i + 2 : i;
      }
      if (c == '\n') {
        return i;
      }
    }
    return text.length();
  }

  /** Skips other sequences: intermediate bytes, then one final byte. */
  private static int afterPlain(String text, int start) {
    int i = start;
    while (i < text.length() && text.charAt(i) >= 0x20 && text.charAt(i) <= 0x2f) {
      i++;
    }
    boolean ends = i < text.length() && text.charAt(i) >= 0x30 && text.charAt(i) <= 0x7e;
    return ends ? i + 1 : i;
  }
}
