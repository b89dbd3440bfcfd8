package io.groundwork.agent.resource.system;

import io.groundwork.agent.node.NodeView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the active swap devices and files from the kernel. */
public final class Swaps {
  private static final String PATH = "/proc/swaps";
  private static final int MOST = 1 << 20;
  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

  /** A swap device or file. */
  public record Swap(String name, String priority) {}

  private Swaps() {}

  public static List<Swap> of(NodeView node) throws IOException {
    List<Swap> swaps = new ArrayList<>();
    // A kernel without swap support lacks the file.
    String text = node.textIfPresent(PATH, MOST);
    for (String line : text.lines().skip(1).toList()) {
      String[] words = line.strip().split("\\s+", -1);
      if (!words[0].isEmpty()) {
        swaps.add(new Swap(unescaped(words[0]), words[words.length - 1]));
      }
    }
    return swaps;
  }

  public static List<String> names(NodeView node) throws IOException {
    return of(node).stream().map(Swap::name).toList();
  }

  /** Decodes blanks in names, which the kernel writes in octal. */
  private static String unescaped(String name) {
    Matcher escapes = ESCAPE.matcher(name);
    return escapes.replaceAll(
        m -> Matcher.quoteReplacement(Character.toString((char) Integer.parseInt(m.group(1), 8))));
  }
}
