package io.groundwork.agent.resource.system;

import java.util.ArrayList;
import java.util.List;

/** Finds and comments out the swap lines in the text of /etc/fstab. All other bytes are kept. */
public final class FstabText {
  private final List<String> lines;
  private final String mark;

  /**
   * @param mark the prefix of lines that Groundwork has commented out
   */
  public FstabText(String text, String mark) {
    this.lines = List.of(text.split("\n", -1));
    this.mark = mark;
  }

  /** Returns the numbers of the lines that enable swap at boot, from 1. */
  public List<Integer> swapLines() {
    List<Integer> numbers = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (isSwapLine(lines.get(i))) {
        numbers.add(i + 1);
      }
    }
    return numbers;
  }

  public String line(int number) {
    return lines.get(number - 1);
  }

  public String commented(int number) {
    return mark + line(number);
  }

  /** Returns the numbers of the lines that Groundwork has commented out, from 1. */
  public List<Integer> commentedOutLines() {
    List<Integer> numbers = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      if (lines.get(i).startsWith(mark)) {
        numbers.add(i + 1);
      }
    }
    return numbers;
  }

  public String uncommented(int number) {
    return line(number).substring(mark.length());
  }

  /** Returns the text with these lines enabled again. */
  public String restored() {
    List<String> all = new ArrayList<>(lines);
    for (int number : commentedOutLines()) {
      all.set(number - 1, uncommented(number));
    }
    return String.join("\n", all);
  }

  /** Returns the text with all swap lines commented out. */
  public String withoutSwap() {
    List<String> all = new ArrayList<>(lines);
    for (int number : swapLines()) {
      all.set(number - 1, commented(number));
    }
    return String.join("\n", all);
  }

  /**
   * Returns whether the line enables swap at boot. Fields: source, mount point, type, options
   * (fstab(5)). Swap with noauto is not enabled at boot.
   */
  private static boolean isSwapLine(String line) {
    List<String> words = List.of(line.strip().split("\\s+", -1));
    return words.size() > 2
        && !words.get(0).startsWith("#")
        && words.get(2).equals("swap")
        && (words.size() < 4 || !List.of(words.get(3).split(",", -1)).contains("noauto"));
  }
}
