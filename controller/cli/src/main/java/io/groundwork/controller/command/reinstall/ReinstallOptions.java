package io.groundwork.controller.command.reinstall;

import io.groundwork.controller.engine.UserConsent;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The options of a round of reinstalls.
 *
 * @param installer null in a dry run
 * @param bootTimeout how long the installer may run, and how long the machine may stay away then
 * @param again whether hosts that an earlier round has reinstalled are due again
 * @param kickstartDirectory where the fragments go; null for nowhere
 */
public record ReinstallOptions(
    @Nullable Installer installer,
    Duration bootTimeout,
    boolean again,
    @Nullable String kickstartDirectory,
    UserConsent consent) {
  boolean dryRun() {
    return installer == null;
  }
}
