package io.groundwork.controller.component.security;

import static io.groundwork.inventory.OnChange.Effect.DEPENDS;
import static io.groundwork.inventory.OnChange.Effect.NO_RESTART;
import static io.groundwork.inventory.OnChange.Effect.RESTART;

import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.OnChange;
import io.groundwork.inventory.Setting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The settings of encryption and accounts in the inventory. */
public record SecuritySettings(
    @Setting(
            doc =
                "required: connections use TLS, and clients need an account. both: clients can"
                    + " also use their topics without a login, until all have moved. none: no TLS."
                    + " Default: required; a cluster that runs with less must state it.")
        @OnChange(
            value = DEPENDS,
            note = "Several restarts. Refused while clients use a port that would close.",
            see = "docs/guides/security.md#switch-tls-on-in-a-serving-cluster")
        @Nullable Encryption encryption,
    @Setting(
            doc =
                "Folder of the certificate authority (CA). The first install creates it;"
                    + " keep its key secret. Default: CLUSTER-authority beside the inventory.")
        @OnChange(
            value = DEPENDS,
            note = "A folder without the cluster's CA: refused.",
            see = "docs/guides/security.md#certificates-and-their-renewal")
        @Nullable String authority,
    @Setting(
            doc =
                "Folder with certificates from your own CA, which brokers show to clients:"
                    + " authority.crt, and for each HOST.key and HOST.crt, or HOST.p12; HOST.password"
                    + " opens them. Default: Groundwork issues them.")
        @OnChange(
            value = DEPENDS,
            note =
                "Added or removed: brokers restart. Renewed files in the folder need no restart.",
            see = "docs/guides/certificates.md")
        @Nullable String certificates,
    @Setting(
            doc =
                "Raise this number to renew the keys of all hosts, and the passwords of workers, connectors"
                    + " and mirrors. The old ones are locked out for good. Members restart twice.",
            value = "1",
            min = 1)
        @OnChange(
            value = DEPENDS,
            note = "Higher: two rolling restarts. Lower: no password changes.",
            see = "docs/guides/security.md#lock-out-a-key")
        int renewal,
    @Setting(doc = "Kafka's port for clients with a password (SASL/SCRAM).", value = "9094")
        @OnChange(
            value = RESTART,
            of = "kafka",
            note = "Clients need the new port before they connect again.",
            see = "docs/guides/changes.md#change-addresses-and-ports")
        int scramPort,
    @Setting(
            doc =
                "SASL mechanisms for clients with a password, all inside TLS: SCRAM-SHA-512, and also SCRAM-SHA-256 or PLAIN.",
            value = "[SCRAM-SHA-512]",
            elsewhere = {"sasl", "sasl_mechanisms", "sasl_protocol", "sasl.enabled.mechanisms"})
        @OnChange(
            value = RESTART,
            of = "kafka",
            note = "With PLAIN, a new or removed user or password restarts the brokers, too.",
            see = "docs/guides/existing-clients.md")
        List<String> mechanisms,
    @Setting(
            doc = "Kafka's port for brokers, and for clients with a certificate (mTLS).",
            value = "9095")
        @OnChange(
            value = RESTART,
            of = "kafka",
            note = "Clients need the new port before they connect again.",
            see = "docs/guides/changes.md#change-addresses-and-ports")
        int certificatePort,
    @Setting(doc = "TLS port of the KRaft controllers.", value = "9096")
        @OnChange(
            value = RESTART,
            of = {"kafka-controller", "kafka"},
            note =
                "For all controllers at once: refused, unless they run and the brokers are stopped.",
            see = "docs/guides/changes.md#change-addresses-and-ports")
        int controllerPort,
    @Setting(doc = "TLS port of ZooKeeper for Kafka's brokers.", value = "2182")
        @OnChange(
            value = RESTART,
            of = {"zookeeper", "kafka"},
            note = "For all members at once: refused while brokers run.",
            see = "docs/guides/changes.md#change-addresses-and-ports")
        int zookeeperPort,
    @Setting(
            doc = "The provider for listeners and users with login: oauth.",
            elsewhere = {"ldap", "oidc"})
        @OnChange(
            value = DEPENDS,
            note = "Added or removed with its listener: brokers restart.",
            see = "docs/guides/logins.md#switch-a-login-on-or-off")
        @Nullable OAuthSettings oauth,
    @Setting(doc = "The realm for listeners and users with login: kerberos.")
        @OnChange(
            value = DEPENDS,
            note = "Added or removed with its listener: brokers restart.",
            see = "docs/guides/logins.md#switch-a-login-on-or-off")
        @Nullable KerberosSettings kerberos,
    @Setting(doc = "Users of Kafka by name. Others can do nothing.", value = "{}")
        @OnChange(
            value = NO_RESTART,
            note = "Accounts and ACLs change in the running cluster.",
            see = "docs/guides/security.md#remove-an-acl-or-a-user")
        Map<String, UserSettings> users,
    @Setting(
            doc =
                "ACLs of clients without a login, for encryption: both; {} allows them nothing. Default: all topics, groups and transactions, except the internal ones of Kafka and Connect.")
        @OnChange(
            value = NO_RESTART,
            note = "ACLs change in the running cluster.",
            see = "docs/guides/security.md#limit-clients-without-a-login")
        @Nullable AnonymousSettings anonymous,
    @Setting(doc = "Limits on each broker for every user who has none of its own.")
        @OnChange(
            value = NO_RESTART,
            note = "Changed in the running cluster. Removed: it stays as it is.",
            see = "docs/guides/topics.md#quotas")
        @Nullable QuotaSettings defaultQuota,
    @Setting(
            doc =
                "What happens to users and ACLs that were not created by Groundwork and are not listed here: keep, or remove.",
            value = "keep")
        @OnChange(
            value = NO_RESTART,
            note = "Accounts and ACLs change in the running cluster.",
            see = "docs/guides/security.md#remove-an-acl-or-a-user")
        Others otherUsers,
    @Setting(
            doc =
                "Deny-write ACLs that install removes, by the names that status shows. A fail-over sets them.",
            value = "[]")
        @OnChange(
            value = NO_RESTART,
            note = "The ACL is removed in the running cluster.",
            see = "docs/guides/mirror.md#fail-back")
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

    /** Returns the stage in which a cluster with this setting rests. */
    public EncryptionStage stage() {
      return stage;
    }
  }

  /** Returns the mechanisms that brokers offer, in a fixed order. */
  public List<SaslMechanism> offeredMechanisms() {
    return Stream.of(SaslMechanism.values())
        .filter(each -> each == SaslMechanism.SCRAM_SHA_512 || mechanisms.contains(each.text()))
        .toList();
  }

  /** Returns the settings of a host. */
  static SecuritySettings of(Host host) {
    return host.settings(NAME, SecuritySettings.class);
  }

  /** Returns the stage that the inventory asks for. */
  public static EncryptionStage wanted(Inventory inventory) {
    return inventory.with(NAME).isEmpty()
        ? EncryptionStage.OFF
        : stated(inventory).orElse(Encryption.REQUIRED).stage;
  }

  /** Returns the encryption that the inventory states; empty if it leaves it to the default. */
  public static Optional<Encryption> stated(Inventory inventory) {
    return inventory.with(NAME).stream()
        .flatMap(host -> Stream.ofNullable(of(host).encryption()))
        .findFirst();
  }
}
