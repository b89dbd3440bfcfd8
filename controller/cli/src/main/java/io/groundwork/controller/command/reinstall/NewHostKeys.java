package io.groundwork.controller.command.reinstall;

import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.shared.installed.FormerSystem;
import io.groundwork.controller.component.shared.installed.HostProgress;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.session.HostKeys;
import io.groundwork.controller.session.HostKeys.Comparison;
import io.groundwork.controller.session.SessionException;
import io.groundwork.controller.session.SessionException.HostKeyException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Trusts the key of a new system only with a fingerprint from the operator, from the program, or
 * from the record on a host that is trusted. What the network presents proves nothing.
 *
 * @param given the operator's fingerprints, by host
 * @param folder where programs write theirs. It outlasts the run, because they may, too
 */
public record NewHostKeys(HostKeys keys, Map<String, String> given, Path folder) {
  private static final Pattern FINGERPRINT = Pattern.compile("SHA256:[A-Za-z0-9+/]{43}");

  /** Refuses a --host-key that cannot be meant. */
  void validate(Inventory inventory) {
    given.forEach((host, fingerprint) -> {
      if (!inventory.hosts().containsKey(host) || !FINGERPRINT.matcher(fingerprint).matches()) {
        throw new InvalidInputException(
            "--host-key " + host + "=" + fingerprint,
            "expected a host of the inventory, then =SHA256: and 43 characters",
            "Read the fingerprint on the machine's console: ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub");
      }
    });
  }

  /** Creates the folder, before a host stops for nothing. */
  void prepare() {
    try {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    } catch (IOException e) {
      throw new InvalidInputException(
          folder.toString(),
          "cannot be created: " + e,
          "Set XDG_STATE_HOME to a directory that you can write.");
    }
  }

  /**
   * Returns the file for the program. Its name is a digest, because the record comes from a host.
   */
  Path file(Host host, FormerSystem former) {
    return folder.resolve(
        HexDigest.sha256((former.run() + host.address()).getBytes(StandardCharsets.UTF_8)));
  }

  List<String> presented(Host host) {
    return keys.compare(host).presented().stream().map(HostKeys.Key::fingerprint).toList();
  }

  /**
   * Returns the progress with the fingerprint that the operator or the program has named by now.
   */
  HostProgress update(Host host, HostProgress progress) {
    if (given.containsKey(host.name())) {
      return progress.withHostKey(given.get(host.name()));
    }
    if (progress.former() == null || progress.hasNewSystem()) {
      return progress;
    }
    Path file = file(host, progress.formerSystem());
    try {
      Matcher written =
          FINGERPRINT.matcher(
              Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "");
      return written.find() ? progress.withHostKey(written.group()) : progress;
    } catch (IOException e) {
      throw new InvalidInputException(file.toString(), "cannot be read: " + e, advice(host));
    }
  }

  /**
   * Makes sure that the host's key is known. A record replaces only the old system's key, because
   * the machine may have been rebuilt since.
   *
   * @throws SessionException if the host does not answer, or nothing vouches for its key
   */
  void trust(RunContext context, Host host, HostProgress progress) {
    Comparison compared = keys.compare(host);
    if (compared.trusted()) {
      return;
    }
    boolean mayReplace =
        given.containsKey(host.name())
            || compared.known().isEmpty()
            || compared.known().stream()
                .map(HostKeys.Key::fingerprint)
                .anyMatch(progress.formerKeys()::contains);
    String named = progress.hostKey();

    HostKeys.Key key =
        compared.presented().stream()
            .filter(each -> mayReplace && each.fingerprint().equals(named))
            .findFirst()
            .orElseThrow(() ->
                new HostKeyException(
                    host.name(),
                    new SessionException(
                        host.name(),
                        "host key not confirmed",
                        compared.place()
                            + " presented "
                            + compared.presented()
                            + ", and "
                            + (named == null
                                ? "no fingerprint was handed back"
                                : "the fingerprint that was handed back is " + named),
                        advice(host))));
    String saved =
        keys.accept(host, key)
            .map(old -> "; the previous known_hosts file was saved as " + old)
            .orElse("");
    context.note(
        host.name(), ReinstallOperation.COMPONENT, "new host key " + key + " accepted" + saved);
  }

  private static String advice(Host host) {
    return "Read the fingerprint on its console, and run the command with --host-key "
        + host.name()
        + "=FINGERPRINT.";
  }
}
