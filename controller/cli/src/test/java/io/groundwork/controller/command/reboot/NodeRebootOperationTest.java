package io.groundwork.controller.command.reboot;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.kubeadm.cluster.NodeReboot;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reboots the nodes cp1 and w1 of a Kubernetes cluster, with the real component. */
@Timeout(60)
class NodeRebootOperationTest {
  private final FakeKubernetesCluster kubernetes = new FakeKubernetesCluster();
  private final Map<String, FakeMachine> machines = new TreeMap<>();
  private final Map<String, Answer> drains = new HashMap<>();
  private final PlanContextBuilder cluster = cluster();
  private final RunScenario scenario = new RunScenario(cluster);
  private boolean kubeletsReport = true;

  private static PlanContextBuilder cluster() {
    PlanContextBuilder cluster =
        PlanContextBuilder.kubernetesNodes("1.29.6").set("/components/kubeadm/cluster", "{}");
    for (String host : cluster.hosts()) {
      cluster.facts(host).file("/etc/kubernetes/kubelet.conf", "");
      cluster.facts(host).file("/etc/kubernetes/pki/ca.crt", "ours");
    }
    return cluster;
  }

  @BeforeEach
  void setUp() {
    scenario.nodes.forEach((host, node) -> {
      machines.put(host, new FakeMachine(node, scenario.journal));
      Function<NodeQuery<?>, Answer> machine = node.answers;
      node.answers =
          query -> query instanceof KubernetesQuery ? answer(host, query) : machine.apply(query);
    });
  }

  private Answer answer(String host, NodeQuery<?> query) {
    if (query instanceof KubernetesQuery.Drain drain) {
      scenario.journal.add("drain " + drain.node());
      return drains.getOrDefault(drain.node(), new Answer.Text("drained"));
    } else if (query instanceof KubernetesQuery.EndDrain end) {
      scenario.journal.add(
          "drain " + end.node() + (end.awaitsWorkloads() ? " ends" : " is cancelled"));
    } else if (query instanceof KubernetesQuery.Objects list
        && list.columns().contains(".status.nodeInfo.bootID")) {
      String boot = kubeletsReport ? "boot-2" : "boot-1";
      return listOf("cp1\t" + boot + "\tTrue\nw1\t" + boot + "\tTrue");
    }
    return kubernetes.answer(host, query);
  }

  private int reboot() {
    scenario.exit = new ExitCodes(ExitCodes.FAILED);
    scenario.run(
        new RebootOperation(
            new RebootOptions(null, false, Duration.ofMinutes(20), false, UserConsent.GIVEN)));
    return scenario.exit();
  }

  private List<String> actions() {
    return scenario.journal.lines().stream().filter(l -> l.matches("drain .*|.* reboots")).toList();
  }

  @Test
  void eachNodeIsDrainedBeforeItsRebootAndServesAgainBeforeTheNext() {
    assertThat(reboot()).isZero();

    assertThat(actions())
        .containsExactly(
            "drain cp1",
            "cp1 reboots",
            "drain cp1 ends",
            "drain w1",
            "w1 reboots",
            "drain w1 ends");
    assertThat(scenario.events(Event.GateChecked.class))
        .filteredOn(gate -> gate.gate().equals("pods reach each other and DNS"))
        .hasSize(2);
    assertThat(scenario.events(Event.Finding.class))
        .filteredOn(finding -> finding.id().equals("control-plane-reboot"))
        .extracting(Event.Finding::host)
        .containsExactly("cp1");
  }

  @Test
  void aDrainThatCannotFinishIsCancelledAndStopsTheRun() {
    drains.put("cp1", new Answer.Failure("a disruption budget forbids it", false));

    assertThat(reboot()).isEqualTo(3);

    assertThat(actions())
        .containsOnly("drain cp1", "drain cp1 is cancelled")
        .endsWith("drain cp1 is cancelled");
    assertThat(scenario.events(Event.Failed.class))
        .extracting(Event.Failed::why)
        .containsExactly("it could not be drained");
    assertThat(machines.values()).allMatch(machine -> machine.record == null);
  }

  @Test
  void aNodeStaysCordonedUntilItsKubeletReportsAndTheNextRunContinuesThere() {
    scenario.limit = List.of("w1");
    kubeletsReport = false;
    assertThat(reboot()).isEqualTo(3);
    assertThat(actions()).containsExactly("drain w1", "w1 reboots");

    kubeletsReport = true;
    scenario.forgetCancellation();
    assertThat(reboot()).isZero();
    assertThat(actions()).containsExactly("drain w1", "w1 reboots", "drain w1 ends");
  }

  @Test
  void aNodeWhoseRoleWasDroppedDoesNotRebootWithoutADrain() {
    cluster.set("/hosts/w1/roles", "[]");
    cluster.facts("w1").file(NodeReboot.JOINED, "kind: Config");

    assertThat(reboot()).isEqualTo(3);

    assertThat(scenario.events(Event.Finding.class))
        .filteredOn(finding -> finding.id().equals("node-drain"))
        .extracting(Event.Finding::host)
        .containsExactly("w1");
    assertThat(actions()).isEmpty();
  }

  @Test
  void noNodeIsDrainedWhileAnotherOneIsNotReady() {
    kubernetes.objects.put("nodes", "cp1\tTrue\tv1.29.6\t\nw1\tFalse\tv1.29.6\tdisk full\n");

    assertThat(reboot()).isEqualTo(3);

    assertThat(actions()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ProxyJump ADDRESS",
        "ProxyJump ADDRESS,inner.example",
        "ProxyJump gate\nHost gate\nHostName ADDRESS",
        "ProxyJump 127.0.0.1:2201\nHost cp1\nHostName 127.0.0.1\nPort 2201",
        "ProxyCommand ssh -W %h:%p ops@cp1"
      })
  void aBastionOfTheSshConfigurationDoesNotReboot(String lines, @TempDir Path folder)
      throws IOException {
    Path config = folder.resolve("config");
    Files.writeString(
        config, "Host w1\n" + lines.replace("ADDRESS", cluster.host("cp1").address()) + "\n");
    cluster.set("/ssh/config", config.toString());

    assertThat(reboot()).isEqualTo(3);

    assertThat(scenario.events(Event.Finding.class))
        .filteredOn(finding -> finding.id().equals("own-machine"))
        .extracting(Event.Finding::seen)
        .containsExactly("Groundwork reaches w1 through this machine");
    assertThat(actions()).isEmpty();
  }

  @Test
  void theBastionOfAnotherHostDoesNotReboot() {
    cluster.set("/hosts/w1/ssh/bastion/address", cluster.host("cp1").address());

    assertThat(reboot()).isEqualTo(3);

    assertThat(scenario.events(Event.Finding.class))
        .extracting(Event.Finding::seen)
        .contains("Groundwork reaches w1 through this machine");
    assertThat(actions()).isEmpty();
  }
}
