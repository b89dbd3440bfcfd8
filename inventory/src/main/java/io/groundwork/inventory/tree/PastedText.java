package io.groundwork.inventory.tree;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds traces of pasting in a key or value. It looks at the text as it is written, so an escape in
 * double quotes says that a character is meant. Messages never quote the text, because it may be a
 * password.
 */
final class PastedText {
  private static final String RETYPE =
      "type it again; it comes with text from web pages and documents";

  /** A trace of pasting, and what to do about it. */
  record Trace(String message, String hint) {}

  private record Rule(Pattern pattern, Trace trace) {
    Rule(String pattern, String message, String hint) {
      this(Pattern.compile(pattern), new Trace(message, hint));
    }
  }

  private PastedText() {}

  /** Returns the first trace in a text with or without quotes, or null. */
  static @Nullable Trace inValue(String written) {
    if (isOrdinary(written)) {
      return null;
    }
    Trace character = character(written, true);
    if (character != null) {
      return character;
    }
    for (Rule rule : Rules.ALL) {
      if (rule.pattern().matcher(written).find()) {
        return rule.trace();
      }
    }
    return null;
  }

  /** Returns the first trace in a block of lines, which may be prose or a script; or null. */
  static @Nullable Trace inBlock(String written) {
    return character(written, false);
  }

  private static boolean isOrdinary(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c > '~' || c == '\\' || c == '&' || c == ',' || c <= ' ' || c == '=') {
        return false;
      }
    }
    return true;
  }

  private static @Nullable Trace character(String written, boolean isSetting) {
    int[] text = written.codePoints().toArray();
    for (int i = 0; i < text.length; i++) {
      int before = i == 0 ? ' ' : text[i - 1];
      int after = i + 1 == text.length ? ' ' : text[i + 1];
      boolean joinsLetters = before > '~' && after > '~' && text[i] != 0xA0;
      if ((UnusualCharacters.isInvisible(text[i]) && !joinsLetters)
          || (isSetting && isTypographic(before, text[i], after))) {
        String place = i == 0 ? "begins with " : i + 1 == text.length ? "ends with " : "contains ";
        String where = i == 0 || i + 1 == text.length ? "" : " as character " + (i + 1);
        return new Trace(
            "the text " + place + UnusualCharacters.name(text[i]) + where,
            UnusualCharacters.isQuote(text[i])
                ? "write \" or '; other quotes are a part of the text"
                : RETYPE);
      }
    }
    return null;
  }

  /** Apostrophes within words, and dashes between spaces, are ordinary in titles. */
  private static boolean isTypographic(int before, int c, int after) {
    if (UnusualCharacters.isQuote(c)) {
      return !Character.isLetter(before) || !Character.isLetter(after);
    }
    return UnusualCharacters.isDash(c) ? after != ' ' : UnusualCharacters.isPunctuation(c);
  }

  /** Compiled only for a text that is not ordinary. */
  private static final class Rules {
    static final List<Rule> ALL =
        List.of(
            new Rule(
                "\\A[^\"'|>][^\\n]*\\\\ *+\\r?\\n",
                "a line of this value ends with a backslash, which stays in the value",
                "remove it: unlike a properties file or a shell, YAML continues without one"),
            new Rule(
                "\\A[^\"'][^\\n]*+(?s:.*?)\\n *+[a-z][\\w-]*+(\\.[\\w-]++){1,20} *+=(?!\")",
                "a line of the form name=value has become a part of this value",
                "write name: value, in the same column as the key above"),
            new Rule(
                "\\A[\"']?([A-Za-z]:|~|\\.\\.?|%\\w++%)\\\\",
                "this is a path of Windows",
                "write the path on this machine with slashes; in WSL, C:\\ is /mnt/c/"),
            new Rule(
                "&(quot|amp|lt|gt|nbsp|apos|#\\d{2,4});",
                "the text contains an entity of HTML, such as &quot;",
                "write the character itself"),
            new Rule(
                "\\A[^\"'][^\\n]*,\\z",
                "the value ends with a comma, which is a part of it",
                "remove it: only values in braces and brackets are separated by commas"),
            new Rule(
                "\\A[^\"'\\s]++ ++(//|;) ",
                "the text after // or ; is a part of the value",
                "a comment begins with #"));
  }
}
