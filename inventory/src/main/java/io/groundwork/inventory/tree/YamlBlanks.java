package io.groundwork.inventory.tree;

import java.util.BitSet;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.scanner.Scanner;
import org.yaml.snakeyaml.scanner.ScannerImpl;
import org.yaml.snakeyaml.tokens.ScalarToken;
import org.yaml.snakeyaml.tokens.Token;

/**
 * Handles the blanks between the parts of a YAML text that are not spaces. YAML allows tabs there,
 * except as indentation, but SnakeYAML does not. Invisible characters there would cause many
 * misleading errors.
 *
 * <p>A copy of the text with spaces for all of them is scanned, to learn where the values are. The
 * values keep their characters, and all positions stay the same.
 */
final class YamlBlanks {
  private final int[] written;
  private final BitSet inValues = new BitSet();

  /** Positions of the tokens that are not in braces or brackets, where indentation counts. */
  private final BitSet blockTokens = new BitSet();

  /** The end of what could be scanned. */
  private int scanned;

  private YamlBlanks(String text) {
    written = text.codePoints().toArray();
    int[] spaced = written.clone();
    for (int i = 0; i < spaced.length; i++) {
      if (isUnusual(spaced[i])) {
        spaced[i] = ' ';
      }
    }
    scan(new String(spaced, 0, spaced.length));
  }

  /**
   * Returns the text with spaces for the tabs that YAML allows; null if an invisible character
   * stands where YAML needs a space, which is reported.
   */
  static @Nullable String normalize(String text, ProblemList problems) {
    if (text.codePoints().noneMatch(YamlBlanks::isUnusual)) {
      return text;
    }
    YamlBlanks blanks = new YamlBlanks(text);
    if (blanks.reportInvisible(problems)) {
      return null;
    }
    return text.indexOf('\t') < 0 || isAccepted(text) ? text : blanks.withoutTabs();
  }

  /** Checks whether SnakeYAML takes the text as it is. Its tabs are then parts of values. */
  private static boolean isAccepted(String text) {
    try {
      Scanner scanner = new ScannerImpl(new StreamReader(text), YamlReader.options());
      int depth = 0;
      while (depth <= InputLimit.DEPTH.most() && !scanner.checkToken(Token.ID.StreamEnd)) {
        depth += nesting(scanner.getToken());
      }
      return true;
    } catch (YAMLException | IllegalArgumentException e) {
      return false;
    }
  }

  /** Returns 1 for an opening brace or bracket, and -1 for a closing one. */
  private static int nesting(Token token) {
    return switch (token.getTokenId()) {
      case FlowMappingStart, FlowSequenceStart -> 1;
      case FlowMappingEnd, FlowSequenceEnd -> -1;
      default -> 0;
    };
  }

  /** Line separators are line ends in YAML, so they stay. */
  private static boolean isUnusual(int c) {
    return c == '\t' || (UnusualCharacters.isInvisible(c) && !isLineEnd(c));
  }

  private static boolean isLineEnd(int c) {
    return c == '\n' || c == '\r' || c == 0x85 || c == 0x2028 || c == 0x2029;
  }

  private void scan(String spaced) {
    int depth = 0;
    try {
      Scanner scanner = new ScannerImpl(new StreamReader(spaced), YamlReader.options());
      while (depth <= InputLimit.DEPTH.most() && !scanner.checkToken(Token.ID.StreamEnd)) {
        Token token = scanner.getToken();
        int start = token.getStartMark().getIndex();
        scanned = Math.max(scanned, token.getEndMark().getIndex());
        blockTokens.set(start, depth <= 0);
        depth += nesting(token);
        if (token instanceof ScalarToken value) {
          markValue(value);
        }
      }
      scanned = written.length;
    } catch (MarkedYAMLException e) {
      // The parser meets the same mistake and reports it. Its line may show the cause.
      int end = e.getProblemMark() == null ? scanned : e.getProblemMark().getIndex();
      int from = scanned;
      scanned = lineEnd(Math.max(scanned, end));
      blockTokens.set(from, scanned, depth <= 0);
    } catch (YAMLException | IllegalArgumentException e) {
      scanned = 0; // A control character or a broken escape, which the parser reports.
    }
  }

  private void markValue(ScalarToken token) {
    int start = token.getStartMark().getIndex();
    int end = token.getEndMark().getIndex();
    boolean isBlock =
        token.getStyle() == ScalarStyle.LITERAL || token.getStyle() == ScalarStyle.FOLDED;
    inValues.set(isBlock ? Math.min(lineEnd(start), end) : start, end);
  }

  private int lineEnd(int from) {
    int at = Math.min(from, written.length);
    while (at < written.length && !isLineEnd(written[at])) {
      at++;
    }
    return at;
  }

  /** Reports the first invisible character in an indentation, or in place of a space after ':'. */
  private boolean reportInvisible(ProblemList problems) {
    int first = -1;
    int lines = 0;
    boolean isIndentation = true;
    for (int i = 0; i < scanned; i++) {
      int c = written[i];
      if (isLineEnd(c)) {
        isIndentation = true;
      } else if (c == '#' && !inValues.get(i)) {
        i = lineEnd(i) - 1;
      } else if (c == '\t' || !isUnusual(c)) {
        isIndentation &= c == ' ' || c == '\t' || c == '-';
      } else if (!inValues.get(i) && (isIndentation || written[i - 1] == ':')) {
        first = first < 0 ? i : first;
        lines++;
        i = lineEnd(i) - 1;
      }
    }
    if (first >= 0) {
      problems.error(
          SourceLocation.after(new String(written, 0, first)),
          UnusualCharacters.name(written[first])
              + " stands here, where YAML allows only spaces"
              + (lines == 1 ? "" : "; " + lines + " lines have such a character"),
          "replace it with a space, or delete it; it comes with text from web pages and documents");
    }
    return first >= 0;
  }

  private String withoutTabs() {
    int[] result = written.clone();
    int lineStart = 0;
    while (lineStart < scanned) {
      int end = lineEnd(lineStart);
      int content = lineStart;
      while (content < end && (written[content] == ' ' || written[content] == '\t')) {
        content++;
      }
      boolean keepsIndentation =
          content < end && written[content] != '#' && blockTokens.get(content);
      for (int i = keepsIndentation ? content : lineStart; i < end; i++) {
        if (written[i] == '\t' && !inValues.get(i)) {
          result[i] = ' ';
        }
      }
      lineStart = end + 1;
    }
    return new String(result, 0, result.length);
  }
}
