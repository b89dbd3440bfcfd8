package io.groundwork.inventory;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One machine of the inventory.
 *
 * @param name its key in the file, and its name in /etc/hosts on all hosts
 * @param address where its services can be reached and which they advertise
 * @param roles as written in the file
 * @param groups the groups of the inventory that it belongs to
 * @param accept names of missing capabilities that the user accepts for this machine
 * @param settings the effective settings by component: those of its roles, of the components that
 *     these need, and of components that apply everywhere
 */
public record Host(
    String name,
    String address,
    List<String> roles,
    List<String> groups,
    Ssh ssh,
    Sudo sudo,
    Set<String> accept,
    Map<String, Record> settings) {

  /** Checks whether the component applies to this host. */
  public boolean has(String component) {
    return settings.containsKey(component);
  }

  /**
   * Returns the component's settings on this host.
   *
   * @throws IllegalArgumentException if the host does not have the component
   */
  public <S extends Record> S settings(String component, Class<S> type) {
    Record settings = this.settings.get(component);
    if (settings == null) {
      throw new IllegalArgumentException(name + " has no " + component);
    }
    return type.cast(settings);
  }

  /** Returns the same host with other settings for a component. */
  public Host with(String component, Record other) {
    Map<String, Record> all = new LinkedHashMap<>(settings);
    all.put(component, other);
    return new Host(
        name, address, roles, groups, ssh, sudo, accept, Collections.unmodifiableMap(all));
  }

  /** Returns the same host for a run that leaves a component alone. It stays in the roles. */
  public Host without(String component) {
    Map<String, Record> rest = new LinkedHashMap<>(settings);
    rest.remove(component);
    return new Host(
        name, address, roles, groups, ssh, sudo, accept, Collections.unmodifiableMap(rest));
  }

  /** Returns the same host, whose key must be known already. */
  public Host withStrictHostKeys() {
    Ssh strict =
        new Ssh(
            ssh.config,
            ssh.vagrant,
            ssh.user,
            ssh.address,
            ssh.port,
            ssh.key,
            ssh.passphrase,
            ssh.password,
            ssh.agent,
            Ssh.HostKeys.STRICT,
            ssh.knownHosts,
            ssh.connectTimeout,
            ssh.bastion);
    return new Host(name, address, roles, groups, strict, sudo, accept, settings);
  }

  /** Returns the same host for a viewer, whose one key also opens the bastion. */
  public Host asViewer(String user, String key) {
    Ssh.Bastion jump = ssh.bastion;
    Ssh login =
        new Ssh(
            ssh.config,
            ssh.vagrant,
            user,
            ssh.address,
            ssh.port,
            key,
            null,
            null,
            false,
            ssh.hostKeys,
            ssh.knownHosts,
            ssh.connectTimeout,
            jump == null
                ? null
                : new Ssh.Bastion(jump.address, jump.port, jump.user, key, null, null));
    return new Host(name, address, roles, groups, login, new Sudo(null), accept, settings);
  }

  /** Returns another machine, which is reached with the same keys and through the same bastion. */
  public Host at(
      String otherName,
      String otherAddress,
      @Nullable String user,
      @Nullable String sshAddress,
      @Nullable Integer port) {
    Ssh login =
        new Ssh(
            ssh.config,
            null,
            user,
            sshAddress,
            port,
            ssh.key,
            ssh.passphrase,
            ssh.password,
            ssh.agent,
            Ssh.HostKeys.STRICT,
            ssh.knownHosts,
            ssh.connectTimeout,
            ssh.bastion);
    return new Host(otherName, otherAddress, roles, groups, login, sudo, accept, settings);
  }

  /** How to become root if the login user is not root. */
  public record Sudo(
      @Setting(
              doc =
                  "Password for sudo, from the environment or a file. Omit it if sudo needs none.")
          @Nullable Secret password) {}

  /**
   * How to connect to a host by SSH. Settings of the host override those of the cluster, key by
   * key. The user and the port are null unless the inventory sets them, because the configuration
   * file of OpenSSH applies before their defaults.
   */
  public record Ssh(
      @Setting(
              doc =
                  "OpenSSH configuration file to read, such as ~/.ssh/config. The inventory's own values win.")
          @Nullable String config,
      @Setting(doc = "Folder of a Vagrantfile. Users, ports and keys are asked from Vagrant.")
          @Nullable String vagrant,
      @Setting(doc = "Login user. Default: root, or with config the user of ssh.")
          @Nullable String user,
      @Setting(doc = "Address of sshd, if it differs from the host's address.")
          @Nullable String address,
      @Setting(doc = "Port of sshd. Default: that of config, or 22.") @Nullable Integer port,
      @Setting(doc = "Private key file in OpenSSH or PEM format.") @Nullable String key,
      @Setting(doc = "Passphrase of the private key, from the environment or a file.")
          @Nullable Secret passphrase,
      @Setting(doc = "Login password, from the environment or a file.") @Nullable Secret password,
      @Setting(doc = "Whether to use the keys of a running ssh-agent.", value = "false")
          boolean agent,
      @Setting(
              doc = "strict: accept only keys in known_hosts; accept-new: also add unknown keys.",
              value = "strict")
          HostKeys hostKeys,
      @Setting(doc = "Path of the known_hosts file.", value = Ssh.DEFAULT_KNOWN_HOSTS)
          String knownHosts,
      @Setting(doc = "Connection timeout in seconds.", value = "10", min = 1, max = 3600)
          int connectTimeout,
      @Setting(doc = "Jump host for the connections.") @Nullable Bastion bastion) {
    public static final String DEFAULT_USER = "root";
    public static final int DEFAULT_PORT = 22;
    public static final String DEFAULT_KNOWN_HOSTS = "~/.ssh/known_hosts";

    public Ssh {
      if (config != null && vagrant != null) {
        throw new IllegalArgumentException("set either config or vagrant, not both");
      }
    }

    /** Returns the port without regard to {@link #config()}. */
    public int portOrDefault() {
      return port == null ? DEFAULT_PORT : port;
    }

    /** How to handle a host key that is not in known_hosts; a changed one is always rejected. */
    public enum HostKeys {
      STRICT,
      ACCEPT_NEW
    }

    /** A jump host for the connections. */
    public record Bastion(
        @Setting(doc = "Name or address of the jump host.", required = true) String address,
        @Setting(doc = "Port of sshd on the jump host. Default: that of config, or 22.")
            @Nullable Integer port,
        @Setting(
                doc = "Login user on the jump host. Default: root, or with config the user of ssh.")
            @Nullable String user,
        @Setting(doc = "Private key file for the jump host.") @Nullable String key,
        @Setting(doc = "Passphrase of the private key.") @Nullable Secret passphrase,
        @Setting(doc = "Login password on the jump host.") @Nullable Secret password) {

      /** Returns the port without regard to {@link Ssh#config()}. */
      public int portOrDefault() {
        return port == null ? DEFAULT_PORT : port;
      }
    }
  }
}
