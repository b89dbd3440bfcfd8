package io.groundwork.controller.command.init;

import io.groundwork.controller.command.init.HostArguments.HostArgument;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.NamedHost;
import io.groundwork.inventory.Problem;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import io.groundwork.inventory.read.SecretSource;
import io.groundwork.inventory.tree.YamlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The machines of a command line, one by one, and how to log in there.
 *
 * @param ssh the lines under {@code ssh:}
 * @param ownSsh the settings in which single hosts differ, by host
 */
public record NamedHosts(
    List<String> ssh, List<NamedHost> hosts, Map<String, List<String>> ownSsh) {
  static final String HOST_KEYS =
      "host_keys: accept-new   # trusts new machines; strict: only known_hosts";

  /**
   * Reads the arguments of a command.
   *
   * @param key replaces the keys that ssh would use
   * @throws InvalidInputException if a host is not valid, or the key is missing
   */
  public static NamedHosts of(
      String command, List<String> arguments, @Nullable Path key, @Nullable Path knownHosts) {
    return of(HostArguments.parse(command, arguments), key, knownHosts);
  }

  static NamedHosts of(HostArguments typed, @Nullable Path key, @Nullable Path knownHosts) {
    StarterLogin starter = StarterLogin.ofThisUser();
    StarterLogin.Login login = starter.of(typed);
    List<String> ssh = new ArrayList<>(login.settings());
    if (starter.hasNoKeyFile()) {
      ssh.removeIf(line -> line.startsWith("key: "));
    }
    if (!System.getenv().getOrDefault("SSH_PASSWORD", "").isEmpty()) {
      ssh.add("password: \"${env:SSH_PASSWORD}\"");
    }
    if (key != null) {
      if (!Files.isRegularFile(key)) {
        throw new InvalidInputException(
            "--key " + key, "there is no such file", "Give the file with the private key.");
      }
      ssh.removeIf(line -> line.matches("(# )?key: .*"));
      ssh.add("key: " + text(key));
    }
    if (knownHosts != null) {
      ssh.add("known_hosts: " + text(knownHosts));
    }
    ssh.add(HOST_KEYS);
    return new NamedHosts(ssh, named(typed, login), Map.of());
  }

  /** Returns the lines under {@code ssh:} once logins have stored the keys of all hosts. */
  public List<String> sshWithKnownKeys() {
    String strict = "host_keys: strict   # only the keys in known_hosts, where these machines' are";
    return ssh.stream().map(line -> line.equals(HOST_KEYS) ? strict : line).toList();
  }

  /** Returns the line for the block of a host with this address, if it needs one. */
  Optional<String> sshLine(NamedHost host, String address) {
    List<String> own = new ArrayList<>(ownSsh.getOrDefault(host.name(), List.of()));
    // Without an address, an entry of ~/.ssh/config with the host's name could lead elsewhere.
    if (!host.login().equals(address) || ssh.contains(StarterLogin.CONFIG)) {
      own.add(0, "address: " + YamlText.quoted(host.login()));
    }
    return own.isEmpty() ? Optional.empty() : Optional.of("ssh: {" + String.join(", ", own) + "}");
  }

  /**
   * Returns an inventory that only says how to log in.
   *
   * @throws InvalidInputException if the hosts cannot stand in one inventory
   */
  public Inventory logins(String command, SudoPassword sudo, List<ComponentSchema> schemas) {
    StringBuilder text = new StringBuilder("cluster: " + command + "\nssh:\n");
    ssh.forEach(line -> text.append("  ").append(line).append('\n'));
    text.append(sudo.line()).append("hosts:\n");
    for (NamedHost host : hosts) {
      text.append(
          "  %s: {address: %s, ssh: {address: %s%s}, roles: []}\n"
              .formatted(
                  YamlText.quoted(host.name()),
                  YamlText.quoted(Objects.requireNonNullElse(host.address(), host.name())),
                  YamlText.quoted(host.login()),
                  ownSsh.getOrDefault(host.name(), List.of()).stream()
                      .map(line -> ", " + line)
                      .collect(Collectors.joining())));
    }
    LoadResult read = load(text.toString(), schemas);
    for (Problem problem : read.problems()) {
      if (problem.severity() == Problem.Severity.ERROR) {
        throw new InvalidInputException(
            command, problem.message(), "Name each machine once, as other machines reach it.");
      }
    }
    return read.inventory();
  }

  /** Reads the text of an inventory that has no file yet. */
  public static LoadResult load(String text, List<ComponentSchema> schemas) {
    try {
      Path file = Files.createTempFile("groundwork-logins", ".yaml");
      try {
        return InventoryLoader.load(
            Files.writeString(file, text), schemas, SecretSource.ofThisMachine());
      } finally {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException("no temporary file can be written", e);
    }
  }

  /** Logs in under the typed name, since that selects the entry of ~/.ssh/config. */
  static List<NamedHost> named(HostArguments typed, StarterLogin.Login login) {
    List<HostArgument> asTyped = singles(typed.hosts());
    List<NamedHost> named = new ArrayList<>();
    for (HostArgument host : singles(login.hosts())) {
      String address = host.address().equals(StarterLogin.UNKNOWN_ADDRESS) ? null : host.address();
      named.add(new NamedHost(host.first(1), address, asTyped.get(named.size()).address()));
    }
    return named;
  }

  private static List<HostArgument> singles(List<HostArgument> blocks) {
    return blocks.stream().flatMap(block -> block.singles().stream()).toList();
  }

  private static String text(Path file) {
    return YamlText.quotedIfNeeded(
        file.toAbsolutePath().normalize().toString().replace("${", "$${"));
  }
}
