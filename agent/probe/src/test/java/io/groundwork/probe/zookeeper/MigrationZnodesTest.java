package io.groundwork.probe.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.BrokerSet;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.query.MigrationAnswer;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.probe.QueryDispatcher;
import io.groundwork.probe.client.QueryDeadline;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads and changes the znodes of a migration in a real ZooKeeper. */
class MigrationZnodesTest {
  @TempDir Path directory;
  private ZkServer server;

  @BeforeEach
  void startWithACluster() throws Exception {
    server = new ZkServer(directory, true);
    for (String path : List.of("", "/brokers", "/brokers/ids", "/brokers/ids/4", "/cluster")) {
      server.create("/kafka" + path, "");
    }
    for (String path : List.of("", "/orders", "/orders/partitions")) {
      server.create("/kafka/brokers/topics" + path, "");
    }
    server.create("/kafka/cluster/id", "{\"version\":\"1\",\"id\":\"ours\"}");
    server.create("/kafka/controller_epoch", "5");
    server.flush();
  }

  @AfterEach
  void stop() throws InterruptedException {
    server.close();
  }

  private Answer run(MigrationZnodes.Work<Answer> work) throws Exception {
    return MigrationZnodes.in(server.connect(), "/kafka", new QueryDeadline(30_000), work);
  }

  private Answer others(String cluster) throws Exception {
    return MigrationZnodes.in(
        server.connect(), "", new QueryDeadline(30_000), root -> root.others(cluster));
  }

  private void electBroker(int id) throws Exception {
    server
        .client()
        .create(
            "/kafka/controller",
            ("{\"brokerid\":" + id + ",\"kraftControllerEpoch\":-1}")
                .getBytes(StandardCharsets.UTF_8),
            ZooDefs.Ids.OPEN_ACL_UNSAFE,
            CreateMode.EPHEMERAL);
  }

  private boolean exists(String path) throws Exception {
    return server.client().exists("/kafka" + path, false) != null;
  }

  @Test
  void theBrokersGetTheEpochOfTheControllersWithTheirRole() throws Exception {
    server.create(
        "/kafka/migration", "{\"kraft_metadata_offset\":4711,\"kraft_controller_epoch\":14}");
    server.create("/kafka/controller", "{\"brokerid\":3000,\"kraftControllerEpoch\":14}");
    server.flush();
    assertThat(run(MigrationZnodes::read))
        .isEqualTo(new MigrationAnswer.ZooKeeperProgress(4711L, "4"));

    assertThat(run(MigrationZnodes::returnController)).isInstanceOf(Answer.Text.class);

    assertThat(List.of(exists("/migration"), exists("/controller"))).containsOnly(false);
    assertThat(server.client().getData("/kafka/controller_epoch", false, null))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("14");
  }

  private String createState(int partition) throws Exception {
    String path = "/kafka/brokers/topics/orders/partitions/" + partition;
    server.create(path, "");
    server.create(path + "/state", "{\"leader\":4}");
    server.flush();
    return path + "/state";
  }

  private int version(String path) throws Exception {
    return server.client().exists(path, false).getVersion();
  }

  @Test
  void partitionsGetTheEpochsOfTheControllersAndKeepTheirState() throws Exception {
    server.create("/kafka/controller", "{\"brokerid\":3000,\"kraftControllerEpoch\":14}");
    String behind = createState(0);
    String ahead = createState(1);
    server.client().setData(ahead, new byte[0], 0);
    var epochs = Map.of("orders", Map.of(0, 450, 1, 0), "deleted", Map.of(0, 3));

    assertThat(run(at -> at.raiseEpochs(epochs)))
        .isEqualTo(new Answer.Text("partitions that were behind: 1"));

    assertThat(List.of(version(behind), version(ahead))).containsExactly(450, 1);
    assertThat(server.client().getData(behind, false, null))
        .asString(StandardCharsets.UTF_8)
        .isEqualTo("{\"leader\":4}");
    assertThat(run(at -> at.raiseEpochs(epochs)))
        .isEqualTo(new Answer.Text("partitions that were behind: 0"));
  }

  @Test
  void noEpochChangesOnceABrokerIsTheController() throws Exception {
    String state = createState(0);
    electBroker(4);

    run(at -> at.raiseEpochs(Map.of("orders", Map.of(0, 3))));

    assertThat(version(state)).isZero();
  }

  @Test
  void aBrokerThatIsTheControllerKeepsItsRoleOnTheWayBack() throws Exception {
    server.create(
        "/kafka/migration", "{\"kraft_metadata_offset\":-1,\"kraft_controller_epoch\":-1}");
    server.flush();
    electBroker(4);

    assertThat(run(MigrationZnodes::returnController)).isInstanceOf(Answer.Text.class);

    assertThat(List.of(exists("/migration"), exists("/controller"))).containsExactly(false, true);
  }

  @Test
  void onlyTheBrokerThatStopsLosesTheRole() throws Exception {
    electBroker(4);

    assertThat(run(znodes -> znodes.moveController(5)))
        .isEqualTo(new Answer.Text("the controller is 4"));
    assertThat(run(znodes -> znodes.moveController(4))).isInstanceOf(Answer.Failure.class);
    assertThat(exists("/controller")).isFalse();
    assertThat(run(znodes -> znodes.moveController(4))).isInstanceOf(Answer.Failure.class);
  }

  @Test
  void znodesOutsideOfTheClusterAreNamed() throws Exception {
    assertThat(others("ours")).isEqualTo(new Answer.Text(""));

    server.create("/hbase", "");
    server.flush();

    assertThat(others("ours")).isEqualTo(new Answer.Text("/hbase"));
    assertThat(others("theirs")).isInstanceOf(Answer.Failure.class);
  }

  @Test
  void aHoldIsNoBrokerAndEndsWithItsReleaseOrItsProbe() throws Exception {
    QueryDispatcher probe = new QueryDispatcher();
    var hold = new MigrationQuery.HoldCopy(server.connect(), "/kafka", 30_000);
    var source = MetadataSource.ofZooKeeper(server.connect(), "/kafka");
    server.client().delete("/kafka/brokers/topics/orders/partitions", -1);
    server.client().delete("/kafka/brokers/topics/orders", -1);

    assertThat(List.of(probe.answer(hold), probe.answer(hold)))
        .hasOnlyElementsOfType(Answer.Text.class);
    assertThat(exists(MigrationQuery.HoldCopy.ZNODE)).isTrue();
    assertThat(probe.answer(new KafkaQuery.Assignments(source, BrokerSet.NONE, 30_000)))
        .isEqualTo(new Answer.AssignedPartitions(List.of(4), List.of()));

    probe.answer(new MigrationQuery.ReleaseCopy(30_000));
    assertThat(exists(MigrationQuery.HoldCopy.ZNODE)).isFalse();

    assertThat(probe.answer(hold)).isInstanceOf(Answer.Text.class);
    probe.close();
    assertThat(exists(MigrationQuery.HoldCopy.ZNODE)).isFalse();
  }
}
