package io.groundwork.controller.component.kafka.ownership;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Connection;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.security.AnonymousSettings;
import io.groundwork.controller.component.security.SecurityChecklist;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.report.Event.Finding;

/** Reviews a change of what clients without a login may do. */
public record AnonymousClients(PlanContext planContext, Brokers brokers) {
  private static final String ALLOW_EVERYONE = "allow.everyone.if.no.acl.found";

  public void check(Findings findings) {
    KafkaListeners listeners = brokers.all().get(0).listeners();
    boolean allowsEveryone = brokers.all().stream().anyMatch(AnonymousClients::allowsEveryone);
    if (AnonymousSettings.of(planContext.inventory()).isPresent()) {
      if (listeners.beginsToLimit()) {
        KafkaOwnership.known(planContext).connections().stream()
            .filter(each -> isPlain(each, brokers))
            .map(AnonymousClients::refusal)
            .forEach(findings::add);
      }
      if (allowsEveryone) {
        findings.add(
            Finding.warning(
                null,
                SecurityChecklist.ANONYMOUS_CLIENTS,
                "security.anonymous limits only what has an ACL",
                ALLOW_EVERYONE + " opens all other topics and groups to everybody",
                "Delete this line from kafka.properties."));
      }
    } else if (allowsEveryone && listeners.beginsToLimit()) {
      findings.add(
          Finding.error(
              null,
              SecurityChecklist.ANONYMOUS_CLIENTS,
              "users would lose what " + ALLOW_EVERYONE + " allows them",
              "clients without a login get an ACL for all topics and groups, so none is without an ACL",
              "List each user's rights under security.users, and delete this line from kafka.properties."));
    }
  }

  private static boolean allowsEveryone(Broker broker) {
    return Boolean.parseBoolean(
        broker.settings().properties().getOrDefault(ALLOW_EVERYONE, "").strip());
  }

  /** Checks whether a service connects to the port at which a broker needs no login. */
  public static boolean isPlain(Connection connection, Brokers brokers) {
    return connection.servers().stream().anyMatch(server -> isPlain(server, brokers));
  }

  private static boolean isPlain(ServiceAddress server, Brokers brokers) {
    return brokers.reachable().stream()
        .filter(broker -> ClosingPorts.leadsTo(server, broker))
        .map(broker -> broker.process().listeners().get(KeptListeners.PLAINTEXT))
        .anyMatch(plain -> plain != null && plain.port() == server.port());
  }

  /** Workers change after the brokers, and their tasks fail for good when they are denied. */
  private static Finding refusal(Connection connection) {
    return Finding.error(
        null,
        SecurityChecklist.ANONYMOUS_CLIENTS,
        connection.describe() + " without a login",
        "security.anonymous would deny it its topics before it gets a login",
        "First run install with encryption: both, and without security.anonymous. Then add it, and run install again.");
  }
}
