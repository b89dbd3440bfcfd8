package io.groundwork.controller.lab.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.mirror.MirrorRecord;
import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.ConnectWorkers;
import io.groundwork.controller.lab.HandmadeBroker;
import io.groundwork.controller.lab.KafkaTarballs;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.NumberedTopics;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.SiteContents;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * An adopted Kafka 2.8 as the source of an encrypted standby with a worker of 3.9, which version
 * 1.2.0 has installed.
 */
@Tag(Suite.STANDBY)
@OnLab
class OldSourceIT {
  private static final String CLEANUP = "cleanup.policy";
  private static final Map<String, String> OLD_COMPACTED =
      Map.of(CLEANUP, "compact", "message.format.version", "2.8", "segment.bytes", "100000");
  private static final List<String> GROUPS = List.of("shop", "deleted", "early");

  @TempDir private Path folder;
  private final Lab lab;
  private MirrorSites sites;
  private NumberedTopics source;
  private NumberedTopics target;
  private SiteContents copies;

  OldSourceIT(Lab lab) {
    this.lab = lab;
  }

  @Test
  void installRepairsTheCopiesOfAnOlderReleaseAndTheGroupsFailOver() throws Exception {
    adoptTheSource();
    installWithTheOlderRelease();
    stopBothMirrors();
    repair();
    addATopicBetweenInstalls();
    failOverWithoutARecord();
    deleteKeys();
  }

  private void adoptTheSource() throws Exception {
    HandmadeBroker handmade = new HandmadeBroker(lab, folder);
    handmade.setUp(KafkaTarballs.withVersion(lab.inventory(), "2.8.2"));
    sites =
        new MirrorSites(
            handmade.adopt(), lab.onJava17(MirrorSites.site(lab, "standby", "node2")), folder);
    sites.run(sites.prod, "install").expectExit(0);
    source = new NumberedTopics(Map.of("bootstrap.servers", lab.brokers().get(0)));
    source.create("customers", OLD_COMPACTED);
    source.create("events-eu", Map.of());
    source.create("notes", Map.of(CLEANUP, "compact"));
    for (String topic : List.of("customers", "events-eu", "notes")) {
      source.write(topic, 500, Duration.ZERO);
    }
    for (String group : GROUPS) {
      source.commit(group, "customers", 300);
    }
  }

  private void installWithTheOlderRelease() throws Exception {
    String from = "{from: {inventory: " + sites.prod.get("/cluster") + ".yaml}, ";
    ConnectWorkers.add(sites.standby, ConnectWorkers.OLD, sites.standby.hosts())
        .set(
            "/components/security", "{encryption: required, users: {admin: {administrator: true}}}")
        .set(MirrorSites.MIRRORS + "/old", from + "topics: [customers, events-*]}")
        .set(MirrorSites.MIRRORS + "/side", from + "topics: [notes], groups: []}");
    sites.released("install").expectExit(0);
    target = sites.client(sites.standby, "admin");
    copies = new SiteContents(target);
  }

  private void stopBothMirrors() throws Exception {
    copies.awaitMessages("customers", 500);
    assertThat(copies.setting("customers", CLEANUP)).isEqualTo("delete");
    source.write("events-eu", 1, Duration.ofDays(-1));
    awaitInTheWorkersLog("InvalidTimestampException");
    source.create("heartbeats", Map.of());
    source.write("heartbeats", 1, Duration.ZERO);
    awaitInTheWorkersLog("failed to send record to side.heartbeats");
    source.write("notes", 10, Duration.ZERO);
    assertThat(sites.inStandby(3, "status"))
        .contains(
            "mirror-old-messages has failed",
            "mirror-side-messages has failed",
            "copies without the cleanup or limits of their source: customers, events-eu");
  }

  private void awaitInTheWorkersLog(String text) throws Exception {
    MirrorSites.await(
        text,
        () ->
            lab.script("enter", "node2", "grep", "-rqF", text, "/var/log/kafka-connect").exit()
                == 0);
  }

  private void repair() throws Exception {
    // The only broker restarts for its new logging.
    sites.standby.set(
        "/components/kafka/unprotected",
        """
        [__consumer_offsets, customers, events-eu, notes, groundwork-connect-configs,
         groundwork-connect-offsets, groundwork-connect-status, groundwork-mirrors.internal,
         mm2-offset-syncs.old.internal, mm2-offset-syncs.side.internal, old.checkpoints.internal]
        """);
    assertThat(sites.inStandby(3, "install"))
        .contains("customers (delete instead of compact)", "customers: {cleanup: compact}")
        .doesNotContain("has failed");
    assertThat(copies.setting("customers", "retention.ms")).isEqualTo("-1");
    copies.awaitMessages("events-eu", 501);
    copies.awaitMessages("notes", 510);
  }

  /** MirrorMaker creates this copy, which must accept more than the source's limit. */
  private void addATopicBetweenInstalls() throws Exception {
    sites.standby.set(
        "/components/kafka/topics/customers", "{cleanup: compact, accept: [cleanup/compact]}");
    source.create("events-late", OLD_COMPACTED);
    source.writeCompressed("events-late");
    copies.awaitMessages("events-late", 1);
    assertThat(copies.setting("events-late", CLEANUP)).isEqualTo("compact");
    sites.inStandby(0, "install");

    assertThat(copies.setting("customers", CLEANUP)).isEqualTo("compact");
    sites.inStandby(0, "verify");
  }

  private void failOverWithoutARecord() throws Exception {
    try (Admin there = Admin.create(source.with(Map.of()));
        Admin here = Admin.create(target.with(Map.of()))) {
      there.deleteConsumerGroups(List.of("deleted")).all().get();
      here.alterConsumerGroupOffsets(
              "early", Map.of(new TopicPartition("customers", 0), new OffsetAndMetadata(420)))
          .all()
          .get();
    }
    target.delete(MirrorRecord.TOPIC);
    sites.standby.set(MirrorSites.MIRRORS + "/old/renewal", "2");

    CommandOutput failover = sites.run(sites.standby, "failover", "old", "--yes").expectExit(0);

    assertThat(GROUPS)
        .map(group -> MirrorSites.announced(failover, group))
        .containsExactly(0, 500, 120);
    assertThat(GROUPS)
        .map(group -> target.repeats(group, "customers", 300, 500))
        .containsExactly(0, 300, 0);
  }

  /** Leaves a copy as it is if retention has worked on it before its repair. */
  private void deleteKeys() throws Exception {
    setCleanup("delete");
    target.deleteBefore("notes", 200);
    setCleanup("compact");
    assertThat(sites.inStandby(3, "status")).contains("deleted or cut short here: notes");
  }

  private void setCleanup(String value) throws Exception {
    try (Admin admin = Admin.create(target.with(Map.of()))) {
      admin
          .incrementalAlterConfigs(
              Map.of(
                  new ConfigResource(ConfigResource.Type.TOPIC, "notes"),
                  List.of(
                      new AlterConfigOp(
                          new ConfigEntry(CLEANUP, value), AlterConfigOp.OpType.SET))))
          .all()
          .get();
    }
    MirrorSites.await(value, () -> copies.setting("notes", CLEANUP).equals(value));
  }
}
