package io.groundwork.controller.component.kafka.logins;

import io.groundwork.agent.resource.BinaryFile;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PropertiesFormat;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings.ClientLogin;
import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.kafka.process.KafkaProcess;
import io.groundwork.controller.component.kafka.process.ListenerLines;
import io.groundwork.controller.component.kafka.process.LoginJar;
import io.groundwork.controller.component.kafka.process.PrincipalBuilder;
import io.groundwork.controller.component.security.CompanyUsers;
import io.groundwork.controller.component.security.GivenCertificates;
import io.groundwork.controller.component.security.OAuthSettings;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.KeyAccess;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * What a broker needs for its listeners with logins of the company. All of it is empty for a broker
 * without one. Brokers read the users, the keytab and the provider's authority again when they
 * change, so these are no inputs of the unit.
 */
public record BrokerLogins(PlanContext planContext, Broker broker) {
  static final String DIRECTORY = "/etc/kafka/logins";
  static final String PREFIX = "groundwork.";

  /** The property with the listeners as NAME:LOGIN, for the run that removes one. */
  static final String LISTENERS = PREFIX + "login.listeners";

  /** The property with the path at which the broker stores the provider's keys. */
  static final String KEYS = PREFIX + "oauth.keys";

  static final String KEYS_FILE = "/oauth-keys";

  private static final String USERS = CompanyUsers.PATH;
  static final String AUTHORITY = DIRECTORY + "/oauth-authority.pem";
  private static final String KEYTAB = DIRECTORY + "/kafka.keytab";
  private static final String REALM = DIRECTORY + "/krb5.conf";
  private static final Duration LONGEST_SESSION = Duration.ofDays(1);

  /** Returns the listeners. They open only once the cluster checks rights. */
  List<NetworkListener> listeners() {
    return broker.listeners().wanted().isPreferred()
        ? broker.networks().stream().filter(each -> each.login().isOutside()).toList()
        : List.of();
  }

  List<NetworkListener> listeners(ClientLogin login) {
    return listeners().stream().filter(each -> each.login() == login).toList();
  }

  boolean has(ClientLogin login) {
    return !listeners(login).isEmpty();
  }

  OAuthProvider provider() {
    return OAuthProvider.of(planContext.inventory(), broker.host());
  }

  KerberosRealm realm() {
    return KerberosRealm.of(planContext.inventory(), broker.host());
  }

  /** Returns the broker's properties. */
  public Map<String, String> lines() {
    Map<String, String> lines = new TreeMap<>();
    for (NetworkListener listener : listeners()) {
      String prefix = ListenerLines.prefix(listener.name());
      lines.put(prefix + PrincipalBuilder.SETTING, LoginJar.PRINCIPAL_BUILDER);
      lines(listener.login(), () -> realm().principal(listener))
          .forEach((name, value) -> lines.put(prefix + name, value));
      lines.put(PREFIX + "login.users", USERS);
      lines.merge(
          LISTENERS, listener.name() + ":" + listener.login().word(), (a, b) -> a + "," + b);
    }
    if (has(ClientLogin.COMPANY_CERTIFICATE)) {
      // Other roots restart the broker. It shows only their names, which a new key may keep, and
      // the connections of a removed root must end.
      String roots = GivenCertificates.of(planContext.inventory()).orElseThrow().authority();
      lines.put(PREFIX + "login.roots", HexDigest.sha256(roots.getBytes(StandardCharsets.UTF_8)));
    }
    if (has(ClientLogin.OAUTH)) {
      OAuthSettings oauth = provider().settings();
      lines.put(PREFIX + "oauth.issuer", oauth.issuer());
      lines.put(PREFIX + "oauth.audience", oauth.audience());
      lines.put(PREFIX + "oauth.claim", oauth.nameClaim());
      lines.put(KEYS, keysFile());
      if (!oauth.requiredIssuer().equals(oauth.issuer())) {
        lines.put(PREFIX + "oauth.token.issuer", oauth.requiredIssuer());
      }
      if (oauth.authority() != null) {
        lines.put(PREFIX + "oauth.authority", AUTHORITY);
      }
    }
    return lines;
  }

