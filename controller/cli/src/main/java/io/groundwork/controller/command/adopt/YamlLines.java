package io.groundwork.controller.command.adopt;

import io.groundwork.inventory.tree.YamlText;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes YAML as people do, with comments, and with short lists and maps on one line. */
final class YamlLines {
  private static final int WIDTH = 120;

  /** The inventory reads values as they are written, so these need no quotes. */
  private static final Pattern PLAIN =
      Pattern.compile("0|-?[1-9][0-9]{0,18}|true|false|-[\\w:+./=-]*\\w");

  private final StringBuilder text = new StringBuilder();

  void line(int depth, String line) {
    text.append("  ".repeat(depth)).append(line).append('\n');
  }

  void section(String key) {
    text.append('\n');
    openMap(0, key);
  }

  void openMap(int depth, String key) {
    line(depth, scalar(key) + ":");
  }

  /**
   * @param value a text, a number, a boolean, or a list or map of such values
   */
  void setting(int depth, String key, Object value, @Nullable String comment) {
    String behind = comment == null ? "" : "   # " + printable(comment);
    String oneLine = scalar(key) + ": " + flow(value);
    boolean fits = 2 * depth + oneLine.length() <= WIDTH;
    if (!fits && value instanceof List<?> list) {
      line(depth, scalar(key) + ":" + behind);
      list.forEach(item -> line(depth + 1, "- " + flow(item)));
    } else if (!fits && value instanceof Map<?, ?> map) {
      line(depth, scalar(key) + ":" + behind);
      map.forEach((name, item) -> setting(depth + 1, name.toString(), item, null));
    } else {
      line(depth, oneLine + behind);
    }
  }

  void comment(int depth, String comment) {
    StringBuilder line = new StringBuilder("#");
    for (String word : printable(comment).split(" +", -1)) {
      if (line.length() > 1 && 2 * depth + line.length() + word.length() >= WIDTH) {
        line(depth, line.toString());
        line = new StringBuilder("#");
      }
      line.append(' ').append(word);
    }
    line(depth, line.toString());
  }

  /** Texts from the machines must not end a comment. */
  private static String printable(String comment) {
    return comment.replaceAll("[^\\p{L}\\p{N} -~]", " ").strip();
  }

  private static String flow(Object value) {
    if (value instanceof List<?> list) {
      return list.stream().map(YamlLines::flow).collect(Collectors.joining(", ", "[", "]"));
    }
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(entry -> flow(entry.getKey()) + ": " + flow(entry.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    return scalar(value.toString());
  }

  private static String scalar(String value) {
    return PLAIN.matcher(value).matches() ? value : YamlText.quotedIfNeeded(value);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
