package io.groundwork.controller.component.kafka.logins;

import io.groundwork.agent.query.LoginQuery.ServiceKey;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.security.KerberosSettings;
import io.groundwork.controller.component.security.UserSettings;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.LocalPaths;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The Kerberos realm of an inventory, and a broker's place in it.
 *
 * @param keytab that of one broker, on this machine
 */
public record KerberosRealm(KerberosSettings settings, Path keytab) {
  /** The first part of the brokers' principals. */
  public static final String SERVICE = "kafka";

  /** Begins the login configuration of brokers and clients. */
  public static final String MODULE = "com.sun.security.auth.module.Krb5LoginModule required";

  /** The option with which a JVM reads another file than /etc/krb5.conf. */
  public static final String OPTION = "-Djava.security.krb5.conf=";

  private static final int PORT = 88;
  private static final Pattern KDC =
      Pattern.compile("(?:\\[([0-9A-Fa-f:.]+)]|([\\w.-]+))(?::([1-9][0-9]{0,4}))?");

  /** Returns the realm of a host that has a listener for it. */
  public static KerberosRealm of(Inventory inventory, Host host) {
    KerberosSettings settings = Objects.requireNonNull(KafkaListeners.settings(host).kerberos());
    return new KerberosRealm(
        settings,
        LocalPaths.resolve(
            settings.keytab().replace("{host}", host.name()),
            inventory.file().toAbsolutePath().resolveSibling("")));
  }

  /** Returns the address of a KDC; empty if the text is not one. */
  static Optional<ServiceAddress> kdc(String text) {
    Matcher parts = KDC.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String host = parts.group(1) == null ? parts.group(2) : parts.group(1);
    int port = parts.group(3) == null ? PORT : Integer.parseInt(parts.group(3));
    return Optional.of(new ServiceAddress(host, port)).filter(address -> port <= 0xffff);
  }

  /**
   * Returns the principal that clients ask for at a listener. They write its name in lower case.
   */
  String principal(NetworkListener listener) {
    return SERVICE + "/" + listener.advertised().toLowerCase(Locale.ROOT) + "@" + settings.realm();
  }

  /** Returns the principal of a user. */
  public String principal(String name, UserSettings user) {
    String given = user.outsideName(name);
    return given.contains("@") ? given : given + "@" + settings.realm();
  }

  /** Returns a krb5.conf that needs nothing from DNS but the addresses of the KDCs. */
  public String configuration() {
    return """
    # Written by Groundwork.
    [libdefaults]
      default_realm = %1$s
      dns_lookup_kdc = false
      dns_lookup_realm = false
      dns_canonicalize_hostname = false
      rdns = false
      udp_preference_limit = 1
      kdc_timeout = 3s
      max_retries = 1

    [realms]
      %1$s = {
    %2$s  }
    """
        .formatted(
            settings.realm(),
            settings.kdcs().stream()
                .map(kdc -> "    kdc = " + kdc + "\n")
                .collect(Collectors.joining()));
  }

  /** Returns the keytab in Base64. */
  String encodedKeytab() {
    try {
      return Base64.getEncoder().encodeToString(Files.readAllBytes(keytab));
    } catch (IOException e) {
      throw new InvalidInputException(
          "components.security.kerberos.keytab", keytab + " cannot be read: " + e, "Put it there.");
    }
  }

  ServiceKey key(NetworkListener listener) {
    return new ServiceKey(configuration(), principal(listener), encodedKeytab());
  }
}
