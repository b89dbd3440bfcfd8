package io.groundwork.controller.component.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnenforcedSourcesTest {
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kafka4()
          .set("/components/security", "{encryption: none}")
          .set("/components/baseline", "{firewall: open}");
  private Map<Resource, Drift> drifted = Map.of();
  private Answer admitted = new HostAnswer.AdmittedSources(Map.of(9092, List.of()));

  private List<Finding> findings() {
    var on = new LiveCheck.OnPlannedHost(cluster.host("node1"), drifted, (host, query) -> admitted);
    LiveChecks checks = new BaselineComponent().liveChecks(cluster.planContext());
    return Findings.of(found -> checks.run(LiveCheck.PROTECTION, on, found)).all();
  }

  @ParameterizedTest
  @ValueSource(strings = {"clients", "monitors"})
  void aListWithoutFirewalldIsRefusedUntilTheHostAcceptsThat(String list) {
    assertThat(findings()).isEmpty();

    cluster.set("/components/baseline/" + list, "[10.0.0.0/8]");
    assertThat(findings())
        .map(FindingText::line)
        .containsExactly(
            "E node1 firewall: Groundwork cannot enforce baseline.%s: firewalld does not run"
                .formatted(list));
    assertThat(findings().getFirst().action()).endsWith("hosts.node1.accept: [firewall].");

    cluster.set("/hosts/node1/accept", "[firewall]");
    assertThat(findings()).extracting(Finding::level).containsExactly(Level.WARNING);

    cluster.remove("/hosts/node1/accept").facts("node1").firewalldRunning();
    assertThat(findings()).isEmpty();
  }

  @Test
  void aPortThatAdmitsEverybodyIsRefusedUnlessTheListOrTheRunExplainsIt() {
    cluster.set("/components/baseline/clients", "[0.0.0.0/0]").facts("node1").firewalldRunning();
    admitted = new HostAnswer.AdmittedSources(Map.of(9092, List.of("*")));
    assertThat(findings()).isEmpty();

    cluster.set("/components/baseline/clients", "[10.0.0.0/8]");
    assertThat(findings())
        .map(FindingText::line)
        .containsExactly(
            "E node1 firewall: firewalld admits everybody to 9092/tcp, despite baseline.clients");

    String rule = "rule family=\"ipv4\" port port=\"9092\" protocol=\"tcp\" accept";
    drifted = Map.of(new Firewall(List.of(), false), Drift.of("no longer in zone", rule, ""));
    assertThat(findings()).isEmpty();
  }

  @Test
  void onlyARunningFirewalldHasAGateAndItGetsItsRulesDespiteAnAcceptance() {
    assertThat(cluster.gates("baseline")).isEmpty();

    cluster.set("/hosts/node1/accept", "[firewall]").facts("node1").firewalldRunning();

    assertThat(cluster.gates("baseline")).extracting(Gate::host).containsExactly("node1");
    assertThat(cluster.resources("baseline", "node1")).hasOnlyElementsOfType(Firewall.class);
  }
}
