package io.groundwork.controller.command.reboot;

import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.engine.UserConsent;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The options of a round of reboots.
 *
 * @param command runs on each machine while its services are stopped; null for none
 * @param ifNeeded whether to reboot only the machines whose system asks for it
 * @param bootTimeout how long a machine may stay away
 */
public record RebootOptions(
    @Nullable String command,
    boolean ifNeeded,
    Duration bootTimeout,
    boolean dryRun,
    UserConsent consent) {

  /** Identifies what is done to each machine. A run continues a round with the same digest. */
  String digest() {
    String work = (ifNeeded ? "if-needed" : "always") + (command == null ? "" : "\n" + command);
    return HexDigest.sha256(work.getBytes(StandardCharsets.UTF_8));
  }
}
