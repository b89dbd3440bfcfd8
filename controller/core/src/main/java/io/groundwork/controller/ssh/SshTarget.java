package io.groundwork.controller.ssh;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Host.Ssh;
import io.groundwork.inventory.Secret;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The login on one sshd: on the host itself, or on one of its bastions.
 *
 * @param host the inventory's name of the host, also for the login on its bastion
 * @param bastion whether this is the login on a bastion
 * @param configEntry where the settings that the inventory lacks come from; null without ssh.config
 */
record SshTarget(
    String host,
    String address,
    int port,
    String user,
    Credentials credentials,
    HostKeySources hostKeySources,
    Proxy proxy,
    boolean bastion,
    @Nullable ConfigEntry configEntry) {

  /**
   * What can prove the user's identity.
   *
   * @param key the private key that the inventory names
   * @param identityFiles keys to try without such a key; they need not exist
   * @param certificateFiles certificates besides those next to the keys
   * @param agent whether the inventory asks for the ssh-agent
   * @param agentSocket null if no ssh-agent is running
   * @param identitiesOnly whether to leave out the agent's keys that no file names
   */
  record Credentials(
      @Nullable Path key,
      List<Path> identityFiles,
      List<Path> certificateFiles,
      @Nullable Secret passphrase,
      @Nullable Secret password,
      boolean agent,
      @Nullable Path agentSocket,
      boolean identitiesOnly) {}

  /**
   * Where else to look for the host's key.
   *
   * @param alias the name of the host in known_hosts, if it is not its address
   * @param files known_hosts files besides the inventory's; they are never written
   */
  record HostKeySources(@Nullable String alias, List<Path> files) {}

  /** What stands between this machine and the sshd. */
  sealed interface Proxy {
    record None() implements Proxy {}

    record Jump(SshTarget bastion) implements Proxy {}

    record Command(String line) implements Proxy {}
  }

  /** The name under which a host was looked up in a configuration file of OpenSSH. */
  record ConfigEntry(Path file, String alias) {}

  /** Returns the login on the host itself, with the environment of this process. */
  static SshTarget of(Host host) {
    return new SshTargets(System.getenv()).of(host);
  }

  /** Returns the same login on behalf of another host, which shares this bastion. */
  SshTarget forHost(String other) {
    Proxy same =
        proxy instanceof Proxy.Jump jump ? new Proxy.Jump(jump.bastion().forHost(other)) : proxy;
    return new SshTarget(
        other, address, port, user, credentials, hostKeySources, same, bastion, configEntry);
  }

  /** Returns user@address as in OpenSSH, with the port if it is not 22. */
  String label() {
    return user + "@" + endpoint();
  }

  /** Returns the address, with the port if it is not 22. */
  String endpoint() {
    return port == Ssh.DEFAULT_PORT ? address : "[" + address + "]:" + port;
  }

  /** Returns the name under which known_hosts has the key of this sshd. */
  String hostKeyName() {
    String alias = hostKeySources.alias();
    return alias == null ? endpoint() : alias;
  }

  /** Returns a sentence for login errors that says what part ssh.config has in this login. */
  String configHint() {
    return configEntry == null
        ? "If ssh connects with the settings of ~/.ssh/config, set ssh.config: ~/.ssh/config."
        : "Settings of the inventory override ssh.config; compare with: ssh -v -F "
            + configEntry.file()
            + " "
            + configEntry.alias();
  }
}
