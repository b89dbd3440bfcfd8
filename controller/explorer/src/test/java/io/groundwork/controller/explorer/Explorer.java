package io.groundwork.controller.explorer;

import io.groundwork.controller.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command line behind {@code .ci/run --explore} and {@code --replay}. */
@Command(name = ".ci/run", exitCodeOnInvalidInput = 5)
public final class Explorer implements Callable<Integer> {
  @Option(
      names = "--explore",
      paramLabel = "MINUTES",
      description = "Begin new steps for this long.")
  private int minutes;

  @Option(names = "--seed", paramLabel = "N", description = "Default: a random one.")
  private long seed = new Random().nextInt(1_000_000);

  @Option(names = "--world", paramLabel = "NAME", split = ",", description = "Default: all.")
  private @Nullable List<String> worlds;

  @Option(
      names = "--results",
      paramLabel = "DIR",
      description = "For failures and the count of steps.")
  private Path results = Lab.sources().resolve("controller/target/exploration");

  @Option(
      names = "--replay",
      paramLabel = "FILE",
      description = "Run a sequence, and shorten it if it fails; or only run those of a folder.")
  private @Nullable Path replay;

  public static void main(String[] arguments) {
    Path caller = Path.of(System.getProperty("caller", ""));
    System.exit(
        new CommandLine(new Explorer())
            .registerConverter(Path.class, caller::resolve)
            .execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<World> chosen;
    Map<Path, Sequence> sequences;
    try {
      if ((minutes > 0) == (replay != null)) {
        throw new IllegalArgumentException(
            "give either --explore with at least 1 minute, or --replay");
      }
      chosen =
          Objects.requireNonNullElse(worlds, World.names()).stream().map(World::named).toList();
      sequences = replay == null ? Map.of() : Sequence.readAll(replay);
    } catch (IllegalArgumentException | IOException e) {
      System.err.println(".ci/run: " + e.getMessage());
      return 5;
    }
    Lab.removeLeftovers();
    try (Lab lab = Lab.ofThisRun("it")) {
      LabWorlds labWorlds = new LabWorlds(lab);
      List<Path> failures =
          replay == null ? search(labWorlds, chosen) : replay(labWorlds, sequences);
      System.out.println("failures: " + failures.size());
      failures.forEach(System.out::println);
      return failures.isEmpty() ? 0 : 1;
    }
  }

  private List<Path> search(LabWorlds lab, List<World> chosen)
      throws IOException, InterruptedException {
    System.out.println("seed " + seed + ", results in " + results);
    Instant end = Instant.now().plus(Duration.ofMinutes(minutes));
    return new Exploration(lab, System.out)
        .search(chosen, seed, results, () -> Instant.now().isBefore(end));
  }

  private List<Path> replay(LabWorlds lab, Map<Path, Sequence> sequences) throws IOException {
    Exploration exploration = new Exploration(lab, System.out);
    List<Path> failures = new ArrayList<>();
    for (Path file : sequences.keySet()) {
      System.out.println(file);
      Optional<Violation> violation = exploration.replay(sequences.get(file));
      if (violation.isPresent()) {
        failures.add(file);
        lab.saveLogs(Files.createDirectories(results).resolve("replay-" + file.getFileName()));
        if (file.equals(replay)) {
          Path shortened = results.resolve("short-" + file.getFileName());
          int steps =
              exploration.shorten(sequences.get(file), violation.get(), shortened).steps().size();
          System.out.println("steps left: " + steps + ", in " + shortened);
        }
      }
    }
    return failures;
  }
}
