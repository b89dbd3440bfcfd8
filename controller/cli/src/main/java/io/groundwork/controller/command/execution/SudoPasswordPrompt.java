package io.groundwork.controller.command.execution;

import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Host.Sudo;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Secret;
import java.io.Console;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Prompts for the sudo password once, without echo. */
public final class SudoPasswordPrompt {
  private SudoPasswordPrompt() {}

  /**
   * Returns the inventory with the typed password for every host that has none.
   *
   * @throws InvalidInputException if there is no terminal, or nothing was typed
   */
  @SuppressWarnings("SystemConsoleNull") // The launcher sets jdk.console, so it can be null.
  public static Inventory ask(Inventory inventory) {
    Console console = System.console();
    char[] typed = console == null ? null : console.readPassword("sudo password: ");
    if (typed == null || typed.length == 0) {
      throw new InvalidInputException(
          "--ask-sudo-password",
          console == null
              ? "there is no terminal for the password prompt"
              : "no password was entered",
          "Set sudo: {password: \"${env:SUDO_PASSWORD}\"} in the inventory instead. For init and adopt, export SUDO_PASSWORD.");
    }
    Secret secret = new Secret(new String(typed));
    List<Secret> secrets = new ArrayList<>(inventory.secrets());
    secrets.add(secret);
    Map<String, Host> hosts = new LinkedHashMap<>();
    inventory.hosts().forEach((name, host) -> hosts.put(name, with(host, secret)));
    return new Inventory(
        inventory.file(),
        inventory.cluster(),
        Collections.unmodifiableMap(hosts),
        secrets,
        inventory.programs(),
        inventory.content());
  }

  private static Host with(Host host, Secret secret) {
    if (host.sudo().password() != null) {
      return host;
    }
    return new Host(
        host.name(),
        host.address(),
        host.roles(),
        host.groups(),
        host.ssh(),
        new Sudo(secret),
        host.accept(),
        host.settings());
  }
}
