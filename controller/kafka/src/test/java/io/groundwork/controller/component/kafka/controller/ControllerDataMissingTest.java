package io.groundwork.controller.component.kafka.controller;

import static io.groundwork.controller.fixture.Kafka4Install.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.FakeQuorum;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks whether controllers may start with the data on their disks. */
class ControllerDataMissingTest {
  private static final String DATA = "/var/lib/kafka-controller";
  private final FakeQuorum quorum = FakeQuorum.of(3000, 3001, 3002);
  private PlanContextBuilder cluster = Kafka4Install.complete();

  private List<Finding> starting(String... hosts) {
    return cluster
        .rollingRestartPolicy(CONTROLLER)
        .membersWithoutData(List.of(hosts), List.of(), quorum);
  }

  private List<Finding> restarting(String... hosts) {
    return cluster
        .rollingRestartPolicy(CONTROLLER)
        .membersWithoutData(List.of(), List.of(hosts), quorum);
  }

  private void stop(String... hosts) {
    for (String host : hosts) {
      cluster.facts(host).withoutListeners();
    }
  }

  @Test
  void anInstalledClusterHasItsData() {
    assertThat(restarting("node1", "node2", "node3")).isEmpty();
    stop("node1", "node2", "node3");
    assertThat(starting("node1", "node2", "node3")).isEmpty();
    assertThat(quorum.queries()).isEmpty();
  }

  @Test
  void aFirstInstallNeedsNoData() {
    cluster = PlanContextBuilder.kafka4();
    assertThat(starting("node1", "node2", "node3")).isEmpty();
    assertThat(quorum.queries()).isEmpty();
  }

  @Test
  void aControllerThatLostItsDiskIsRebuiltAndNotStarted() {
    cluster.facts("node2").wipe(DATA);
    stop("node2");
    assertThat(starting("node2"))
        .singleElement()
        .satisfies(e -> assertThat(e.host()).isEqualTo("node2"))
        .satisfies(e -> assertThat(e.id()).isEqualTo("data-gone"))
        .satisfies(e -> assertThat(e.seen()).contains("controller 3001", DATA))
        .satisfies(e -> assertThat(e.action()).contains("mount the disk", "rebuild --host node2"));
  }

  @Test
  void aDiskThatTheRunMountsIsNotMissing() {
    cluster
        .set("/hosts/node2/baseline/disks", "[{device: /dev/vdb, mount: " + DATA + "}]")
        .facts("node2")
        .wipe(DATA);
    stop("node2");
    assertThat(starting("node2")).isEmpty();
  }

  @Test
  void aMajorityThatLostItsDisksIsNotFormatted() {
    for (String host : List.of("node2", "node3")) {
      cluster.facts(host).wipe(DATA);
    }
    stop("node1", "node2", "node3");
    assertThat(starting("node1", "node2", "node3"))
        .singleElement()
        .satisfies(e -> assertThat(e.id()).isEqualTo("data-gone"))
        .satisfies(e ->
            assertThat(e.seen())
                .isEqualTo(
                    "no data on 2 of 3 controllers (node2, node3), and no controller is"
                        + " active"))
        .satisfies(e -> assertThat(e.action()).contains("run groundwork recover"));
    assertThat(quorum.queries()).as("nothing runs that could answer").isEmpty();
  }

  @Test
  void aMajorityOfReinstalledMachinesIsNotFormatted() {
    cluster.reinstall("node1").reinstall("node2");
    quorum.active(-1);
    assertThat(starting("node1", "node2")).hasSize(1);
  }

  @Test
  void controllersThatReplaceRemovedOnesMayStartWhileOneIsActive() {
    cluster.reinstall("node2").reinstall("node3");
    quorum.withoutVoter(3001).withoutVoter(3002);
    assertThat(starting("node2", "node3")).isEmpty();
  }

  @Test
  void aControllerThatHasJustLostItsMajorityProvesNothing() {
    for (String host : List.of("node2", "node3")) {
      cluster.facts(host).wipe(DATA);
    }
    stop("node2", "node3");
    quorum.active(3000);
    assertThat(starting("node2", "node3"))
        .singleElement()
        .satisfies(e -> assertThat(e.seen()).startsWith("no data on 2 of 3 controllers"));
  }

