package io.groundwork.controller.component.hosts;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.AssignedPartitions;
import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.DeferredCheck;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.RebootHooks;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The file no longer gives node3 its roles, but its broker and its controller are installed. */
class DroppedRolesTest {
  private static final String OUR_PODS = "kafka\t3\tsh /config/start.sh\n";
  private static final NodeQueries SILENT = (host, query) -> new Answer.Failure("timed out", false);

  private final PlanContextBuilder cluster = Kafka4Install.complete();

  @BeforeEach
  void dropRoles() {
    cluster.set("/hosts/node3", "{address: 10.77.0.13, roles: [jdk]}");
  }

  private List<Gate> deferredChecks(String component) {
    return cluster.gates(component).stream().filter(DeferredCheck.class::isInstance).toList();
  }

  private void stop() {
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());
  }

  @Test
  void afterAStopAGateFindsTheBroker() {
    assertThat(deferredChecks("kafka")).isEmpty();
    stop();
    Gate gate = deferredChecks("kafka").get(0);

    assertThat(gate.check(SILENT)).isEqualTo(new Verdict.NotYet("timed out"));
    assertThat(gate.check((host, query) -> new AssignedPartitions(List.of(0, 1), List.of())))
        .isInstanceOf(Verdict.Pass.class);
    assertThat(gate.check((host, query) -> new AssignedPartitions(List.of(0, 1, 2), List.of())))
        .asString()
        .contains("Never", "the brokers [2], which are not in the inventory");
  }

  @Test
  void aFirstInstallationHasNoSuchGate() {
    PlanContextBuilder fresh = PlanContextBuilder.kafka4();

    assertThat(fresh.gates("kafka")).noneMatch(DeferredCheck.class::isInstance);
    assertThat(fresh.gates("kafka-controller")).noneMatch(DeferredCheck.class::isInstance);
  }

  private List<String> reboot(String host) {
    Findings findings = new Findings();
    new HostsComponent()
        .checkReboot(
            cluster.planContext(),
            cluster.host(host),
            () -> {
              throw new AssertionError("the facts are enough");
            },
            findings);
    return FindingText.problems(findings.all());
  }

  @Test
  void itsMachineDoesNotRebootPastTheGates() {
    assertThat(reboot("node1")).isEmpty();
    assertThat(reboot("node3"))
        .hasSize(2)
        .contains(
            "E node3 removed-role: kafka.service runs, but the host does not have the role kafka");
  }

  private List<Finding> removeRule(String source, int port) {
    String rule =
        "rule family=\"ipv4\" source address=\"%s\" port port=\"%d\" protocol=\"tcp\" accept"
            .formatted(source, port);
    Findings findings = new Findings();
    PlanContextBuilder.component("baseline")
        .liveChecks(cluster.planContext())
        .run(
            LiveCheck.DEPENDANTS,
            new LiveCheck.Changes(
                Map.of(
                    new Firewall(List.of(), false), Drift.of("no longer in zone public", rule, "")),
                (component, host) -> true,
                SILENT),
            findings);
    return findings.all();
  }

  @Test
  void theFirewallKeepsItsRules() {
    assertThat(removeRule("10.77.0.13", 7071)).hasSize(2);
    assertThat(removeRule("10.77.0.11", 9092)).map(Finding::id).containsExactly("port-in-use");
    assertThat(removeRule("10.77.0.130", 2049)).isEmpty();
  }

  private static NodeQueries statefulSets(String rows) {
    return (host, query) -> listOf(rows);
  }

  @Test
  void aNodeIsNotDrainedUnderPodsThatTheFileLacksEvenWithoutTheirManifest() {
    PlanContextBuilder nodes = KubernetesMembers.of("1.34.3", "1.34.3");
    RebootHooks kafka = (RebootHooks) PlanContextBuilder.component("kubernetes-kafka");
    Gate gate = kafka.gatesBeforeReboot(nodes.planContext(), nodes.host("w1")).get(0);

    assertThat(gate.check(statefulSets(OUR_PODS)))
        .asString()
        .contains("Never", "no host has the role kubernetes-kafka");
    assertThat(
            gate.check(statefulSets(OUR_PODS.replace("3", "0") + "kafka\t3\t/setup.sh\nkafka\t3")))
        .isInstanceOf(Verdict.Pass.class);
    assertThat(gate.check(SILENT)).isInstanceOf(Verdict.NotYet.class);
  }

  private static List<Finding> closeNodePorts(
      PlanContextBuilder nodes, NodeQueries server, String... remaining) {
    String rule = "rule family=\"ipv4\" port port=\"30092-30094\" protocol=\"tcp\" accept";
    Findings findings = new Findings();
    PlanContextBuilder.component("baseline")
        .liveChecks(nodes.planContext())
        .run(
            LiveCheck.DEPENDANTS,
            new LiveCheck.Changes(
                Map.of(new Firewall(List.of(remaining), false), Drift.of("no longer", rule, "")),
                (component, host) -> true,
                server),
            findings);
    return findings.all();
  }

  @Test
  void theNodePortsOfPodsThatTheFileLacksStayOpen() {
    PlanContextBuilder nodes = KubernetesMembers.of("1.34.3", "1.34.3");

    assertThat(closeNodePorts(nodes, statefulSets(OUR_PODS), "6443/tcp 10.0.0.0/8"))
        .map(Finding::id)
        .containsExactly("port-in-use");
    assertThat(closeNodePorts(nodes, statefulSets(OUR_PODS), "30000-32767/tcp 10.0.0.0/8"))
        .isEmpty();
    assertThat(closeNodePorts(nodes, statefulSets(""))).isEmpty();
  }

  @Test
  void withoutAnApiServerTheAppliedManifestKeepsTheNodePortsOpen() {
    PlanContextBuilder nodes = KubernetesMembers.of("1.34.3", "1.34.3");
    assertThat(closeNodePorts(nodes, SILENT)).isEmpty();

    nodes.facts("cp1").directory(KubernetesCluster.manifests(), "kubernetes-kafka.yaml");
    assertThat(closeNodePorts(nodes, SILENT)).map(Finding::id).containsExactly("port-in-use");

    nodes.set("/components/kubernetes-kafka", "{version: 4.4.0, storage_class: ours, replicas: 1}");
    nodes.set("/hosts/w1/roles", "[kubeadm, kubernetes-kafka]");
    assertThat(closeNodePorts(nodes, SILENT)).isEmpty();
  }
}
