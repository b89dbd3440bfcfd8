package io.groundwork.controller.engine;

import java.util.ArrayList;
import java.util.List;

/** Records the actions on all nodes in their order. */
public final class ActionJournal {
  private final List<String> lines = new ArrayList<>();

  public synchronized void add(String line) {
    lines.add(line);
  }

  public synchronized List<String> lines() {
    return List.copyOf(lines);
  }

  /** Returns the lines that contain this text. */
  public List<String> of(String word) {
    return lines().stream().filter(line -> line.contains(word)).toList();
  }

  public int at(String line) {
    int at = lines().indexOf(line);
    if (at < 0) {
      throw new AssertionError("'" + line + "' is not in " + lines());
    }
    return at;
  }
}
