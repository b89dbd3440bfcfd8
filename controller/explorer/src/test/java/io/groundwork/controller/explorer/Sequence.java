package io.groundwork.controller.explorer;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.groundwork.controller.explorer.Violation.Check;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a file for --replay.
 *
 * @param check the check that failed when the file was written
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Sequence(String world, @Nullable Check check, List<Step> steps) {
  Sequence {
    world = World.named(String.valueOf(world)).name();
    steps = List.copyOf(Objects.requireNonNull(steps, "a sequence needs steps"));
  }

  /** Reads a file, or those of a folder. */
  static Map<Path, Sequence> readAll(Path path) throws IOException {
    Map<Path, Sequence> all = new TreeMap<>();
    try (Stream<Path> files =
        Files.isDirectory(path)
            ? Files.list(path).filter(file -> file.toString().endsWith(".yaml"))
            : Stream.of(path)) {
      for (Path file : files.toList()) {
        all.put(file, Yaml.MAPPER.readValue(file.toFile(), Sequence.class));
      }
    }
    if (all.isEmpty()) {
      throw new IOException(path + " has no .yaml file");
    }
    return all;
  }

  void write(Path file, String comment) {
    try {
      Files.writeString(
          file,
          comment
                  .lines()
                  .map(line -> "# " + line.replaceAll("\\p{Cc}", " ") + "\n")
                  .collect(Collectors.joining())
              + Yaml.text(this));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Drops steps, first many at once, and then faults, as long as the rest still fails. */
  Sequence shorten(Predicate<Sequence> stillFails) {
    Sequence best = this;
    for (int size = Math.max(1, steps.size() / 2); size > 0; size /= 2) {
      int from = 0;
      while (from + size <= best.steps.size() && size < best.steps.size()) {
        Sequence shorter = best.replace(from, size, List.of());
        if (stillFails.test(shorter)) {
          best = shorter;
        } else {
          from += size;
        }
      }
    }
    for (int i = 0; i < best.steps.size(); i++) {
      Sequence simpler = best.replace(i, 1, List.of(best.steps.get(i).withoutFault()));
      if (!simpler.equals(best) && stillFails.test(simpler)) {
        best = simpler;
      }
    }
    return best;
  }

  private Sequence replace(int from, int size, List<Step> others) {
    List<Step> all = new ArrayList<>(steps);
    all.subList(from, from + size).clear();
    all.addAll(from, others);
    return new Sequence(world, check, all);
  }
}
