package io.groundwork.controller.component.nfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.Exports;
import io.groundwork.agent.resource.NfsMountTable;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.system.ActiveExports;
import io.groundwork.agent.store.RecordStore;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.command.status.StatusOperation;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.ResetPlan;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.StatusLine;
import io.groundwork.controller.report.history.RunLogs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs commands on an NFS server and its client. */
class NfsCommandsTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.nfsServerAndClient();
  @TempDir Path runs;
  private String mountd = "active";

  NfsCommandsTest() {
    cluster
        .facts("server")
        .listener("", 2049, 0, "", "")
        .file(ActiveExports.PATH, "/srv/a\tclient(rw)");
  }

  private RunScenario scenario() {
    RunScenario run = new RunScenario(cluster);
    run.only = List.of("nfs");
    run.nodes.values().forEach(node -> node.answers = this::answer);
    return run;
  }

  private Answer answer(NodeQuery<?> query) {
    if (query instanceof NodeQuery.UnitWork) {
      return new HostAnswer.UnitActivity(true, mountd, mountd, 0, null, null, "");
    }
    return query instanceof NodeQuery.Connect ? new Answer.Text("") : new Answer.Failure("", true);
  }

  private List<String> statusErrors(int exit) {
    RunScenario run = scenario();
    run.run(new StatusOperation(false, new RunLogs(runs)));
    List<String> errors =
        run.events(Event.ClusterStatus.class).get(0).lines().stream()
            .filter(line -> line.level() == Event.Level.ERROR)
            .map(StatusLine::text)
            .toList();
    assertThat(run.exit()).as("%s", errors).isEqualTo(exit);
    return errors;
  }

  @Test
  void aServerWithItsExportsAndAClientIsHealthy() {
    assertThat(statusErrors(0)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "'', to client is not in force",
    "/srv/a client(ro), to client is in force with ro",
    "/srv/a client(rw) *(rw), to * is in force with rw"
  })
  void statusNamesAnExportThatTheServerHasOtherwise(String table, String words) {
    cluster.facts("server").file(ActiveExports.PATH, table);
    assertThat(statusErrors(3)).singleElement().asString().contains(words, "install");
  }

  @Test
  void statusNamesADeadMountd() {
    mountd = "failed";
    assertThat(statusErrors(3)).singleElement().asString().contains("systemctl start nfs-mountd");
  }

  @Test
  void planNamesTheFileThatExportsADeletedDirectory() {
    cluster.facts("server").file("/etc/exports", "/gone *(ro)");
    RunScenario run = scenario();
    run.run(new PlanCommand());
    assertThat(FindingText.problems(run.events(Finding.class)))
        .contains("W server exports-by-hand: /etc/exports exports /gone, which does not exist");
  }

  private PhaseList resetPhases() {
    List<Phase> phases = new ArrayList<>();
    scenario()
        .run(context -> {
          PhaseList install = PhaseList.of(context, cluster.planContext());
          phases.addAll(
              ResetPlan.of(context, cluster.planContext(), install, install, true, List.of())
                  .phaseList()
                  .phases());
        });
    return new PhaseList(phases);
  }

  private List<String> resetWithData() {
    return resetPhases().hostPhases("server").stream()
        .flatMap(phase -> phase.resources().stream())
        .map(Resource::id)
        .toList();
  }

  @Test
  void resetNeverDeletesADirectoryOfTheSystem() {
    cluster.set(
        "/components/nfs/exports",
        "[{path: /home, clients: {client: [rw]}}, {path: /srv/a, clients: {client: [rw]}}]");
    assertThat(resetWithData())
        .contains("no directory /srv/a")
        .noneMatch(id -> id.contains("/home"));
  }

  @Test
  void resetKeepsAServerThatHasTheOperatorsExports() {
    cluster.facts("server").directory(RecordStore.STARTED);
    assertThat(resetWithData())
        .contains("stopped nfs-server.service")
        .anyMatch(id -> id.contains("packages"));
    cluster.facts("server").file("/etc/exports", "/own *(ro)");
    assertThat(resetWithData()).containsOnly("exports " + Exports.PATH, "no directory /srv/a");
  }

  @Test
  void statusNamesAMountThatIsMissing() {
    cluster.set("/hosts/client/baseline/mounts", "[{from: 'server:/srv/a', path: /mnt/a}]");
    assertThat(statusErrors(3)).singleElement().asString().contains("not mounted on /mnt/a");
  }

  @Test
  void aResetLetsTheServerWaitUntilItsClientsHaveUnmounted() {
    cluster.set("/hosts/client/baseline/mounts", "[{from: 'server:/srv/a', path: /mnt/a}]");
    Phase first = resetPhases().phases().get(0);
    assertThat(first.resourcesByHost()).containsKey("server");
    assertThat(first.resourcesByHost().get("client")).startsWith(new NfsMountTable(List.of()));
    assertThat(first.gates()).singleElement().matches(gate -> gate.host() == null);
  }

  @ParameterizedTest
  @CsvSource({"server, 0", "client, 1"})
  void aLimitedRunWaitsOnlyForTheMountsOfItsHosts(String host, int count) {
    cluster.set("/hosts/client/baseline/mounts", "[{from: 'server:/srv/a', path: /mnt/a}]");
    List<Phase> phases = new ArrayList<>();
    scenario()
        .run(context ->
            phases.addAll(
                PhaseList.of(context, cluster.planContext(), Set.of(host), Set.of("nfs"))
                    .phases()));
    assertThat(phases.get(phases.size() - 1).gates()).hasSize(count);
  }
}
