package io.groundwork.controller.component.kafka.ownership;

import io.groundwork.controller.component.kafka.checklist.TopicChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaOwnership.Connection;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.shared.service.ServiceAddress;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;

/**
 * Finds the services that look for the brokers only at ports which are closed already. Brokers that
 * were stopped start on their new port before {@link OwnershipGuard} can ask who uses the old one.
 */
public record ClosedPorts(Brokers brokers) {
  public List<Finding> findings(List<Connection> connections) {
    return connections.stream()
        .filter(
            each -> !each.servers().isEmpty() && each.servers().stream().allMatch(this::isClosed))
        .map(each ->
            Finding.error(
                null,
                TopicChecklist.PORT_CLOSED,
                each.describe(),
                "the brokers run, but do not listen there",
                each.owner().release()))
        .toList();
  }

  /** Another program on a broker's host, or a forwarded port, may be what the service means. */
  private boolean isClosed(ServiceAddress server) {
    int port = server.port();
    List<Broker> addressed =
        brokers.reachable().stream().filter(each -> ClosingPorts.leadsTo(server, each)).toList();
    return !addressed.isEmpty()
        && addressed.stream()
            .allMatch(broker ->
                broker.process().isListening()
                    && KeptListeners.of(broker.host()).isEmpty()
                    && broker.networks().stream().noneMatch(each -> each.advertisedPort() == port)
                    && broker.process().listeners().values().stream()
                        .noneMatch(each -> each.port() == port)
                    && broker.process().facts().listeners().stream()
                        .noneMatch(each -> each.port() == port));
  }
}
