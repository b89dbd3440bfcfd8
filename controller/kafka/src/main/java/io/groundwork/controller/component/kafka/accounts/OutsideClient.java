package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.node.ShellWords;
import io.groundwork.agent.query.handler.ProviderHttp;
import io.groundwork.agent.resource.files.ResourceErrors;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings.ClientLogin;
import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.kafka.logins.CompanySubject;
import io.groundwork.controller.component.kafka.logins.KerberosRealm;
import io.groundwork.controller.component.kafka.logins.KeytabValidation;
import io.groundwork.controller.component.kafka.logins.OAuthProvider;
import io.groundwork.controller.component.security.GivenCertificates;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.controller.component.security.pki.Certificates;
import io.groundwork.controller.component.security.pki.PrivateKeyFile;
import io.groundwork.controller.component.security.pki.UnusableFileException;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Adds a login with what the company has issued to the files of a client. */
final class OutsideClient {
  private static final String NO_SECRET = "PUT-THE-SECRET-HERE";
  private static final String ENVIRONMENT = "client.env";
  private static final String PROVIDER = "oauth-authority.pem";
  private static final String REALM = "krb5.conf";
  private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.";

  private final Inventory inventory;
  private final Host broker;
  private final String user;
  private final UserSettings settings;
  private final ClientFiles files;

  OutsideClient(Inventory inventory, Host broker, String user, ClientFiles files) {
    this.inventory = inventory;
    this.broker = broker;
    this.user = user;
    this.settings = Objects.requireNonNull(KafkaListeners.settings(broker).users().get(user));
    this.files = files;
  }

  /** Returns the addresses of each broker's first listener with this login. */
  static List<String> servers(List<Host> brokers, UserSettings.Login login) {
    List<String> servers = new ArrayList<>();
    for (Host host : brokers) {
      NetworkListener.of(host, Facts.NONE).stream()
          .filter(listener -> listener.login() == ClientLogin.valueOf(login.name()))
          .limit(1)
          .filter(listener -> !listener.advertised().isEmpty())
          .forEach(listener -> servers.add(listener.advertisedEndpoint()));
    }
    if (servers.isEmpty()) {
      throw new InvalidInputException(
          "kafka.listeners",
          "only the hosts know their addresses in the network of the listener for " + login.word(),
          "Set its advertised name or address.");
    }
    return servers;
  }

  void addToken(ClientCredentials given) {
    OAuthProvider provider = OAuthProvider.of(inventory, broker);
    String endpoint = tokenEndpoint(provider);
    String secret = secret(given.secret());
    String scope = provider.settings().scope();
    String authority = provider.authority();
    Map<String, String> login = new LinkedHashMap<>();
    String id = Objects.requireNonNullElse(given.id(), user);
    login.put("clientId", id);
    login.put("clientSecret", secret);
    files.both("security.protocol", "SASL_SSL");
    files.both("sasl.mechanism", "OAUTHBEARER");
    files.both("sasl.oauthbearer.token.endpoint.url", endpoint);
    files.librdkafka("sasl.oauthbearer.method", "oidc");
    files.librdkafka("sasl.oauthbearer.client.id", id);
    files.librdkafka("sasl.oauthbearer.client.secret", secret);
    if (scope != null) {
      login.put("scope", scope);
      files.librdkafka("sasl.oauthbearer.scope", scope);
    }
    if (authority != null) {
      String path = files.add(PROVIDER, authority);
      login.put("ssl.truststore.type", "PEM");
      login.put("ssl.truststore.location", path);
      files.librdkafka("https.ca.location", path);
    }
    files.jaas(OAUTH + "OAuthBearerLoginModule required", login);
    files.java("sasl.login.callback.handler.class", OAUTH + "OAuthBearerLoginCallbackHandler");
    // The default of Kafka 4.1 and later needs jose4j, which kafka-clients does not bring along.
    files.java("sasl.oauthbearer.jwt.validator.class", OAUTH + "ClientJwtValidator");
    files.java("sasl.oauthbearer.header.urlencode", "true");
    files.java("sasl.oauthbearer.sub.claim.name", provider.settings().nameClaim());
    if (provider.omitsSubject()) {
      // Only where it is needed: older versions refuse a file with this property.
      files.librdkafka("sasl.oauthbearer.sub.claim.name", provider.settings().nameClaim());
      files.note("use librdkafka 2.14.1 or later, because the tokens of AD FS have no claim sub");
    }
    addEnvironment("-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=" + endpoint, "");
  }

