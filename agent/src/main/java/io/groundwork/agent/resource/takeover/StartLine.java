package io.groundwork.agent.resource.takeover;

import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.node.NodeView.PathStatus;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A line of a crontab or a shell script that starts a former process. It is disabled by a prefix
 * that makes it a comment; all other bytes of the file stay as they are.
 *
 * @param text the line, with one character for each byte
 */
record StartLine(String file, String text) {
  private static final String MARK = "# Groundwork runs ";
  private static final int MOST = 4 << 20;
  private static final Duration LIMIT = Duration.ofSeconds(20);

  /** Returns the line with this number, and those that backslashes join to it. */
  static List<StartLine> at(NodeView node, String file, int number) throws IOException {
    List<String> lines = lines(node, file);
    if (number > lines.size()) {
      return List.of();
    }
    int first = number - 1;
    int last = first;
    while (!isCrontab(file) && first > 0 && lines.get(first - 1).endsWith("\\")) {
      first--;
    }
    while (!isCrontab(file) && last + 1 < lines.size() && lines.get(last).endsWith("\\")) {
      last++;
    }
    return lines.subList(first, last + 1).stream()
        .filter(text -> !text.isBlank() && !text.contains(MARK))
        .map(text -> new StartLine(file, text))
        .toList();
  }

  boolean isActive(NodeView node) throws IOException {
    return lines(node, file).contains(text);
  }

  /** Disables those of the lines that a file has. */
  static void disable(Node node, String file, List<StartLine> lines, String unit)
      throws IOException {
    boolean isScript = !isCrontab(file) && isValidScript(node, file);
    rewrite(
        node,
        file,
        text -> lines.contains(new StartLine(file, text)) ? prefix(file, unit) + text : text);
    if (isScript && !isValidScript(node, file)) {
      enable(node, file, unit);
      throw new IOException(
          file
              + " would not be a valid script without the line that starts the process; put that command on a line of its own");
    }
  }

  /** Enables the lines of a file that were disabled for a unit. */
  static void enable(Node node, String file, String unit) throws IOException {
    String prefix = prefix(file, unit);
    rewrite(node, file, text -> text.startsWith(prefix) ? text.substring(prefix.length()) : text);
  }

  /** In a script, the colon stands in for the command, since a block must not be empty. */
  private static String prefix(String file, String unit) {
    return (isCrontab(file) ? "" : ": ") + MARK + unit + " instead: ";
  }

  private static boolean isCrontab(String file) {
    return file.matches("/etc/crontab|/etc/cron\\.d/.*|/var/spool/cron/.*");
  }

  private static boolean isValidScript(Node node, String file) throws IOException {
    return node.run(LIMIT, List.of("sh", "-n", file)).ok();
  }

  private static void rewrite(Node node, String file, UnaryOperator<String> change)
      throws IOException {
    write(node, file, lines(node, file).stream().map(change).toList());
  }

  /** Replaces the lines of a file, if it exists and has others. Its owner and mode stay. */
  static void write(Node node, String file, List<String> after) throws IOException {
    PathStatus status = node.stat(file);
    if (status != null && !after.equals(lines(node, file))) {
      byte[] content = String.join("\n", after).getBytes(StandardCharsets.ISO_8859_1);
      node.write(file, content, status.uid(), status.gid(), status.mode());
    }
  }

  /** Returns the lines of a file, with one character for each byte; none if it is missing. */
  static List<String> lines(NodeView node, String file) throws IOException {
    PathStatus status = node.stat(file);
    if (status == null) {
      return List.of();
    }
    if (status.size() > MOST) {
      throw new IOException(
          file + " is larger than " + MOST + " bytes; remove the line that starts the process");
    }
    return List.of(new String(node.read(file, MOST), StandardCharsets.ISO_8859_1).split("\n", -1));
  }
}
