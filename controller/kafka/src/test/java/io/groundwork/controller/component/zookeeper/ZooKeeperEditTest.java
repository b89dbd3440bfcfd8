package io.groundwork.controller.component.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.FakeAnswers;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Edits the ports, directories and chroot of three running members with their brokers. */
class ZooKeeperEditTest {
  private static final String STARTED = "/var/lib/groundwork/started/";
  private static final String DATA = "/var/lib/zookeeper";
  private static final String LOG_DIR = "/components/zookeeper/properties/dataLogDir";
  private static final List<String> NODE1 = List.of("node1");

  private PlanContextBuilder cluster = running(PlanContextBuilder.nodes(3));
  private final Map<String, String> directories =
      new HashMap<>(Map.of(DATA + "/version-2", "log.1\nsnapshot.5"));
  private Map<String, String> uncopied = Map.of();
  private final NodeQueries nodeQueries =
      (host, query) ->
          query instanceof NodeQuery.Uncopied
              ? new HostAnswer.Uncopied(uncopied)
              : query instanceof NodeQuery.ZkTree
                  ? new ClusterAnswer.Znodes(directories)
                  : FakeAnswers.listings(directories);

  /** Records that the services were started with the files of the inventory. */
  private static PlanContextBuilder running(PlanContextBuilder cluster) {
    for (String host : cluster.hosts()) {
      String members = cluster.file("/etc/zookeeper/zoo.cfg", "zookeeper", host).content();
      String broker = cluster.file("/etc/kafka/server.properties", "kafka", host).content();
      cluster
          .facts(host)
          .file(STARTED + "zookeeper.service/etc/zookeeper/zoo.cfg#server.", members)
          .file(STARTED + "kafka.service/etc/kafka/server.properties#zookeeper.connect=", broker)
          .file(
              "/var/lib/kafka/meta.properties",
              "cluster.id=ours\nbroker.id=" + (host.charAt(4) - '1'))
          .directory(DATA + "/version-2", "log.1", "snapshot.5")
          .listener(2181, "zookeeper.service")
          .listener(9092, "kafka.service");
    }
    return cluster;
  }

  @Test
  void oneMemberWithOtherPortsRestartsFirst() {
    cluster
        .set("/hosts/node3/zookeeper/peer_port", "12888")
        .set("/hosts/node3/zookeeper/client_port", "12181");
    assertThat(problems()).isEmpty();
    NodeQueries leader =
        (host, query) -> new Answer.Text(host.equals("node3") ? "Mode: leader" : "Mode: follower");
    assertThat(cluster.rollingRestartPolicy("zookeeper").restartOrder(cluster.hosts(), leader))
        .containsExactly("node3", "node1", "node2");
  }

  @Test
  void thePortsOfAllMembersChangeOnlyAfterAStop() {
    cluster
        .set("/components/zookeeper/election_port", "13888")
        .set("/components/zookeeper/client_port", "12181");
    assertThat(String.join("\n", problems()))
        .contains("E node1 zookeeper-address", "E node2 kafka-ensemble");

    stopAll();
    assertThat(problems()).isEmpty();
  }

  @Test
  void aMemberIsAskedAtThePortThatItRunsWith() {
    cluster.set("/components/zookeeper/client_port", "12181");
    NodeQueries former =
        (host, query) ->
            ((NodeQuery.Srvr) query).port() == 2181
                ? new Answer.Text(host.equals("node1") ? "Mode: leader" : "Mode: follower")
                : new Answer.Failure("refused", false);
    assertThat(cluster.rollingRestartPolicy("zookeeper").stopGates("node2").get(0).check(former))
        .isEqualTo(new Verdict.Pass("quorum of the others: node1, node3 (2 of 3)"));
  }

  @Test
  void anotherChrootNeedsStoppedBrokersAndTheirClusterThere() {
    cluster.set("/components/kafka/chroot", "/other");
    assertThat(problems())
        .contains(
            "E node1 kafka-chroot: the broker was started with the chroot /kafka, the inventory has /other");

    cluster
        .hosts()
        .forEach(
            host -> cluster.facts(host).withoutListeners().listener(2181, "zookeeper.service"));
    assertThat(problems()).isEmpty();
    assertThat(cluster.checkEdits("kafka", nodeQueries)).hasSize(3);
    directories.put("/other/cluster/id", "{\"id\":\"ours\"}");
    assertThat(cluster.checkEdits("kafka", nodeQueries)).isEmpty();
  }

