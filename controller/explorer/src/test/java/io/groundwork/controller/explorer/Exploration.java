package io.groundwork.controller.explorer;

import io.groundwork.controller.explorer.Violation.Check;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tools.jackson.databind.JsonNode;

/** Runs generated sequences and stored ones. A failure ends only its own sequence. */
final class Exploration {
  private static final int STEPS = 11;

  /** After this many sequences in a row without a step, a world is given up. */
  private static final int FAILED_STARTS = 2;

  /** Provides the clusters. */
  interface Worlds {
    ExploredCluster open(World world) throws IOException;

    /** Saves the logs of the last sequence beside its file. */
    void saveLogs(Path file) throws IOException;

    /** Removes all hosts and snapshots. */
    void discard();
  }

  private final Worlds worlds;
  private final PrintStream out;

  Exploration(Worlds worlds, PrintStream out) {
    this.out = out;
    this.worlds = worlds;
  }

  /** Searches while there is time, and returns the files of the failures. */
  List<Path> search(List<World> chosen, long seed, Path directory, BooleanSupplier hasTime)
      throws IOException, InterruptedException {
    Coverage coverage = new Coverage(directory);
    StepGenerator generator = new StepGenerator(seed, coverage);
    List<World> left = new ArrayList<>(chosen);
    Map<World, Integer> failedStarts = new HashMap<>();
    List<Path> failures = new ArrayList<>();
    while (hasTime.getAsBoolean() && !left.isEmpty()) {
      World world = Collections.min(left, Comparator.comparingLong(coverage::stepsIn));
      List<Step> steps = new ArrayList<>();
      try {
        Operator operator = begin(world);
        failedStarts.remove(world);
        BooleanSupplier goesOn = () -> !operator.hasFailedOver() && hasTime.getAsBoolean();
        Step opening = generator.manyEdits(operator.present(), operator::isAcceptedByPlan);
        takeAndCount(operator, opening, world, steps, coverage);
        while (steps.size() < STEPS && goesOn.getAsBoolean()) {
          takeAndCount(
              operator, generator.next(steps, operator.inventories()), world, steps, coverage);
        }
        InventoryVersion first = world.installs().get(0);
        // The way back would bring removed members back, and so erase the history.
        BooleanSupplier goesBack = () -> world.future().isEmpty() && goesOn.getAsBoolean();
        if (goesBack.getAsBoolean()) {
          takeAndCount(
              operator, StepGenerator.goBack(operator.present(), first), world, steps, coverage);
        }
        // One edit that cannot be taken back must not spare all the others.
        for (Map<String, JsonNode> part : operator.verified().editsByPartTo(first)) {
          if (goesBack.getAsBoolean()) {
            Step step = StepGenerator.goBack(operator.present(), operator.verified().with(part));
            takeAndCount(operator, step, world, steps, coverage);
          }
        }
        operator.finish();
        goOn(operator, world);
        if (hasTime.getAsBoolean()) {
          operator.compareWithFreshInstall();
        }
      } catch (IOException | RuntimeException | AssertionError e) {
        failures.add(save(Violation.of(e), world, steps, directory));
        if (steps.isEmpty()) {
          worlds.discard();
          if (failedStarts.merge(world, 1, Integer::sum) == FAILED_STARTS) {
            left.remove(world);
          }
        }
      }
    }
    out.print(coverage.summary());
    return failures;
  }

  private void takeAndCount(
      Operator operator, Step step, World world, List<Step> steps, Coverage coverage)
      throws IOException, InterruptedException {
    String previous = Coverage.lastKind(steps);
    steps.add(step);
    Instant began = Instant.now();
    String outcome = "failure";
    try {
      outcome = take(operator, step);
    } finally {
      coverage.add(
          new Coverage.Row(
              world.name(),
              previous,
              step.kind(),
              Duration.between(began, Instant.now()).toSeconds(),
              outcome));
      coverage.writeReport();
    }
  }

  private Path save(Violation violation, World world, List<Step> steps, Path directory)
      throws IOException {
    Path file;
    int number = 0;
    do {
      file =
          directory.resolve(
              "%s-%s-%d.yaml"
                  .formatted(
                      violation.check.name().toLowerCase(Locale.ROOT), world.name(), ++number));
    } while (Files.exists(file));
    new Sequence(world.name(), violation.check, steps).write(file, violation.getMessage());
    out.printf("FAILED %s: %s%n%s%n", violation.check, file, violation.getMessage());
    worlds.saveLogs(file);
    return file;
  }

  /** Runs a stored sequence, and returns its failure. */
  Optional<Violation> replay(Sequence sequence) {
    try {
      World world = World.named(sequence.world());
      Operator operator = begin(world);
      for (Step step : sequence.steps()) {
        if (!operator.hasFailedOver()) {
          take(operator, step);
        }
      }
      operator.finish();
      goOn(operator, world);
      if (sequence.check() == null || sequence.check() == Check.FRESH_INSTALL) {
        operator.compareWithFreshInstall();
      }
      return Optional.empty();
    } catch (IOException | RuntimeException | AssertionError e) {
      Violation violation = Violation.of(e);
      out.printf("FAILED %s: %s%n", violation.check, violation.getMessage());
      return Optional.of(violation);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** Writes each shorter sequence that fails the same check to the file, so Ctrl-C loses little. */
  Sequence shorten(Sequence sequence, Violation violation, Path file) {
    Sequence failing = new Sequence(sequence.world(), violation.check, sequence.steps());
    failing.write(file, violation.getMessage());
    return failing.shorten(shorter -> {
      Optional<Violation> same = replay(shorter).filter(each -> each.check == violation.check);
      same.ifPresent(each -> shorter.write(file, each.getMessage()));
      return same.isPresent();
    });
  }

  /** These steps belong to the world, so a shorter sequence keeps them. */
  private void goOn(Operator operator, World world) throws IOException, InterruptedException {
    for (Step step : world.future()) {
      out.println("  " + step);
      operator.takeSuccessfully(step);
    }
  }

  private Operator begin(World world) throws IOException {
    out.println("world " + world.name());
    return new Operator(world, worlds.open(world));
  }

  private String take(Operator operator, Step step) throws IOException, InterruptedException {
    out.println("  " + step);
    return operator.take(step);
  }
}
