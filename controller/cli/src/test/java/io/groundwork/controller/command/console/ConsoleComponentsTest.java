package io.groundwork.controller.command.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaUsage;
import io.groundwork.agent.query.KafkaUsage.GroupUsage;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.controller.component.kafkaconnect.connectors.ConnectorCluster;
import io.groundwork.controller.component.kafkaconnect.mirrors.MirrorClusters;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.history.RunLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Writes the page for simulated hosts with the real components. */
@Timeout(60)
class ConsoleComponentsTest {
  private static final Answer UNKNOWN = new Answer.Failure("not simulated", true);

  @TempDir Path work;
  private RunScenario scenario;

  private String page(PlanContextBuilder hosts, BiFunction<String, NodeQuery<?>, Answer> answers)
      throws IOException {
    scenario = new RunScenario(hosts);
    scenario.nodes.forEach((host, node) -> node.answers = query -> answers.apply(host, query));
    Path file = work.resolve("cluster.html");
    scenario.run(context ->
        new ConsoleOperation(context, new RunLogs(work), ConsolePace.USUAL, null).write(file));
    return ConsoleOperationTest.text(Files.readString(file));
  }

  private static void runKafka(PlanContextBuilder hosts) {
    for (String host : List.of("node1", "node2", "node3")) {
      hosts.facts(host).listener(9092, "kafka.service").listener(9093, "kafka-controller.service");
    }
  }

  @Test
  void workersAndConnectorsAppearWithTheCommandThatTheyName() throws IOException {
    ConnectorCluster cluster = new ConnectorCluster();
    cluster.runs("shop", Map.of(), ConnectorCluster.FAILED);
    cluster.runs("audit", Map.of(), ConnectorCluster.RUNNING);
    runKafka(cluster.hosts);
    assertThat(page(cluster.hosts, (host, query) -> cluster.answer(query)))
        .containsSubsequence("c1 10.77.0.21", "✓ kafka-connect running", "c2 10.77.0.22")
        .contains("connector audit · running", "groundwork restart --connector shop")
        .doesNotContain("hunter2");
  }

  @Test
  void aMirrorAppearsWithItsLag() throws IOException {
    MirrorClusters clusters = new MirrorClusters(work);
    runKafka(clusters.standby);
    assertThat(page(clusters.standby, (host, query) -> clusters.answer(query)))
        .contains("✓ mirror prod · 0 messages and 0 s behind");
  }

  @Test
  void racksAndTheLeaderOfZooKeeperAppearAndNoGroupShowsASecret() throws IOException {
    PlanContextBuilder hosts = PlanContextBuilder.threeNodes().brokersHaveRun();
    hosts.set("/components/kafka/properties", "{ssl.key.password: hunter2}");
    for (String host : hosts.hosts()) {
      hosts.set("/hosts/" + host + "/kafka/rack", host.equals("node1") ? "east" : "west");
      hosts.facts(host).listener(2181, "zookeeper.service").listener(9092, "kafka.service");
    }
    GroupUsage group = new GroupUsage("app-hunter2", "Empty", 7, true, List.of());
    String page =
        page(
            hosts,
            (host, query) -> {
              if (query instanceof NodeQuery.Srvr) {
                return new Answer.Text("Mode: " + (host.equals("node2") ? "leader" : "follower"));
              }
              return query instanceof TopicQuery.Usage
                  ? new KafkaUsage(List.of(0, 1, 2), List.of(), List.of(group), List.of())
                  : UNKNOWN;
            });
    assertThat(page)
        .containsSubsequence("Rack east node1", "Rack west node2", "zookeeper 1 ★ leader", "node3")
        .containsOnlyOnce("★ leader")
        .contains("app-******** 7")
        .doesNotContain("hunter2");
  }

  @Test
  void aFileWithoutTheTopicsOfServingBrokersFailsTheCommand() throws IOException {
    PlanContextBuilder hosts = PlanContextBuilder.threeNodes().brokersHaveRun();
    hosts
        .hosts()
        .forEach(host ->
            hosts.facts(host).listener(2181, "zookeeper.service").listener(9092, "kafka.service"));

    page(
        hosts,
        (_, query) ->
            query instanceof NodeQuery.Srvr ? new Answer.Text("Mode: follower") : UNKNOWN);

    assertThat(scenario.events(Event.Failed.class)).asString().contains("the page has no topics");
    assertThat(scenario.exit()).isEqualTo(3);
  }

  @Test
  void theNodesOfKubernetesAppearWithoutTopics() throws IOException {
    PlanContextBuilder hosts = KubernetesMembers.of("1.33.4", "1.33.4");
    hosts.hosts().forEach(host -> hosts.facts(host).withoutListeners());
    String first = hosts.hosts().get(0);
    hosts.facts(first).listener(10250, "kubelet.service").listener(6443, "kubelet.service");
    assertThat(page(hosts, (host, query) -> UNKNOWN))
        .contains("✓ kubeadm running", "✕ kubeadm away", "nodes ready")
        .doesNotContain("Topics", "may stop now");
  }

  @Test
  void machinesOfWhichStatusKnowsNothingAreNotCalledHealthy() throws IOException {
    assertThat(page(PlanContextBuilder.kubernetesNodes("1.33.4"), (host, query) -> UNKNOWN))
        .contains("No cluster to check", "cp1 10.77.0.11 Roles: kubeadm")
        .doesNotContain("Healthy");
  }
}
