package io.groundwork.controller.component.security;

import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;

import io.groundwork.controller.component.security.UserSettings.ClusterRight;
import io.groundwork.controller.component.security.UserSettings.Login;
import io.groundwork.controller.component.security.UserSettings.Right;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What clients without a login may do. */
public record AnonymousSettings(
    @Setting(doc = "Their ACLs for topics, as for a user: {alerts-*: [read]}.", value = "{}")
        @OnChange(value = NO_RESTART, note = AnonymousSettings.LIVE)
        Map<String, List<Right>> topics,
    @Setting(doc = "Consumer groups that they may join: [alerts-*].", value = "[]")
        @OnChange(value = NO_RESTART, note = AnonymousSettings.LIVE)
        List<String> groups,
    @Setting(doc = "Transactional ids that they may use.", value = "[]")
        @OnChange(value = NO_RESTART, note = AnonymousSettings.LIVE)
        List<String> transactions,
    @Setting(doc = "Their ACLs for the cluster itself, as for a user: [describe].", value = "[]")
        @OnChange(value = NO_RESTART, note = AnonymousSettings.LIVE)
        List<ClusterRight> cluster) {

  /** The user as which Kafka knows these clients. */
  public static final String USER = "ANONYMOUS";

  static final String LIVE = "ACLs change in the running cluster.";

  /** Returns the rights that an inventory with encryption: both states; empty without them. */
  public static Optional<UserSettings> of(Inventory inventory) {
    return inventory.with(SecuritySettings.NAME).stream()
        .findFirst()
        .filter(host -> SecuritySettings.wanted(inventory) == EncryptionStage.PREFERRED)
        .map(host -> SecuritySettings.of(host).anonymous())
        .map(AnonymousSettings::asUser);
  }

  /** Returns a user with the same ACLs. Its login means nothing. */
  UserSettings asUser() {
    return new UserSettings(
        Login.PASSWORD, null, null, 1, false, topics, groups, transactions, cluster, null);
  }
}
