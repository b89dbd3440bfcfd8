package io.groundwork.controller.component.kuberneteskafka;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.IpAddresses;
import io.groundwork.controller.component.kubernetes.PodAddress;
import io.groundwork.controller.component.kubernetes.StatefulService;
import io.groundwork.controller.component.kubernetes.WorkloadReady;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Common defaults for the gates of the brokers, which are checked from a control plane node. */
interface BrokerGate extends Gate {

  String controlPlane();

  StatefulService service();

  @Override
  default String component() {
    return KubernetesKafka.NAME;
  }

  @Override
  default Duration timeout() {
    return WorkloadReady.TIMEOUT;
  }

  @Override
  default List<String> probeHosts() {
    return List.of(controlPlane());
  }

  /** Returns the addresses that brokers advertise to clients that are no pods, by id. */
  static Map<String, String> endpoints(List<PodAddress> pods, @Nullable Integer firstNodePort) {
    Map<String, String> endpoints = new TreeMap<>();
    for (PodAddress pod : pods) {
      endpoints.put(
          String.valueOf(pod.ordinal()),
          firstNodePort == null
              ? IpAddresses.endpoint(pod.address(), KubernetesKafka.EXTERNAL_PORT)
              : IpAddresses.endpoint(pod.node(), firstNodePort + pod.ordinal()));
    }
    return endpoints;
  }
}
