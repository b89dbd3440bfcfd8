package io.groundwork.controller.component.kafkaconnect.mirrors;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.MirrorAdminJar;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Stage.Timing;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.fixture.RecordingRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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

  private String unit(String host) {
    return standby.resource(Unit.class, Worker.NAME, host).content();
  }

  private void start(String host, String unit) {
    standby.facts(host).file(ServiceStartRecord.path(Worker.UNIT), unit);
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

  @Test
  void theConnectorFollowsInTheRunThatRestartsTheLastEarlierWorker() {
    start("c2", "an earlier unit");
    List<Phase> applied = new ArrayList<>();
    RecordingRun run = new RecordingRun(standby, clusters);
    run.onApply = (hosts, phases) -> applied.addAll(phases);
    CopyStages limited = new CopyStages(run);
    limited.expect(standby.planContext(), standby.resources(Worker.NAME, "c1"), 0);
    run.runAll(limited, Timing.FOLLOW_UP);
    assertThat(applied).isEmpty();
    assertThat(connector()).doesNotContainKey(ADMIN);

    CopyStages whole = new CopyStages(run);
    whole.expect(standby.planContext(), standby.resources(Worker.NAME, "c2"), 0);
    start("c2", unit("c2"));
    run.runAll(whole, Timing.FOLLOW_UP);

    assertThat(applied)
        .singleElement()
        .extracting(Phase::resourcesByHost)
        .asString()
        .contains(ADMIN);
  }
}
