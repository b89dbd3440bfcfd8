package io.groundwork.controller.component.security;

import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Setting;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The settings of encryption and accounts in the inventory. */
public record SecuritySettings(
    @Setting(
            doc =
                "required: connections use TLS, and clients need an account. both: clients can"
                    + " also connect as before, until all have moved. none: no TLS.",
            required = true)
        Encryption encryption,
    @Setting(
            doc =
                "Folder of the certificate authority (CA). The first install creates it;"
                    + " keep its key secret. Default: CLUSTER-authority beside the inventory.")
        @Nullable String authority,
    @Setting(
            doc =
                "Folder with certificates from your own CA, which brokers show to clients:"
                    + " authority.crt, and for each HOST.key and HOST.crt, or HOST.p12; HOST.password"
                    + " opens them. Default: Groundwork issues them.")
        @Nullable String certificates,
    @Setting(
            doc =
                "Raise this number to renew the keys of all hosts, and the passwords of workers, connectors"
                    + " and mirrors. The old ones are locked out for good. Members restart twice.",
            value = "1",
            min = 1)
        int renewal,
    @Setting(doc = "Kafka's port for clients with a password (SASL/SCRAM).", value = "9094")
        int scramPort,
    @Setting(
            doc = "Kafka's port for brokers, and for clients with a certificate (mTLS).",
            value = "9095")
        int certificatePort,
    @Setting(doc = "TLS port of the KRaft controllers.", value = "9096") int controllerPort,
    @Setting(doc = "TLS port of ZooKeeper for Kafka's brokers.", value = "2182") int zookeeperPort,
    @Setting(
            doc = "The provider for listeners and users with login: oauth.",
            elsewhere = {"ldap", "oidc"})
        @Nullable OAuthSettings oauth,
    @Setting(doc = "The realm for listeners and users with login: kerberos.")
        @Nullable KerberosSettings kerberos,
    @Setting(doc = "Users of Kafka by name. Others can do nothing.", value = "{}")
        Map<String, UserSettings> users,
    @Setting(doc = "Limits on each broker for every user who has none of its own.")
        @Nullable QuotaSettings defaultQuota,
    @Setting(
            doc =
                "What happens to users and ACLs that were not created by Groundwork and are not listed here: keep, or remove.",
            value = "keep")
        Others otherUsers,
    @Setting(
            doc =
                "Deny-write ACLs that install removes, by the names that status shows. A fail-over sets them.",
            value = "[]")
        List<String> unblock) {

  /** The name of the component. */
  public static final String NAME = "security";

  /** What happens to users that the inventory does not list. */
  public enum Others {
    KEEP,
    REMOVE
  }

  /** Which connections the clusters accept. */
  public enum Encryption {
    NONE(EncryptionStage.OFF),
    BOTH(EncryptionStage.PREFERRED),
    REQUIRED(EncryptionStage.REQUIRED);

    private final EncryptionStage stage;

    Encryption(EncryptionStage stage) {
      this.stage = stage;
    }
  }

  /** Returns the settings of a host. */
  static SecuritySettings of(Host host) {
    return host.settings(NAME, SecuritySettings.class);
  }

  /** Returns the stage that the inventory asks for. */
  public static EncryptionStage wanted(Inventory inventory) {
    return inventory.with(NAME).stream()
        .findFirst()
        .map(host -> host.settings(NAME, SecuritySettings.class).encryption().stage)
        .orElse(EncryptionStage.OFF);
  }
}
