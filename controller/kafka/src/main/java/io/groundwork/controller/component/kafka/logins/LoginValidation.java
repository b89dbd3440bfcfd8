package io.groundwork.controller.component.kafka.logins;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings.ClientLogin;
import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.kafka.process.ListenerLines;
import io.groundwork.controller.component.kafka.process.PrincipalBuilder;
import io.groundwork.controller.component.security.KerberosSettings;
import io.groundwork.controller.component.security.OAuthSettings;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.tree.ProblemList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates the logins of the company: that listeners, users and servers fit together. */
public final class LoginValidation {
  private static final Pattern REALM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");
  private static final Pattern DNS_NAME = Pattern.compile("[A-Za-z0-9]([\\w.-]*[A-Za-z0-9])?");

  private static final String COPY_SUBJECT =
      "copy it from: openssl x509 -noout -subject -nameopt RFC2253 -in FILE";

  /** The properties of a listener that decide who a client is. */
  private static final Pattern OURS =
      Pattern.compile(
          "principal\\.builder\\.class|ssl\\.client\\.auth|ssl\\.truststore\\..*"
              + "|(\\w+\\.)?sasl\\.(enabled\\.mechanisms|jaas\\.config|kerberos\\.(service|principal).*"
              + "|oauthbearer\\..*|server\\.callback.*)");

  private final Inventory inventory;

  private LoginValidation(Inventory inventory) {
    this.inventory = inventory;
  }

  public static void check(Inventory inventory, Problems problems) {
    LoginValidation all = new LoginValidation(inventory);
    SettingProblems kafka = new SettingProblems(inventory, problems, Broker.NAME);
    kafka.check(LoginValidation::listeners, "listeners");
    kafka.check(LoginValidation::jvmOptions, "jvm_options");
    kafka.checkProperties(host -> Broker.settings(host).properties(), LoginValidation::property);
    if (inventory.with(Broker.NAME).stream()
        .flatMap(host -> Broker.settings(host).listeners().values().stream())
        .anyMatch(listener -> listener.login().isOutside())) {
      new SettingProblems(inventory, problems, Controllers.NAME)
          .checkProperties(
              host -> Controllers.settings(host).properties(),
              (host, name) -> sharedProperty(name, Controllers.settings(host).properties()));
    }
    // Only brokers have listeners. Other hosts get the first one's problem, so it is named once.
    List<Host> brokers = inventory.with(Broker.NAME);
    if (brokers.isEmpty() || !brokers.stream().allMatch(host -> host.has(SecuritySettings.NAME))) {
      return;
    }
    UnaryOperator<Host> broker = host -> host.has(Broker.NAME) ? host : brokers.get(0);
    SettingProblems security = new SettingProblems(inventory, problems, SecuritySettings.NAME);
    security.check(host -> all.oauth(broker.apply(host)), "oauth");
    security.check(host -> kerberos(broker.apply(host)), "kerberos");
    security.check(host -> all.users(broker.apply(host)), "users");
    kafka.check(all::keytab, "listeners");
  }

  private static List<NetworkListener> listeners(Host host, ClientLogin login) {
    return NetworkListener.of(host, Facts.NONE).stream()
        .filter(listener -> listener.login() == login)
        .toList();
  }

  private static @Nullable Violation listeners(Host host) {
    if (!host.has(SecuritySettings.NAME)) {
      return null; // ListenerValidation asks for it.
    }
    SecuritySettings security = KafkaListeners.settings(host);
    for (Map.Entry<String, ListenerSettings> each :
        new TreeMap<>(Broker.settings(host).listeners()).entrySet()) {
      ClientLogin login = each.getValue().login();
      String has = each.getKey() + " has login: " + login.word() + ", but ";
      String advertised = Objects.requireNonNullElse(each.getValue().advertised(), "");
      String name = advertised.replace("{host}", host.name());
      if (login.isOutside() && !Broker.settings(host).version().atLeast("3.5")) {
        return new Violation(has + "that needs Kafka 3.5 or later", "upgrade the cluster first");
      } else if (login == ClientLogin.OAUTH && security.oauth() == null) {
        return new Violation(
            has + "there is no provider", "set components.security.oauth: issuer and audience");
      } else if (login == ClientLogin.KERBEROS && security.kerberos() == null) {
        return new Violation(
            has + "there is no realm", "set components.security.kerberos: realm, kdcs and keytab");
      } else if (login == ClientLogin.KERBEROS
          && (!DNS_NAME.matcher(name).matches() || IpAddresses.isLiteral(name))) {
        return new Violation(
            has + "advertises no name, and tickets are issued for names",
            "set advertised, such as \"{host}.example.com\"");
      } else if (login == ClientLogin.COMPANY_CERTIFICATE && security.certificates() == null) {
        return new Violation(
            has + "the company's CA is unknown",
            "set components.security.certificates: its authority.crt also signs the clients");
      }
    }
    return null;
  }

  private static @Nullable Violation jvmOptions(Host host) {
    return !listeners(host, ClientLogin.KERBEROS).isEmpty()
            && Broker.settings(host).jvmOptions().stream()
                .anyMatch(option -> option.startsWith("-Djava.security.krb5."))
        ? new Violation(
            "java.security.krb5 is set, but components.security.kerberos defines the realm",
            "remove the option")
        : null;
  }

