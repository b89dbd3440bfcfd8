package io.groundwork.controller.command.init;

import io.groundwork.controller.command.init.HostArguments.HostArgument;
import io.groundwork.controller.ssh.OpenSshConfig;
import io.groundwork.controller.ssh.PrivateKeys;
import io.groundwork.inventory.Host.Ssh;
import io.groundwork.inventory.tree.YamlText;
import io.groundwork.inventory.value.AddressSyntax;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Chooses the ssh settings of a new inventory, so that it logs in as the user's ssh does.
 *
 * @param directory the user's ~/.ssh
 */
record StarterLogin(Path directory, boolean agentRuns) {
  static final String UNKNOWN_ADDRESS = "<the address for other hosts and clients>";
  static final String CONFIG = "config: ~/.ssh/config";
  private static final String VAGRANT_HINT =
      "# For machines of Vagrant, groundwork init --vagrant finds the addresses and logins.";

  static StarterLogin ofThisUser() {
    return new StarterLogin(
        Path.of(System.getProperty("user.home"), ".ssh"),
        !System.getenv().getOrDefault("SSH_AUTH_SOCK", "").isEmpty());
  }

  /**
   * @param settings the lines under {@code ssh:}
   * @param hosts with the real addresses of aliases
   */
  record Login(List<String> settings, List<HostArgument> hosts) {}

  Login of(HostArguments arguments) {
    List<String> settings = new ArrayList<>();
    if (Files.exists(directory.resolve("config"))) {
      try {
        Optional<Login> login =
            configured(arguments, new OpenSshConfig(directory.resolve("config")));
        if (login.isPresent()) {
          return login.get();
        }
      } catch (IOException e) {
        settings.add("# config: ~/.ssh/config cannot be used: " + e.getMessage());
      }
    }
    settings.add(user(arguments));
    settings.addAll(keys());
    return new Login(settings, arguments.hosts());
  }

  private static String user(HostArguments arguments) {
    return "user: "
        + YamlText.quotedIfNeeded(Objects.requireNonNullElse(arguments.user(), Ssh.DEFAULT_USER));
  }

  boolean hasNoKeyFile() {
    return keyFiles().isEmpty();
  }

  private List<String> keyFiles() {
    return Stream.of("id_ed25519", "id_ecdsa", "id_rsa")
        .filter(name -> Files.exists(directory.resolve(name)))
        .toList();
  }

  private List<String> keys() {
    List<String> names = keyFiles();
    if (names.isEmpty()) {
      return List.of(agentRuns ? "agent: true" : "key: ~/.ssh/id_ed25519");
    }
    String key = "key: ~/.ssh/" + names.get(0);
    if (names.size() > 1) {
      return List.of(
          "# " + key + "   # without it: the ssh-agent, and " + String.join(", ", names));
    }
    return agentRuns || !PrivateKeys.isUsableAlone(directory.resolve(names.get(0)))
        ? List.of(key, "agent: true")
        : List.of(key);
  }

  /** Returns the login with ssh.config; empty if the file says nothing about these hosts. */
  private static Optional<Login> configured(HostArguments arguments, OpenSshConfig config)
      throws IOException {
    boolean applies = false;
    boolean userOfSsh = false;
    boolean vagrant = false;
    int count = arguments.hosts().stream().mapToInt(HostArgument::count).sum();
    List<HostArgument> hosts = new ArrayList<>();
    for (HostArgument block : arguments.hosts()) {
      List<HostArgument> resolved = new ArrayList<>();
      for (HostArgument host : block.singles()) {
        applies |= config.appliesTo(host.address());
        userOfSsh |= config.hasEntry(host.address()) || config.setsUser(host.address());
        vagrant |= config.isFromVagrant(host.address());
        resolved.add(resolve(host, config, count));
      }
      hosts.addAll(resolved.equals(block.singles()) ? List.of(block) : resolved);
    }
    List<String> settings = new ArrayList<>(List.of(CONFIG));
    if (arguments.user() != null || !userOfSsh) {
      settings.add(user(arguments));
    }
    if (vagrant) {
      settings.add(VAGRANT_HINT);
    }
    return applies ? Optional.of(new Login(settings, hosts)) : Optional.empty();
  }

  /**
   * Gives an alias the address that other hosts can use. Keeps what the user typed as ssh.address
   * where the host's name in the inventory would select another entry, or none.
   */
  private static HostArgument resolve(HostArgument host, OpenSshConfig config, int count)
      throws IOException {
    String typed = host.address();
    String name = host.first(1);
    String real = config.hostName(typed);
    if (real.equalsIgnoreCase(typed) || AddressSyntax.bytes(typed) != null) {
      boolean misleading = !name.equals(typed) && config.hasEntry(name);
      return misleading ? new HostArgument(host.name(), host.numbers(), typed, typed) : host;
    }
    // Neither a forwarded port nor Vagrant's own card tells the address for the cluster.
    boolean forwarded =
        config.isFromVagrant(typed) || (real.matches("localhost|127\\..*|::1") && count > 1);
    boolean valid = AddressSyntax.bytes(real) != null || AddressSyntax.isHostName(real);
    String address = forwarded || !valid ? UNKNOWN_ADDRESS : real;
    boolean byName = name.equals(typed) && address.equals(real) && config.hasEntry(name);
    return new HostArgument(host.name(), host.numbers(), address, byName ? null : typed);
  }
}
