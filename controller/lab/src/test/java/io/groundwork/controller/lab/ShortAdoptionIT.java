package io.groundwork.controller.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.HostsYaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes over a broker and a standalone ZooKeeper on one host, which is quick, and hands back. */
@Tag(Suite.ADOPTION)
@OnLab(LabState.BARE)
class ShortAdoptionIT {
  private static final String TOPIC = "orders";

  private static final String SET_UP =
      """
      mkdir -p /srv/jdk /srv/kafka /data
      tar -xzf /srv/jdk.tgz -C /srv/jdk --strip-components=1
      tar -xzf /srv/kafka.tgz -C /srv/kafka --strip-components=1
      printf '%%s\\n' dataDir=/data/zookeeper clientPort=2181 admin.enableServer=false >/srv/zookeeper.properties
      cat >/srv/kafka.properties <<END
      broker.id=1
      listeners=PLAINTEXT://%s
      zookeeper.connect=localhost:2181
      log.dirs=/data/kafka
      offsets.topic.num.partitions=1
      offsets.topic.replication.factor=1
      transaction.state.log.replication.factor=1
      transaction.state.log.min.isr=1
      group.initial.rebalance.delay.ms=0
      END
      for server in zookeeper kafka; do
        cat >/etc/systemd/system/old-$server.service <<END
      [Service]
      Environment=JAVA_HOME=/srv/jdk KAFKA_HEAP_OPTS=-Xmx384m KAFKA_OPTS=-XX:TieredStopAtLevel=1
      ExecStart=/srv/kafka/bin/$server-server-start.sh /srv/$server.properties
      [Install]
      WantedBy=multi-user.target
      END
        systemctl -q enable --now old-$server
      done
      """;

  private static final String RUNNING =
      "for unit in {,old-}{zookeeper,kafka}; do ! systemctl -q is-active $unit || echo $unit; done";

  @TempDir private Path archives;
  private final Lab lab;
  private final String broker;

  ShortAdoptionIT(Lab lab) {
    this.lab = lab;
    this.broker = lab.brokers().get(0);
  }

  @Test
  @Tag(Suite.CI)
  void messagesAndOffsetsOutliveTheTakeOverAndTheHandBack() throws Exception {
    setUpByHand();
    try (TopicClients clients = new TopicClients(Map.of("bootstrap.servers", broker))) {
      clients.admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
      clients.write(TOPIC, 100, Duration.ZERO);
      clients.commit("billing", TOPIC, 40);

      HostsYaml inventory = adopt();
      Groundwork.install(inventory).expectExit(0);
      assertThat(lab.asRoot("node1", RUNNING).lines()).containsExactly("zookeeper", "kafka");
      assertThat(Groundwork.install(inventory).expectExit(0).changedResources()).isEmpty();
      clients.write(TOPIC, 100, Duration.ZERO);

      Groundwork.run("reset", "--yes", "-i", inventory.write().toString()).expectExit(0);
      assertThat(lab.asRoot("node1", RUNNING).lines())
          .containsExactly("old-zookeeper", "old-kafka");
      clients.assertKept(TOPIC, 200);
      var offsets = clients.admin.listConsumerGroupOffsets("billing");
      assertThat(offsets.partitionsToOffsetAndMetadata().get())
          .extractingByKey(new TopicPartition(TOPIC, 0))
          .satisfies(offset -> assertThat(offset.offset()).isEqualTo(40));
    }
  }

  private void setUpByHand() throws Exception {
    lab.markDirty();
    for (String name : List.of("jdk", "kafka")) {
      Path tarball = Path.of(lab.inventory().get("/components/" + name + "/archive"));
      Files.createSymbolicLink(archives.resolve(tarball.getFileName()), tarball);
      lab.copy(tarball, "node1", "/srv/" + name + ".tgz");
    }
    lab.asRoot("node1", SET_UP.formatted(broker));
    lab.awaitPort(broker);
  }

  private HostsYaml adopt() {
    HostsYaml ofLab = lab.inventory();
    Path file = archives.resolve("adopted.yaml");
    Groundwork.run(
            "adopt",
            ofLab.get("/ssh/user") + "@" + ofLab.get("/hosts/node1/address"),
            "--inventory=" + file,
            "--key=" + ofLab.get("/ssh/key"),
            "--known-hosts=" + ofLab.get("/ssh/known_hosts"),
            "--archives=" + archives)
        .expectExit(0);
    return HostsYaml.read(file);
  }
}
