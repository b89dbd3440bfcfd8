package io.groundwork.controller.session;

import io.groundwork.inventory.Host;
import java.util.Optional;

/** Checks whether anything answers at the address of a machine's sshd. */
@FunctionalInterface
public interface HostReachability {

  /**
   * Tries to connect, through the host's bastion if it has one, without logging in to the host.
   *
   * @return a description of what answers, or empty if nothing does
   * @throws SessionException if that cannot be determined
   */
  Optional<String> of(Host host);
}