  @Test
  void newControllersMayJoinAStoppedCluster() {
    cluster = PlanContextBuilder.kafka4();
    for (String host : List.of("node2", "node3")) {
      cluster.set("/hosts/" + host + "/roles", "[kafka]");
    }
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    for (String host : List.of("node2", "node3")) {
      cluster.set("/hosts/" + host + "/roles", "[kafka, kafka-controller]");
    }
    stop("node1", "node2", "node3");
    assertThat(starting("node1", "node2", "node3")).isEmpty();
    assertThat(quorum.queries()).isEmpty();
  }

  @Test
  void controllersWithoutDataDoNotStartOnTheDataOfOldBrokers() {
    cluster = PlanContextBuilder.kafka4();
    cluster
        .facts("node1")
        .file("/var/lib/kafka/meta.properties", "version=1\nnode.id=0\ncluster.id=AAA\n");
    assertThat(starting("node1", "node2", "node3"))
        .singleElement()
        .satisfies(e -> assertThat(e.seen()).startsWith("no data on 3 of 3 controllers"))
        .satisfies(e -> assertThat(e.action()).contains("run groundwork recover"));
  }

  @Test
  void aClusterThatLostEverythingCanStartEmpty() {
    for (String host : List.of("node1", "node2", "node3")) {
      cluster.facts(host).wipe("/var/lib/kafka");
    }
    stop("node1", "node2", "node3");
    assertThat(starting("node1", "node2", "node3"))
        .singleElement()
        .satisfies(e -> assertThat(e.action()).contains("groundwork reset --delete-data lab"));
  }

  @Test
  void aSingleRunningControllerCannotMoveToAnEmptyDirectory() {
    cluster = PlanContextBuilder.kafka4().remove("/hosts/node2").remove("/hosts/node3");
    new Kafka4Install(cluster).complete("node1");
    cluster.set("/components/kafka-controller/data_dir", "/data/controller");
    assertThat(restarting("node1"))
        .singleElement()
        .satisfies(e -> assertThat(e.seen()).contains("controller 3000 runs", "/data/controller"));
  }

  @Test
  void ofThreeControllersOneAtATimeCanMoveToAnEmptyDirectory() {
    cluster.set("/components/kafka-controller/data_dir", "/data/controller");
    assertThat(restarting("node2")).isEmpty();
    assertThat(checkStop("node2")).isInstanceOf(Verdict.Pass.class);

    quorum.voter(3000, 900).observer(3000, 100);
    assertThat(checkStop("node2"))
        .as("its vote belongs to the former directory")
        .isEqualTo(new Verdict.NotYet("the controllers [3000] have not caught up"));
    quorum.withoutVoter(3000);
    assertThat(checkStop("node2"))
        .isEqualTo(new Verdict.NotYet("the controllers [3000] are not voters yet"));
    quorum.voter(3000, 100).observer(3000, 60_000);
    assertThat(checkStop("node2")).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void aControllerMovesOnlyInARunThatRestartsNoOther() {
    cluster.set("/hosts/node1/kafka-controller/data_dir", "/data/controller");
    assertThat(FindingText.problems(restarting("node1", "node3")))
        .containsExactly(
            "E node1 kafka-controller-move: kafka-controller.data_dir changes for node1, in a run that restarts 2 controllers");
    assertThat(restarting("node2", "node3")).isEmpty();

    cluster.set("/components/kafka-controller/data_dir", "/data/controller");
    assertThat(restarting("node1", "node2", "node3"))
        .singleElement()
        .satisfies(e -> assertThat(e.seen()).contains("node1, node2, node3"))
        .satisfies(e -> assertThat(e.action()).contains("one host at a time"));
  }

  @Test
  void aNewDiskDoesNotExcuseMetadataThatStayBehind() {
    cluster
        .set("/hosts/node2/baseline/disks", "[{device: /dev/vdb, mount: /data}]")
        .set("/hosts/node2/kafka-controller/data_dir", "/data/controller");
    stop("node2");
    NodeQueries uncopied =
        (on, query) -> new HostAnswer.Uncopied(Map.of("__cluster_metadata-0", "0.log"));
    assertThat(
            cluster
                .rollingRestartPolicy(CONTROLLER)
                .membersWithoutData(List.of("node2"), List.of(), uncopied))
        .singleElement()
        .satisfies(e -> assertThat(e.seen()).contains("has its newest metadata in " + DATA));
  }

  private Verdict checkStop(String host) {
    List<Gate> gates = cluster.rollingRestartPolicy(CONTROLLER).stopGates(host);
    assertThat(gates).hasSize(1);
    return gates.get(0).check(quorum);
  }
}