  @Test
  void brokersAreNotHandedToAnEmptyEnsemble() {
    cluster
        .hosts()
        .forEach(host ->
            cluster
                .set("/hosts/" + host + "/roles", "[kafka]")
                .remove("/hosts/" + host + "/zookeeper"));
    cluster.set("/hosts/new", "{address: 10.77.0.20, roles: [zookeeper], zookeeper: {id: 7}}");
    assertThat(problems())
        .hasSize(3)
        .allMatch(line -> line.contains("other members, without data"));
  }

  @Test
  void brokersAreNotHandedToANewKafka4() {
    cluster
        .set("/components/kafka/version", "4.4.0")
        .set("/components/kafka/log_dirs", "[/data/new]");
    cluster
        .set("/hosts/node1/roles", "[zookeeper, kafka, kafka-controller]")
        .set("/hosts/node1/kafka-controller/id", "3000");
    assertThat(problems())
        .contains(
            "E node2 kafka-metadata: the broker was started with ZooKeeper, the inventory has Kafka 4.4.0");
  }

  @Test
  void aLogDirectoryIsAddedOnlyWithItsFiles() {
    cluster.set(LOG_DIR, "/data/log");
    assertThat(restarting()).singleElement().asString().contains("not separated");

    stopAll();
    directories.putAll(Map.of(DATA + "/version-2", "snapshot.5", "/data/log/version-2", "log.1"));
    assertThat(starting()).isEmpty();
  }

  @Test
  void aServingMemberOfThreeMovesToEmptyDirectories() {
    cluster.set("/components/zookeeper/data_dir", "/data/zookeeper");
    assertThat(restarting()).isEmpty();
  }

  @Test
  void aNewDiskDoesNotExcuseDataThatStaysBehind() {
    stopAll();
    cluster
        .set("/hosts/node1/baseline/disks", "[{device: /dev/vdb, mount: /data}]")
        .set("/components/zookeeper/data_dir", "/data/zookeeper");
    uncopied = Map.of("version-2", "log.1");
    assertThat(starting()).singleElement().asString().contains("its new directories lack");

    uncopied = Map.of();
    assertThat(starting()).isEmpty();
  }

  @Test
  void aSingleMemberKeepsItsLog() {
    cluster = running(PlanContextBuilder.nodes(1).set(LOG_DIR, "/data/log")).remove(LOG_DIR);
    directories.put(DATA + "/version-2", "snapshot.5");
    uncopied = Map.of("version-2", "log.1");
    assertThat(restarting()).singleElement().asString().contains("data-gone", "/data/log");
    assertThat(starting()).singleElement().asString().contains("its new directories lack");
  }

  @Test
  void aLogIsNotKeptWithoutItsSnapshots() {
    cluster =
        running(PlanContextBuilder.nodes(3).set(LOG_DIR, "/data/log"))
            .set("/components/zookeeper/data_dir", "/data/new");
    directories.put("/data/log/version-2", "log.1");
    assertThat(restarting()).singleElement().asString().contains("/data/new has no snapshot");
  }

  @Test
  void anEarlierCopyOfTheSnapshotsDoesNotFitTheLogOfAServingMember() {
    cluster =
        running(PlanContextBuilder.nodes(3).set(LOG_DIR, "/data/log"))
            .set("/components/zookeeper/data_dir", "/data/new");
    directories.put("/data/log/version-2", "log.9");
    directories.put("/data/new/version-2", "snapshot.5");

    assertThat(restarting()).singleElement().asString().contains("are from different times");
  }

  private void stopAll() {
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());
  }

  private List<String> problems() {
    return FindingText.problems(cluster.preflight("zookeeper", "kafka"));
  }

  private List<String> restarting() {
    return FindingText.problems(
        cluster
            .rollingRestartPolicy("zookeeper")
            .membersWithoutData(List.of(), NODE1, nodeQueries));
  }

  private List<String> starting() {
    return FindingText.problems(
        cluster
            .rollingRestartPolicy("zookeeper")
            .membersWithoutData(NODE1, List.of(), nodeQueries));
  }
}
