package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.KeptListener;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings;
import io.groundwork.controller.component.kafka.cluster.ListenerSettings.ClientLogin;
import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.kafka.cluster.PlainPorts;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.process.AdvertisedNames;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.security.ServiceAccounts;
import io.groundwork.controller.component.security.UnencryptedClients;
import io.groundwork.controller.component.shared.check.PortCheck;
import io.groundwork.controller.component.shared.check.PortCheck.PlannedPort;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.component.shared.setting.PortConflict;
import io.groundwork.controller.component.shared.setting.SettingProblems;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.component.zookeeper.ZooKeeperSettings;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.value.Cidr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks the ports and listeners of brokers. */
public final class ListenerValidation {
  private ListenerValidation() {}

  static void check(Inventory inventory, SettingProblems settings) {
    settings.check(host -> KeptListeners.of(host).isEmpty() ? clash(host) : null, "port");
    settings.check(host -> check(inventory, host), "listeners");
    settings.check(ListenerValidation::everyAddress, "listeners");
    checkAdvertisedPorts(inventory, settings);
    KeptListenerValidation.check(inventory, settings);
  }

  /** Refuses an advertised_port that sends clients to the endpoint of another listener. */
  private static void checkAdvertisedPorts(Inventory inventory, SettingProblems settings) {
    Map<String, String> owners = new HashMap<>();
    Set<String> redirected = new HashSet<>();
    for (Host host : inventory.with(Broker.NAME)) {
      for (NetworkListener listener : NetworkListener.of(host, Facts.NONE)) {
        String endpoint = listener.advertisedEndpoint();
        String own = listener.name().toLowerCase(Locale.ROOT) + " of " + host.name();
        String other = owners.putIfAbsent(endpoint, own);
        if (listener.advertisedPort() != listener.port() && !listener.advertised().isEmpty()) {
          redirected.add(endpoint);
        }
        if (other != null && redirected.contains(endpoint)) {
          settings.checkShared(
              new Violation(
                  "the listeners " + other + " and " + own + " both advertise " + endpoint,
                  "put {host} into advertised, or give each its own advertised_port"),
              "listeners");
          return;
        }
      }
    }
  }

  private static @Nullable Violation everyAddress(Host host) {
    for (Map.Entry<String, ListenerSettings> each : Broker.settings(host).listeners().entrySet()) {
      Cidr network = each.getValue().network();
      if (network != null && network.prefix() == 0) {
        return Violation.warning(
            "with network "
                + network
                + ", "
                + each.getKey()
                + " listens on one address of the host, not on all",
            "add a listener for each network; behind NAT, set advertised instead; kafka.bind: all is for the brokers' own ports");
      }
    }
    return null;
  }

  private static @Nullable Violation clash(Host host) {
    List<Integer> taken = new ArrayList<>();
    if (host.has(ZooKeeper.NAME)) {
      ZooKeeperSettings zookeeper = ZooKeeper.settings(host);
      taken.addAll(List.of(zookeeper.clientPort(), zookeeper.peerPort(), zookeeper.electionPort()));
    }
    if (taken.contains(Broker.settings(host).port())) {
      return new Violation(
          "port " + Broker.settings(host).port() + " is also used by ZooKeeper on this host",
          "set another port");
    }
    return host.has(Controllers.NAME)
            && Controllers.settings(host).port() == Broker.settings(host).port()
        ? new Violation(
            "port " + Broker.settings(host).port() + " is also used by the controller on this host",
            "set another port")
        : null;
  }

  private static @Nullable Violation check(Inventory inventory, Host host) {
    Set<Integer> ports = new HashSet<>();
    if (SecuritySettings.wanted(inventory).isPlain()) {
      ports.add(Broker.settings(host).port());
    }
    for (Map.Entry<String, ListenerSettings> each :
        new TreeMap<>(Broker.settings(host).listeners()).entrySet()) {
      String name = each.getKey();
      ListenerSettings listener = each.getValue();
      if (!name.matches("[a-z][a-z0-9_]*")
          || KafkaListeners.PROTOCOLS.containsKey(name.toUpperCase(Locale.ROOT))) {
        return new Violation(
            "'" + name + "' is not a valid name of a listener",
            "use lower-case letters, digits and _, and none of Kafka's own names");
      }
      if (!ports.add(listener.port())) {
        return new Violation(
            "port " + listener.port() + " of " + name + " is used twice", "set another port");
      }
      EncryptionStage stage = SecuritySettings.wanted(inventory);
      if (listener.login() != ClientLogin.NONE && !stage.isEncrypted()) {
        return new Violation(
            name + " requires a login, but TLS is off", "set components.security, or login: none");
      }
      if (listener.login() == ClientLogin.NONE && !stage.isPlain()) {
        return new Violation(
            name + " needs no login, but components.security requires one",
            "set login: password or certificate, or encryption: both");
      }
      Violation conflict = PortConflict.check(inventory, host, Broker.NAME, listener.port());
      if (conflict != null) {
        return conflict;
      }
    }
    return null;
  }

