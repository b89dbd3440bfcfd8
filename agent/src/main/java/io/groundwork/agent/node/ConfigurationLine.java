package io.groundwork.agent.node;

import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A line in a file of the system's settings.
 *
 * @param number counted from 1
 * @param text without the blanks around it
 */
public record ConfigurationLine(String file, int number, String text) {
  /** Of files with the same name, only the one in the first of these places is read. */
  private static final List<String> PLACES =
      List.of("/etc/", "/run/", "/usr/local/lib/", "/usr/lib/", "/lib/");

  private static final int MOST = 1 << 20;

  /** Returns the paths of the files in directories such as sysctl.d, by the names of the files. */
  public static SortedMap<String, String> files(NodeView view, String kind) throws IOException {
    SortedMap<String, String> files = new TreeMap<>();
    for (String place : PLACES) {
      String directory = place + kind;
      for (String name : view.stat(directory) == null ? List.<String>of() : view.list(directory)) {
        if (name.endsWith(".conf") && !name.startsWith(".")) {
          files.putIfAbsent(name, directory + "/" + name);
        }
      }
    }
    return files;
  }

  /** Returns the lines of a file; none if it is missing or masked. */
  public static List<ConfigurationLine> read(NodeView view, String file) throws IOException {
    PathStatus status = view.stat(file);
    if (status == null
        || status.isDirectory()
        || (status.isLink() && view.readLink(file).equals("/dev/null"))) {
      return List.of();
    }
    List<ConfigurationLine> lines = new ArrayList<>();
    try {
      for (String text : view.text(file, MOST).split("\n", -1)) {
        lines.add(new ConfigurationLine(file, lines.size() + 1, text.strip()));
      }
    } catch (NoSuchFileException e) {
      return List.of(); // a link without its target
    }
    return lines;
  }

  /** Names lines in a message. */
  public static String describe(List<ConfigurationLine> lines) {
    return lines.stream()
        .map(each -> each.file + " has '" + each.text + "'")
        .collect(Collectors.joining(", "));
  }

  /** Returns a shell command that turns lines into comments. */
  public static String commentOut(List<ConfigurationLine> lines) {
    return lines.stream()
        .map(each ->
            "sed -i --follow-symlinks '%ds/^/# /' %s"
                .formatted(each.number, ShellWords.quote(each.file)))
        .collect(Collectors.joining(" && "));
  }
}