  private static @Nullable Violation property(Host host, String name) {
    List<NetworkListener> outside =
        NetworkListener.of(host, Facts.NONE).stream()
            .filter(listener -> listener.login().isOutside())
            .toList();
    if (outside.isEmpty()) {
      return null;
    }
    boolean isOurs =
        name.startsWith(BrokerLogins.PREFIX)
            || outside.stream()
                .map(listener -> ListenerLines.prefix(listener.name()))
                .anyMatch(prefix ->
                    name.startsWith(prefix)
                        && OURS.matcher(name.substring(prefix.length())).matches());
    return isOurs
        ? new Violation(
            "'" + name + "' cannot be set as a property", "components.security defines the login")
        : sharedProperty(name, Broker.settings(host).properties());
  }

  /** Checks a property of brokers or controllers: both decide on the rights of clients. */
  private static @Nullable Violation sharedProperty(String name, Map<String, String> properties) {
    String value = properties.getOrDefault(name, "").strip();
    if (name.equals("allow.everyone.if.no.acl.found") && Boolean.parseBoolean(value)) {
      return new Violation(
          name + " would give access to every token and ticket of the company",
          "remove it, and list the users");
    }
    return name.equals(PrincipalBuilder.SETTING) && PrincipalBuilder.isPlugIn(value)
        ? new Violation(
            "with " + name + ", controllers might not read the principals of the company's logins",
            "remove it, or the listeners with these logins")
        : null;
  }

  private @Nullable Violation oauth(Host host) {
    OAuthSettings oauth = KafkaListeners.settings(host).oauth();
    if (oauth == null) {
      return null;
    }
    Violation found = OAuthValidation.check(inventory, host, oauth);
    return found == null && listeners(host, ClientLogin.OAUTH).isEmpty()
        ? unused(ClientLogin.OAUTH)
        : found;
  }

  private static Violation unused(ClientLogin login) {
    return Violation.warning(
        "no listener has login: " + login.word() + ", so this has no effect",
        "add one to kafka.listeners");
  }

  private static @Nullable Violation kerberos(Host host) {
    KerberosSettings kerberos = KafkaListeners.settings(host).kerberos();
    if (kerberos == null) {
      return null;
    } else if (!REALM.matcher(kerberos.realm()).matches()) {
      return new Violation(
          "'" + kerberos.realm() + "' is not a valid realm", "write it like EXAMPLE.COM");
    } else if (kerberos.kdcs().isEmpty()
        || kerberos.kdcs().stream().anyMatch(kdc -> KerberosRealm.kdc(kdc).isEmpty())) {
      return new Violation("kdcs is not a list of servers", "write each as HOST or HOST:PORT");
    }
    return listeners(host, ClientLogin.KERBEROS).isEmpty() ? unused(ClientLogin.KERBEROS) : null;
  }

  private @Nullable Violation keytab(Host host) {
    if (KafkaListeners.settings(host).kerberos() == null
        || listeners(host) != null
        || kerberos(host) != null) {
      return null;
    }
    return KeytabValidation.check(inventory, host, listeners(host, ClientLogin.KERBEROS));
  }

  private @Nullable Violation users(Host host) {
    Map<String, String> users = new HashMap<>();
    Violation warning = null;
    for (Map.Entry<String, UserSettings> each :
        new TreeMap<>(KafkaListeners.settings(host).users()).entrySet()) {
      String name = each.getKey();
      UserSettings user = each.getValue();
      if (!user.login().isOutside()) {
        continue;
      }
      String login = user.login().word();
      if (listeners(host, ClientLogin.valueOf(user.login().name())).isEmpty()) {
        return new Violation(
            name + " logs in with " + login + ", but no listener offers that",
            "add one to kafka.listeners, such as {port: 9098, login: " + login + "}");
      } else if (listeners(host) != null) {
        return null;
      } else if (user.subject() != null && ProblemList.hasPlaceholder(user.subject())) {
        continue;
      }
      String outside;
      try {
        outside = BrokerLogins.outsideName(inventory, host, name, user);
      } catch (IllegalArgumentException e) {
        outside = "";
      }
      if (!OAuthValidation.isText(outside)) {
        return new Violation(
            "the subject of " + name + " is missing or not valid",
            user.login() == UserSettings.Login.COMPANY_CERTIFICATE
                ? COPY_SUBJECT
                : "write the name that its tokens or tickets have");
      }
      String other = users.put(login + " " + outside, name);
      if (other != null) {
        return new Violation(
            other + " and " + name + " are both " + outside, "list each of them once");
      }
      if (warning == null
          && user.login() == UserSettings.Login.COMPANY_CERTIFICATE
          && CompanySubject.looksReversed(user.outsideName(name))) {
        warning =
            Violation.warning(
                "the subject of "
                    + name
                    + " looks like OpenSSL's default output, whose reversed order never matches",
                COPY_SUBJECT);
      }
    }
    return warning;
  }
}
