package io.groundwork.controller.command.reinstall;

import io.groundwork.controller.engine.UserConsent;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The options of a round of reinstalls.
 *
 * @param installer null in a dry run, and to abandon a round
 * @param bootTimeout how long the installer may run, and how long the machine may stay away then
 * @param kickstartDirectory where the fragments go; null for nowhere
 */
public record ReinstallOptions(
    @Nullable Installer installer,
    Duration bootTimeout,
    RoundChoice choice,
    @Nullable String kickstartDirectory,
    UserConsent consent) {
  /** What the command does with the round that the hosts have recorded. */
  public enum RoundChoice {
    CONTINUE,
    /** Hosts that are done are due again, unless the round is still open for the selected ones. */
    AGAIN,
    ABANDON
  }

  boolean again() {
    return choice == RoundChoice.AGAIN;
  }

  boolean dryRun() {
    return installer == null && choice != RoundChoice.ABANDON;
  }
}
