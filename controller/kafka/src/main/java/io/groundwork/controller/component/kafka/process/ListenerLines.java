package io.groundwork.controller.component.kafka.process;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KeptListener;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings.ClientLogin;
import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.security.AnonymousRights;
import io.groundwork.controller.component.security.GivenCertificates;
import io.groundwork.controller.component.security.HostIdentity;
import io.groundwork.controller.component.security.PlainPasswords;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Creates the lines of Kafka's configuration that define listeners, and those that protect them.
 */
public final class ListenerLines {
  private static final String LISTENERS = "listeners";
  private static final String ADVERTISED = "advertised.listeners";
  private static final String MAP = "listener.security.protocol.map";

  /** Users are named by the common name of their certificate. */
  private static final String NAMES =
      "RULE:^CN=[^,]*,OU=%s$/%s/,RULE:^CN=([^,]*)$/$1/,DEFAULT"
          .formatted(HostIdentity.HOSTS, HostIdentity.MEMBERS);

  /** Returns the path of the certificates that a service trusts. */
  private final Function<HostIdentity, String> trusted;

  private final KafkaListeners listeners;
  private final Host host;
  private final Map<String, String> lines = new TreeMap<>();

  /** The listeners at which a host's key could log in. */
  private final List<String> withCertificates = new ArrayList<>();

  private ListenerLines(
      Function<HostIdentity, String> trusted, KafkaListeners listeners, Host host) {
    this.trusted = trusted;
    this.listeners = listeners;
    this.host = host;
  }

  /** Returns the lines of a broker. */
  public static Map<String, String> of(PlanContext planContext, Broker broker) {
    KeptListeners kept = KeptListeners.of(broker.host()).orElse(null);
    if (kept != null) {
      return kept.lines();
    }
    ListenerLines all =
        new ListenerLines(
            identity -> identity.acceptedPath(planContext), broker.listeners(), broker.host());
    all.addBroker(broker.networks());
    all.addRefusal(new KeyRefusal(planContext, broker.host(), Broker.NAME));
    if (PlainPasswords.areUsed(broker.host(), broker.listeners().wanted())) {
      all.lines.putAll(PlainPasswords.providerLines(broker.settings().properties()));
    }
    return all.lines;
  }

  /** Returns the lines of a controller. */
  public static Map<String, String> ofController(
      PlanContext planContext, KafkaListeners listeners, Host host, int port) {
    ListenerLines all =
        new ListenerLines(identity -> identity.acceptedPath(planContext), listeners, host);
    all.addController(port);
    all.addRefusal(new KeyRefusal(planContext, host, Controllers.NAME));
    return all.lines;
  }

  /** Returns the lines of a broker or controller, as far as the inventory alone decides them. */
  public static Map<String, String> withoutFacts(
      KafkaListeners listeners, Host host, String service) {
    ListenerLines all = new ListenerLines(HostIdentity::authorityPath, listeners, host);
    if (service.equals(Broker.NAME)) {
      all.addBroker(NetworkListener.of(host, Facts.NONE));
    } else {
      all.addController(Controllers.settings(host).port());
    }
    return all.lines;
  }

  private void addBroker(List<NetworkListener> further) {
    Map<String, Integer> ports = new LinkedHashMap<>();
    if (listeners.wanted().isEncrypted()) {
      SecuritySettings settings = KafkaListeners.settings(host);
      ports.put(KafkaListeners.CERTIFICATE, settings.certificatePort());
      ports.put(KafkaListeners.SCRAM, settings.scramPort());
    }
    String first = addPlain(ports, "PLAINTEXT", Broker.settings(host).port());
    lines.put(
        LISTENERS,
        text(Broker.bindsAll(host) ? KeptListener.ALL_INTERFACES : host.address(), ports));
    lines.put(ADVERTISED, text(host.address(), ports));
    List<NetworkListener> networks = networks(further);
    for (NetworkListener network : networks) {
      lines.merge(LISTENERS, network.listener(), (all, each) -> all + "," + each);
      lines.merge(ADVERTISED, network.advertisedListener(), (all, each) -> all + "," + each);
    }
    if (listeners.wanted().isEncrypted()) {
      lines.put("inter.broker.listener.name", first);
      addLogin(KafkaListeners.CERTIFICATE, ClientLogin.CERTIFICATE);
      addLogin(KafkaListeners.SCRAM, ClientLogin.PASSWORD);
      protect(Broker.NAME);
    }
    if (listeners.wanted().isEncrypted() || !networks.isEmpty()) {
      lines.put(MAP, protocols(networks));
    }
    for (NetworkListener network : networks) {
      addLogin(network.name(), network.login());
    }
    if (listeners.wanted().isEncrypted() && GivenCertificates.areGiven(host)) {
      lines.putAll(GivenCertificates.kafkaProperties(prefix(KafkaListeners.SCRAM)));
      for (NetworkListener network : networks) {
        if (network.isEncrypted()) {
          lines.putAll(GivenCertificates.kafkaProperties(prefix(network.name())));
        }
      }
    }
  }

