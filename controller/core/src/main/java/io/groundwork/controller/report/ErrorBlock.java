package io.groundwork.controller.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An error or a warning at a terminal: a headline, and its cause and its next step on lines of
 * their own. {@link LineWrap} aligns the text behind the labels.
 *
 * @param causes what was seen, by host. The name is empty if no single host is concerned
 * @param why the part of the cause that all hosts share; may be empty
 * @param steps what to do next, as alternatives
 * @param notes further lines, each with its label
 */
record ErrorBlock(
    Event.Level level,
    String title,
    Map<String, String> causes,
    String why,
    List<String> steps,
    List<String> notes) {
  /** Stands for each host's own name in the texts of several hosts. */
  private static final String HOST = "HOST";

  private static final int MOST_NAMED = 10;

  static ErrorBlock of(
      Event.Level level,
      @Nullable String host,
      String title,
      String seen,
      String why,
      List<String> steps) {
    return new ErrorBlock(
        level, title, Map.of(host == null ? "" : host, seen), why, steps, List.of());
  }

  ErrorBlock withNotes(List<String> others) {
    return new ErrorBlock(level, title, causes, why, steps, others);
  }

  /** Returns a line of a block; empty without a text. */
  static String labelled(String label, String text) {
    return text.isBlank() ? "" : "  %-8s%s\n".formatted(label + ":", Format.continued(text));
  }

  /** Joins the blocks of hosts that have the same error, even if its texts name each host. */
  static List<ErrorBlock> merge(List<ErrorBlock> blocks) {
    List<ErrorBlock> equal = mergeBy(blocks, block -> block);
    return mergeBy(equal, ErrorBlock::anonymous);
  }

  private static List<ErrorBlock> mergeBy(List<ErrorBlock> blocks, UnaryOperator<ErrorBlock> form) {
    Map<Object, List<ErrorBlock>> groups = new LinkedHashMap<>();
    for (ErrorBlock block : blocks.stream().distinct().toList()) {
      ErrorBlock its = form.apply(block);
      Object key =
          its.causes.containsKey("") ? its : List.of(its.level, its.title, its.why, its.steps);
      groups.computeIfAbsent(key, absent -> new ArrayList<>()).add(block);
    }
    return groups.values().stream()
        .map(group -> group.size() == 1 ? group.get(0) : joined(group.stream().map(form).toList()))
        .toList();
  }

  private static ErrorBlock joined(List<ErrorBlock> group) {
    Map<String, String> causes = new TreeMap<>();
    for (ErrorBlock each : group) {
      each.causes.forEach((host, seen) ->
          causes.merge(host, seen, (one, two) -> one.contains(two) ? one : one + "; " + two));
    }
    ErrorBlock first = group.get(0);
    List<String> notes = group.stream().flatMap(each -> each.notes.stream()).distinct().toList();
    return new ErrorBlock(first.level, first.title, causes, first.why, first.steps, notes);
  }

  private ErrorBlock anonymous() {
    String host = causes.keySet().iterator().next();
    if (causes.size() > 1 || host.isEmpty()) {
      return this;
    }
    Pattern name = Pattern.compile("(?<![\\w./-])" + Pattern.quote(host) + "(?![\\w/-]|\\.\\w)");
    UnaryOperator<String> hide = text -> name.matcher(text).replaceAll(HOST);
    return new ErrorBlock(
        level,
        title,
        Map.of(host, hide.apply(causes.getOrDefault(host, ""))),
        hide.apply(why),
        steps.stream().map(hide).toList(),
        notes);
  }

  /**
   * Returns the lines, each with its line break.
   *
   * @param word begins the headline
   * @param mostCauses of hosts whose causes differ; the others are only counted
   */
  String text(String word, Terminal.Style style, int mostCauses) {
    List<String> hosts = List.copyOf(causes.keySet());
    StringBuilder out =
        new StringBuilder(
            style.of(level, word + ": " + Format.joined(Format.shortList(hosts), title)));
    out.append('\n').append(causeLines(mostCauses));
    String limit = "--limit " + (hosts.size() > MOST_NAMED ? HOST : String.join(",", hosts));
    for (int i = 0; i < steps.size(); i++) {
      String step = steps.get(i);
      out.append(
          labelled(
              i == 0 ? "Next" : "Or",
              hosts.size() > 1 ? step.replace("--limit " + HOST, limit) : step));
    }
    notes.forEach(out::append);
    return out.toString();
  }

  private String causeLines(int most) {
    Map<String, List<String>> hostsByCause = new LinkedHashMap<>();
    causes.forEach(
        (host, seen) -> hostsByCause.computeIfAbsent(seen, absent -> new ArrayList<>()).add(host));
    if (hostsByCause.size() == 1) {
      String seen = hostsByCause.keySet().iterator().next();
      return labelled("Cause", seen.isBlank() || why.isBlank() ? seen + why : seen + "; " + why);
    }
    StringBuilder out = new StringBuilder();
    hostsByCause.entrySet().stream()
        .limit(most)
        .forEach(each ->
            out.append(
                labelled("Cause", Format.shortList(each.getValue()) + ": " + each.getKey())));
    if (hostsByCause.size() > most) {
      out.append(labelled("Cause", "and " + (hostsByCause.size() - most) + " more; -v shows all"));
    }
    return out + labelled("Cause", why);
  }
}
