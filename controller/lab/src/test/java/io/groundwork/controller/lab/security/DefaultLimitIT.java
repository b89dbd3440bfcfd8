package io.groundwork.controller.lab.security;

import static io.groundwork.controller.lab.ConnectWorkers.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import io.groundwork.controller.lab.UnderLoad;
import io.groundwork.controller.load.KafkaLoad;
import io.groundwork.controller.load.LoadSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Takes an open Kafka 3 with ZooKeeper and Connect to encryption: both, in one install. */
@UnderLoad
@Tag(Suite.SECURITY)
@OnLab(LabState.INSTALLED)
class DefaultLimitIT {
  private static final String ENCRYPTION = "/components/security/encryption";
  private static final byte[] VALUE = {1};

  private final Lab lab;
  @TempDir private Path folder;

  DefaultLimitIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void applicationsGoOnAndNoClientWithoutALoginChangesTheCluster() throws Exception {
    HostsYaml inventory =
        ConnectWorkers.add(lab.inventory(), ConnectWorkers.VERSION, List.of("node2"))
            .set(ENCRYPTION, "none")
            .set("/components/security/authority", folder.resolve("authority").toString());
    run(inventory, "install").expectExit(0);
    inventory.set(ENCRYPTION, "both");

    try (var _ = zooKeeperSession()) {
      CommandOutput refused = run(inventory, "install").expectExit(3);
      assertThat(refused.out()).contains("unencrypted-clients", "clients still use port 2181");
      assertThat(refused.count("changed")).isZero();

      inventory.set("/hosts/node1/accept", "[unencrypted-clients]");
      LoadSettings slow = new LoadSettings("plain", 3, 20, 100, Duration.ofMinutes(15));
      try (KafkaLoad load = KafkaLoad.start(lab.brokers(), slow)) {
        assertThat(run(inventory, "install").expectExit(0).out())
            .contains(":9092 (plaintext, without a login)");
        lab.endWithoutRefusal(load, "clients without a login are limited");
      }
    }

    assertApplicationsWork();
    assertClusterIsProtected();
    assertThatThrownBy(this::zooKeeperSession).isInstanceOf(ConnectException.class);
    assertThat(run(inventory, "install").expectExit(0).count("changed")).isZero();
  }

  /** Does what Kafka Streams does: an internal topic, a transaction, offsets, and a purge. */
  private void assertApplicationsWork() throws Exception {
    TopicPartition own = new TopicPartition("app-repartition", 0);
    Map<String, Object> settings = new HashMap<>(withoutLogin());
    settings.put("transactional.id", "app-1");
    try (Admin admin = Admin.create(withoutLogin());
        var producer =
            new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      admin.createTopics(List.of(new NewTopic(own.topic(), 1, (short) 3))).all().get();
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(own.topic(), VALUE)).get();
      producer.commitTransaction();
      admin.alterConsumerGroupOffsets("app", Map.of(own, new OffsetAndMetadata(1))).all().get();
      admin.deleteRecords(Map.of(own, RecordsToDelete.beforeOffset(1))).all().get();

      assertThat(admin.listConsumerGroupOffsets("app").partitionsToOffsetAndMetadata().get())
          .containsOnlyKeys(own);
    }
  }

  private void assertClusterIsProtected() throws Exception {
    AclBinding everything =
        new AclBinding(
            new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL),
            new AccessControlEntry("User:mine", "*", AclOperation.ALL, AclPermissionType.ALLOW));
    var account =
        new UserScramCredentialUpsertion(
            "mine", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "secret");
    var setting =
        new AlterConfigOp(new ConfigEntry("log.retention.ms", "1"), AlterConfigOp.OpType.SET);
    var brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
    try (Admin admin = Admin.create(withoutLogin())) {
      assertDenied(admin.createAcls(List.of(everything)).all());
      assertDenied(admin.alterUserScramCredentials(List.of(account)).all());
      assertDenied(admin.incrementalAlterConfigs(Map.of(brokers, List.of(setting))).all());
      for (String topic : List.of("__consumer_offsets", "groundwork-connect-configs")) {
        assertDenied(admin.describeTopics(List.of(topic)).allTopicNames());
        assertDenied(admin.deleteTopics(List.of(topic)).all());
      }
      assertThat(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get())
          .containsExactlyInAnyOrder(LabState.TOPIC, "plain", "app-repartition");
    }
  }

  private static void assertDenied(KafkaFuture<?> request) {
    assertThatThrownBy(request::get).hasCauseInstanceOf(AuthorizationException.class);
  }

  private Map<String, Object> withoutLogin() {
    return Map.of("bootstrap.servers", String.join(",", lab.brokers()));
  }

  /** Opens a session at node1's plaintext port, and sends pings until the member restarts. */
  private AutoCloseable zooKeeperSession() throws IOException {
    Socket socket = new Socket(lab.inventory().get("/hosts/node1/address"), 2181);
    OutputStream out = socket.getOutputStream();
    // Length, protocol, last zxid, timeout, no session yet, and an empty password of 16 bytes.
    ByteBuffer connect = ByteBuffer.allocate(48).putInt(44).putInt(0).putLong(0).putInt(40_000);
    out.write(connect.putLong(0).putInt(16).array());
    byte[] ping = ByteBuffer.allocate(12).putInt(8).putInt(-2).putInt(11).array();
    ScheduledExecutorService pings = Executors.newSingleThreadScheduledExecutor();
    var _ =
        pings.scheduleAtFixedRate(
            () -> {
              try {
                out.write(ping);
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            },
            2,
            2,
            TimeUnit.SECONDS);
    return () -> {
      pings.close();
      socket.close();
    };
  }
}
