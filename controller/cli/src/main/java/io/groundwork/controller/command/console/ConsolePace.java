package io.groundwork.controller.command.console;

import java.time.Duration;

/**
 * How often the console asks, and how long it waits.
 *
 * @param refresh pause between two looks at the machines
 * @param silence a host that does not answer for this long is away
 * @param idle the connections are closed after this long without a request of a page
 * @param sample time between the two readings from which a file's rates are computed
 */
record ConsolePace(Duration refresh, Duration silence, Duration idle, Duration sample) {
  /** Consumers commit every five seconds by default, so a shorter sample shows a false trend. */
  static final ConsolePace USUAL =
      new ConsolePace(
          Duration.ofSeconds(2),
          Duration.ofSeconds(4),
          Duration.ofSeconds(10),
          Duration.ofSeconds(5));
}
