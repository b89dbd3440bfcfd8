package io.groundwork.inventory.tree;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * Translates errors of the YAML parser into plain messages, at the place where a user would look
 * for the mistake. Never quotes the file, because the text may be a password.
 */
final class SyntaxProblem {
  private static final String HINT =
      "check this line and the previous one for a missing colon, quote or bracket";

  private final String text;
  private final ProblemList problems;

  private SyntaxProblem(String text, ProblemList problems) {
    this.text = text;
    this.problems = problems;
  }

  static void report(RuntimeException e, String text, ProblemList problems) {
    SyntaxProblem problem = new SyntaxProblem(text, problems);
    if (e instanceof MarkedYAMLException marked && marked.getProblemMark() != null) {
      problem.report(marked);
    } else if (e instanceof ReaderException control) {
      int at = Math.max(0, text.indexOf(control.getCodePoint()));
      problem.error(
          SourceLocation.after(text.substring(0, at)),
          "the file contains " + UnusualCharacters.name(control.getCodePoint()),
          "remove it, or check that this is a text file");
    } else {
      problem.error(SourceLocation.START, SyntaxWords.OTHER.message, HINT);
    }
  }

  private void report(MarkedYAMLException e) {
    SyntaxWords words = SyntaxWords.of(e.getContext() + "; " + e.getProblem());
    SourceLocation location = place(e.getProblemMark());
    SourceLocation begun = e.getContextMark() == null ? location : place(e.getContextMark());
    if (reportPasted(words == SyntaxWords.NO_COLON ? begun : location, words)) {
      return;
    }
    switch (words) {
      case NO_COLON, QUOTE -> error(begun, words.message, words.hint);
      case FLOW_MAP, FLOW_LIST ->
          error(location, words.message + " that starts at " + begun, words.hint);
      case BLOCK_END -> blockEnd(location, words);
      case VALUES -> values(location, words);
      default -> error(location, words.message, words.hint);
    }
  }