  /** Returns the lines of a listener without their prefix. Only Kerberos needs the principal. */
  static Map<String, String> lines(ClientLogin login, Supplier<String> principal) {
    return switch (login) {
      case OAUTH ->
          Map.of(
              "sasl.enabled.mechanisms",
              "OAUTHBEARER",
              "oauthbearer.sasl.jaas.config",
              "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;",
              "oauthbearer.sasl.server.callback.handler.class",
              LoginJar.TOKEN_VALIDATOR,
              // With a limit, a connection also ends when its token expires.
              "oauthbearer.connections.max.reauth.ms",
              Long.toString(LONGEST_SESSION.toMillis()));
      case KERBEROS ->
          Map.of(
              "sasl.enabled.mechanisms",
              "GSSAPI",
              "sasl.kerberos.service.name",
              KerberosRealm.SERVICE,
              // A broker that initiates no login starts without the KDC.
              "gssapi.sasl.jaas.config",
              "%s isInitiator=false useKeyTab=true storeKey=true keyTab=\"%s\" principal=\"%s\";"
                  .formatted(KerberosRealm.MODULE, KEYTAB, principal.get()));
      case COMPANY_CERTIFICATE ->
          Map.of(
              "ssl.client.auth", "required",
              "ssl.truststore.type", "PEM",
              "ssl.truststore.location", GivenCertificates.AUTHORITY_PATH);
      default -> Map.of();
    };
  }

  /** Returns the files, after their directories. */
  public List<Resource> files() {
    if (listeners().isEmpty()) {
      return List.of();
    }
    List<Resource> files = new ArrayList<>();
    files.add(LoginJar.FOLDER);
    files.add(LoginJar.of(planContext.inventory()).file());
    files.add(new Directory(DIRECTORY, "root", "root", "0755", false));
    files.add(readable(USERS, users()));
    String authority = has(ClientLogin.OAUTH) ? provider().authority() : null;
    if (authority != null) {
      files.add(readable(AUTHORITY, authorityFile(authority)));
    }
    if (has(ClientLogin.KERBEROS)) {
      files.add(readable(REALM, realm().configuration()));
      String keytab =
          planContext.inventory().keys() == KeyAccess.NONE ? "" : realm().encodedKeytab();
      files.add(new BinaryFile(KEYTAB, keytab, Broker.NAME, "0640"));
    }
    return files;
  }

  static String authorityFile(String certificates) {
    return "Written by Groundwork.\n" + certificates;
  }

  private static File readable(String path, String text) {
    return new File(path, text, "root", Broker.NAME, "0644", false);
  }

  private String users() {
    Map<String, String> names = new TreeMap<>();
    KafkaListeners.settings(broker.host())
        .users()
        .forEach((name, user) -> {
          if (user.login().isOutside()) {
            names.put(
                user.login().word() + "." + name,
                outsideName(planContext.inventory(), broker.host(), name, user));
          }
        });
    return "# Written by Groundwork: LOGIN.USER=what the company calls this user.\n"
        + PropertiesFormat.lines(names).stream()
            .map(line -> line + "\n")
            .collect(Collectors.joining());
  }

  /** Returns the name that a user's token, ticket or certificate has. */
  public static String outsideName(Inventory inventory, Host host, String name, UserSettings user) {
    return switch (user.login()) {
      case KERBEROS -> KerberosRealm.of(inventory, host).principal(name, user);
      case COMPANY_CERTIFICATE -> CompanySubject.normal(user.outsideName(name));
      default -> user.outsideName(name);
    };
  }

  /** Returns the options of the broker's JVM. */
  public List<String> jvmOptions() {
    return has(ClientLogin.KERBEROS) ? List.of(KerberosRealm.OPTION + REALM) : List.of();
  }

  /** Returns a class path with Groundwork's classes, if the broker needs them. */
  public String classPath(String others) {
    return listeners().isEmpty() ? others : others + ":" + LoginJar.PATH;
  }

  String keysFile() {
    return KafkaProcess.ofBroker(broker.settings().version(), planContext.facts(broker.host()))
            .tmp()
        + KEYS_FILE;
  }
}
