package io.groundwork.controller.command.reinstall;

import io.groundwork.controller.engine.Cancellation;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Gives one machine a new operating system, or sets that off. */
@FunctionalInterface
public interface Installer {
  /**
   * Returns how it has failed; empty if it has succeeded.
   *
   * @param environment describes the machine
   * @throws io.groundwork.controller.report.RunAbortedException if the run is cancelled meanwhile
   */
  Optional<String> run(
      Map<String, String> environment, Duration timeout, Cancellation cancellation);
}
