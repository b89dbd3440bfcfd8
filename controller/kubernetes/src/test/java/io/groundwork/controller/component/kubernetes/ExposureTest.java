package io.groundwork.controller.component.kubernetes;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.facts.Fact;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.shared.check.AcceptedLimitations;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.ProblemRecorder;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that pods open no port unasked, and that no protection of theirs is only pretended. */
class ExposureTest {
  private static final String KAFKA = "kubernetes-kafka";
  private static final String CONSOLE = "kafka-console";

  private final PlanContextBuilder cluster = PlanContextBuilder.example("kafka-on-kubernetes.yaml");

  private void clusterHas(String... nodePorts) {
    cluster.facts("node1").answer(new FactRequest.NodePorts(), new Fact.Names(List.of(nodePorts)));
  }

  private List<String> refusals(String component) {
    LiveChecks checks = PlanContextBuilder.component(component).liveChecks(cluster.planContext());
    var on = new LiveCheck.OnPlannedHost(cluster.host("node3"), Map.of(), new FakeApiServer());
    return Findings.of(found -> checks.run(LiveCheck.PROTECTION, on, found)).all().stream()
        .filter(finding -> finding.level() == Level.ERROR)
        .map(finding -> finding.issue().text())
        .toList();
  }

  private String planned(String component) {
    return cluster
        .file("/etc/kubernetes/groundwork/" + component + ".yaml", component, "node1")
        .content();
  }

  private void addBrokerOnAHost() {
    cluster.set("/components/jdk", "{archive: /dist/jdk.tar.gz}");
    cluster.set("/components/kafka", "{version: 4.4.0, archive: /dist/kafka_2.13-4.4.0.tgz}");
    cluster.set("/hosts/b1", "{address: 10.77.0.31, roles: [kafka, kafka-controller]}");
  }

  @ParameterizedTest
  @CsvSource({"kafka-on-kubernetes.yaml", "kafka-on-kubernetes-nfs.yaml", "pulsar.yaml"})
  void noWorkloadOpensAPortOfTheNodesByDefault(String example) {
    PlanContextBuilder defaults = PlanContextBuilder.example(example);
    if (example.contains("nfs")) {
      defaults.remove("/components/kubernetes-kafka/node_port");
    }
    assertThat(WorkloadManifestsTest.manifests(defaults))
        .isNotEmpty()
        .allSatisfy(file ->
            assertThat(file.text())
                .doesNotContain("NodePort", "nodePort", "LoadBalancer", "hostPort", "hostNetwork"));
  }

  @ParameterizedTest
  @CsvSource({
    "kubernetes-kafka, 30092, kafka-1-external kafka-2-external",
    "kafka-console, 30080, kafka-console"
  })
  void anUnstatedNodePortIsKeptAndRefusedUntilItIsStatedOrDeleted(
      String component, String port, String services) {
    clusterHas(
        "kafka/kafka-2-external 30094",
        "kafka/kafka-1-external 30093",
        "kafka/kafka-console 30080",
        "other/kafka-0-external 31000");
    String kept = planned(component);
    assertThat(refusals(component))
        .singleElement()
        .asString()
        .contains("components." + component + ": node_port: " + port)
        .endsWith("delete service -n kafka " + services);

    cluster.set("/components/" + component + "/node_port", port);
    assertThat(refusals(component)).isEmpty();
    assertThat(planned(component)).isEqualTo(kept).contains("nodePort: " + port);

    cluster.remove("/components/" + component + "/node_port");
    clusterHas("other/kafka-0-external 31000");
    assertThat(refusals(component)).isEmpty();
    assertThat(planned(component)).doesNotContain("nodePort");
  }

  @Test
  void aPlanThatCouldNotAskForNodePortsAsksBeforeItChangesAnObject() {
    cluster.facts("node1").file("/etc/kubernetes/kubelet.conf", "");
    Phase first = cluster.phases(KAFKA).getFirst();
    assertThat(first.has(KubernetesObjects.class)).isFalse();
    Gate gate = first.gates().getFirst();

    assertThat(gate.check((host, query) -> new Answer.Failure("refused", false)))
        .isInstanceOf(Verdict.NotYet.class);
    assertThat(gate.check((host, query) -> listOf("kafka\t\nkafka-0-external\t30092")))
        .isInstanceOfSatisfying(
            Verdict.Never.class, never -> assertThat(never.why()).contains("node_port: 30092"));
    assertThat(gate.check((host, query) -> listOf("kafka\t"))).isInstanceOf(Verdict.Pass.class);

    clusterHas();
    assertThat(cluster.gates(KAFKA)).noneMatch(NodePortServices.class::isInstance);
  }

