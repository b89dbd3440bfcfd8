package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubernetes.PodAddress;
import io.groundwork.controller.component.kubernetes.StatefulService;
import org.jspecify.annotations.Nullable;

/**
 * Passes when a client outside of the pods can send a message through the node port of each broker,
 * and read it through that of another one. Without node ports, it uses the pods' addresses.
 */
record MessagesFromOutside(
    String controlPlane, StatefulService service, @Nullable Integer firstNodePort)
    implements BrokerGate, TrialGate {
  private static final int ROUND_TRIP_MILLIS = 45_000;
  private static final int MOST_COPIES = 3;

  @Override
  public String name() {
    return firstNodePort == null ? "messages from a node" : "messages from outside";
  }

  @Override
  public Verdict attempt(NodeTrials nodeTrials) {
    int copies = Math.min(MOST_COPIES, service.replicas());
    return PodAddress.evaluate(
        nodeTrials,
        controlPlane,
        service,
        pods ->
            Verdict.ofText(
                nodeTrials.attempt(
                    controlPlane,
                    new KafkaQuery.RoundTrip(
                        BrokerGate.endpoints(pods, firstNodePort), copies, ROUND_TRIP_MILLIS))));
  }
}
