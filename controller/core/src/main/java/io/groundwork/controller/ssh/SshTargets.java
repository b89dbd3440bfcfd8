package io.groundwork.controller.ssh;

import static java.util.Objects.requireNonNullElse;

import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.ssh.OpenSshConfig.Settings;
import io.groundwork.controller.ssh.SshTarget.ConfigEntry;
import io.groundwork.controller.ssh.SshTarget.Credentials;
import io.groundwork.controller.ssh.SshTarget.HostKeySources;
import io.groundwork.controller.ssh.SshTarget.Proxy;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Host.Ssh;
import io.groundwork.inventory.LocalPaths;
import io.groundwork.inventory.Secret;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Works out the logins of hosts. Each value comes from the inventory, else from the file that
 * ssh.config names or from Vagrant, else from the defaults.
 */
final class SshTargets {
  private static final List<String> OWN_KEYS =
      List.of("~/.ssh/id_ed25519", "~/.ssh/id_ecdsa", "~/.ssh/id_rsa");
  private static final Path SYSTEM_KNOWN_HOSTS = Path.of("/etc/ssh/ssh_known_hosts");
  private static final int MAX_JUMPS = 10;

  private final Map<String, String> environment;
  private final Map<Path, OpenSshConfig> configs = new ConcurrentHashMap<>();
  private final Map<String, VagrantProject> projects = new ConcurrentHashMap<>();

  SshTargets(Map<String, String> environment) {
    this.environment = environment;
  }

  /** What the inventory, or a ProxyJump, says about one login. */
  private record Login(
      String address,
      @Nullable Integer port,
      @Nullable String user,
      @Nullable String key,
      @Nullable Secret passphrase,
      @Nullable Secret password) {

    static Login of(Ssh.Bastion b) {
      return new Login(b.address(), b.port(), b.user(), b.key(), b.passphrase(), b.password());
    }
  }

  /**
   * Returns the login on the host, with those on its bastions.
   *
   * @throws InvalidInputException if the file that ssh.config names cannot be evaluated
   */
  SshTarget of(Host host) {
    Ssh ssh = host.ssh();
    String address = requireNonNullElse(ssh.address(), host.address());
    Login login =
        new Login(address, ssh.port(), ssh.user(), ssh.key(), ssh.passphrase(), ssh.password());
    if (ssh.vagrant() != null) {
      return ofMachine(host, login, project(ssh.vagrant()));
    }
    if (ssh.config() == null) {
      Proxy proxy =
          ssh.bastion() == null
              ? new Proxy.None()
              : new Proxy.Jump(plain(host, Login.of(ssh.bastion()), new Proxy.None(), true));
      return plain(host, login, proxy, false);
    }
    OpenSshConfig config = configs.computeIfAbsent(path(ssh.config()), OpenSshConfig::new);
    try {
      return new ConfiguredHost(host, config).target(login);
    } catch (IOException e) {
      throw new InvalidInputException(
          host.name() + " · ssh.config",
          "cannot use " + config.file() + ": " + e.getMessage(),
          "Correct the file, or remove ssh.config. To check it: ssh -G -F "
              + config.file()
              + " "
              + address);
    }
  }

  /** Returns the login as {@link #of} does, but does not rely on an earlier answer of Vagrant. */
  SshTarget refreshed(Host host) {
    if (host.ssh().vagrant() != null) {
      project(host.ssh().vagrant()).refresh(host.name());
    }
    return of(host);
  }

  private VagrantProject project(String folder) {
    return projects.computeIfAbsent(folder, text -> new VagrantProject(path(text)));
  }

  private SshTarget ofMachine(Host host, Login login, VagrantProject project) {
    VagrantMachine machine = project.running(host.name());
    List<String> options = new ArrayList<>(List.of("-oHostKeyAlias=" + machine.hostKeyAlias()));
    if (host.ssh().address() != null) {
      options.add("-oHostName=" + host.ssh().address());
    }
    try {
      return new ConfiguredHost(host, new OpenSshConfig(machine.sshConfig()))
          .target(login, machine.name(), options, 0);
    } catch (IOException e) {
      throw project.failed(host.name(), e);
    }
  }

  private SshTarget plain(Host host, Login login, Proxy proxy, boolean bastion) {
    boolean none = login.key() == null && !host.ssh().agent() && login.password() == null;
    Credentials credentials =
        new Credentials(
            login.key() == null ? null : path(login.key()),
            none ? OWN_KEYS.stream().map(SshTargets::path).toList() : List.of(),
            List.of(),
            login.passphrase(),
            login.password(),
            host.ssh().agent(),
            socket("SSH_AUTH_SOCK"),
            false);
    return new SshTarget(
        host.name(),
        login.address(),
        requireNonNullElse(login.port(), Ssh.DEFAULT_PORT),
        requireNonNullElse(login.user(), Ssh.DEFAULT_USER),
        credentials,
        new HostKeySources(null, hasOwnKnownHosts(host) ? List.of() : List.of(SYSTEM_KNOWN_HOSTS)),
        proxy,
        bastion,
        null);
  }

  private static boolean hasOwnKnownHosts(Host host) {
    return !host.ssh().knownHosts().equals(Ssh.DEFAULT_KNOWN_HOSTS);
  }

