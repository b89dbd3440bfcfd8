package io.groundwork.agent.resource.system;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Records the lines of /etc/hosts from which names were removed, so that they can be restored.
 * Format: {@code @} the line above, {@code -} the original line, {@code +} the changed line
 * (missing if the line was deleted), {@code !} there was no file.
 */
public final class ReplacedHostsLines {
  private static final String ABSENT = "!";

  /**
   * A line that has lost names.
   *
   * @param above the line above, in its present form; empty at the beginning of the file
   * @param became the changed line; empty if it was deleted
   */
  record Taken(String above, String was, String became) {
    private String text() {
      return "@" + above + "\n-" + was + "\n" + (became.isEmpty() ? "" : "+" + became + "\n");
    }
  }

  /** By their text: linking a record's hashCode would delay every agent. */
  private final Map<String, Taken> taken = new LinkedHashMap<>();

  private boolean absent;

  public static ReplacedHostsLines parse(String text) {
    ReplacedHostsLines parsed = new ReplacedHostsLines();
    String above = "";
    String was = "";
    for (String line : text.split("\n", -1)) {
      String rest = line.isEmpty() ? "" : line.substring(1);
      if (line.startsWith("+")) {
        parsed.add(List.of(new Taken(above, was, rest)));
        was = "";
      } else if (line.startsWith("@")) {
        parsed.whole(above, was);
        above = rest;
        was = "";
      } else if (line.startsWith("-")) {
        was = rest;
      } else if (line.equals(ABSENT)) {
        parsed.absent = true;
      }
    }
    parsed.whole(above, was);
    return parsed;
  }

  private void whole(String above, String was) {
    if (!was.isEmpty()) {
      add(List.of(new Taken(above, was, "")));
    }
  }

  /** Adds lines to the record. */
  public void add(List<Taken> more) {
    more.forEach(one -> taken.putIfAbsent(one.text(), one));
  }

  /** Records that the file did not exist. */
  public void absent() {
    absent = true;
  }

  public boolean wasAbsent() {
    return absent;
  }

  public String text() {
    return (absent ? ABSENT + "\n" : "") + String.join("", taken.keySet());
  }

  /**
   * Returns the text with the original lines restored. Lines that were changed by others since are
   * kept, and original lines that are already back are not duplicated.
   */
  public String restore(String text) {
    boolean ends = text.isEmpty() || text.endsWith("\n");
    List<String> lines = new ArrayList<>(List.of(text.split("\n", -1)));
    if (ends) {
      lines.remove(lines.size() - 1);
    }
    List<Taken> last = new ArrayList<>(taken.values());
    for (int i = last.size() - 1; i >= 0; i--) {
      restore(lines, last.get(i));
    }
    return lines.isEmpty() ? "" : String.join("\n", lines) + (ends ? "\n" : "");
  }

  private static void restore(List<String> lines, Taken one) {
    if (lines.contains(one.was())) {
      return;
    }
    if (one.became().isEmpty()) {
      int above = lines.indexOf(one.above());
      int at = one.above().isEmpty() ? 0 : above < 0 ? lines.size() : above + 1;
      lines.add(at, one.was());
    } else if (lines.contains(one.became())) {
      lines.set(lines.indexOf(one.became()), one.was());
    }
  }
}
