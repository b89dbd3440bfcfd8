package io.groundwork.agent.resource.archive;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The sanitized name of a tarball entry: relative, without {@code .} and {@code ..}, and without
 * the leading elements to drop.
 *
 * @param elements the path elements; empty if all were dropped
 */
public record EntryName(List<String> elements) {
  private static final int MOST_ELEMENTS = 100;

  public static EntryName of(String raw, int strip) throws IOException {
    if (raw.startsWith("/")) {
      throw new IOException("'" + raw + "' is an absolute path");
    }
    List<String> elements = new ArrayList<>();
    for (String element : raw.split("/", -1)) {
      if (element.equals("..")) {
        throw new IOException("'" + raw + "' points outside the archive");
      }
      if (element.indexOf('\0') >= 0) {
        throw new IOException("a name contains a zero byte");
      }
      if (!element.isEmpty() && !element.equals(".")) {
        elements.add(element);
      }
    }
    if (elements.size() > MOST_ELEMENTS) {
      throw new IOException("'" + elements.get(0) + "/...' is nested too deeply");
    }
    return new EntryName(
        List.copyOf(elements.subList(Math.min(strip, elements.size()), elements.size())));
  }

  public boolean isEmpty() {
    return elements.isEmpty();
  }

  /** Returns the parent directory. */
  public EntryName parent() {
    return new EntryName(elements.subList(0, elements.size() - 1));
  }

  @Override
  public String toString() {
    return String.join("/", elements);
  }
}
