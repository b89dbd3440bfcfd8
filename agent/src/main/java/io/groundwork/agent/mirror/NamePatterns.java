package io.groundwork.agent.mirror;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names of topics or groups. A star at the end of one stands for any further characters. */
public record NamePatterns(List<String> all) {
  public static final NamePatterns NONE = new NamePatterns(List.of());

  private static final String STAR = "*";

  public NamePatterns {
    all = List.copyOf(all);
  }

  /** Checks whether a name is selected, or everything that another pattern selects. */
  public boolean matches(String name) {
    return all.stream().anyMatch(pattern -> covers(pattern, name));
  }

  /** Checks whether any name is selected by both. */
  public boolean overlaps(NamePatterns other) {
    return other.all.stream().anyMatch(this::matches) || all.stream().anyMatch(other::matches);
  }

  private static boolean covers(String pattern, String name) {
    return isPrefix(pattern) ? name.startsWith(stem(pattern)) : pattern.equals(name);
  }

  public static boolean isPrefix(String pattern) {
    return pattern.endsWith(STAR);
  }

  /** Returns a pattern without its star. */
  public static String stem(String pattern) {
    return isPrefix(pattern) ? pattern.substring(0, pattern.length() - 1) : pattern;
  }

  /** Returns the patterns that are whole names. */
  public List<String> literals() {
    return all.stream().filter(pattern -> !isPrefix(pattern)).toList();
  }

  public NamePatterns withPrefix(String prefix) {
    return new NamePatterns(all.stream().map(pattern -> prefix + pattern).toList());
  }

  /** Returns regular expressions, separated by commas, as MirrorMaker reads them. */
  public String regularExpressions() {
    return all.stream()
        .map(pattern ->
            stem(pattern).replaceAll("[^\\w-]", "\\\\$0") + (isPrefix(pattern) ? ".*" : ""))
        .collect(Collectors.joining(","));
  }

  /** Reads patterns that are separated by commas; none for null. */
  static NamePatterns ofList(@Nullable String text) {
    return text == null ? NONE : new NamePatterns(List.of(text.split(",", -1)));
  }

  /** Reads what {@link #regularExpressions} has written. */
  public static NamePatterns ofRegularExpressions(String text) {
    return new NamePatterns(
        Stream.of(text.split(",", -1))
            .filter(each -> !each.isEmpty())
            .map(each -> each.replaceFirst("\\.\\*$", STAR).replaceAll("\\\\(.)", "$1"))
            .toList());
  }

  /** Returns these patterns, followed by those of the others that select more. */
  public NamePatterns plus(NamePatterns others) {
    return new NamePatterns(
        Stream.concat(all.stream(), others.all.stream().filter(each -> !matches(each))).toList());
  }
}
