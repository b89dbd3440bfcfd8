package io.groundwork.inventory.read;

import io.groundwork.inventory.tree.InputLimit;
import io.groundwork.inventory.tree.SourceLocation;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a file with too many blocks of hosts by its indentation, because parsing it would take
 * seconds. Hosts that are written in another way are counted when the ranges are expanded.
 */
final class HostLines {
  private static final List<String> BEGINNINGS = List.of("hosts:", "\"hosts\": {");

  private HostLines() {}

  /**
   * Checks the text of a file.
   *
   * @param file the file to name in the position; null if it is the only one
   * @throws InputLimit.Exceeded if it has too many hosts
   */
  static void check(@Nullable Path file, String text) {
    List<String> lines = text.lines().toList();
    int start = 0;
    while (start < lines.size() && !BEGINNINGS.contains(lines.get(start).strip())) {
      start++;
    }
    int hosts = 0;
    int hostIndent = 0;
    for (int i = start + 1; i < lines.size(); i++) {
      String content = lines.get(i).strip();
      int indent = indent(lines.get(i));
      if (content.isEmpty() || content.startsWith("#")) {
        continue;
      }
      if (indent <= indent(lines.get(start))) {
        return;
      }
      hostIndent = hosts == 0 ? indent : hostIndent;
      if (indent == hostIndent && content.contains(":")) {
        InputLimit.HOSTS.check(++hosts, new SourceLocation(file, i + 1, indent + 1));
      }
    }
  }

  private static int indent(String line) {
    return line.length() - line.stripLeading().length();
  }
}
