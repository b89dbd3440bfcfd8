package io.groundwork.controller.report;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Breaks long lines between words, so that they stay readable on a narrow terminal. */
final class LineWrap {
  /** Begins a line for a shell, which stays whole so that it can be copied. */
  static final String PROMPT = "$ ";

  /** Indentation of the continuation lines of a paragraph. */
  private static final String INDENT = "  ";

  /**
   * Matches spaces where a line may break: not before a separator, not between a number and its
   * unit, and not within a command, because half of it could be copied and run.
   */
  private static final Pattern BREAK =
      Pattern.compile(
          "(?<! --?[A-Za-z-]{1,30}|\\bgroundwork) (?!·|-|[^\"]*\" as root|(?:ms|s|min|MB|[KMGT]iB)\\b)");

  /** Matches the label of a line of an {@link ErrorBlock}. */
  private static final Pattern LABEL = Pattern.compile(" {2}[A-Z][a-z]{1,5}: +");

  /** Matches the spaces before the options of a command. */
  private static final Pattern OPTION = Pattern.compile(" (?=-)");

  private static final Pattern MARGIN = Pattern.compile("^ +(?:\\| )?");

  private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*[mHJ]");

  private LineWrap() {}

  /**
   * Wraps each line that is wider than the terminal. Words that are longer than a line stay whole.
   * Indented lines quote files, logs and nodes: they are cut at the terminal's width, and their
   * margin is repeated, so that no quoted text can begin a line.
   *
   * @param columns width of the terminal in characters
   */
  static String wrap(String text, int columns) {
    if (text.length() <= columns) {
      return text;
    }
    List<String> lines = new ArrayList<>();
    for (String line : text.split("\n", -1)) {
      Matcher label = LABEL.matcher(line);
      if (width(line) <= columns || line.startsWith(PROMPT)) {
        lines.add(line);
      } else if (label.lookingAt()) {
        lines.add(hanging(label.group(), line.substring(label.end()), columns));
      } else {
        lines.add(line.startsWith(" ") ? quote(line, columns) : paragraph(line, columns));
      }
    }
    return String.join("\n", lines);
  }

  /**
   * Wraps a text behind its label. A command that is too long for a line continues after a
   * backslash, so that it can still be copied.
   */
  static String hanging(String label, String text, int columns) {
    int room = columns - label.length();
    String margin = "\n" + " ".repeat(label.length());
    List<String> words = new ArrayList<>();
    for (String word : BREAK.split(text, -1)) {
      boolean isLongCommand = word.length() > room && word.startsWith("groundwork ");
      words.add(isLongCommand ? fill(List.of(OPTION.split(word, -1)), room - 2, " \\\n", 0) : word);
    }
    return label + fill(words, room, "\n", 0).replace("\n", margin);
  }

  private static String quote(String line, int columns) {
    Matcher match = MARGIN.matcher(line);
    String margin = match.find() ? match.group() : "";
    if (margin.length() >= columns / 2) {
      margin = INDENT;
    }
    StringBuilder out = new StringBuilder();
    int used = 0;
    Matcher colour = COLOUR.matcher(line);
    for (int at = 0; at < line.length(); ) {
      if (colour.region(at, line.length()).lookingAt()) {
        out.append(colour.group());
        at = colour.end();
        continue;
      }
      if (used == columns) {
        out.append('\n').append(margin);
        used = margin.length();
      }
      out.append(line.charAt(at++));
      used++;
    }
    return out.toString();
  }

  private static String paragraph(String line, int columns) {
    return fill(List.of(BREAK.split(line, -1)), columns, "\n", INDENT.length());
  }

  /** Joins the words to lines, of which all but the first are indented. */
  private static String fill(List<String> words, int columns, String lineBreak, int indent) {
    StringBuilder out = new StringBuilder();
    int used = 0;
    for (String word : words) {
      int width = width(word);
      if (used > 0 && used + 1 + width > columns) {
        out.append(lineBreak).append(" ".repeat(indent));
        used = indent;
      } else if (used > 0) {
        out.append(' ');
        used++;
      }
      out.append(word);
      used += width;
    }
    return out.toString();
  }

  /** Returns the visible width, without colour sequences. */
  private static int width(String text) {
    return COLOUR.matcher(text).replaceAll("").length();
  }
}
