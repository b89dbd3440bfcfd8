package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LastLogErrorTest {
  private static final String ERROR =
      "node1 kubelet[98]: E1221 09:50:27.1 98 pod_workers.go:191] Error syncing pod";
  private static final String WARNING =
      "node1 kubelet[98]: W1221 09:50:33.0 98 manager.go:949] Error getting perf_event path";

  /** The kubelet warns all the time, often about errors without effect. */
  @Test
  void warningsOfKubernetesAreNotErrors() {
    assertThat(LastLogError.of(ERROR + "\n" + WARNING)).isEqualTo(ERROR);
    assertThat(LastLogError.of(WARNING)).isEmpty();
  }

  @Test
  void theNameOfAPropertyIsNotAnError() {
    String error = "kafka[7]: the lookup of node2 failed.";
    String setting = "kafka[7]: \tconnection.failed.authentication.delay.ms = 100";
    assertThat(LastLogError.of(error + "\n" + setting)).isEqualTo(error);
  }
}
