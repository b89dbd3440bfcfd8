package io.groundwork.controller.component.security;

import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.condition.Condition.Client;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Names the clients that still connect to a member without encryption, before that port is closed.
 * Connections from the hosts of the cluster's services are left to {@code OwnershipGuard}.
 */
public final class UnencryptedClients {
  private static final int SHOWN = 20;

  private final Map<String, Condition> conditions;
  private final Set<String> members;

  public UnencryptedClients(PlanContext planContext, Map<String, Condition> conditions) {
    this.conditions = conditions;
    this.members =
        MemberComponent.NAMES.stream()
            .flatMap(role -> planContext.hostsWith(role).stream())
            .flatMap(host -> planContext.facts(host).addresses().stream())
            .collect(Collectors.toSet());
  }

  /**
   * Checks a port that the run closes.
   *
   * @param action what to do about its clients, in sentences
   */
  public void check(Host host, int port, String action, Findings findings) {
    Condition condition = conditions.get(host.name());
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
              action);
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
