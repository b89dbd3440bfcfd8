package io.groundwork.controller.component.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.Host;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The last member of the inventory is dead. The member on nodeN has the id N. */
class DeadMemberRemovalTest {
  private static final String CFG = "/etc/zookeeper/zoo.cfg#server.";
  private static final String STARTED = "/var/lib/groundwork/started/zookeeper.service" + CFG;
  private final PlanContextBuilder cluster = PlanContextBuilder.nodes(1);
  private final Map<String, String> modes = new HashMap<>();

  private final NodeQueries nodeQueries =
      (host, query) -> {
        if (query instanceof NodeQuery.ZkTree) {
          return new ClusterAnswer.Znodes(
              Map.of("/zookeeper/config", "server.1=10.77.0.11:2888:3888:participant\n"));
        }
        String mode = query instanceof NodeQuery.Srvr to ? modes.get(to.host()) : null;
        return mode == null
            ? new Answer.Failure("connection refused", false)
            : new Answer.Text("Zxid: 0x1\nMode: " + mode + "\n");
      };

  /**
   * Columns: number of members in the inventory, member lists that the running members use, and the
   * reason that prevents the removal. If there are two lists, member 1 uses the second one.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      nullValues = "-",
      value = {
        "2; 1 2; only 1 members would remain",
        "3; 1 2 3; only 2 members would remain",
        "4; 1 2 3 4; 2 of the members [1, 2, 3, 4] serve, but a majority is 3",
        "5; 1 2 3 4 5; -",
        "6; 1 2 3 4 5 6; -",
        "7; 1 2 3 4 5 6 7; -",
        // An earlier run was interrupted.
        "5; 1 2 3 4 5 | 1 2 3 4; -",
        "6; 1 2 3 4 5 6 | 1 2 3 4 5; -",
        // All running members have already removed the dead one.
        "5; 1 2 3 4; -",
        "3; 1 2; -",
        // The member died while it was joining.
        "5; 1 2 3 4 | 1 2 3 4 5; -",
        "4; 1 2 3 | 1 2 3 4; 2 of the members [1, 2, 3, 4] serve, but a majority is 3",
        // The list contains a member that is not in the inventory.
        "5; 1 2 3 4 9; also contains members [9]",
        "6; 1 2 3 4 5 6 7; also contains members [7]",
      })
  void aRemovalNeedsAServingMajorityThroughout(int members, String lists, String refusal) {
    inventory(members);
    String[] each = lists.split("\\|", 0);
    for (int id = 1; id < members; id++) {
      running(id, each[id == 1 ? each.length - 1 : 0]);
    }

    DeadMemberRemoval removal = removal(members);
    String reason = removal.contradiction() == null ? removal.refusal() : removal.contradiction();

    if (refusal == null) {
      assertThat(reason).isNull();
    } else {
      assertThat(reason).contains(refusal);
    }
  }

  @Test
  void aDifferentMachineUnderTheSameIdIsNotRemoved() {
    inventory(5);
    for (int id = 1; id < 5; id++) {
      running(id, "1 2 3 4");
      cluster.facts("node" + id).file(CFG, list("1 2 3 4") + "\nserver.5=10.77.0.99:2888:3888");
    }
    assertThat(removal(5).contradiction()).contains("member 5 has the address 10.77.0.99");
  }

  @Test
  void theMemberIsListedUntilNoOtherMemberListsIt() {
    inventory(5);
    for (int id = 1; id < 5; id++) {
      running(id, "1 2 3 4");
    }
    assertThat(removal(5).isListed()).isFalse();
    assertThat(removal(5).removedGate().check(nodeQueries)).isInstanceOf(Verdict.Pass.class);
    running(3, "1 2 3 4 5");
    assertThat(removal(5).isListed()).isTrue();
  }

  @Test
  void aRemovalWaitsWhileAnotherMemberIsDown() {
    inventory(5);
    for (int id = 1; id < 5; id++) {
      running(id, "1 2 3 4 5");
      modes.put("10.77.0.1" + id, id == 2 ? "leader" : "follower");
    }
    assertThat(checkRemoval(5)).isInstanceOf(Verdict.Pass.class);
    modes.remove("10.77.0.13");
    assertThat(checkRemoval(5)).isInstanceOf(Verdict.NotYet.class);
  }

  @ParameterizedTest
  @CsvSource({"1, node1 is the only member", "2, may be only on the disk of node2"})
  void anEnsembleOfOneOrTwoNeverDoesWithoutAMember(int members, String why) {
    inventory(members);

    assertThat(checkRemoval(members)).isInstanceOf(Verdict.Never.class).asString().contains(why);
  }

  private Verdict checkRemoval(int members) {
    return new ZooKeeperComponent()
        .recovery(cluster.inventory(), others(members), deadHost(members))
        .removalGates()
        .get(0)
        .check(nodeQueries);
  }

  private DeadMemberRemoval removal(int members) {
    return DeadMemberRemoval.of(others(members), deadHost(members)).orElseThrow();
  }

  private Host deadHost(int members) {
    return cluster.host("node" + members);
  }

  /** Returns the plan context without the dead member, for which there are no facts. */
  private PlanContext others(int members) {
    return cluster.planContextWithout("node" + members);
  }

  private void inventory(int members) {
    for (int id = 2; id <= members; id++) {
      cluster.addNode(id);
    }
  }

  private static String list(String ids) {
    return Arrays.stream(ids.strip().split(" "))
        .map(id -> "server." + id + "=10.77.0.1" + id + ":2888:3888")
        .collect(Collectors.joining("\n"));
  }

  private void running(int id, String ids) {
    for (String path : List.of(CFG, STARTED)) {
      cluster.facts("node" + id).file(path, list(ids));
    }
    cluster.facts("node" + id).listener(2181, "zookeeper.service");
  }
}
