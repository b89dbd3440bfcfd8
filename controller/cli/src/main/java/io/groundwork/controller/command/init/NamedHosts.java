package io.groundwork.controller.command.init;

import io.groundwork.controller.command.init.HostArguments.HostArgument;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.NamedHost;
import io.groundwork.inventory.tree.YamlText;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The machines of a command line, one by one, and how to log in there.
 *
 * @param ssh the lines under {@code ssh:}
 */
public record NamedHosts(List<String> ssh, List<NamedHost> hosts) {

  /**
   * Reads the arguments of a command.
   *
   * @param key replaces the keys that ssh would use
   * @throws InvalidInputException if a host is not valid, or the key is missing
   */
  public static NamedHosts of(
      String command, List<String> arguments, @Nullable Path key, @Nullable Path knownHosts) {
    StarterLogin.Login login =
        StarterLogin.ofThisUser().of(HostArguments.parse(command, arguments));
    List<String> ssh = new ArrayList<>(login.settings());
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
    ssh.add("host_keys: accept-new   # trusts new machines; strict: only known_hosts");
    return new NamedHosts(
        ssh,
        login.hosts().stream()
            .flatMap(block -> block.singles().stream())
            .map(NamedHosts::named)
            .toList());
  }

  private static NamedHost named(HostArgument host) {
    return new NamedHost(
        host.first(1),
        host.address().equals(StarterLogin.UNKNOWN_ADDRESS) ? null : host.address(),
        host.alias() == null ? host.address() : host.alias());
  }

  private static String text(Path file) {
    return YamlText.quotedIfNeeded(
        file.toAbsolutePath().normalize().toString().replace("${", "$${"));
  }
}
