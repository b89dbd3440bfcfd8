package io.groundwork.controller.component.security;

import io.groundwork.inventory.Secret;
import io.groundwork.inventory.Setting;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A user of the clusters, and what it may do. */
public record UserSettings(
    @Setting(
            doc = "password, or certificate: 'groundwork client' writes what the client needs.",
            value = "password")
        Login login,
    @Setting(
            doc =
                "Password, from the environment or a file. Default: one that Groundwork computes;"
                    + " 'groundwork client' writes it.")
        @Nullable Secret password,
    @Setting(
            doc =
                "Raise this number to get another computed password, or another certificate. The old one stops working.",
            value = "1",
            min = 1)
        int renewal,
    @Setting(doc = "Whether the user may do anything.", value = "false") boolean administrator,
    @Setting(
            doc =
                "What the user may do with topics: {orders: [read, write], audit-*: [read]}. A star"
                    + " at the end stands for any further characters.",
            value = "{}")
        Map<String, List<Right>> topics,
    @Setting(doc = "Consumer groups that the user may join: [orders-*].", value = "[]")
        List<String> groups,
    @Setting(doc = "Transactional ids that the user may use: [orders-*].", value = "[]")
        List<String> transactions,
    @Setting(doc = "Limits of the user on each broker: {write: 20MB/s, read: 50MB/s}.")
        @Nullable QuotaSettings quota) {

  /** Creates the account of a service, which logs in with a computed password. */
  public static UserSettings ofService(
      int renewal,
      Map<String, List<Right>> topics,
      List<String> groups,
      List<String> transactions) {
    return new UserSettings(
        Login.PASSWORD, null, renewal, false, topics, groups, transactions, null);
  }

  /** How a user proves who it is. */
  public enum Login {
    PASSWORD,
    CERTIFICATE
  }

  /** What a user may do with a topic. */
  public enum Right {
    READ,
    WRITE,
    CREATE,
    DELETE,
    ALTER,
    DESCRIBE,
    ALTER_CONFIGS,
    DESCRIBE_CONFIGS
  }
}
