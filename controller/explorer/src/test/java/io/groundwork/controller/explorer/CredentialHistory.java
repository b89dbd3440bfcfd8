package io.groundwork.controller.explorer;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Keeps every key and password that has worked, and decides which must no longer work. */
final class CredentialHistory {
  /**
   * A key or a password.
   *
   * @param holder a user, a worker, or one installation of a host
   * @param form the holder's login and given password
   * @param renewal path of the setting that renews it; null for a given password
   * @param settings for Kafka's clients
   */
  record Credential(
      String holder, String form, @Nullable String renewal, Map<String, Object> settings) {}

  private final Set<InventoryVersion> used = new HashSet<>();

  /** The highest renewal that could have been in force when a credential was first seen. */
  private final Map<Credential, Long> renewals = new LinkedHashMap<>();

  private final Set<Credential> retired = new HashSet<>();

  /** Notes an inventory with which a command runs. */
  void use(InventoryVersion inventory) {
    used.add(inventory);
  }

  /** Takes the credentials of a verified inventory, and returns those that must be refused now. */
  List<Credential> update(InventoryVersion inventory, List<Credential> present) {
    use(inventory);
    List<Credential> refused = new ArrayList<>();
    renewals.forEach((old, renewal) -> {
      Optional<Credential> now =
          present.stream().filter(each -> each.holder().equals(old.holder())).findAny();
      if (now.isEmpty() || renewal(old, inventory) > renewal) {
        retired.add(old);
      }
      if (retired.contains(old) || !now.orElseThrow().form().equals(old.form())) {
        refused.add(old);
      }
    });
    present.forEach(each ->
        renewals.putIfAbsent(
            each, used.stream().mapToLong(version -> renewal(each, version)).max().orElseThrow()));
    return refused;
  }

  private static long renewal(Credential credential, InventoryVersion inventory) {
    return credential.renewal() == null ? 1 : inventory.at(credential.renewal()).asLong(1);
  }
}
