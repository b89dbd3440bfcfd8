package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Checks read-only runs on a cluster with an unreachable member. */
class UnreachableMemberTest {
  private static final List<String> CLUSTERED = List.of("zookeeper", "kafka");
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();
  private final Map<String, String> modes =
      new HashMap<>(Map.of("node1", "follower", "node2", "leader"));
  private final List<String> queriedHosts = new ArrayList<>();
  private final List<NodeQuery<?>> queries = new ArrayList<>();

  private final FakeQueries nodeQueries =
      (host, query) -> {
        queriedHosts.add(host);
        queries.add(query);
        return new Answer.Text("Zxid: 0x1\nMode: " + modes.get(host) + "\n");
      };

  private Map<String, List<Resource>> resources(String component) {
    Map<String, List<Resource>> resources = new HashMap<>();
    cluster.hosts().forEach(host -> resources.put(host, cluster.resources(component, host)));
    resources.values().removeIf(List::isEmpty);
    return resources;
  }

  private Verdict check(String component, String gate) {
    return cluster.gates(component).stream()
        .filter(g -> g.name().equals(gate))
        .findFirst()
        .orElseThrow()
        .check(nodeQueries);
  }

  @Test
  void theConfigurationOfTheOtherHostsStaysTheSame() {
    for (String component : CLUSTERED) {
      Map<String, List<Resource>> expected = resources(component);
      expected.remove("node3");
      assertThat(new UnreachableMemberTest().without("node3").resources(component))
          .isEqualTo(expected);
    }
  }

  private UnreachableMemberTest without(String host) {
    cluster.unreachable(host);
    return this;
  }

  @Test
  void gatesQueryOnlyTheOtherHosts() {
    without("node3");
    for (String component : CLUSTERED) {
      Set<String> hosts = new TreeSet<>();
      for (Gate gate : cluster.gates(component)) {
        gate.suspects().forEach(suspect -> hosts.add(suspect.host()));
        hosts.addAll(gate.probeHosts());
        var _ = FakeQueries.check(gate, nodeQueries);
      }
      assertThat(hosts).containsExactly("node1", "node2");
    }
    assertThat(queriedHosts).isNotEmpty().doesNotContain("node3");
    assertThat(queries).noneMatch(query -> query.toString().contains("10.77.0.13"));
    assertThat(queries)
        .contains(new NodeQuery.ZkRoundTrip(List.of("10.77.0.12:2181", "10.77.0.11:2181"), 20_000))
        .contains(
            new KafkaQuery.RoundTrip(
                Map.of("0", "10.77.0.11:9092", "2", "10.77.0.12:9092"), 2, 45_000));
  }

  @Test
  void followersProveThatThereIsALeader() {
    without("node3");
    assertThat(check("zookeeper", "one leader"))
        .isEqualTo(new Verdict.Pass("node2 leads, node1 follows; not checked: node3"));
    modes.put("node2", "follower");
    assertThat(check("zookeeper", "one leader"))
        .isEqualTo(
            new Verdict.Pass(
                "a member that was not checked leads, node2, node1 follow; not checked: node3"));
    modes.put("node1", "leader");
    modes.put("node2", "leader");
    assertThat(check("zookeeper", "one leader")).isInstanceOf(Verdict.NotYet.class);
  }

  @Test
  void anIdOnAnUnreachableDiskIsReportedAndNotGuessed() {
    without("node3");
    cluster.remove("/hosts/node3/zookeeper/id").remove("/hosts/node3/kafka/id");
    for (String component : CLUSTERED) {
      assertThat(resources(component)).isEmpty();
    }
    assertThat(cluster.preflight("zookeeper", "kafka"))
        .filteredOn(finding -> "node3".equals(finding.host()))
        .extracting(Finding::seen)
        .containsExactly(
            "the id is only in /var/lib/zookeeper/myid, and the host cannot be reached",
            "the id is only in /var/lib/kafka/meta.properties, and the host cannot be reached");
  }

  @Test
  void nothingIsQueriedWithoutReachableMembers() {
    without("node1").without("node2").without("node3");
    for (String component : CLUSTERED) {
      assertThat(cluster.phases(component)).isEmpty();
    }
  }
}