  /**
   * Returns the further listeners. Those with a login need the certificates of an encrypted one,
   * and those with a login of the company wait until the cluster checks rights.
   */
  private List<NetworkListener> networks(List<NetworkListener> further) {
    return further.stream()
        .filter(network -> !network.isEncrypted() || listeners.wanted().isEncrypted())
        .filter(network -> !network.login().isOutside() || listeners.wanted().isPreferred())
        .toList();
  }

  private void addRefusal(KeyRefusal refusal) {
    withCertificates.forEach(listener -> lines.putAll(refusal.lines(listener)));
  }

  private void addController(int port) {
    Map<String, Integer> ports = new LinkedHashMap<>();
    if (listeners.wanted().isEncrypted()) {
      ports.put(
          KafkaListeners.ENCRYPTED_CONTROLLER, KafkaListeners.settings(host).controllerPort());
    }
    var _ = addPlain(ports, KafkaListeners.CONTROLLER, port);
    lines.put(LISTENERS, text(host.address(), ports));
    lines.put("controller.listener.names", String.join(",", ports.keySet()));
    if (listeners.wanted().isEncrypted()) {
      lines.put(MAP, protocols(List.of()));
      protect(Controllers.NAME);
    }
  }

  /** Adds the unencrypted listener in its place, and returns the name of the first listener. */
  private String addPlain(Map<String, Integer> ports, String name, int port) {
    Map<String, Integer> encrypted = new LinkedHashMap<>(ports);
    if (!listeners.wanted().isPreferred()) {
      ports.clear();
      ports.put(name, port);
      ports.putAll(encrypted);
    } else if (listeners.wanted().isPlain()) {
      ports.put(name, port);
    }
    return ports.keySet().iterator().next();
  }

  private static String text(String address, Map<String, Integer> ports) {
    return ports.entrySet().stream()
        .map(each -> each.getKey() + "://" + IpAddresses.endpoint(address, each.getValue()))
        .collect(Collectors.joining(","));
  }

  private static String protocols(List<NetworkListener> networks) {
    List<String> protocols = new ArrayList<>();
    KafkaListeners.PROTOCOLS.forEach((name, protocol) -> protocols.add(name + ":" + protocol));
    networks.forEach(network -> protocols.add(network.name() + ":" + network.login().protocol));
    return protocols.stream().sorted().collect(Collectors.joining(","));
  }

  private void addLogin(String listener, ClientLogin login) {
    if (login == ClientLogin.CERTIFICATE) {
      withCertificates.add(listener);
      lines.put(prefix(listener) + "ssl.client.auth", "required");
    } else if (login == ClientLogin.PASSWORD) {
      for (SaslMechanism each : KafkaListeners.settings(host).offeredMechanisms()) {
        lines.merge(
            prefix(listener) + "sasl.enabled.mechanisms", each.text(), (a, b) -> a + "," + b);
        lines.put(
            prefix(listener) + each.text().toLowerCase(Locale.ROOT) + ".sasl.jaas.config",
            each == SaslMechanism.PLAIN
                ? PlainPasswords.JAAS_CONFIG
                : "org.apache.kafka.common.security.scram.ScramLoginModule required;");
      }
    }
  }

  /** Adds what all encrypted listeners need. Rights count as soon as members prove who they are. */
  private void protect(String service) {
    HostIdentity identity = new HostIdentity(service);
    lines.putAll(identity.kafkaProperties(trusted.apply(identity)));
    addLogin(KafkaListeners.ENCRYPTED_CONTROLLER, ClientLogin.CERTIFICATE);
    lines.put("ssl.principal.mapping.rules", NAMES);
    // Renewed certificates may come from another authority, or have further names.
    lines.put("ssl.allow.dn.changes", "true");
    lines.put("ssl.allow.san.changes", "true");
    if (listeners.wanted().isPreferred()) {
      lines.put(ZooKeeperClient.AUTHORIZER_CLASS, ZooKeeperClient.KRAFT_AUTHORIZER);
      AnonymousRights anonymous =
          listeners.wanted().isPlain() ? listeners.wantedRights() : AnonymousRights.LISTED;
      lines.put(AnonymousRights.SUPER_USERS, anonymous.superUsers());
    }
  }

  /** Returns what precedes a property for one listener. */
  public static String prefix(String listener) {
    return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
  }
}
