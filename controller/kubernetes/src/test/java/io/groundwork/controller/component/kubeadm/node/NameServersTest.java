package io.groundwork.controller.component.kubeadm.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.ClusterDns;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks when CoreDNS forwards to the name servers of the nodes. */
class NameServersTest {
  private static final String USUAL = "/etc/resolv.conf#nameserver";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.34.3").set("/components/kubeadm/cluster", "{}");

  private void everywhere(String path, String content) {
    cluster.hosts().forEach(host -> cluster.facts(host).file(path, content));
  }

  private List<Resource> dns() {
    return cluster.resources("kubeadm", "cp1").stream()
        .filter(ClusterDns.class::isInstance)
        .toList();
  }

  @Test
  void aNameServerAtALoopbackAddressCountsAsNone() {
    for (String lines : List.of("", "nameserver 127.0.0.1\nnameserver ::1")) {
      everywhere(USUAL, lines);
      assertThat(dns()).containsExactly(new ClusterDns(false));
    }
    assertThat(FindingText.problems(cluster.preflight("kubeadm")))
        .contains("W w1 name-server: /etc/resolv.conf has no name server that pods can reach");
  }

  @Test
  void theNameServersBehindSystemdResolvedCount() {
    everywhere(USUAL, "nameserver 127.0.0.53");
    everywhere("/run/systemd/resolve/resolv.conf#nameserver", "nameserver 10.77.0.1");
    assertThat(dns()).containsExactly(new ClusterDns(true));
    assertThat(FindingText.problems(cluster.preflight("kubeadm"))).isEmpty();
  }

  @Test
  void aKubeletWithAFileOfItsOwnIsLeftAlone() {
    everywhere(USUAL, "");
    everywhere("/var/lib/kubelet/config.yaml#resolvConf:", "resolvConf: /etc/pods.conf");
    assertThat(dns()).isEmpty();
  }

  @Test
  void oneNodeWithoutANameServerDecidesOnlyForANewCluster() {
    everywhere(USUAL, "nameserver 10.77.0.1");
    cluster.facts("w1").file(USUAL, "");
    assertThat(dns()).containsExactly(new ClusterDns(false));
    cluster.facts("cp1").file(KubeNode.MEMBER, "kind: Config\n");
    assertThat(dns()).isEmpty();
  }
}
