package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.Condition.Client;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.SecurityChecklist;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Names the clients that still connect to brokers without encryption, before that way is closed.
 * Connections from the hosts of its services are left to {@code OwnershipGuard}.
 */
public final class UnencryptedClients {

  private static final int SHOWN = 20;

  private UnencryptedClients() {}

  public static void check(
      PlanContext planContext, Map<String, Condition> conditions, Findings findings) {
    KafkaListeners listeners = KafkaListeners.of(planContext);
    if (!listeners.present().isPlain() || listeners.wanted() != EncryptionStage.REQUIRED) {
      return;
    }
    Set<String> members =
        MemberComponent.NAMES.stream()
            .flatMap(role -> planContext.hostsWith(role).stream())
            .flatMap(host -> planContext.facts(host).addresses().stream())
            .collect(Collectors.toSet());
    for (Host host : planContext.hostsWith(Broker.NAME)) {
      Condition condition = conditions.get(host.name());
      ServiceAddress started =
          RunningProcess.ofBroker(planContext.facts(host)).listeners().get("PLAINTEXT");
      int port = started == null ? Broker.settings(host).port() : started.port();
      List<Client> clients =
          condition == null
              ? List.of()
              : condition.clients().stream()
                  .filter(client -> client.port() == port && !members.contains(client.address()))
                  .toList();
      if (clients.isEmpty()) {
        new HostCheck(findings, host.name(), SecurityChecklist.UNENCRYPTED_CLIENTS)
            .pass("no client on another host than the cluster's uses port " + port);
      } else {
        var _ =
            AcceptedLimitations.reportLimitation(
                findings,
                host,
                SecurityChecklist.UNENCRYPTED_CLIENTS,
                "clients still use port " + port + " without TLS: " + describe(clients),
                "this port is about to close, and they could not connect any more",
                "Give them an account first: 'groundwork client USER' writes what they need.");
      }
    }
  }

  private static String describe(List<Client> clients) {
    String first =
        clients.stream()
            .limit(SHOWN)
            .map(client -> client.address() + " (" + client.connections() + ")")
            .collect(Collectors.joining(", "));
    return clients.size() > SHOWN ? first + " and " + (clients.size() - SHOWN) + " more" : first;
  }
}
