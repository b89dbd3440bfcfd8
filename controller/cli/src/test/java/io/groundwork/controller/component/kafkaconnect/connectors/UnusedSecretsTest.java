package io.groundwork.controller.component.kafkaconnect.connectors;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.resource.BinaryFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.gate.LiveCheckRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnusedSecretsTest {
  private static final String PASSWORD = ConnectorCluster.SHOP + "/properties/database.password";
  private static final Resource NO_FILE = new BinaryFile.Reverted(SecretsFile.path("shop"));

  private final ConnectorCluster cluster = new ConnectorCluster();
  private final Map<String, String> withReference = cluster.shop().settings();

  @BeforeEach
  void dropTheLastSecret() {
    cluster.writeSecrets("c1", "c2");
    cluster.runs("shop", withReference);
    cluster.hosts.remove(PASSWORD);
  }

  private List<Phase> install(String... limit) {
    RunScenario scenario = new RunScenario(cluster.hosts);
    scenario.only = List.of("kafka-connect");
    scenario.limit = List.of(limit);
    scenario.nodes.values().forEach(node -> node.answers = cluster::answer);
    List<Phase> phases = new ArrayList<>();
    scenario.run(context ->
        phases.addAll(
            new LiveCheckRunner(context)
                .installPhases(
                    new ClusterReader(context).forChange(Access.VERIFY, Absence.NO_CHANGE).hosts())
                .phases()));
    assertThat(phases).isNotEmpty();
    return phases;
  }

  private List<String> deletingHosts(String... limit) {
    return install(limit).stream()
        .flatMap(phase -> phase.resourcesByHost().entrySet().stream())
        .filter(each -> each.getValue().contains(NO_FILE))
        .map(Map.Entry::getKey)
        .toList();
  }

  @Test
  void theFileGoesAfterTheConnectorHasItsNewSettings() {
    assertThat(deletingHosts()).containsExactly("c1", "c2");
    assertThat(install())
        .extracting(Phase::title)
        .containsSubsequence("Connectors", "Unused secrets");
  }

  @Test
  void theNextRunDeletesWhatAKilledOneHasLeft() {
    cluster.runs("shop", cluster.shop().settings());
    cluster.hosts.reinstall("c1");
    assertThat(deletingHosts()).containsExactly("c2");
  }

  @Test
  void itStaysWhileNoWorkerCanSayWhichConnectorsReferToIt() {
    cluster.runs("unlisted", withReference);
    List.of("c1", "c2").forEach(host -> cluster.hosts.facts(host).withoutListeners());
    assertThat(deletingHosts()).isEmpty();
  }

  @Test
  void aLimitThatLeavesTheConnectorAloneKeepsIt() {
    cluster.hosts.facts("c1").file(SecretsFile.request("shop"), "");
    assertThat(deletingHosts("c2")).isEmpty();
  }

  @Test
  void aFileThatTheOperatorHasWrittenStays() {
    cluster.hosts.facts("c1").file(SecretsFile.request("shop"), "");
    assertThat(deletingHosts()).containsExactly("c2");
  }

  @Test
  void itStaysWhileAConnectorRefersToItAfterTheRun() {
    cluster.runs("unlisted", withReference);
    assertThat(deletingHosts()).isEmpty();

    cluster.present.clear();
    Map<String, String> retired = new TreeMap<>(withReference);
    retired.put(ConnectorState.RETIRED, "true");
    cluster.runs("shop", retired);
    assertThat(deletingHosts()).isEmpty();

    cluster.present.clear();
    cluster.hosts.set(PASSWORD, "hunter2");
    assertThat(deletingHosts()).isEmpty();
  }
}
