package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubernetes.PodAddress;
import io.groundwork.controller.component.kubernetes.StatefulService;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Passes when all brokers are registered with the addresses at which clients outside of the pods
 * can reach them, and when the cluster has an active controller.
 */
record BrokersRegistered(
    String controlPlane, StatefulService service, @Nullable Integer firstNodePort, boolean isKraft)
    implements BrokerGate {
  private static final int METADATA_MILLIS = 20_000;

  @Override
  public String name() {
    return "brokers registered";
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    return PodAddress.evaluate(
        nodeQueries,
        controlPlane,
        service,
        pods -> evaluate(nodeQueries, BrokerGate.endpoints(pods, firstNodePort)));
  }

  private Verdict evaluate(NodeQueries nodeQueries, Map<String, String> endpoints) {
    KafkaQuery.Registry query =
        new KafkaQuery.Registry(String.join(",", endpoints.values()), METADATA_MILLIS);
    return Verdict.of(nodeQueries.ask(controlPlane, query), found -> compare(found, endpoints));
  }

  private Verdict compare(ClusterAnswer.Registry registry, Map<String, String> endpoints) {
    for (Map.Entry<String, String> broker : endpoints.entrySet()) {
      String present = registry.brokers().getOrDefault(Integer.valueOf(broker.getKey()), "");
      if (!present.equals(broker.getValue())) {
        return new Verdict.NotYet(
            "broker "
                + broker.getKey()
                + (present.isEmpty()
                    ? " is not registered"
                    : " is registered at " + present + ", not at " + broker.getValue()));
      }
    }
    Integer controller = registry.controller();
    if (isKraft && controller == null) {
      return new Verdict.NotYet("there is no active controller");
    }
    return new Verdict.Pass(
        String.join(", ", endpoints.values())
            + (isKraft ? "; broker " + controller + " is the active controller" : ""));
  }
}
