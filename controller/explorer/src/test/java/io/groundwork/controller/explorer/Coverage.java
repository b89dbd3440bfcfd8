package io.groundwork.controller.explorer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Counts steps and pairs of kinds over all runs, in a file with a line for each step. */
final class Coverage {
  private static final String BEGINNING = "(beginning)";

  /** A line of the file. */
  record Row(String world, String previous, String kind, long seconds, String outcome) {}

  private final Path file;
  private final List<Row> rows = new ArrayList<>();
  private final Set<List<String>> pairs = new HashSet<>();
  private final Map<String, Integer> counts = new HashMap<>();

  Coverage(Path directory) throws IOException {
    file = Files.createDirectories(directory).resolve("steps.tsv");
    if (Files.exists(file)) {
      for (String line : Files.readAllLines(file)) {
        String[] fields = line.split("\t", -1);
        remember(new Row(fields[0], fields[1], fields[2], Long.parseLong(fields[3]), fields[4]));
      }
    }
  }

  static String lastKind(List<Step> steps) {
    return steps.isEmpty() ? BEGINNING : steps.get(steps.size() - 1).kind();
  }

  void add(Row row) throws IOException {
    remember(row);
    String line =
        String.join(
            "\t",
            row.world(),
            row.previous(),
            row.kind(),
            String.valueOf(row.seconds()),
            row.outcome());
    Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  private void remember(Row row) {
    rows.add(row);
    pairs.add(List.of(row.previous(), row.kind()));
    counts.merge(row.kind(), 1, Integer::sum);
  }

  boolean hasTried(String previous, String kind) {
    return pairs.contains(List.of(previous, kind));
  }

  int count(String kind) {
    return counts.getOrDefault(kind, 0);
  }

  long stepsIn(World world) {
    return rows.stream().filter(row -> row.world().equals(world.name())).count();
  }

  String summary() {
    List<String> kinds = StepGenerator.kindNames();
    return """
    steps: %d in %d minutes
    pairs: %d of %d
    worlds: %s
    outcomes: %s
    kinds that never ran: %s
    """
        .formatted(
            rows.size(),
            rows.stream().mapToLong(Row::seconds).sum() / 60,
            pairs.stream().filter(kinds::containsAll).count(),
            kinds.size() * kinds.size(),
            countBy(Row::world),
            countBy(Row::outcome),
            kinds.stream().filter(kind -> count(kind) == 0).toList());
  }

  /** Writes the summary, and for each kind those that have followed it and those that have not. */
  void writeReport() throws IOException {
    StringBuilder text = new StringBuilder(summary());
    for (String first : StepGenerator.kindNames()) {
      Map<Boolean, List<String>> tried =
          StepGenerator.kindNames().stream()
              .collect(Collectors.partitioningBy(second -> hasTried(first, second)));
      text.append(
          "%nafter %s%n  tried: %s%n  never: %s%n"
              .formatted(first, tried.get(true), tried.get(false)));
    }
    Files.writeString(file.resolveSibling("report.txt"), text);
  }

  private Map<String, Long> countBy(Function<Row, String> field) {
    return rows.stream().collect(Collectors.groupingBy(field, TreeMap::new, Collectors.counting()));
  }
}
