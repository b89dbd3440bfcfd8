package io.groundwork.controller.component.nfs;

import io.groundwork.controller.component.nfs.NfsSettings.ExportSetting;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.value.AddressSyntax;
import io.groundwork.inventory.value.Cidr;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates the NFS settings of an inventory, before any connection is made. */
final class NfsValidation {
  private static final String EXPORTS = "exports";

  private NfsValidation() {}

  static void check(Inventory inventory, Problems problems) {
    SettingProblems settings = new SettingProblems(inventory, problems, NfsHosts.NAME);
    settings.check(each(e -> ExportPath.wrong(e.path())), EXPORTS);
    settings.check(each(NfsValidation::clients), EXPORTS);
    settings.check(each(NfsValidation::options), EXPORTS);
    settings.check(each(NfsValidation::ownership), EXPORTS);
    settings.check(NfsValidation::duplicatePath, EXPORTS);
    settings.check(NfsValidation::versions, "versions");
    settings.check(NfsValidation::threads, "threads");
    checkRoles(inventory, problems);
    warnOfPublicExports(inventory, problems);
  }

  private static Function<Host, @Nullable Violation> each(
      Function<ExportSetting, @Nullable Violation> judge) {
    return host ->
        host.settings(NfsHosts.NAME, NfsSettings.class).exports().stream()
            .map(judge)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(null);
  }

  private static @Nullable Violation versions(Host host) {
    List<Integer> versions = host.settings(NfsHosts.NAME, NfsSettings.class).versions();
    return Set.of(3, 4).containsAll(versions) && Set.copyOf(versions).size() == versions.size()
        ? null
        : new Violation(
            versions + " is not a valid list of NFS versions", "expected [3], [4] or [3, 4]");
  }

  private static @Nullable Violation threads(Host host) {
    Integer threads = host.settings(NfsHosts.NAME, NfsSettings.class).threads();
    return threads == null || (threads >= 1 && threads <= 8192)
        ? null
        : new Violation(threads + " is not a valid number of threads", "expected 1 to 8192");
  }

  private static @Nullable Violation clients(ExportSetting export) {
    if (export.clients().isEmpty()) {
      return new Violation(
          export.path() + " has no clients",
          "set, for example, clients: {10.77.0.0/24: [rw, sync]}");
    }
    for (String client : export.clients().keySet()) {
      String why = wrongClient(client);
      if (why != null) {
        return new Violation(
            export.path() + ": client " + why, "expected an address, a network, a name, or *");
      }
    }
    return null;
  }

  private static @Nullable String wrongClient(String client) {
    ClientPattern pattern = new ClientPattern(client);
    if (pattern.network().isPresent()) {
      return null;
    }
    if (client.startsWith("@")) {
      return client.matches("@[A-Za-z0-9._-]+") ? null : "'" + client + "' is not a valid netgroup";
    }
    if (client.contains("/") || AddressSyntax.looksNumeric(client) || client.contains(":")) {
      try {
        Cidr.parse(client);
        return null;
      } catch (IllegalArgumentException e) {
        return String.valueOf(e.getMessage());
      }
    }
    return pattern.glob().isPresent() ? null : "'" + client + "' is not a valid name";
  }

  private static @Nullable Violation options(ExportSetting export) {
    for (Map.Entry<String, List<String>> client : export.clients().entrySet()) {
      Violation violation = ExportOptions.wrong(client.getValue());
      if (violation != null) {
        return new Violation(
            export.path() + " for " + client.getKey() + ": " + violation.message(),
            violation.hint());
      }
    }
    return null;
  }

  private static @Nullable Violation ownership(ExportSetting export) {
    if (export.mode() != null && !export.mode().matches("[0-7]{3,4}")) {
      return new Violation(
          export.path() + ": '" + export.mode() + "' is not a valid mode",
          "expected an octal number such as 0755");
    }
    return Stream.of(export.owner(), export.group())
        .filter(Objects::nonNull)
        .filter(n -> !n.matches("[0-9]{1,9}|[A-Za-z_][A-Za-z0-9_.-]{0,31}\\$?"))
        .findFirst()
        .map(n ->
            new Violation(
                export.path() + ": '" + n + "' is not a valid user or group",
                "expected a name or a number"))
        .orElse(null);
  }

  private static @Nullable Violation duplicatePath(Host host) {
    Set<String> seen = new HashSet<>();
    for (ExportSetting export : host.settings(NfsHosts.NAME, NfsSettings.class).exports()) {
      if (!seen.add(export.path())) {
        return new Violation(
            export.path() + " is exported twice", "use one export with all of its clients");
      }
    }
    return null;
  }

  private static void checkRoles(Inventory inventory, Problems problems) {
    boolean exports =
        inventory.with(NfsHosts.NAME).stream()
            .anyMatch(h -> !h.settings(NfsHosts.NAME, NfsSettings.class).exports().isEmpty());
    if (exports && NfsHosts.servers(inventory).isEmpty()) {
      problems.warning(
          "no host has the role nfs: nothing is exported",
          "add nfs to the roles of a host",
          "components",
          NfsHosts.NAME);
    }
    for (Host host : inventory.with(NfsHosts.NAME)) {
      if (host.roles().contains(NfsHosts.NAME) && NfsHosts.exports(host).isEmpty()) {
        problems.warning(
            host.name() + " has the role nfs, but nothing to export",
            "set components: {nfs: {exports: [...]}}",
            "hosts",
            host.name(),
            "roles");
      }
    }
  }

  private static void warnOfPublicExports(Inventory inventory, Problems problems) {
    Set<String> told = new HashSet<>();
    for (Host host : NfsHosts.servers(inventory)) {
      for (ExportSetting export : NfsHosts.exports(host)) {
        for (String client : export.clients().keySet()) {
          ClientPattern pattern = new ClientPattern(client);
          pattern
              .network()
              .filter(network -> !client.startsWith(network.firstAddress()) && told.add(client))
              .ifPresent(network ->
                  problems.warning(
                      client + " stands for the whole network " + network,
                      "write that, or the address alone for one host",
                      "components",
                      NfsHosts.NAME,
                      EXPORTS));
          if (pattern.isEverybody() && told.add(export.path())) {
            problems.warning(
                export.path()
                    + " is exported to '"
                    + client
                    + "': every machine that reaches this host can mount it",
                "set the network of the clients instead",
                "components",
                NfsHosts.NAME,
                EXPORTS);
          }
        }
      }
    }
  }
}