  @ParameterizedTest
  @CsvSource({KAFKA, CONSOLE})
  void aListOfClientsBesideANodePortIsRefusedUntilEveryNodeAcceptsFirewall(String component) {
    cluster.set("/components/baseline", "{firewall: open, clients: [10.9.0.0/24]}");
    assertThat(refusals(component)).isEmpty();

    cluster.set("/components/" + component + "/node_port", "31000");
    assertThat(refusals(component))
        .hasSize(3)
        .anyMatch(text -> text.contains("node2.accept: [firewall]"));

    cluster.hosts().forEach(host -> cluster.set("/hosts/" + host + "/accept", "[firewall]"));
    assertThat(refusals(component)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "kafka-on-kubernetes.yaml, kubernetes-kafka, required",
    "kafka-on-kubernetes.yaml, kubernetes-kafka, both",
    "kafka-on-kubernetes-nfs.yaml, kubernetes-zookeeper, required",
    "pulsar.yaml, pulsar, required"
  })
  void aStatedEncryptionIsRefusedUntilTheHostsOfThePodsAcceptItsLack(
      String example, String component, String encryption) {
    PlanContextBuilder pods = PlanContextBuilder.example(example);
    pods.set("/components/security", "{encryption: none}");
    assertThat(pods.validate(component).messages()).isEmpty();

    pods.set("/components/security/encryption", encryption);
    String accepted = "[unencrypted/" + component + "]";
    assertThat(pods.validate(component).messagesWithHint())
        .singleElement()
        .asString()
        .contains(component + " cannot apply this encryption", "accept: " + accepted);

    for (Host host : pods.inventory().with(component)) {
      pods.set("/hosts/" + host.name() + "/accept", accepted);
    }
    ProblemRecorder problems = pods.validate(component);
    AcceptedLimitations.validate(pods.inventory(), List.of(), problems);
    assertThat(problems.messages()).isEmpty();
  }

  @Test
  void aSecurityBlockThatOnlyPodsCouldFollowIsRefused() {
    cluster.set("/components/security", "{users: {orders: {}}}");
    assertThat(cluster.validate(KAFKA).messages())
        .containsExactly("kubernetes-kafka cannot apply this encryption: its pods have no TLS");
  }

  @Test
  void theDefaultEncryptionOfHostsStopsOnlyTheInstallOfTheirConsole() {
    addBrokerOnAHost();
    assertThat(cluster.validate(KAFKA, CONSOLE).messages()).isEmpty();
    assertThat(refusals(CONSOLE)).isEmpty();

    cluster.set("/components/kafka-console/brokers", "10.77.0.31:9092");
    assertThat(cluster.validate(CONSOLE).messages()).as("repairs need a valid file").isEmpty();
    assertThat(refusals(CONSOLE)).singleElement().asString().contains("connects without TLS");

    cluster.set("/components/security", "{encryption: none}");
    assertThat(refusals(CONSOLE)).isEmpty();
  }

  @Test
  void aConsoleIsRefusedForBrokersThatRequireTls() {
    addBrokerOnAHost();
    cluster.set("/components/security", "{encryption: required}");
    assertThat(refusals(CONSOLE)).as("it shows the pods").isEmpty();

    cluster.set("/components/kafka-console/brokers", "10.77.0.31:9092");
    assertThat(cluster.validate(CONSOLE).messages()).as("a repair needs a valid file").isEmpty();
    assertThat(refusals(CONSOLE))
        .singleElement()
        .asString()
        .contains("the console connects without TLS, which these brokers refuse");

    cluster.set("/components/security/encryption", "both");
    assertThat(cluster.validate(CONSOLE).messages()).isEmpty();
    assertThat(refusals(CONSOLE)).isEmpty();
  }
}
