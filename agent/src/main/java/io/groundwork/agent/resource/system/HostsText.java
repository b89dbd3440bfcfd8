package io.groundwork.agent.resource.system;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Renders the text of /etc/hosts with the block of Groundwork. Names in the block are removed from
 * all other lines; everything else is kept byte for byte. Rendering the result again changes
 * nothing.
 */
public final class HostsText {
  public static final String BEGIN =
      "# BEGIN Groundwork: written by Groundwork, changes in this block are overwritten";
  public static final String END = "# END Groundwork";

  /** The content to start from if the file does not exist. */
  public static final String NONE =
      "127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost ip6-loopback\n";

  private final Map<String, List<String>> entries;
  private final Set<String> blockNames = new HashSet<>();
  private final List<ReplacedHostsLines.Taken> replacedLines = new ArrayList<>();
  private final StringBuilder out = new StringBuilder();
  private boolean written;

  private HostsText(Map<String, List<String>> entries) {
    this.entries = new TreeMap<>(entries);
    for (List<String> names : entries.values()) {
      for (String name : names) {
        blockNames.add(name.toLowerCase(Locale.ROOT));
      }
    }
    // The machine needs localhost on its loopback addresses, even if an entry contains it.
    blockNames.remove("localhost");
  }

  public static String render(String before, Map<String, List<String>> entries) {
    return new HostsText(entries).rewrite(lines(before));
  }

  /** Returns the lines from which rendering removes names. */
  public static List<ReplacedHostsLines.Taken> replacedLines(
      String before, Map<String, List<String>> entries) {
    HostsText text = new HostsText(entries);
    text.rewrite(lines(before));
    return text.replacedLines;
  }

  private String rewrite(List<String> lines) {
    String above = "";
    int i = 0;
    while (i < lines.size()) {
      String line = lines.get(i);
      int end = isMark(line, BEGIN) ? endOf(lines, i) : -1;
      if (end >= 0) {
        writeBlock();
        i = end;
      } else if (!isMark(line, BEGIN) && !isMark(line, END)) {
        String kept = without(line);
        if (!kept.equals(line)) {
          replacedLines.add(new ReplacedHostsLines.Taken(above, plain(line), plain(kept)));
        }
        above = kept.isEmpty() ? above : plain(kept);
        out.append(kept);
      }
      i++;
    }
    if (!written) {
      if (out.length() > 0 && out.charAt(out.length() - 1) != '\n') {
        out.append('\n');
      }
      writeBlock();
    }
    return out.toString();
  }

  private static String plain(String line) {
    return line.endsWith("\n") ? line.substring(0, line.length() - 1) : line;
  }

  private static boolean isMark(String line, String mark) {
    return line.strip().equals(mark);
  }

  /**
   * Returns the index of the last line of the block that begins here, or -1 if the end mark is
   * missing; the lines that follow then do not belong to the block.
   */
  private static int endOf(List<String> lines, int begin) {
    for (int i = begin + 1; i < lines.size() && !isMark(lines.get(i), BEGIN); i++) {
      if (isMark(lines.get(i), END)) {
        return i;
      }
    }
    return -1;
  }

  private void writeBlock() {
    if (written || entries.isEmpty()) {
      return;
    }
    written = true;
    out.append(BEGIN).append('\n');
    for (Map.Entry<String, List<String>> entry : entries.entrySet()) {
      out.append(entry.getKey()).append('\t').append(String.join(" ", entry.getValue()));
      out.append('\n');
    }
    out.append(END).append('\n');
  }

  /**
   * Returns the line without the names of the block: empty if no name is left, unchanged if it had
   * none of them.
   */
  private String without(String line) {
    int comment = line.indexOf('#');
    int limit = comment < 0 ? line.length() : comment;
    StringBuilder kept = new StringBuilder();
    int words = 0;
    int removed = 0;
    int at = 0;
    while (at < limit) {
      int start = skip(line, at, limit, true);
      int end = skip(line, start, limit, false);
      String word = line.substring(start, end);
      if (words > 0 && blockNames.contains(word.toLowerCase(Locale.ROOT))) {
        removed++;
      } else {
        kept.append(line, at, end);
      }
      words += word.isEmpty() ? 0 : 1;
      at = end;
    }
    if (removed == 0) {
      return line;
    }
    return words - removed == 1 ? "" : kept + line.substring(limit);
  }

  private static int skip(String line, int from, int limit, boolean blanks) {
    int at = from;
    while (at < limit && Character.isWhitespace(line.charAt(at)) == blanks) {
      at++;
    }
    return at;
  }

  /** Splits the text into lines with their line breaks. */
  private static List<String> lines(String text) {
    List<String> lines = new ArrayList<>();
    int start = 0;
    while (start < text.length()) {
      int newline = text.indexOf('\n', start);
      int end = newline < 0 ? text.length() : newline + 1;
      lines.add(text.substring(start, end));
      start = end;
    }
    return lines;
  }
}
