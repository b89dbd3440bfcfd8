package io.groundwork.agent.data;

import io.groundwork.agent.node.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The data directories that a member no longer uses. The list lies among the records of its starts,
 * and so is deleted with its data.
 */
public record FormerDirectories(String unit) {
  private static final String FORMAT = "format=1";
  private static final int MOST = 1 << 16;

  public String file() {
    return records() + "/former-directories";
  }

  private String records() {
    return "/var/lib/groundwork/started/" + unit;
  }

  /** Returns the paths in the text of the file; none if it has another format. */
  public static List<String> parse(String text) {
    return text.startsWith(FORMAT + "\n")
        ? text.lines().filter(line -> line.startsWith("/")).toList()
        : List.of();
  }

  /** Adds a path, if the member has ever been installed. */
  public void add(Node node, String path) throws IOException {
    String text =
        node.stat(file()) == null
            ? FORMAT + "\n"
            : new String(node.read(file(), MOST), StandardCharsets.UTF_8);
    if (node.stat(records()) != null && !parse(text).contains(path)) {
      node.write(file(), (text + path + "\n").getBytes(StandardCharsets.UTF_8), 0, 0, 0600);
    }
  }
}
