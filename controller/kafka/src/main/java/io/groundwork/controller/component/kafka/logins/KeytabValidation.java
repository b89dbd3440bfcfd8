package io.groundwork.controller.component.kafka.logins;

import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.kafka.logins.Keytab.KeytabEntry;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that a broker's keytab has usable keys for the names that it advertises. */
final class KeytabValidation {
  private KeytabValidation() {}

  static @Nullable Violation check(
      Inventory inventory, Host host, List<NetworkListener> listeners) {
    String action = "export the key of each broker into components.security.kerberos.keytab";
    KerberosRealm realm;
    List<KeytabEntry> entries;
    try {
      realm = KerberosRealm.of(inventory, host);
    } catch (InvalidPathException e) {
      return new Violation("the keytab is not a valid path", action);
    }
    String file = "the keytab " + realm.keytab();
    try {
      entries = Keytab.entries(Files.readAllBytes(realm.keytab()));
    } catch (IOException e) {
      String why = Files.exists(realm.keytab()) ? e.getMessage() : "it is missing";
      return new Violation(file + " cannot be used: " + why, action);
    }
    for (NetworkListener listener : listeners) {
      String principal = realm.principal(listener);
      List<String> all = entries.stream().map(KeytabEntry::principal).distinct().toList();
      if (!all.contains(principal)) {
        String others = all.isEmpty() ? "it is empty" : "it has " + Format.shortList(all);
        return new Violation(file + " has no key for " + principal + "; " + others, action);
      } else if (entries.stream().noneMatch(e -> e.principal().equals(principal) && e.isAes())) {
        return new Violation(
            file + " has only keys for " + principal + " that Java refuses as weak",
            "export keys of the type aes256-cts-hmac-sha1-96");
      }
    }
    return null;
  }
}
