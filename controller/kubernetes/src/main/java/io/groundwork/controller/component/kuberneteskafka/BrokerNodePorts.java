package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.kubernetes.StatefulService;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The ports on the nodes through which clients outside of the cluster reach each broker: the
 * template model of their manifest.
 *
 * @param first port of the first broker
 */
public record BrokerNodePorts(StatefulService service, int first) {
  /** The port of one pod. */
  public record PodPort(String pod, int nodePort) {}

  public List<PodPort> ports() {
    return IntStream.range(0, service.replicas())
        .mapToObj(id -> new PodPort(service.name() + "-" + id, first + id))
        .toList();
  }

  /** Returns the port in the pods. */
  public int target() {
    return KubernetesKafka.EXTERNAL_PORT;
  }

  /** Returns the manifest. */
  public String manifest() {
    return Templates.render("kubernetes/broker-ports.yaml", this);
  }
}
