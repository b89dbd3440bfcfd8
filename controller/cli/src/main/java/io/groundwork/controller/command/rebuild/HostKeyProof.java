package io.groundwork.controller.command.rebuild;

import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.Advice.Premise;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.session.HostKeys;
import io.groundwork.controller.session.HostKeys.Comparison;
import io.groundwork.inventory.Host;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether to trust the new host key of a reinstalled machine. The user must have read its
 * fingerprint on the machine itself; the key presented over the network proves nothing.
 *
 * @param fingerprint the fingerprint read there, {@code SHA256:} and 43 characters; null if not
 *     given
 * @param inventory the inventory file, for the suggested command
 */
public record HostKeyProof(Host host, @Nullable String fingerprint, Path inventory) {
  private static final String FORM = "SHA256:[A-Za-z0-9+/]{43}";

  /**
   * @throws InvalidInputException if the fingerprint is malformed
   */
  public HostKeyProof {
    if (fingerprint != null && !fingerprint.matches(FORM)) {
      throw new InvalidInputException(
          "--host-key " + fingerprint,
          "not a valid fingerprint: expected SHA256: and 43 characters",
          "Read it on the machine's console: " + onConsole());
    }
  }

  /** Returns the reason to refuse the host, or empty if one of its keys is trusted. */
  public Optional<Event.Failed> refusal(Comparison keys) {
    if (fingerprint == null) {
      return keys.trusted() ? Optional.empty() : Optional.of(unproved(keys));
    }
    return keys.presented(fingerprint).isPresent()
        ? Optional.empty()
        : Optional.of(
            failed(
                "host key refused",
                keys.place()
                    + " presented "
                    + list(keys.presented())
                    + ", none of which matches "
                    + fingerprint,
                "Nothing was changed. Read the fingerprint on the machine's console ("
                    + onConsole()
                    + "), and check that the address belongs to this machine. If both are"
                    + " correct, the connection may be intercepted."));
  }

  /** Returns the key to add to the known hosts, or empty if it is already there. */
  public Optional<HostKeys.Key> accepted(Comparison keys) {
    return keys.trusted() || fingerprint == null ? Optional.empty() : keys.presented(fingerprint);
  }

  private Event.Failed unproved(Comparison keys) {
    String known =
        keys.known().isEmpty()
            ? keys.file() + " contains no key of this host"
            : keys.file() + " contains " + list(keys.known());
    Advice advice = Advice.when(Premise.REINSTALLED, AdviceStep.again("--host-key", "FINGERPRINT"));
    return new Event.Failed(
        host.name(),
        keys.known().isEmpty() ? "host key unknown" : "host key changed",
        keys.place() + " presented " + list(keys.presented()) + "; " + known,
        "Nothing was changed. Read the fingerprints on the machine's console ("
            + onConsole()
            + "). If one of them matches a presented key, run: "
            + command()
            + ", with the fingerprint from the console. If none matches, the connection may be intercepted.",
        ExitCodes.UNREACHABLE,
        advice);
  }

  /**
   * Returns the command to run next. It does not contain the presented fingerprint, because users
   * would paste it without comparing.
   */
  private String command() {
    return "groundwork rebuild --host "
        + host.name()
        + " -i "
        + inventory
        + " --host-key FINGERPRINT";
  }

  /** Returns the command that shows the fingerprints on a machine. */
  public static String onConsole() {
    return "for f in /etc/ssh/ssh_host_*_key.pub; do ssh-keygen -lf $f; done";
  }

  private static String list(List<HostKeys.Key> keys) {
    return keys.stream().map(HostKeys.Key::toString).collect(Collectors.joining(", "));
  }

  private Event.Failed failed(String what, String why, String next) {
    return new Event.Failed(host.name(), what, why, next, ExitCodes.UNREACHABLE);
  }
}