  /**
   * Reports a line of another language, or a typographic character, if one is where the parser
   * stopped. A line without a colon stops it only in the next line.
   */
  private boolean reportPasted(SourceLocation location, SyntaxWords words) {
    String[] lines = SourceLocation.lines(text);
    int last = Math.min(location.line(), lines.length) - 1;
    boolean looksBack =
        words == SyntaxWords.VALUES
            || words == SyntaxWords.DOCUMENT
            || words == SyntaxWords.FLOW_MAP;
    for (int i : looksBack ? List.of(previous(lines, last), last) : List.of(last)) {
      if (i < 0) {
        continue;
      }
      if (ForeignSyntax.report(lines[i], i + 1, problems)) {
        return true;
      }
      String code = lines[i].replaceFirst("(^|\\s)#.*", "");
      for (int at = 0; at < code.length(); at++) {
        char c = code.charAt(at);
        if (UnusualCharacters.isUnusual(c)) {
          error(
              new SourceLocation(i + 1, code.codePointCount(0, at) + 1),
              words.message + "; the line has " + UnusualCharacters.name(c),
              "type it again as plain \", ', -, : or space");
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the index of the last line with content before this one, or -1. */
  private static int previous(String[] lines, int index) {
    int before = Math.min(index, lines.length) - 1;
    while (before >= 0 && (lines[before].isBlank() || lines[before].strip().startsWith("#"))) {
      before--;
    }
    return before;
  }

  /** Reports an unexpected colon, which has three common causes. */
  private void values(SourceLocation location, SyntaxWords words) {
    String[] lines = SourceLocation.lines(text);
    String line = location.line() <= lines.length ? lines[location.line() - 1] : "";
    int before = previous(lines, location.line() - 1);
    if (line.indexOf(": ") >= 0 && line.indexOf(": ") < location.column() - 2) {
      error(location, "unexpected second colon in this line", "put text with a colon in quotes");
    } else if (before >= 0 && !hasKey(lines[before])) {
      int column = lines[before].length() - lines[before].stripLeading().length() + 1;
      error(
          new SourceLocation(before + 1, column),
          "a colon, or the space after it, is missing in this line",
          "write key: value");
    } else {
      error(location, words.message, words.hint);
    }
  }

  /** Reports text after the end of a value, or else the indentation. */
  private void blockEnd(SourceLocation location, SyntaxWords words) {
    String[] lines = SourceLocation.lines(text);
    String line = location.line() <= lines.length ? lines[location.line() - 1] : "";
    String before = line.substring(0, Math.min(line.length(), location.column() - 1)).strip();
    if (before.endsWith("}}") && before.contains("{{")) {
      error(location, "a value that begins with {{ needs quotes", YamlReader.TEMPLATE_HINT);
    } else if (!before.isEmpty() && "\"']}".indexOf(before.charAt(before.length() - 1)) >= 0) {
      error(
          location,
          "unexpected text after the closing quote or bracket",
          "remove it, or put the whole value in single quotes");
    } else {
      error(location, words.message, words.hint);
    }
  }

  private static boolean hasKey(String line) {
    return line.contains(": ") || line.stripTrailing().endsWith(":");
  }

  private static SourceLocation place(Mark mark) {
    return new SourceLocation(mark.getLine() + 1, mark.getColumn() + 1);
  }

  /**
   * Reports an error. If the parser's position is after the end of the text, the last line is
   * reported.
   */
  private void error(SourceLocation location, String message, @Nullable String hint) {
    SourceLocation end = SourceLocation.after(text.stripTrailing());
    boolean inside = location.line() <= end.line();
    SourceLocation sourceLocation =
        inside ? location : new SourceLocation(end.line(), Math.max(1, end.column() - 1));
    problems.error(sourceLocation, message, hint);
  }

  /**
   * Messages of the YAML parser, recognized by a part of their text, with messages for the user.
   */
  private enum SyntaxWords {
    TAB(
        "\\t(TAB)",
        "YAML does not allow tabs for indentation",
        "indent with spaces; most editors can convert tabs to spaces"),
    NO_COLON(
        "could not find expected ':'",
        "a colon is missing after this key",
        "write key: value, with a space after the colon"),
    VALUES(
        "mapping values are not allowed here",
        "this line is indented too far",
        "keys of one map must start in the same column"),
    DASH(
        "sequence entries are not allowed here",
        "a list item (- …) is not allowed here",
        "put the list on the lines below its key, or write [a, b]"),
    FLOW_MAP(
        "or '}', but got",
        "a comma or } is missing in a map in braces",
        "check for a missing comma or an unclosed {; text like \"${env:NAME}\" or \"10.0.0.[1-3]\""
            + " needs quotes"),
    FLOW_LIST(
        "or ']', but got",
        "a comma or ] is missing in a list in brackets",
        "check for a missing comma, an unclosed [ or text that needs quotes"),
    BLOCK_END(
        "expected <block end>",
        "the indentation does not match the lines above",
        "keys of one map must start in the same column"),
    QUOTE(
        "while scanning a quoted scalar",
        "a closing quote is missing",
        "close the quote that opens here"),
    ESCAPE(
        "found unknown escape character",
        "unknown escape sequence after a backslash in double quotes",
        "write \\\\ for a backslash, or use single quotes"),
    DOUBLE_QUOTE(
        "while scanning a double-quoted scalar",
        "the text in double quotes is not valid",
        "close the quote; write \\\\ for a backslash, or use single quotes"),
    START_CHARACTER(
        "cannot start any token",
        "the text starts with a reserved character of YAML (@, %, `)",
        "put the text in quotes"),
    DOCUMENT(
        "<document start>",
        "unexpected text after the end of the previous map, list or value",
        "an inventory is one map with the keys cluster, ssh, sudo, components and hosts"),
    INDICATOR(
        "while scanning a",
        "the text starts with a reserved character of YAML (&, *, !, |, >, %)",
        "put the text in quotes"),
    OTHER("", "this is not valid YAML", SyntaxProblem.HINT);

    final String message;
    final String hint;
    private final String sign;

    SyntaxWords(String sign, String message, String hint) {
      this.sign = sign;
      this.message = message;
      this.hint = hint;
    }

    static SyntaxWords of(String said) {
      for (SyntaxWords words : values()) {
        if (said.contains(words.sign)) {
          return words;
        }
      }
      return OTHER;
    }
  }
}
