package io.groundwork.controller.component.kafka.logins;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.Condition.Client;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.FactRequest.PathState;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.resource.BinaryFile;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.process.KeyRefusal;
import io.groundwork.controller.component.kafka.process.LoginJar;
import io.groundwork.controller.component.security.SecurityChecklist;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.component.shared.service.StartedProperties;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The logins of the company that a broker was started with, and how they fare. */
public record StartedLogins(Host host, Facts facts) {

  private static final List<String> KEY_FILES =
      List.of("/var/cache/kafka", "/opt/groundwork-cache/kafka").stream()
          .map(directory -> directory + BrokerLogins.KEYS_FILE)
          .toList();
  private static final List<String> KEY_LINES = List.of("count=", "problem=", "since=");

  public static StartedLogins of(PlanContext planContext, Host host) {
    return new StartedLogins(host, planContext.facts(host));
  }

  /** Returns what must be known of a broker's host. */
  public static List<FactRequest<?>> requests(Host host) {
    if (!host.has(SecuritySettings.NAME)) {
      return List.of();
    }
    List<FactRequest<?>> requests =
        PathState.of(List.of(BrokerLogins.DIRECTORY, LoginJar.DIRECTORY));
    requests.addAll(
        StartedProperties.requests(
            Broker.UNIT,
            Broker.PROPERTIES,
            List.of(BrokerLogins.LISTENERS + "=", BrokerLogins.KEYS + "=")));
    KEY_FILES.forEach(file -> KEY_LINES.forEach(line -> requests.add(new FileLines(file, line))));
    return requests;
  }

  private RunningProcess process() {
    return RunningProcess.ofBroker(facts);
  }

  /** Checks whether the broker was started with a listener for tokens. */
  boolean hasOAuth() {
    return process().properties().get(BrokerLogins.KEYS) != null;
  }

  /** Reports a running broker that gets no keys from the OAuth provider. */
  public void checkKeys(Findings findings) {
    String file = process().properties().get(BrokerLogins.KEYS);
    boolean isAsked = file != null && host.has(SecuritySettings.NAME) && KEY_FILES.contains(file);
    if (file == null || !isAsked || !process().isListening()) {
      return;
    }
    Map<String, String> state = new HashMap<>();
    for (String line : KEY_LINES) {
      state.putAll(StartedProperties.parse(facts.text(new FileLines(file, line)).orElse("")));
    }
    if (!state.containsKey("problem")) {
      return;
    }
    HostCheck check = new HostCheck(findings, host.name(), SecurityChecklist.OAUTH_KEYS);
    String why =
        "the provider has sent none since " + state.get("since") + ": " + state.get("problem");
    String action = "Check the provider. The broker keeps asking it, and needs no restart.";
    if ("0".equals(state.get("count"))) {
      check.error("the broker refuses all tokens, because it has no keys", why, action);
    } else {
      check.warning("the broker checks tokens with the last keys that it had", why, action);
    }
  }

  /** Names the clients of a listener that the inventory closes, or gives another login. */
  public void checkClosing(Condition condition, Set<String> members, Findings findings) {
    List<String> wanted =
        NetworkListener.of(host, facts).stream()
            .map(listener -> listener.name() + ":" + listener.login().word())
            .toList();
    for (String started : process().properties().list(BrokerLogins.LISTENERS)) {
      String[] parts = started.split(":", 2);
      ServiceAddress address = process().listeners().get(parts[0]);
      if (address == null || wanted.contains(started)) {
        continue;
      }
      List<String> clients =
          condition.clients().stream()
              .filter(client -> client.port() == address.port())
              .map(Client::address)
              .filter(client -> !members.contains(client))
              .toList();
      if (!clients.isEmpty()) {
        var _ =
            AcceptedLimitations.reportLimitation(
                findings,
                host,
                SecurityChecklist.LOGIN_CLIENTS,
                "clients still log in with %s at port %d: %s"
                    .formatted(parts[parts.length - 1], address.port(), Format.shortList(clients)),
                "this listener is about to close, and they could not connect any more",
                "Give them another login first: 'groundwork client USER' writes what they need.");
      }
    }
  }

  /** Returns the removal of the files that the broker no longer needs, such as its keytab. */
  List<Resource> leftovers(List<Resource> wanted) {
    Set<String> kept = wanted.stream().map(Resource::startupFile).collect(Collectors.toSet());
    List<Resource> removals = new ArrayList<>();
    for (String directory : List.of(BrokerLogins.DIRECTORY, LoginJar.DIRECTORY)) {
      Facts.FileFact found = host.has(SecuritySettings.NAME) ? facts.file(directory) : null;
      if (found == null) {
        continue;
      }
      List<String> own =
          found.entries().stream().filter(name -> !name.startsWith(KeyRefusal.JARS)).toList();
      own.stream()
          .map(name -> directory + "/" + name)
          .filter(path -> !kept.contains(path))
          .forEach(path -> removals.add(new BinaryFile.Reverted(path)));
      if (wanted.isEmpty() && own.size() == found.entries().size()) {
        removals.add(new Directory.Reverted(directory, false));
      }
    }
    return removals;
  }
}
