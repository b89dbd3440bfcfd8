package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubernetes.StatefulService;
import java.util.List;

/**
 * Passes when a client in a pod can send a message through each broker and read it, with the
 * addresses that the brokers advertise within the cluster.
 */
record MessagesFromInside(String controlPlane, StatefulService service)
    implements BrokerGate, TrialGate {
  @Override
  public String name() {
    return "messages from inside";
  }

  @Override
  public List<String> probeHosts() {
    return List.of();
  }

  @Override
  public Verdict attempt(NodeTrials nodeTrials) {
    return Verdict.ofText(
        nodeTrials.attempt(
            controlPlane,
            new KubernetesQuery.Run(
                service.namespace(),
                service.name() + "-0",
                service.name(),
                List.of(
                    "sh",
                    StatefulService.CONFIG + "/messages.sh",
                    String.valueOf(service.replicas())),
                // The script outlives a query that ends early. A second one beside it would take
                // memory from the broker, so the first has all the time of the gate.
                (int) timeout().toMillis())));
  }
}
