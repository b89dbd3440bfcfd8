package io.groundwork.controller.lab.repairs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.AdviceFollower.Ending;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.ClientSettings;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.ScriptedOperator;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.TopicClients;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits, removals and starts that go on while another host stays damaged. */
@Tag(Suite.REPAIRS)
@OnLab(value = LabState.BARE, eachTest = true)
class BesideDamageIT {
  private static final String USERS = "/components/security/users";
  private static final String TOPIC = "orders";

  private final Lab lab;
  private HostsYaml inventory;

  @TempDir private Path folder;

  BesideDamageIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void usersChangeAndBrokersReturnWithTlsAndConnect() throws Exception {
    Path playbook =
        Files.writeString(
            folder.resolve("tools.yaml"),
            "plays: [{play: Tools, hosts: node1, resources: [{directory: {path: /srv/share}}, {file: {path: /srv/share/motd, content: hello}}]}]");
    lab.restore(LabState.CONNECT);
    inventory =
        LabState.CONNECT
            .inventory(lab)
            .set("/components/playbook/files", "[" + playbook + "]")
            .set("/components/kafka/topics/orders", "{partitions: 1}")
            .set(USERS + "/ann", "{topics: {orders: [read]}}");
    run(0, "install");

    lab.asRoot("node2", "systemctl stop kafka; find /var/lib/kafka -mindepth 1 -delete");
    inventory
        .set(USERS + "/ann/topics/orders", "[read, write]")
        .set(USERS + "/bob", "{login: certificate, topics: {orders: [read, write]}}");
    assertThat(run(3, "install")).singleElement().asString().contains("data-gone");
    writeAs("ann", 100);
    writeAs("bob", 200);

    lab.kill("node3");
    assertThat(run(4, "rebuild --host node2")).hasSize(1);
    inventory.set(USERS + "/eve", "{topics: {orders: [read, write]}}");
    hang("node1", "/srv/share");
    lab.asRoot("node1", "systemctl stop kafka");
    assertThat(run(4, "install")).hasSize(2).anyMatch(each -> each.contains("a file system hangs"));
    writeAs("eve", 300);
  }

  private void writeAs(String user, int total) throws Exception {
    run(0, "client " + user + " -o " + folder.resolve(user));
    try (TopicClients clients = new TopicClients(ClientSettings.read(folder.resolve(user)))) {
      clients.write(TOPIC, 100, Duration.ZERO);
      clients.assertKept(TOPIC, total);
    }
  }

  @Test
  void aHostLeavesBesideADeadOneWithZooKeeper() throws Exception {
    lab.addHosts("4");
    removeAndStart(
        lab.inventory().set("/hosts/node4/roles", "[kafka]").remove("/hosts/node4/zookeeper"),
        "zookeeper");
  }

  @Test
  void aHostLeavesBesideADeadOneWithKRaft() throws Exception {
    lab.addHosts("4");
    removeAndStart(lab.kafka4Inventory(), "kafka-controller");
  }

  private void removeAndStart(HostsYaml four, String voter) throws Exception {
    inventory = four;
    run(0, "install");
    Map<String, Object> connection = Map.of("bootstrap.servers", lab.brokers().get(0));
    try (TopicClients clients = new TopicClients(connection)) {
      Map<Integer, List<Integer>> replicas = Map.of(0, ids(4, 3), 1, ids(1, 4), 2, ids(3, 2));
      clients.admin.createTopics(List.of(new NewTopic(TOPIC, replicas))).all().get();
      clients.write(TOPIC, 300, Duration.ZERO);
    }
    lab.kill("node3");
    assertThat(run(4, "remove --host node4 --yes")).hasSize(1);
    inventory.remove("/hosts/node4");
    try (TopicClients clients = new TopicClients(connection)) {
      assertThat(
              clients
                  .admin
                  .describeTopics(List.of(TOPIC))
                  .allTopicNames()
                  .get()
                  .get(TOPIC)
                  .partitions())
          .map(partition -> partition.replicas().stream().map(Node::id).sorted().toList())
          .containsExactly(ids(1, 2), ids(1, 2), ids(2, 3));
      clients.assertKept(TOPIC, 300);
    }

    // The voter beside the bad path completes the majority.
    run(4, "stop");
    hang("node2", "/var/lib/kafka");
    assertThat(run(4, "start")).hasSize(2);
    lab.asRoot("node2", "systemctl is-active " + voter);
    lab.asRoot("node1", "systemctl is-active kafka");
  }

  private List<Integer> ids(Integer... nodes) {
    return Stream.of(nodes)
        .map(node -> Integer.valueOf(inventory.get("/hosts/node" + node + "/kafka/id")))
        .toList();
  }

  /** A FUSE mount hangs while its server reads no request. */
  private void hang(String node, String path) {
    lab.asRoot(
        node,
        """
        [ -e /dev/fuse ] || mknod /dev/fuse c 10 229
        systemd-run --unit hang bash -c 'exec 3<>/dev/fuse; mount -i -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0,allow_other hang %s; sleep 300'
        timeout 20 bash -c 'until grep -q ^hang /proc/mounts; do sleep 0.1; done'
        """
            .formatted(path));
  }

  /** Returns the errors. */
  private List<String> run(int exit, String commandLine) {
    Ending ending = new ScriptedOperator(lab, inventory).run(List.of(commandLine.split(" ")));
    assertThat(ending.exit()).as(ending.problems()).isEqualTo(exit);
    return ending.problems().lines().toList();
  }
}
