package io.groundwork.controller.command.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientAccessTest {
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kafka4().set("/components/baseline", "{firewall: open}");
  private final String peer = cluster.host("node2").address();
  private final String endpoint = cluster.host("node1").address() + ":9092";

  /** Only node1 runs firewalld. */
  private String lines(Answer answer) {
    cluster.facts("node1").firewalldRunning();
    try (HostExecutor executor = new HostExecutor(1)) {
      return new ClientAccess(cluster.planContext(), (host, query) -> answer)
          .lines(executor).stream()
              .map(line -> line.level() + " " + line.text())
              .collect(Collectors.joining("\n"));
    }
  }

  private String admitting(String... sources) {
    return lines(new HostAnswer.AdmittedSources(Map.of(9092, List.of(sources))));
  }

  @Test
  void peersAreNoClients() {
    assertThat(admitting(peer))
        .startsWith("WARNING firewalld admits no client to " + endpoint + ". ")
        .endsWith("clients: [NETWORK]");
    assertThat(admitting(peer, "10.1.0.0/16"))
        .isEqualTo("PASS firewalld admits clients from 10.1.0.0/16 to " + endpoint);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/32"})
  void aPeerCountsIfTheInventoryNamesItAsAClient(String prefix) {
    cluster.set("/components/baseline/clients", "[" + peer + prefix + "]");

    assertThat(admitting(peer + prefix)).startsWith("PASS firewalld admits clients from " + peer);
  }

  @Test
  void theRulesInForceCountAndNotTheInventory() {
    cluster.set("/components/baseline/clients", "[10.1.0.0/16]");
    assertThat(admitting(peer)).startsWith("WARNING").contains("Run install");

    cluster.remove("/components/baseline");
    assertThat(admitting("*")).isEqualTo("PASS firewalld admits everybody to " + endpoint);
    assertThat(admitting(peer)).endsWith("baseline: {firewall: open, clients: [NETWORK]}");
  }

  @Test
  void aPortThatDoesNotListenIsNotNamed() {
    var open = List.of("10.1.0.0/16");
    Answer all = new HostAnswer.AdmittedSources(Map.of(9092, open, 9094, open, 9095, open));
    cluster.set("/components/security", "{encryption: required}");
    assertThat(lines(all)).contains(":9094", ":9095").doesNotContain(":9092");
    cluster.set("/components/security", "{encryption: none}");
    assertThat(lines(all)).contains(":9092").doesNotContain(":9094", ":9095");
  }

  @Test
  void monitorsAreNoClients() {
    cluster
        .set("/components/baseline/monitors", "[10.9.0.5]")
        .set("/components/metrics", "{jmx_agent: {file: /dist/agent.jar}}");
    var monitor = List.of("10.9.0.5");
    assertThat(lines(new HostAnswer.AdmittedSources(Map.of(7071, monitor, 7072, monitor))))
        .contains("PASS firewalld admits monitors from 10.9.0.5 to ")
        .contains("WARNING firewalld admits no client to " + endpoint);
  }

  @Test
  void aMissingAnswerIsNamed() {
    assertThat(lines(new Answer.Failure("no D-Bus", false)))
        .startsWith("WARNING it is unknown")
        .endsWith("no D-Bus");
  }

  @Test
  void checkWarnsBeforeTheFirstInstall() {
    cluster.facts("node1").firewalldRunning();
    assertThat(cluster.preflight("baseline"))
        .singleElement()
        .matches(found -> found.action().endsWith("clients: [NETWORK]"));

    cluster.set("/components/baseline/clients", "[10.1.0.0/16]");
    assertThat(cluster.preflight("baseline")).isEmpty();
  }
}
