package io.groundwork.controller.report;

import io.groundwork.agent.node.ShellWords;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.inventory.Problem;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Formats times, sizes, counts, differences and reasons for people. */
public final class Format {

  private static final long KIB = 1024;
  private static final int SHORT_LIST = 10;

  /** Matches only lines that are not marked yet, since parts may be joined more than once. */
  private static final Pattern FURTHER_LINE = Pattern.compile("\n(?! {2}\\| )");

  private static final Pattern LINE_BREAKS = Pattern.compile("\n\\s*+");

  /** More differences than this, as for a list of topics, are not all named. */
  private static final int LONG_DRIFT = 30;

  private Format() {}

  /** Formats a duration: 12 ms, 1.2 s, 3 min 20 s. */
  public static String time(long millis) {
    if (millis < 1000) {
      return millis + " ms";
    }
    if (millis < 120_000) {
      return String.format(Locale.ROOT, "%.1f s", millis / 1000.0);
    }
    return millis / 60_000 + " min " + millis % 60_000 / 1000 + " s";
  }

  /**
   * Formats how long ago something was, in its two largest units: 40 s, 12 min, 3 h 20 min, 5 d 2
   * h.
   */
  public static String age(long seconds) {
    if (seconds < 60) {
      return seconds + " s";
    }
    long minutes = seconds / 60;
    if (minutes < 60) {
      return minutes + " min";
    }
    return minutes < 24 * 60
        ? minutes / 60 + " h " + minutes % 60 + " min"
        : minutes / 1440 + " d " + minutes % 1440 / 60 + " h";
  }

  /** Formats a size in binary units: 12 B, 3.4 MiB. */
  public static String size(long bytes) {
    if (bytes < KIB) {
      return bytes + " B";
    }
    double value = bytes;
    String unit = "";
    for (String next : List.of("KiB", "MiB", "GiB", "TiB")) {
      value /= KIB;
      unit = next;
      if (value < KIB) {
        break;
      }
    }
    return String.format(Locale.ROOT, "%.1f %s", value, unit);
  }

  /** Formats a count with its noun: 1 host, 3 hosts. */
  public static String count(int number, String thing) {
    return number + " " + thing + (number == 1 ? "" : "s");
  }

  /** Returns the first ten entries of a list, and the total number if there are more. */
  public static String shortList(List<String> all) {
    return all.size() <= SHORT_LIST
        ? String.join(", ", all)
        : String.join(", ", all.subList(0, SHORT_LIST)) + " ... (" + all.size() + ")";
  }

  /** Formats the differences in brackets; empty if there are none. */
  static String drift(List<Difference> drift) {
    if (drift.isEmpty()) {
      return "";
    }
    List<String> names = drift.stream().map(Difference::what).toList();
    return " (" + (names.size() > LONG_DRIFT ? shortList(names) : String.join(", ", names)) + ")";
  }

  /** Formats a failure: host · what · why · next step. */
  static String failure(Event.Failed e) {
    return joined(e.host() == null ? "" : e.host(), e.what(), e.why(), e.nextStep());
  }

  /** Formats an inventory error: file:line:col: error: message (did you mean 'word'?). */
  static String problem(Problem p, Terminal.Style style) {
    String place = p.line() > 0 ? ":" + p.line() + ":" + p.column() : "";
    String severity = p.severity().name().toLowerCase(Locale.ROOT);
    String line = p.file() + place + ": " + severity + ": " + p.message();
    String hint = hint(p.hint());
    return style.isScreen()
        ? (continued(line) + "\n" + ErrorBlock.labelled("Hint", hint)).stripTrailing()
        : continued(line + (hint.isEmpty() ? "" : " (" + hint + ")"));
  }

  private static String hint(@Nullable String hint) {
    if (hint == null || hint.isBlank()) {
      return "";
    }
    return hint.strip().indexOf(' ') < 0 ? "did you mean '" + hint.strip() + "'?" : hint;
  }

  /**
   * Marks every further line of a text, so that text from a node cannot imitate a line of
   * Groundwork.
   */
  static String continued(String text) {
    return FURTHER_LINE.matcher(text.strip()).replaceAll("\n  | ");
  }

  /** Returns the text without line breaks, for a live line or a table cell. */
  static String oneLine(String text) {
    return LINE_BREAKS.matcher(text.strip()).replaceAll(" ");
  }

  /**
   * Joins the parts as host · what · why · next, without empty ones. Further lines of a part are
   * marked.
   */
  static String joined(String... parts) {
    StringBuilder out = new StringBuilder();
    for (String part : parts) {
      if (!part.isBlank()) {
        out.append(out.isEmpty() ? "" : " · ").append(continued(part));
      }
    }
    return out.toString();
  }

  /**
   * Formats why something failed: state · what is wrong · what to do.
   *
   * @param host the host that the line names already, which is not repeated; null for a cluster
   */
  static String reason(@Nullable Reason reason, @Nullable String host) {
    if (reason == null) {
      return "";
    }
    String where = reason.host().equals(host) ? "" : reason.host() + ": ";
    String state = reason.state().isEmpty() ? "" : where + reason.state();
    return joined(state, reason.explanation(), reason.nextStep());
  }

  /** Returns a text without its last sentences, and without the separator before them. */
  static String withoutEnd(String text, String end) {
    return end.isEmpty() || !text.endsWith(end)
        ? text
        : text.substring(0, text.length() - end.length())
            .stripTrailing()
            .replaceFirst("( ·|[.;])$", "");
  }

  /** Returns a command line for the same inventory, which is null for the default one. */
  public static String command(String arguments, @Nullable String inventory) {
    return "groundwork "
        + arguments
        + (inventory == null ? "" : " -i " + ShellWords.word(inventory));
  }

  /** Indents every line. */
  static String indent(String text, String by) {
    return text.isEmpty() ? "" : by + text.stripTrailing().replace("\n", "\n" + by);
  }

  /** Formats bytes in decimal units, as is usual for networks and disks: 1.2 GB. */
  public static String bytes(long bytes) {
    String[] units = {"B", "kB", "MB", "GB", "TB", "PB"};
    double value = bytes;
    int unit = 0;
    while (value >= 1000 && unit < units.length - 1) {
      value /= 1000;
      unit++;
    }
    return String.format(
        Locale.ROOT, unit == 0 || value >= 100 ? "%.0f %s" : "%.1f %s", value, units[unit]);
  }
}
