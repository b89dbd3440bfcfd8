package io.groundwork.inventory.tree;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A position in the file; line and column are 1-based.
 *
 * @param file null if the inventory is a single file
 * @param anchor if this is the position of an alias: where the value is written that it stands for
 */
public record SourceLocation(
    @Nullable Path file, int line, int column, @Nullable SourceLocation anchor) {

  /** Stands for a file as a whole. */
  public static final SourceLocation WHOLE_FILE = new SourceLocation(0, 0);

  /** The start of a file. */
  public static final SourceLocation START = new SourceLocation(1, 1);

  private static final String LINE_END = "\\r\\n|[\\n\\r\\u0085\\u2028\\u2029]";

  /** Creates a position in the only file. */
  public SourceLocation(int line, int column) {
    this(null, line, column);
  }

  /** Creates the position of a text that is written there. */
  public SourceLocation(@Nullable Path file, int line, int column) {
    this(file, line, column, null);
  }

  /** Returns where the text is written. */
  public SourceLocation written() {
    return anchor == null ? this : anchor;
  }

  /** Returns the position of an alias for the text at this position. */
  SourceLocation usedAt(SourceLocation alias) {
    return new SourceLocation(alias.file, alias.line, alias.column, written());
  }

  /** Splits a text into lines as YAML defines them. */
  public static String[] lines(String text) {
    return text.split(LINE_END, -1);
  }

  /** Returns the position after the end of a text, with lines as YAML defines them. */
  public static SourceLocation after(String text) {
    String[] lines = lines(text);
    String last = lines[lines.length - 1];
    return new SourceLocation(lines.length, last.codePointCount(0, last.length()) + 1);
  }

  @Override
  public String toString() {
    return (file == null ? "" : file.getFileName() + ":") + line + ":" + column;
  }
}
