package io.groundwork.inventory.tree;

import java.util.Locale;

/** Recognizes characters that web pages and word processors put into a text. */
public final class UnusualCharacters {
  private static final String QUOTES = "“”„‟‘’‚‛«»″";
  private static final String DASHES = "‐‑‒–—―−";
  private static final String PUNCTUATION = "…：，．；＝";

  private UnusualCharacters() {}

  /** Checks whether a character is invisible or typographic. */
  public static boolean isUnusual(int c) {
    return isInvisible(c) || isQuote(c) || isDash(c) || isPunctuation(c);
  }

  /** Checks whether a character looks like a space, or cannot be seen at all. */
  public static boolean isInvisible(int c) {
    if (c < 0x80) {
      return false;
    }
    int type = Character.getType(c);
    return type == Character.SPACE_SEPARATOR
        || type == Character.FORMAT
        || type == Character.LINE_SEPARATOR
        || type == Character.PARAGRAPH_SEPARATOR;
  }

  /** Checks whether a character is a typographic quote. */
  static boolean isQuote(int c) {
    return QUOTES.indexOf(c) >= 0;
  }

  /** Checks whether a character looks like a hyphen, but is none. */
  static boolean isDash(int c) {
    return DASHES.indexOf(c) >= 0;
  }

  /** Checks whether a character looks like dots, a colon or a comma, but is none. */
  static boolean isPunctuation(int c) {
    return PUNCTUATION.indexOf(c) >= 0;
  }

  /** Returns the name for a message: {@code a no-break space (U+00A0)}. */
  public static String name(int c) {
    String kind;
    if (c == 0xA0 || c == 0x202F) {
      kind = "a no-break space";
    } else if (c == 0x200B) {
      kind = "a zero-width space";
    } else if (c == 0xFEFF) {
      kind = "a byte order mark";
    } else if (c == '\r') {
      kind = "a carriage return";
    } else if (isQuote(c)) {
      kind = "a typographic quote";
    } else if (isDash(c)) {
      kind = "a typographic dash";
    } else if (isPunctuation(c)) {
      kind = "the typographic character " + Character.toString(c);
    } else {
      kind = c < 0xA0 ? "a control character" : "an invisible character";
    }
    return kind + String.format(Locale.ROOT, " (U+%04X)", c);
  }
}
