package io.groundwork.controller.ssh;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Host.Ssh;
import io.groundwork.inventory.Host.Ssh.Bastion;
import io.groundwork.inventory.Secret;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The login on one sshd: on the host itself, or on its bastion.
 *
 * @param host the inventory's name of the host, also for the login on its bastion
 * @param key the private key file, as written in the inventory
 * @param agent whether to use a running ssh-agent
 * @param bastion whether this is the login on the bastion
 */
record SshTarget(
    String host,
    String address,
    int port,
    String user,
    @Nullable String key,
    @Nullable Secret passphrase,
    @Nullable Secret password,
    boolean agent,
    boolean bastion) {

  /** Returns the login on the host itself. */
  static SshTarget of(Host host) {
    Ssh ssh = host.ssh();
    String address = ssh.address() == null ? host.address() : ssh.address();
    return new SshTarget(
        host.name(),
        address,
        ssh.portOrDefault(),
        Objects.requireNonNullElse(ssh.user(), Ssh.DEFAULT_USER),
        ssh.key(),
        ssh.passphrase(),
        ssh.password(),
        ssh.agent(),
        false);
  }

  /** Returns the login on the host's bastion. */
  static SshTarget of(Host host, Bastion bastion) {
    return new SshTarget(
        host.name(),
        bastion.address(),
        bastion.portOrDefault(),
        Objects.requireNonNullElse(bastion.user(), Ssh.DEFAULT_USER),
        bastion.key(),
        bastion.passphrase(),
        bastion.password(),
        host.ssh().agent(),
        true);
  }

  /** Returns user@address as in OpenSSH, with the port if it is not 22. */
  String label() {
    return user + "@" + endpoint();
  }

  /** Returns the address, with the port if it is not 22. */
  String endpoint() {
    return port == 22 ? address : "[" + address + "]:" + port;
  }
}
