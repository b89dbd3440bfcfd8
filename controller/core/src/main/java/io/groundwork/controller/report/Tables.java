package io.groundwork.controller.report;

import com.github.freva.asciitable.AsciiTable;
import com.github.freva.asciitable.Column;
import com.github.freva.asciitable.HorizontalAlign;
import com.github.freva.asciitable.OverflowBehaviour;
import java.util.Arrays;
import java.util.List;

/** Formats tables of text. */
final class Tables {
  /** Maximum column width in characters; longer cells are wrapped. */
  private static final int WIDEST = 70;

  /** Text columns are not made narrower than this. */
  private static final int NARROWEST = 16;

  /** Maximum number of lines in a cell. */
  private static final int MOST_LINES = 6;

  /** Width of a border and the spaces on both sides of a cell. The table has one more border. */
  private static final int FRAME = 3;

  private static final int SPACES = 2;

  private Tables() {}

  /** Returns a table with headings; empty if there are no rows. */
  static String of(List<String> heads, List<List<String>> rows) {
    return of(heads, rows, Terminal.columns());
  }

  /**
   * Returns a table that fits the terminal, by wrapping the widest columns. If that would make it
   * hard to read, each row becomes a paragraph instead.
   *
   * @param room width of the terminal in characters
   */
  static String of(List<String> heads, List<List<String>> rows, int room) {
    if (rows.isEmpty()) {
      return "";
    }
    int inside = room - FRAME * heads.size() - 1;
    int[] least = new int[heads.size()];
    int[] widths = new int[heads.size()];
    for (int i = 0; i < widths.length; i++) {
      int column = i;
      List<String> cells = rows.stream().map(row -> row.get(column)).toList();
      widths[i] = Math.min(WIDEST, Math.max(heads.get(i).length(), longest(cells)));
      least[i] = Math.min(widths[i], least(heads.get(i), cells));
    }
    if (Arrays.stream(least).sum() > inside) {
      return paragraphs(heads, rows, room);
    }
    shrink(widths, least, inside);
    Column[] columns = new Column[widths.length];
    Arrays.setAll(columns, i -> column(heads.get(i), widths[i]));
    Object[][] cells =
        rows.stream()
            .map(row -> row.stream().map(Format::oneLine).toArray())
            .toArray(Object[][]::new);
    return AsciiTable.builder()
            .border(AsciiTable.BASIC_ASCII_NO_DATA_SEPARATORS)
            .lineSeparator("\n")
            .data(columns, cells)
            .asString()
        + "\n";
  }

  /**
   * Formats each row as a paragraph: the first cell is its title, the others follow their headings.
   */
  private static String paragraphs(List<String> heads, List<List<String>> rows, int room) {
    StringBuilder out = new StringBuilder();
    for (List<String> row : rows) {
      String[] cells = new String[row.size()];
      Arrays.setAll(cells, i -> row.get(i).isBlank() ? "" : heads.get(i) + " " + row.get(i));
      cells[0] = row.get(0);
      out.append(LineWrap.wrap(Format.joined(cells), room)).append('\n');
    }
    return out.toString();
  }

  /** Returns the minimum width of a column that neither cuts words nor makes cells too high. */
  private static int least(String head, List<String> cells) {
    List<String> words =
        cells.stream().flatMap(cell -> Arrays.stream(cell.split("\\s+", -1))).toList();
    int longest = longest(cells);
    int text = Math.max(Math.min(longest, NARROWEST), longest / MOST_LINES);
    return Math.max(head.length(), Math.max(text, longest(words)));
  }

  private static int longest(List<String> texts) {
    return texts.stream().mapToInt(String::length).max().orElse(0);
  }

  /** Reduces the widest column that can still be reduced, until all columns fit. */
  private static void shrink(int[] widths, int[] least, int inside) {
    while (Arrays.stream(widths).sum() > inside) {
      int widest = -1;
      for (int i = 0; i < widths.length; i++) {
        if (widths[i] > least[i] && (widest < 0 || widths[i] > widths[widest])) {
          widest = i;
        }
      }
      widths[widest]--;
    }
  }

  private static Column column(String head, int width) {
    return new Column()
        .header(head)
        .headerAlign(HorizontalAlign.LEFT)
        .dataAlign(HorizontalAlign.LEFT)
        .maxWidth(width + SPACES, OverflowBehaviour.NEWLINE);
  }
}
