package io.groundwork.controller.component.kafka.cluster;

import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.report.StatusKind;
import org.jspecify.annotations.Nullable;

/**
 * Passes when the cluster has an active controller. With ZooKeeper, it must be one of the
 * registered brokers; without, the component of the controllers checks the others.
 */
public record OneController(Brokers brokers) implements MetadataGate {

  @Override
  public String name() {
    return "one controller";
  }

  @Override
  public StatusKind statusKind() {
    return StatusKind.LEADER;
  }

  /** Returns the host of the broker that is the controller; null if none is known to be. */
  public @Nullable String controllingBroker(NodeQueries nodeQueries) {
    try {
      Integer id = brokers.registry(nodeQueries).controller();
      return brokers.all().stream()
          .filter(broker -> id != null && broker.id() == id)
          .map(Broker::name)
          .findFirst()
          .orElse(null);
    } catch (UnreadableException e) {
      return null; // The gate reports why.
    }
  }

  @Override
  public Verdict evaluate(NodeQueries nodeQueries) throws UnreadableException {
    BrokerRegistry state = brokers.registry(nodeQueries);
    Integer id = state.controller();
    if (id == null) {
      return new Verdict.NotYet("no controller yet");
    }
    if (!brokers.metadataStore().isActive(id, state.endpoints().keySet())) {
      return new Verdict.NotYet("the controller is broker " + id + ", which is not registered");
    }
    if (brokers.metadataStore().needsBroker() || !state.endpoints().containsKey(id)) {
      return new Verdict.Pass("controller " + id);
    }
    return brokers.all().stream()
        .filter(b -> b.id() == id)
        .findFirst()
        .<Verdict>map(b -> new Verdict.Pass("broker " + id + ", " + b.name()))
        .orElseGet(() ->
            new Verdict.NotYet(
                "the controller is broker " + id + ", which is not in the inventory"));
  }
}
