package io.groundwork.controller.component.kafkaconnect.mirrors;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.MirrorAdminJar;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How workers and connectors get the admin client that raises the limits of new copies. */
class NewCopiesTest {
  private static final String ADMIN = "forwarding.admin.class";
  private MirrorClusters clusters;
  private PlanContextBuilder standby;

  @BeforeEach
  void installTheMirror(@TempDir Path folder) {
    clusters = new MirrorClusters(folder);
    standby = clusters.standby;
  }

  private Map<String, String> connector() {
    return MirrorConnectors.wanted(standby.inventory(), clusters.mirror().workers())
        .get(0)
        .settings();
  }

  @Test
  void theMirrorOfNewWorkersCreatesCopiesThatAcceptAnyMessage() {
    assertThat(standby.resources(Worker.NAME, "c2"))
        .contains(new MirrorAdminJar(MirrorAdminJar.PATH));
    assertThat(connector())
        .containsEntry(ADMIN, MirrorAdminJar.CLASS)
        .containsEntry("target.admin.groundwork.minimum.max.message.bytes", "33554432")
        .containsEntry(
            "target.admin.groundwork.minimum.message.timestamp.after.max.ms",
            Long.toString(Long.MAX_VALUE));
  }
}
