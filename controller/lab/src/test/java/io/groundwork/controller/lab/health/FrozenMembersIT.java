package io.groundwork.controller.lab.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the advice for frozen members, where something else is in the way of a restart. */
@Tag(Suite.HEALTH)
@OnLab(LabState.BARE)
class FrozenMembersIT {
  @ParameterizedTest
  @CsvSource({"KAFKA_4, kafka-controller", "INSTALLED, zookeeper"})
  void frozenMembersReturn(LabState state, String quorum, Lab lab) {
    lab.restore(state);
    HostsYaml hosts = state.inventory(lab);

    theLastBrokerOfARollingRestart(lab, hosts);
    theMajorityOfTheQuorum(lab, hosts, quorum);
    twoBrokersWhileAnEditWaits(lab, hosts);
    theBrokerOfASingleReplica(lab, hosts);
    run(0, "verify", hosts);
  }

  private static void theLastBrokerOfARollingRestart(Lab lab, HostsYaml hosts) {
    freezeUntilUnregistered(lab, hosts);
    run(0, "restart --only kafka", hosts);
  }

  private static void theMajorityOfTheQuorum(Lab lab, HostsYaml hosts, String quorum) {
    lab.asRoot("node2", "systemctl kill -s STOP " + quorum);
    lab.asRoot("node3", "systemctl kill -s STOP " + quorum);
    followAdvice(run(3, "status", hosts), quorum, hosts);
  }

  private static void twoBrokersWhileAnEditWaits(Lab lab, HostsYaml hosts) {
    freezeWithFullBacklog(lab, "node2");
    freezeWithFullBacklog(lab, "node3");
    hosts.set("/components/kafka/heap", "400m");
    assertThat(run(3, "restart --only kafka --limit node2", hosts))
        .contains("differs from the inventory");
    followAdvice(run(3, "install --yes", hosts), "kafka", hosts);
  }

  private static void theBrokerOfASingleReplica(Lab lab, HostsYaml hosts) {
    run(
        0,
        "install --yes",
        hosts.set("/components/kafka/topics", "{single: {partitions: 3, replicas: 1}}"));
    String restart = "restart --only kafka --limit node3";
    assertThat(run(3, restart, hosts)).contains("topics with a single replica");

    assertThat(freezeUntilUnregistered(lab, hosts)).contains(restart);
    run(0, restart, hosts);
  }

  private static void followAdvice(String output, String component, HostsYaml hosts) {
    String stop = "stop --only " + component + " --limit node2,node3";
    assertThat(output).contains("Run groundwork " + stop + ", then run groundwork install.");
    run(0, stop, hosts);
    run(0, "install --yes", hosts);
  }

  /** Freezes the broker of node3, and returns the status once its session has expired. */
  private static String freezeUntilUnregistered(Lab lab, HostsYaml hosts) {
    lab.asRoot("node3", "systemctl kill -s STOP kafka");
    return Stream.generate(() -> run(3, "status", hosts))
        .limit(10)
        .filter(status -> status.contains("not in full ISR"))
        .findFirst()
        .orElseThrow();
  }

  private static void freezeWithFullBacklog(Lab lab, String host) {
    lab.asRoot(host, "systemctl kill -s STOP kafka");
    lab.asRoot("node1", "while timeout 2 bash -c ': </dev/tcp/" + host + "/9092'; do :; done");
  }

  private static String run(int exit, String command, HostsYaml inventory) {
    Stream<String> file = Stream.of("-i", inventory.write().toString());
    return Groundwork.run(Stream.concat(Stream.of(command.split(" ")), file).toArray(String[]::new))
        .expectExit(exit)
        .out();
  }
}