  /** Adds the ports of a broker, which a firewall must open. */
  public static void requirePorts(HostRequirements requirements, Inventory inventory, Host host) {
    KafkaSettings settings = Broker.settings(host);
    List<Host> brokers = inventory.with(Broker.NAME);
    List<Host> controllers =
        (settings.stage().usesZooKeeper() || settings.combined())
            ? inventory.with(Controllers.NAME)
            : List.of();
    List<RequiredPort> ports = new ArrayList<>();
    KeptListeners kept = KeptListeners.of(host).orElse(null);
    if (kept != null) {
      for (KeptListener listener : kept.bound()) {
        RequiredPort port =
            RequiredPort.tcp("Kafka's listener " + listener.name(), listener.port())
                .from(brokers)
                .from(controllers);
        ports.add(kept.isForControllers(listener.name()) ? port : port.fromClients());
      }
    } else {
      PlainPorts.require(
          requirements,
          inventory,
          host,
          RequiredPort.tcp("Kafka's port", settings.port())
              .from(brokers)
              .from(controllers)
              .from(ServiceAccounts.hosts(inventory))
              .fromClients());
      new TreeMap<>(settings.listeners())
          .forEach((name, listener) ->
              ports.add(
                  RequiredPort.tcp("kafka.listeners." + name, listener.port()).fromClients()));
    }
    requirements.ports(ports);
  }

  private static List<PlannedPort> planned(Host host) {
    KeptListeners kept = KeptListeners.of(host).orElse(null);
    if (kept == null) {
      String address = Broker.bindsAll(host) ? "" : host.address();
      return List.of(new PlannedPort(Broker.settings(host).port(), "kafka.port", address));
    }
    return kept.bound().stream()
        .map(each -> new PlannedPort(each.port(), "listener " + each.name(), each.on("").host()))
        .toList();
  }

  /** Names the clients of the plaintext port, if the run closes it. */
  public static void checkClients(
      PlanContext planContext, Map<String, Condition> conditions, Findings findings) {
    KafkaListeners listeners = KafkaListeners.of(planContext);
    if (listeners.present().isPlain() && !listeners.wanted().isPlain()) {
      UnencryptedClients clients = new UnencryptedClients(planContext, conditions);
      for (Host host : planContext.hostsWith(Broker.NAME)) {
        ServiceAddress started =
            RunningProcess.ofBroker(planContext.facts(host)).listeners().get("PLAINTEXT");
        clients.check(
            host,
            started == null ? Broker.settings(host).port() : started.port(),
            "Give them an account first: 'groundwork client USER' writes what they need.",
            findings);
      }
    }
  }

  /** Checks that the host has an address in each network, and that the ports are free. */
  static void preflight(PlanContext planContext, Host host, Findings findings) {
    if (KeptListeners.of(host).isPresent()) {
      PortCheck.checkSandboxed(
          findings, host.name(), planContext.facts(host), planned(host), Broker.UNIT);
    } else {
      PlainPorts.check(planContext, host, planned(host).get(0), Broker.UNIT, findings);
    }
    AdvertisedNames.preflight(planContext, host, findings);
    PublicAddresses.check(planContext, host, findings);
    for (NetworkListener listener : NetworkListener.of(host, planContext.facts(host))) {
      if (listener.address().isEmpty()) {
        new HostCheck(findings, host.name(), KafkaChecklist.LISTENERS)
            .error(
                "no address in the network of the listener "
                    + listener.name().toLowerCase(Locale.ROOT),
                "the broker would fail to start",
                "Correct kafka.listeners, or give the machine an address there.");
      }
      PortCheck.checkSandboxed(
          findings,
          host.name(),
          planContext.facts(host),
          List.of(new PlannedPort(listener.port(), "kafka.listeners", listener.address())),
          Broker.UNIT);
    }
  }
}
