package io.groundwork.agent.mirror;

import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The first of any number of names, so that an answer stays short.
 *
 * @param count the number of all names
 */
public record NameSample(int count, List<String> first) {
  public static final NameSample NONE = new NameSample(0, List.of());

  private static final int SHOWN = 10;

  public static NameSample of(Collection<String> names) {
    return of(names, SHOWN);
  }

  public static NameSample of(Collection<String> names, int shown) {
    SortedSet<String> sorted = new TreeSet<>(names);
    return new NameSample(sorted.size(), sorted.stream().limit(shown).toList());
  }

  public boolean isEmpty() {
    return count == 0;
  }

  @Override
  public String toString() {
    return String.join(", ", first)
        + (count > first.size() ? " and " + (count - first.size()) + " more" : "");
  }
}