  private static String tokenEndpoint(OAuthProvider provider) {
    try {
      return provider.tokenEndpoint(provider.trust(null), ProviderHttp::answer);
    } catch (IOException e) {
      throw new InvalidInputException(
          "components.security.oauth",
          "the provider did not say where clients get tokens: " + e.getMessage(),
          "If your machine cannot reach it, set token_endpoint.");
    }
  }

  private String secret(@Nullable Path file) {
    if (file == null) {
      files.note("replace " + NO_SECRET + " in both .properties files, or use --secret-file");
      return NO_SECRET;
    }
    try {
      String secret = TextFile.read(file).text().strip();
      if (secret.isEmpty() || secret.chars().anyMatch(Character::isISOControl)) {
        throw new InvalidInputException(
            "--secret-file",
            file + " is empty, or has several lines",
            "Put only the secret there.");
      }
      return secret;
    } catch (IOException e) {
      throw new InvalidInputException(
          "--secret-file",
          file + " cannot be read: " + ResourceErrors.describe(e),
          "Correct the file or its path.");
    }
  }

  void addTicket(ClientCredentials given) {
    KerberosRealm realm = KerberosRealm.of(inventory, broker);
    String principal = realm.principal(user, settings);
    String configuration = files.add(REALM, realm.configuration());
    Map<String, String> login = new LinkedHashMap<>();
    login.put("principal", principal);
    login.put("doNotPrompt", "true");
    files.both("security.protocol", "SASL_SSL");
    files.both("sasl.mechanism", "GSSAPI");
    files.both("sasl.kerberos.service.name", KerberosRealm.SERVICE);
    files.librdkafka("sasl.kerberos.principal", principal);
    if (given.keytab() == null) {
      login.put("useTicketCache", "true");
      files.librdkafka("sasl.kerberos.min.time.before.relogin", "0");
      files.note("clients use the ticket from 'kinit " + principal + "'; or use --keytab");
    } else {
      requireKey(given.keytab(), principal);
      String keytab = given.keytab().toAbsolutePath().normalize().toString();
      login.put("useKeyTab", "true");
      login.put("storeKey", "true");
      login.put("keyTab", keytab);
      files.librdkafka("sasl.kerberos.keytab", keytab);
    }
    files.jaas(KerberosRealm.MODULE, login);
    addEnvironment(
        KerberosRealm.OPTION + configuration,
        "export KRB5_CONFIG=" + ShellWords.quote(configuration) + "\n");
  }

  private void requireKey(Path keytab, String principal) {
    String action =
        "use a keytab for %s, or correct components.security.users.%s.subject and run install"
            .formatted(principal, user);
    Violation problem = KeytabValidation.check(keytab, List.of(principal), action);
    if (problem != null) {
      throw new InvalidInputException(
          "--keytab", problem.message() + "; " + problem.hint(), "Correct it, and try again.");
    }
  }

  private void addEnvironment(String option, String further) {
    String path =
        files.add(
            ENVIRONMENT,
            "# Kafka's tools read KAFKA_OPTS. Give other Java programs the same option.\n"
                + ("export KAFKA_OPTS=" + ShellWords.quote(option) + "\n")
                + further);
    files.note("clients also need the variables in " + path);
  }

  void addCertificate(ClientCredentials given) {
    Path file = given.certificate();
    if (file == null) {
      files.note(
          "put the key (PKCS #8), its certificate and the intermediates into "
              + files.path(ClientFiles.KEY)
              + ", or use --certificate and --key");
    } else {
      var _ = files.add(ClientFiles.KEY, pem(file, given.key() == null ? file : given.key()));
    }
    files.useCertificate();
  }

  private String pem(Path file, Path keyFile) {
    try {
      PrivateKeyFile key = PrivateKeyFile.read(keyFile, null);
      List<X509Certificate> all = Certificates.read(file);
      X509Certificate own =
          Certificates.forKey(key, all)
              .orElseThrow(() ->
                  new UnusableFileException(
                      keyFile, "does not belong to " + file, "use the certificate's key"));
      if (!CompanySubject.isSame(settings.outsideName(user), own.getSubjectX500Principal())) {
        throw new UnusableFileException(
            file,
            "is for " + own.getSubjectX500Principal().getName(),
            "the inventory has the subject " + settings.outsideName(user) + " for " + user);
      }
      return key.pem() + GivenCertificates.of(inventory).orElseThrow().clientChain(file, own, all);
    } catch (UnusableFileException e) {
      throw new InvalidInputException(
          "--certificate", e.getMessage() + "; " + e.hint(), "Correct it, and try again.");
    }
  }
}
