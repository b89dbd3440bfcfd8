package io.groundwork.controller.command.rebuild;

import io.groundwork.controller.session.HostKeys;
import io.groundwork.controller.session.HostKeys.Comparison;
import io.groundwork.inventory.Host;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Simulates a known_hosts file with the old key and a host that presents a new one. */
public final class FakeHostKeys implements HostKeys {
  public static final String NEW = "SHA256:" + "n".repeat(43);
  static final String OTHER = "SHA256:" + "o".repeat(43);
  final List<String> accepted = new ArrayList<>();
  public String known = OTHER;

  @Override
  public Comparison compare(Host host) {
    return new Comparison(
        host.address(),
        Path.of("known_hosts"),
        List.of(key(known)),
        List.of(key(NEW)),
        known.equals(NEW));
  }

  @Override
  public Optional<Path> accept(Host host, HostKeys.Key key) {
    accepted.add(key.fingerprint());
    return Optional.of(Path.of("known_hosts.before"));
  }

  private static HostKeys.Key key(String fingerprint) {
    return new HostKeys.Key("ssh-ed25519", "AAAA", fingerprint);
  }
}
