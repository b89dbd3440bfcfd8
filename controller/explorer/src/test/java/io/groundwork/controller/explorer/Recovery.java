package io.groundwork.controller.explorer;

import io.groundwork.controller.explorer.Violation.Check;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Looks for an inventory that can be installed: first as it is, then with the messages' advice. */
final class Recovery {
  /** Advice can lead to further advice, as for a new host key and then for missing data. */
  private static final int ROUNDS = 3;

  record Installed(InventoryVersion inventory, RunResult result) {}

  private final ExploredCluster cluster;
  private @Nullable String interrupted;

  /**
   * @param interrupted the arguments of a command that has not finished
   */
  Recovery(ExploredCluster cluster, @Nullable String interrupted) {
    this.cluster = cluster;
    this.interrupted = interrupted;
  }

  Installed install(Set<InventoryVersion> candidates) throws IOException {
    Map<InventoryVersion, RunResult> failures = new LinkedHashMap<>();
    for (int round = 0; round < ROUNDS; round++) {
      for (InventoryVersion candidate : candidates) {
        boolean isFollowed = round > 0 && followAdvice(candidate, failures.get(candidate));
        RunResult install = run(candidate, "install");
        if (install.exit() == 0) {
          return new Installed(candidate, install);
        }
        if (isFollowed
            && !install.remedies().isEmpty()
            && install.remedies().equals(failures.get(candidate).remedies())) {
          throw new Violation(
              Check.ADVICE, install.remedies() + " succeeded, and is advised again by " + install);
        }
        failures.put(candidate, install);
      }
    }
    throw new Violation(
        Check.STUCK,
        failures.values().stream()
            .map(RunResult::toString)
            .collect(Collectors.joining("\n", "no inventory can be installed\n", "")));
  }

  /** Returns whether every advised command has succeeded. A refused one may have a remedy. */
  private boolean followAdvice(InventoryVersion inventory, RunResult failure) throws IOException {
    boolean succeeded = true;
    for (String command : failure.advice()) {
      RunResult result = run(inventory, command);
      if (result.exit() != 0) {
        succeeded = false;
        for (String remedy : result.remedies()) {
          run(inventory, remedy);
        }
      }
    }
    if (!succeeded) {
      for (String command : failure.insteadOfRestart()) {
        run(inventory, command);
      }
    }
    if (!inventory.has("kafka-connect/connectors/sink") && failure.mentions("sink has failed")) {
      run(inventory, "remove --connector sink");
    }
    // The manual says to run an interrupted command again.
    if (interrupted != null && run(inventory, interrupted).exit() == 0) {
      interrupted = null;
    }
    return succeeded;
  }

  private RunResult run(InventoryVersion inventory, String arguments) throws IOException {
    return cluster.run(inventory, arguments).requireRegularExit();
  }
}