  private @Nullable Path socket(String variable) {
    String socket = environment.getOrDefault(variable, "");
    return socket.isEmpty() ? null : Path.of(socket);
  }

  static Path path(String text) {
    return LocalPaths.resolve(text, Path.of(""));
  }

  /** The logins of a host that has ssh.config. */
  private final class ConfiguredHost {
    private static final Pattern JUMP =
        Pattern.compile("(?:ssh://)?(?:(.+)@)?(?:\\[(.+)]|([^:@]+))(?::(\\d{1,5}))?/?");

    private final Host host;
    private final OpenSshConfig config;

    ConfiguredHost(Host host, OpenSshConfig config) {
      this.host = host;
      this.config = config;
    }

    SshTarget target(Login login) throws IOException {
      if (host.ssh().address() != null || !isKnownByName()) {
        return target(login, login.address(), List.of(), 0);
      }
      boolean lacksAddress = config.hostName(host.name()).equalsIgnoreCase(host.name());
      List<String> options = lacksAddress ? List.of("-o", "HostName=" + host.address()) : List.of();
      return target(login, host.name(), options, 0);
    }

    /**
     * Checks whether the entry of the host's name applies. An entry of its address comes first,
     * unless both lead to the same machine, because names such as node1 are used more than once.
     */
    private boolean isKnownByName() throws IOException {
      if (!config.hasEntry(host.name())) {
        return false;
      }
      return config.hostName(host.name()).equalsIgnoreCase(host.address())
          || !config.hasEntry(host.address());
    }

    /**
     * @param jumps the number of logins that go through this one
     */
    private SshTarget target(Login login, String alias, List<String> more, int jumps)
        throws IOException {
      if (jumps > MAX_JUMPS) {
        throw new IOException("ProxyJump goes round in a circle through " + alias);
      }
      List<String> options = new ArrayList<>(more);
      if (login.user() != null) {
        options.addAll(List.of("-l", login.user()));
      }
      if (login.port() != null) {
        options.addAll(List.of("-p", login.port().toString()));
      }
      Settings settings = config.settings(alias, options);
      ConfigTokens tokens = new ConfigTokens(settings, environment);
      return new SshTarget(
          host.name(),
          settings.hostName(),
          settings.port(),
          settings.user(),
          credentials(login, tokens),
          new HostKeySources(settings.first("hostkeyalias"), knownHosts(tokens)),
          proxy(tokens, jumps),
          jumps > 0,
          new ConfigEntry(config.file(), alias));
    }

    private Credentials credentials(Login login, ConfigTokens tokens) throws IOException {
      return new Credentials(
          login.key() == null ? null : path(login.key()),
          login.key() == null ? tokens.paths("identityfile") : List.of(),
          tokens.paths("certificatefile"),
          login.passphrase(),
          login.password(),
          host.ssh().agent(),
          agentSocket(tokens),
          "yes".equals(tokens.settings().first("identitiesonly")));
    }

    private @Nullable Path agentSocket(ConfigTokens tokens) throws IOException {
      String agent = tokens.settings().first("identityagent");
      if (agent == null) {
        boolean off = tokens.settings().values().containsKey("identityagent");
        return off && !host.ssh().agent() ? null : socket("SSH_AUTH_SOCK");
      }
      return agent.matches("SSH_AUTH_SOCK|\\$\\w+")
          ? socket(agent.replace("$", ""))
          : tokens.path(agent);
    }

    private List<Path> knownHosts(ConfigTokens tokens) throws IOException {
      List<Path> files = new ArrayList<>();
      if (hasOwnKnownHosts(host)) {
        return files;
      }
      for (String keyword : List.of("userknownhostsfile", "globalknownhostsfile")) {
        for (String line : tokens.settings().all(keyword)) {
          // ssh prints all files in one line, without quotes.
          for (String file : line.split(" (?=[/~%])", -1)) {
            files.add(tokens.path(file));
          }
        }
      }
      return files;
    }

    private Proxy proxy(ConfigTokens tokens, int jumps) throws IOException {
      Ssh.Bastion bastion = host.ssh().bastion();
      if (jumps == 0 && bastion != null) {
        return new Proxy.Jump(target(Login.of(bastion), bastion.address(), List.of(), 1));
      }
      String jump = tokens.settings().first("proxyjump");
      if (jump != null) {
        return new Proxy.Jump(lastJump(tokens.command(jump), jumps + 1));
      }
      String command = tokens.settings().first("proxycommand");
      return command == null ? new Proxy.None() : new Proxy.Command(tokens.command(command));
    }

    /** Returns the last host of a ProxyJump. As in ssh, those before it become its ProxyJump. */
    private SshTarget lastJump(String list, int jumps) throws IOException {
      int comma = list.lastIndexOf(',');
      Matcher hop = JUMP.matcher(list.substring(comma + 1));
      if (!hop.matches()) {
        throw new IOException("ProxyJump " + list + " is not [user@]host[:port]");
      }
      Login login =
          new Login(
              hop.group(2) != null ? hop.group(2) : hop.group(3),
              hop.group(4) == null ? null : Integer.valueOf(hop.group(4)),
              hop.group(1),
              null,
              host.ssh().passphrase(),
              null);
      List<String> options = comma < 0 ? List.of() : List.of("-J", list.substring(0, comma));
      return target(login, login.address(), options, jumps);
    }
  }
}
