package io.groundwork.controller.command.remove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.resource.HostsFile;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.FormerProcessBuilder;
import io.groundwork.controller.engine.Cancellation;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.HostOutcomes;
import io.groundwork.controller.engine.PassedGates;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.RunInputs;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.RunScope;
import io.groundwork.controller.engine.SessionPool;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.report.RunAbortedException;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks what is reverted on a host that is removed, and what remains on it. */
class HostCleanupTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  @BeforeEach
  void setUp() {
    cluster.addNode(4);
  }

  @Test
  void servicesAreRemovedInReverseOrderOfTheirInstallation() {
    List<String> tasks = resourceIds(false);

    assertThat(tasks)
        .containsSubsequence(
            "stopped kafka.service",
            "no file /etc/systemd/system/kafka.service",
            "no file /etc/kafka/server.properties",
            "no tree /opt/kafka/3.9.1",
            "stopped zookeeper.service",
            "no file /etc/zookeeper/zoo.cfg",
            "no tree /opt/zookeeper/3.8.4",
            "no link /opt/jdk/current",
            "no tree /opt/jdk/17.0.12");
    assertThat(deletedDirectories(false)).doesNotContain("/var/lib/kafka", "/var/log/kafka");
    assertThat(tasks).doesNotContain("no file /var/lib/zookeeper/myid");
  }

  @Test
  void dataAndLogsAreDeletedOnlyOnRequest() {
    assertThat(deletedDirectories(true))
        .contains("/var/lib/kafka", "/var/log/kafka", "/var/lib/zookeeper", "/var/log/zookeeper");
    assertThat(hostCleanup().places())
        .containsExactly(
            "/var/lib/kafka", "/var/lib/zookeeper", "/var/log/kafka", "/var/log/zookeeper");
  }

  @Test
  void theHostKeepsItsOwnNameInEtcHosts() {
    assertThat(resources(false).filter(HostsFile.class::isInstance))
        .containsExactly(new HostsFile(Map.of("10.77.0.14", List.of("node4"))));
  }

  @Test
  void otherRolesOfTheHostRemain() {
    exports("/srv/share");
    HostRemoval hostRemoval = hostRemoval();

    assertThat(hostRemoval.componentsToRemove().components())
        .containsExactly("jdk", "kafka", "zookeeper");
    assertThat(hostRemoval.remaining().hosts().get("node4").settings())
        .containsOnlyKeys("agent", "baseline", "hosts", "nfs", "security");
    assertThat(hostRemoval.remaining().with("kafka")).hasSize(3);
    assertThat(hostRemoval.left()).containsExactly("zookeeper", "kafka");
    assertThat(resources(false).filter(HostsFile.class::isInstance)).isEmpty();
    assertThat(resources(true).map(r -> r.id())).noneMatch(id -> id.contains("/srv/share"));
  }

  @Test
  void aJdkWithItsOwnRoleRemains() {
    roles("zookeeper", "kafka", "jdk");

    assertThat(hostRemoval().componentsToRemove().components())
        .containsExactly("kafka", "zookeeper");
    assertThat(resourceIds(false)).noneMatch(task -> task.contains("/opt/jdk"));
  }

  @Test
  void dataWithinAnNfsExportIsNotDeleted() {
    exports("/var/lib/kafka/share");
    assertThatThrownBy(() -> hostCleanup().requireSeparateDirectories())
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("/var/lib/kafka/share");

    exports("/var/lib");
    assertThatThrownBy(() -> hostCleanup().requireSeparateDirectories())
        .isInstanceOf(InvalidInputException.class);

    exports("/var/lib/kafka2");
    hostCleanup().requireSeparateDirectories();
  }

  @Test
  void dataThatWereTakenOverAreNotDeletedOnceTheInventoryNoLongerSaysSo() {
    cluster.facts("node4").directory(FormerMember.RECORDS, "zookeeper.service");

    assertThatThrownBy(() -> hostCleanup().phases(true))
        .isInstanceOf(RunAbortedException.class)
        .hasMessage("--delete-data refused");
    assertThat(deletedDirectories(false)).isEmpty();
  }

  @Test
  void theDataOfAFormerProcessThatRunsAreNotDeleted() {
    cluster.set("/components/kafka/adopted", "true");
    cluster
        .facts("node4")
        .former(
            "kafka.service",
            FormerMember.Stage.FOUND,
            FormerProcessBuilder.kafka("3.9.1", "broker.id=4").build());

    assertThatThrownBy(() -> hostCleanup().phases(true)).hasMessage("--delete-data refused");
  }

  private List<String> resourceIds(boolean data) {
    return resources(data).map(resource -> resource.id()).toList();
  }

  /**
   * Returns the directories that are deleted with their content, except caches and Groundwork's own
   * directory.
   */
  private List<String> deletedDirectories(boolean data) {
    return resources(data)
        .filter(io.groundwork.agent.resource.Directory.Reverted.class::isInstance)
        .map(io.groundwork.agent.resource.Directory.Reverted.class::cast)
        .filter(io.groundwork.agent.resource.Directory.Reverted::content)
        .map(io.groundwork.agent.resource.Directory.Reverted::path)
        .filter(p -> !p.startsWith("/var/cache/") && !p.startsWith("/var/lib/groundwork/"))
        .toList();
  }

  private Stream<io.groundwork.agent.resource.Resource> resources(boolean data) {
    return hostCleanup().phases(data).phases().stream()
        .flatMap(phase -> phase.resourcesByHost().getOrDefault("node4", List.of()).stream());
  }

  private HostRemoval hostRemoval() {
    return HostRemoval.of(new RunScenario(cluster).inputs(), "node4", null);
  }

  private HostCleanup hostCleanup() {
    RunInputs runInputs = new RunScenario(cluster).inputs();
    RunScope scope =
        new RunScope(
            runInputs.inventory().hosts().keySet(),
            runInputs.components().keySet(),
            8,
            false,
            OptionalLong.empty());
    Cancellation cancellation = new Cancellation();
    HostOutcomes hostOutcomes = new HostOutcomes(Set.of());
    HostExecutor executor = new HostExecutor(1);
    SessionPool sessionPool = new SessionPool(runInputs.connector(), runInputs.inventory());
    RunContext context =
        new RunContext(
            runInputs, scope, executor, sessionPool, hostOutcomes, new PassedGates(), cancellation);
    return new HostCleanup(context, hostRemoval(), cluster.planContext());
  }

  private void roles(String... roles) {
    cluster.set("/hosts/node4/roles", "[" + String.join(", ", roles) + "]");
  }

  private void exports(String path) {
    roles("zookeeper", "kafka", "nfs");
    cluster.set("/components/nfs/exports", "[{path: " + path + ", clients: {10.77.0.0/24: [rw]}}]");
  }
}
