package io.groundwork.inventory.tree;

import java.util.Locale;
import java.util.regex.Pattern;
import tools.jackson.core.io.JsonStringEncoder;

/** Writes texts into generated YAML, so that every reader gets the same text back. */
public final class YamlText {
  /** Texts without any of YAML's syntax, in a block and in braces. */
  private static final Pattern WORD = Pattern.compile("[\\w/]([\\w./:@+-]*[\\w./@+-])?");

  /** What one of YAML's dialects reads as a number, a date or a time. */
  private static final Pattern NUMBER =
      Pattern.compile(
          "0[xX][\\p{XDigit}_]+|0[oObB][0-7_]+|\\d[\\d_:]*(\\.[\\d_]*)?([eE][-+]?\\d+)?"
              + "|\\d{4}-\\d\\d?-\\d\\d?([Tt].*)?");

  private static final Pattern KEYWORD =
      Pattern.compile(
          "[yYnN]|[yY]es|YES|[nN]o|NO|[oO]n|ON|[oO]ff|OFF|[tT]rue|TRUE|[fF]alse|FALSE|[nN]ull|NULL");

  /** Characters that JSON allows in quotes, but YAML does not, or takes for a line end. */
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\x{7F}-\\x{9F}\\x{2028}\\x{2029}\\x{FEFF}\\x{FFFE}\\x{FFFF}]");

  private YamlText() {}

  /** Returns the text in double quotes. */
  public static String quoted(String text) {
    String json = new String(JsonStringEncoder.getInstance().quoteAsCharArray(text));
    return '"'
        + UNPRINTABLE
            .matcher(json)
            .replaceAll(c -> String.format(Locale.ROOT, "\\\\u%04X", (int) c.group().charAt(0)))
        + '"';
  }

  /** Checks whether YAML 1.1 reads the word as a boolean or as null. */
  public static boolean isKeyword(String word) {
    return KEYWORD.matcher(word).matches();
  }

  /** Returns the text in double quotes only if it would be something else without them. */
  public static String quotedIfNeeded(String text) {
    boolean isPlain =
        WORD.matcher(text).matches() && !NUMBER.matcher(text).matches() && !isKeyword(text);
    return isPlain ? text : quoted(text);
  }
}
