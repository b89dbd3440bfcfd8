package io.groundwork.controller.component.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Checks that majorities are counted by the lists that members actually run. The member on nodeN
 * has the id N.
 */
class VotingViewsTest {
  private static final String CFG = "/etc/zookeeper/zoo.cfg#server.";
  private static final String STARTED = "/var/lib/groundwork/started/zookeeper.service" + CFG;
  private final ZooKeeperComponent component = new ZooKeeperComponent();
  private final PlanContextBuilder cluster = PlanContextBuilder.nodes(1);

  /** Modes by address, since a member can be queried from its own host or from another one. */
  private final Map<String, String> modes = new HashMap<>();

  private final NodeQueries nodeQueries =
      (host, query) -> {
        String mode = query instanceof NodeQuery.Srvr to ? modes.get(to.host()) : null;
        return mode == null
            ? new Answer.Failure("connection refused", false)
            : new Answer.Text("Zxid: 0x1\nMode: " + mode + "\n");
      };

  @Test
  void aMemberRemovedFromTheInventoryCountsWhileTheRunningListHasIt() {
    inventory(3);
    running(list(1, 2, 3, 4), 1, 2, 3);
    serving(1, 2, 3);
    assertThat(checkRollingStop("node1"))
        .isEqualTo(
            new Verdict.NotYet("only 2 of 4 members would serve: member 4 at 10.77.0.14 does not"));
    assertThat(checkStop("node1")).isInstanceOf(Verdict.NotYet.class);
  }

  @Test
  void aLeavingMemberCountsWhileItServes() {
    inventory(3);
    running(list(1, 2, 3, 4), 1, 2, 3);
    serving(1, 2, 3, 4);
    for (String host : List.of("node1", "node2", "node3")) {
      assertThat(checkRollingStop(host)).isInstanceOf(Verdict.Pass.class);
    }
    assertThat(risks("node1", "node2", "node3")).isEmpty();
  }

  @Test
  void anUnusedLongerListDoesNotCount() {
    inventory(3);
    running(list(1, 2, 3), 1, 2, 3);
    serving(1, 2, 3);
    assertThat(checkRollingStop("node1")).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void threeMembersGrowToFourWithoutARisk() {
    inventory(4);
    running(list(1, 2, 3), 1, 2, 3);
    serving(1, 2, 3, 4);
    for (String host : List.of("node1", "node2", "node3")) {
      assertThat(checkRollingStop(host)).isInstanceOf(Verdict.Pass.class);
    }
    assertThat(risks("node1", "node2", "node3")).isEmpty();
  }

  @Test
  void intermediateListsCountToo() {
    inventory(5);
    running(list(1, 2, 3), 1, 2, 3);
    serving(1, 2, 3, 4, 5);
    assertThat(checkRollingStop("node1")).isInstanceOf(Verdict.Pass.class);
    modes.remove("10.77.0.14"); // the rest is a majority of five and of three, not of four
    assertThat(checkRollingStop("node1"))
        .isEqualTo(new Verdict.NotYet("only 2 of 4 members would serve: node4 does not"));
  }

  @Test
  void aPlannedMemberDoesNotCountForAStop() {
    inventory(4);
    running(list(1, 2, 3), 1, 2, 3);
    serving(1, 2, 3);
    assertThat(checkStop("node1")).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void twoMembersGrowToThreeOnlyWhereTheInventoryAcceptsIt() {
    inventory(3);
    running(list(1, 2), 1, 2);
    serving(1, 2, 3);
    assertThat(checkRollingStop("node1")).isInstanceOf(Verdict.Never.class);
    assertThat(risks("node1", "node2"))
        .singleElement()
        .satisfies(e -> assertThat(e.level()).isEqualTo(Level.ERROR))
        .satisfies(e -> assertThat(e.action()).contains("zookeeper.unprotected: [node1, node2]"));
    cluster.set("/components/zookeeper/unprotected", "[node1, node2]");
    assertThat(checkRollingStop("node1")).isInstanceOf(Verdict.Pass.class);
    assertThat(risks("node1", "node2")).allMatch(risk -> risk.level() == Level.WARNING);
  }

  @Test
  void aRiskAcceptedForTwoMembersIsNotAcceptedForThree() {
    inventory(3);
    running(list(1, 2), 1, 2);
    serving(1, 2);
    cluster.set("/components/zookeeper/unprotected", "[node1, node2]");
    assertThat(checkRollingStop("node1"))
        .isEqualTo(new Verdict.NotYet("only 1 of 3 members would serve: node3 does not"));
  }

  private void inventory(int members) {
    for (int id = 2; id <= members; id++) {
      cluster.addNode(id);
    }
  }

  private static String list(int... ids) {
    return IntStream.of(ids)
        .mapToObj(id -> "server." + id + "=10.77.0.1" + id + ":2888:3888")
        .collect(Collectors.joining("\n"));
  }

  private void running(String list, int... ids) {
    for (int id : ids) {
      cluster.facts("node" + id).file(CFG, list);
      cluster.facts("node" + id).file(STARTED, list);
      cluster.facts("node" + id).listener(2181, "zookeeper.service");
    }
  }

  /** Sets these members as serving, with member 2 as leader. */
  private void serving(int... ids) {
    for (int id : ids) {
      modes.put("10.77.0.1" + id, id == 2 ? "leader" : "follower");
    }
  }

  private Verdict checkStop(String host) {
    return component.stopGates(cluster.planContext(), Set.of(host)).get(0).check(nodeQueries);
  }

  private Verdict checkRollingStop(String host) {
    return cluster.rollingRestartPolicy("zookeeper").stopGates(host).get(0).check(nodeQueries);
  }

  private List<Finding> risks(String... hosts) {
    return cluster.rollingRestartPolicy("zookeeper").availabilityRisks(List.of(hosts), nodeQueries);
  }
}
