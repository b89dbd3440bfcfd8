package io.groundwork.controller.component.kuberneteszookeeper;

import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.kubernetes.WorkloadReady;
import java.time.Duration;

/** Common defaults for the gates of the ensemble, which are checked from a control plane node. */
interface EnsembleGate extends Gate {

  @Override
  default String component() {
    return KubernetesZooKeeper.NAME;
  }

  @Override
  default Duration timeout() {
    return WorkloadReady.TIMEOUT;
  }
}
