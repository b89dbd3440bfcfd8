package io.groundwork.controller.lab.standby;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits of a standby that restart its broker and its worker under a mirror. */
@Tag(Suite.STANDBY)
@OnLab
class StandbyEditsIT {
  private static final String ENCRYPTION = "/components/security/encryption";
  private static final String TOPICS = MirrorSites.MIRRORS + "/prod/topics";

  private final Lab lab;
  private final MirrorSites sites;
  private final NumberedTopics source;
  private final NumberedTopics target;

  StandbyEditsIT(Lab lab, @TempDir Path folder) {
    this.lab = lab;
    sites = new MirrorSites(lab, folder);
    source = new NumberedTopics(Map.of("bootstrap.servers", lab.brokers().get(0)));
    target = new NumberedTopics(Map.of("bootstrap.servers", lab.brokers().get(1)));
  }

  @Test
  void theMirrorGoesOnAfterATopicIsSelectedAgainAndEncryptionIsSwitchedOnAndOff() throws Exception {
    lab.markDirty();
    install();
    encryptAndLeaveATopicOut();
    selectItAgainWithoutAWorker();
    switchEncryptionOff();
  }

  private void install() throws Exception {
    sites.run(sites.prod, "install").expectExit(0);
    for (String topic : List.of("orders", "views")) {
      source.create(topic, Map.of());
      source.write(topic, 250, Duration.ZERO);
    }
    sites
        .standby
        .set(
            "/components/kafka/unprotected",
            "[orders, views, __consumer_offsets, groundwork-connect-configs, groundwork-connect-offsets, groundwork-connect-status, groundwork-mirrors.internal, mm2-offset-syncs.prod.internal, prod.checkpoints.internal]")
        .set(
            MirrorSites.MIRRORS + "/prod",
            "{from: {inventory: prod.yaml}, topics: [orders, views]}");
    sites.inStandby(0, "install");
    writeAndAwait("views");
  }

  private void writeAndAwait(String topic) throws Exception {
    source.write(topic, 30, Duration.ZERO);
    new SiteContents(target).awaitMessages(topic, source.written(topic));
  }

  private void encryptAndLeaveATopicOut() throws Exception {
    sites.standby.set(ENCRYPTION, "both").set(TOPICS, "[orders]");
    sites.inStandby(0, "install");
    writeAndAwait("orders");
  }

  private void selectItAgainWithoutAWorker() {
    lab.asRoot("node2", "systemctl stop kafka-connect");
    sites.standby.set(TOPICS, "[orders, views]");
    assertThat(sites.inStandby(3, "install")).contains("cannot be examined");
    sites.inStandby(0, "start");
  }

  private void switchEncryptionOff() throws Exception {
    sites.standby.set(ENCRYPTION, "none");
    sites.inStandby(0, "install", "--go-back");
    writeAndAwait("views");
  }
}
