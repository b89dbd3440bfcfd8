package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.PlanContextBuilder;
import org.junit.jupiter.api.Test;

/** Covers versions that 1.0.0 took as written, because they name an image or a file. */
class ReleasedVersionSpellingsTest {
  @Test
  void anImageOfZooKeeperMayNameOnlyItsReleaseLine() {
    PlanContextBuilder cluster =
        PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml")
            .set("/components/kubernetes-zookeeper/version", "'3.9'");

    assertThat(cluster.validate("kubernetes-zookeeper").messages()).isEmpty();
  }

  @Test
  void theVersionOfASingleProgramKeepsItsPrefix() {
    PlanContextBuilder cluster =
        PlanContextBuilder.kubernetesNodes("1.30.1")
            .set(
                "/components/kubeadm/archives",
                "[{name: crictl, version: v1.30.0, archive: '/dist/crictl-{version}.tar.gz'}]");

    assertThat(cluster.host(cluster.hosts().get(0)).settings("kubeadm", Record.class).toString())
        .contains("archive=/dist/crictl-v1.30.0.tar.gz", "version=v1.30.0");
  }
}
