package io.groundwork.controller.lab.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.MirrorSites;
import io.groundwork.controller.lab.NumberedTopics;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.SiteContents;
import io.groundwork.controller.lab.Suite;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A topic that appears in the source between two installs. */
@Tag(Suite.MIRROR)
@OnLab
class NewTopicIT {
  private static final String TOPIC = "events-late";
  private final Lab lab;
  private final MirrorSites sites;

  NewTopicIT(Lab lab, @TempDir Path folder) {
    this.lab = lab;
    sites = new MirrorSites(lab, folder);
  }

  @Test
  void itsCopyTakesEveryMessageAndNoneTwiceAfterThePositionsAreLost() throws Exception {
    lab.markDirty();
    NumberedTopics source = new NumberedTopics(Map.of("bootstrap.servers", lab.brokers().get(0)));
    NumberedTopics target = new NumberedTopics(Map.of("bootstrap.servers", lab.brokers().get(1)));
    sites.prod.set("/components/kafka/properties/log.message.timestamp.after.max.ms", "864000000");
    sites.installBoth();
    source.create("events-early", Map.of());
    source.write("events-early", 1, Duration.ZERO);
    sites.standby.set(
        MirrorSites.MIRRORS + "/prod",
        "{from: {inventory: prod.yaml}, topics: [events-*], groups: []}");
    sites.inStandby(0, "install");

    source.create(TOPIC, Map.of("max.message.bytes", "100000"));
    source.writeCompressed(TOPIC);
    source.write(TOPIC, 1, Duration.ofDays(-1));

    new SiteContents(target).awaitMessages(TOPIC, 2);
    lab.asRoot("node2", "systemctl stop kafka-connect");
    target.delete("groundwork-connect-offsets");
    assertThat(sites.inStandby(3, "start")).contains("has lost its positions");
    lab.asRoot("node2", "! systemctl is-active kafka-connect");
  }
}
