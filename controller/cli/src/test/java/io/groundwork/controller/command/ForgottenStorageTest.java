package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.resource.Directory;
import io.groundwork.controller.engine.FakeComponent;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.Planner;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.history.RunLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The only host of a cluster has a new system, and no record of its export. */
class ForgottenStorageTest {
  private static final Directory EXPORT = new Directory("/srv/share", "root", "root", "0777", true);
  @TempDir Path runs;

  private void log(String id, String cluster, int exit) throws IOException {
    Files.writeString(
        runs.resolve(id + ".jsonl"),
        """
        {"event":"inventory","cluster":"%s"}
        {"event":"resource","host":"a","resource":"directory /srv/share","outcome":"changed"}
        {"event":"summary","exit":%d}
        """
            .formatted(cluster, exit));
  }

  @ParameterizedTest
  @CsvSource({
    "MISSING, '', 0, plan, 1",
    "FILLED, '', 0, plan, 0",
    "MISSING, -other, 0, plan, 0",
    "MISSING, '', 3, plan, 0",
    "MISSING, '', 0, reset, 0"
  })
  void anEarlierInstallOfThisClusterShowsTheLoss(
      DirectoryState.Content content, String suffix, int exit, String later, int warnings)
      throws IOException {
    RunScenario run = new RunScenario();
    FakeSession host = run.host("a", "share");
    host.facts.data(
        EXPORT.path(),
        new DirectoryState(new DirectoryState.FileSystemId("/", "ext4", null), content, 0));
    host.differs(EXPORT, "present");
    FakeComponent share = run.component("share", null);
    share.dataKind = DataDirectory.Kind.EXPORT;
    share.dataDirectories.add(EXPORT.path());
    run.phase(share, "Directories", EXPORT);
    String cluster = run.inputs().inventory().cluster();
    log("20260101-100000-install-7", cluster + suffix, exit);
    log("20260102-100000-" + later + "-8", cluster, 0);
    List<String> question = new ArrayList<>();

    run.run(context -> {
      ClusterPlan plan =
          new Planner(context).plan(new ClusterReader(context).forPlan(Access.READ).hosts());
      question.addAll(new ForgottenStorage(context, new RunLogs(runs)).announce(plan));
    });

    assertThat(question).hasSize(warnings);
    assertThat(run.events(Finding.class))
        .filteredOn(each -> each.id().equals("data-forgotten"))
        .hasSize(warnings)
        .allMatch(each -> each.seen().contains("run 20260101-100000-install-7"));
  }
}
