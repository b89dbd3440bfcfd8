package io.groundwork.controller.component.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.resource.Firewall;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.RecordingRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the firewall opens the ports that listen, and no others. */
class OpenPortsTest {
  private static final String[] ALL = {"node1", "node2", "node3"};

  @TempDir private Path authority;

  private PlanContextBuilder cluster(PlanContextBuilder cluster, String encryption) {
    cluster.hosts().forEach(host -> cluster.facts(host).firewalldRunning());
    cluster
        .set("/components/baseline", "{firewall: open, clients: [10.0.0.0/16]}")
        .set("/components/security", "{encryption: both, authority: " + authority + "}");
    var _ = cluster.preflight("security");
    return cluster.set("/components/security/encryption", encryption);
  }

  private PlanContextBuilder changing(String from, String to) {
    PlanContextBuilder cluster = cluster(PlanContextBuilder.kafka4(), from);
    new Kafka4Install(cluster).complete(ALL);
    return cluster.set("/components/security/encryption", to);
  }

  private static void restart(PlanContextBuilder cluster, String... hosts) {
    new Kafka4Install(cluster)
        .start(Kafka4Install.CONTROLLER, hosts)
        .start(Kafka4Install.BROKER, hosts);
  }

  private static String ports(List<String> rules) {
    return rules.stream()
        .map(rule -> rule.substring(0, rule.indexOf('/')))
        .distinct()
        .collect(Collectors.joining(" "));
  }

  private static List<String> rules(PlanContextBuilder cluster) {
    return FirewallRules.of(cluster.planContext(), cluster.host("node1"));
  }

  @ParameterizedTest
  @CsvSource({
    "none, 9092 9093, 2181 2888 3888 9092",
    "both, 9092 9093 9094 9095 9096, 2182 2888 3888 9092 9094 9095",
    "required, 9094 9095 9096, 2182 2888 3888 9094 9095"
  })
  void aNewClusterGetsOnlyThePortsOfItsEncryption(String encryption, String kraft, String older) {
    assertThat(ports(rules(cluster(PlanContextBuilder.kafka4(), encryption)))).isEqualTo(kraft);
    assertThat(ports(rules(cluster(PlanContextBuilder.threeNodes(), encryption)))).isEqualTo(older);
  }

  @ParameterizedTest
  @CsvSource({
    "none, required, 9094 9095 9096, '9092/tcp, 9093/tcp'",
    "both, required, 9094 9095 9096, '9092/tcp, 9093/tcp'",
    "required, none, 9092 9093, '9094/tcp, 9095/tcp, 9096/tcp'"
  })
  void aPortStaysOpenUntilTheLastMemberHasLeftItAndTheSameRunClosesIt(
      String from, String to, String left, String closed) {
    PlanContextBuilder cluster = changing(from, to);
    RecordingRun run = new RecordingRun(cluster, (host, query) -> new Answer.Failure("", false));
    run.components = Set.of("baseline", "kafka", "kafka-controller");
    run.hasDrift = true;
    List<Resource> applied = new ArrayList<>();
    run.onApply =
        (planned, phases) ->
            phases.forEach(each -> applied.addAll(each.resourcesByHost().get("node1")));
    LiveStages stages = new BaselineComponent().liveStages(run);
    assertThat(stages.expect(cluster.planContext(), cluster.resources("kafka", "node1"), 0))
        .extracting(Stage::text)
        .containsExactly("the firewall closes " + closed);

    restart(cluster, "node1", "node2");
    run.runAll(stages, Timing.FOLLOW_UP);
    assertThat(applied).isEmpty();
    assertThat(ports(rules(cluster))).isEqualTo("9092 9093 9094 9095 9096");

    restart(cluster, "node3");
    run.runAll(stages, Timing.FOLLOW_UP);
    assertThat(ports(rules(cluster))).isEqualTo(left);
    assertThat(applied)
        .containsExactly(new Firewall(rules(cluster), false), new Firewall(rules(cluster), true));
  }

  @Test
  void monitorsTakeTheMetricsFromTheClientsAndGetNothingElse() {
    PlanContextBuilder cluster =
        cluster(PlanContextBuilder.kafka4(), "required")
            .set("/components/metrics", "{jmx_agent: {file: /dist/agent.jar}}")
            .set("/components/node-exporter", "{version: 1.12.0, archive: /dist/exporter.tar.gz}")
            .set("/hosts/node1/roles", "[kafka, kafka-controller, node-exporter]");
    assertThat(portsFor(cluster, "10.0.0.0/16")).isEqualTo("7071 7072 9094 9095 9100");

    cluster.set("/components/baseline/monitors", "[10.9.0.0/24]");

    assertThat(portsFor(cluster, "10.0.0.0/16")).isEqualTo("9094 9095");
    assertThat(portsFor(cluster, "10.9.0.0/24")).isEqualTo("7071 7072 9100");
  }

  private static String portsFor(PlanContextBuilder cluster, String source) {
    return ports(rules(cluster).stream().filter(rule -> rule.endsWith(source)).toList());
  }
}
