package io.groundwork.controller.component.kuberneteszookeeper;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks what proves that an ensemble in pods works. */
class EnsembleGatesTest {
  private final Map<String, String> modes =
      new HashMap<>(
          Map.of("10.244.1.5", "follower", "10.244.2.5", "leader", "10.244.3.5", "follower"));

  private Answer answer(String host, NodeQuery<?> query) {
    assertThat(host).isEqualTo("cp1");
    if (query instanceof KubernetesQuery.Objects) {
      return listOf(
          "zookeeper-0\t10.244.1.5\t10.9.0.11\nzookeeper-1\t10.244.2.5\t10.9.0.12\n"
              + "zookeeper-2\t10.244.3.5\t10.9.0.13");
    }
    if (query instanceof NodeQuery.Srvr srvr) {
      assertThat(srvr.port()).isEqualTo(32181);
      return new Answer.Text("Zxid: 0x1\nMode: " + modes.get(srvr.host()));
    }
    return new Answer.Text(String.join(" ", ((NodeQuery.ZkRoundTrip) query).members()));
  }

  private Verdict check(String name) {
    List<Gate> gates =
        PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml").gates("kubernetes-zookeeper");
    return FakeQueries.check(
        gates.stream().filter(gate -> gate.name().equals(name)).findFirst().orElseThrow(),
        this::answer);
  }

  @Test
  void oneMemberLeadsAndTheOthersFollow() {
    assertThat(check("one leader"))
        .isEqualTo(
            new Verdict.Pass(
                "zookeeper-0 is follower, zookeeper-1 is leader, zookeeper-2 is follower"));
    modes.put("10.244.3.5", "standalone");
    assertThat(check("one leader")).isInstanceOf(Verdict.NotYet.class);
  }

  @Test
  void aMemberIsEvictedOnlyWhileAllOthersServe() {
    String others = "zookeeper-1\tw2\t10.244.2.5\nzookeeper-2\tw3\t10.244.3.5";
    String own = "zookeeper-0\tcp1\t10.244.1.5\n";
    assertThat(mayGo(own + others)).isEqualTo(new Verdict.Pass("all other members serve"));
    assertThat(mayGo(own + others + "\nzookeeper-3"))
        .isEqualTo(new Verdict.NotYet("zookeeper-3 does not run"));

    modes.remove("10.244.3.5");
    assertThat(mayGo(own + others).why()).startsWith("zookeeper-2 does not serve");
    assertThat(mayGo(others)).isEqualTo(new Verdict.Pass("no member runs there"));
  }

  private Verdict mayGo(String pods) {
    PlanContextBuilder cluster = PlanContextBuilder.example("kafka-on-kubernetes-nfs.yaml");
    return new KubernetesZooKeeperComponent()
        .gatesBeforeReboot(cluster.planContext(), cluster.host("cp1"))
        .get(0)
        .check((host, query) -> {
          if (query instanceof NodeQuery.Srvr srvr && !modes.containsKey(srvr.host())) {
            return new Answer.Failure("connection refused", false);
          }
          return query instanceof KubernetesQuery.Objects ? listOf(pods) : answer(host, query);
        });
  }

  @Test
  void everyMemberReadsWhatOneWrites() {
    assertThat(check("write and read back"))
        .isEqualTo(new Verdict.Pass("10.244.1.5:32181 10.244.2.5:32181 10.244.3.5:32181"));
  }
}
