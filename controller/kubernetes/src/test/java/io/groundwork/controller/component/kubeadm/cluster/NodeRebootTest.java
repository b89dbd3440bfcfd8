package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks what stands between a Kubernetes node and its reboot. */
class NodeRebootTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.kubernetesNodes("1.29.6");
  private final String node = cluster.hosts().get(0);

  private List<String> problems() {
    Findings findings = new Findings();
    NodeReboot.check(cluster.planContext(), cluster.host(node), findings);
    return FindingText.problems(findings.all());
  }

  @Test
  void aPreparedMachineRebootsButANodeThatCannotBeDrainedDoesNot() {
    assertThat(problems()).isEmpty();

    cluster.facts(node).file(KubeNode.MEMBER, "");
    assertThat(problems()).singleElement().asString().startsWith("E " + node + " node-drain");
  }
}
