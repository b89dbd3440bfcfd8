package io.groundwork.controller.component.kafka.logins;

import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.kafka.logins.Keytab.KeytabEntry;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks that the keytab of a broker or a client has usable keys for its principals. */
public final class KeytabValidation {
  private KeytabValidation() {}

  static @Nullable Violation check(
      Inventory inventory, Host host, List<NetworkListener> listeners) {
    if (inventory.keys() == KeyAccess.NONE) {
      return null;
    }
    String action = "export the key of each broker into components.security.kerberos.keytab";
    KerberosRealm realm;
    try {
      realm = KerberosRealm.of(inventory, host);
    } catch (InvalidPathException e) {
      return new Violation("the keytab is not a valid path", action);
    }
    return check(realm.keytab(), listeners.stream().map(realm::principal).toList(), action);
  }

  /**
   * Returns why the file cannot serve these principals; null if it can.
   *
   * @param action the advice if the file or a principal is missing
   */
  public static @Nullable Violation check(Path keytab, List<String> principals, String action) {
    String file = "the keytab " + keytab;
    List<KeytabEntry> entries;
    try {
      entries = Keytab.entries(Files.readAllBytes(keytab));
    } catch (IOException e) {
      String why = Files.exists(keytab) ? e.getMessage() : "it is missing";
      return new Violation(file + " cannot be used: " + why, action);
    }
    for (String principal : principals) {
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
