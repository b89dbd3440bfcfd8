package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.controller.component.Gate.StartupProgress;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import java.util.List;

/**
 * Passes when the broker is registered under its own id, with the endpoint from the inventory, or
 * with the one that it still runs with.
 */
public record BrokerRegistered(Brokers brokers, Broker broker)
    implements SingleBrokerGate, MetadataGate {

  @Override
  public String name() {
    return "broker registered";
  }

  @Override
  public StartupProgress startupProgress() {
    return new BrokerStartupProgress(broker);
  }

  @Override
  public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
    BrokerRegistry state = brokers.registry(nodeQueries);
    List<String> endpoints = state.endpoints().get(broker.id());
    if (endpoints == null) {
      return new Verdict.NotYet("broker " + broker.id() + " not registered");
    }
    return endpoints.stream()
        .filter(broker::isRegisteredAt)
        .findFirst()
        .<Verdict>map(at -> new Verdict.Pass("id " + broker.id() + " at " + at))
        .orElseGet(() ->
            new Verdict.NotYet(
                "broker "
                    + broker.id()
                    + " is registered at "
                    + String.join(", ", endpoints)
                    + ", not at "
                    + broker.registration()));
  }
}
