package io.groundwork.controller.command.reinstall;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.MachineLayout;
import io.groundwork.agent.node.MachineLayout.DataLocation;
import io.groundwork.agent.node.MachineLayout.KeptFileSystem;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.query.ReinstallQuery;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.command.reboot.FakeMachine;
import io.groundwork.controller.command.rebuild.FakeHostKeys;
import io.groundwork.controller.command.rebuild.RebuildOperation;
import io.groundwork.controller.command.reinstall.ReinstallOptions.RoundChoice;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.kubernetes.FakeApiServer;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.ExitCodes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reinstalls nodes of a cluster with the control planes cp1 to cp3, with the real components. */
@Timeout(60)
class NodeReinstallTest {
  private static final String JOIN = "Kubernetes node";
  private static final String ETCD = KubernetesMember.ETCD_DATA;

  private final PlanContextBuilder cluster =
      KubernetesMembers.of("1.34.3", "1.34.3")
          .set(
              "/components/kubernetes-storage/local",
              "[{storage_class: a, size: 1Gi, path: /data/a}]")
          .set("/hosts/w1/roles", "[kubeadm, kubernetes-storage]");
  private final FakeKubernetesCluster kubernetes =
      new FakeKubernetesCluster().withThreeControlPlanes();
  private final FakeApiServer api = new FakeApiServer();
  private final RunScenario scenario = new RunScenario(cluster);
  private final Map<String, FakeMachine> machines = new TreeMap<>();
  @TempDir Path folder;

  @BeforeEach
  void setUp() {
    scenario.limit = List.of("cp1", "w1");
    scenario.nodes.forEach((host, node) -> {
      machines.put(host, new FakeMachine(node, scenario.journal));
      Function<NodeQuery<?>, Answer> machine = node.answers;
      node.answers =
          query ->
              query instanceof RebootQuery
                      || query instanceof ReinstallQuery
                      || query instanceof NodeQuery.Clock
                  ? machine.apply(query)
                  : answer(host, query);
      node.afterApplying.put(
          JOIN,
          joined ->
              joined.facts.file(KubeNode.MEMBER, "").file("/etc/kubernetes/pki/ca.crt", "ours"));
    });
    layOut(List.of(), new DataLocation(ETCD, "/", true, 1000L, null, null, null));
  }

  private void layOut(List<KeptFileSystem> kept, DataLocation etcd) {
    machines.get("cp1").layout =
        new MachineLayout(List.of(), List.of(), List.of(), kept, List.of(etcd), null);
  }

  private Answer answer(String host, NodeQuery<?> query) {
    if (query instanceof KubernetesQuery.Drain drain) {
      scenario.journal.add(drain.node() + " is drained");
    } else if (query instanceof NodeQuery.Names) {
      return new HostAnswer.Listings(Map.of("/data/a", List.of()));
    } else if (query instanceof KubernetesQuery.Objects list
        && list.columns().contains(".status.nodeInfo.bootID")) {
      return listOf("cp1\tboot-1\tTrue\nw1\tboot-1\tTrue");
    }
    if (query instanceof KubernetesQuery.Objects list && FakeApiServer.isOfForecast(list)) {
      return api.send(host, list);
    }
    return kubernetes.answer(host, query);
  }

  private void reinstall(int exit) {
    Installer program =
        (environment, timeout, cancellation) -> {
          FakeSession node = scenario.nodes.get(environment.get("GROUNDWORK_HOST"));
          scenario.journal.add(node.host() + " is reinstalled");
          node.facts
              .machineId("new-" + node.host())
              .wipe("/var/lib/groundwork")
              .wipe("/etc/kubernetes");
          node.drift.put(JOIN, Drift.of("member", "no", "yes"));
          return Optional.empty();
        };
    FakeHostKeys keys = new FakeHostKeys();
    keys.known = FakeHostKeys.NEW;
    scenario.exit = new ExitCodes(ExitCodes.FAILED);
    scenario.forgetCancellation();
    scenario.run(
        new ReinstallOperation(
            new ReinstallOptions(
                program, Duration.ofMinutes(5), RoundChoice.CONTINUE, null, UserConsent.GIVEN),
            new NewHostKeys(keys, Map.of(), folder)));
    assertThat(scenario.exit()).as("%s", scenario.events).isEqualTo(exit);
  }

  private List<String> actions() {
    return scenario.journal.lines().stream()
        .filter(line -> line.matches(".* (is .*|" + JOIN + ")"))
        .toList();
  }

  @Test
  void aRoundThatStopsInTheJoinOfAControlPlaneContinuesThere() {
    scenario.nodes.get("cp1").stuck.add(JOIN);
    reinstall(3);
    scenario.nodes.get("cp1").stuck.clear();
    reinstall(0);
    assertThat(actions())
        .containsExactly(
            "cp1 is drained",
            "cp1 is reinstalled",
            "cp1 apply " + JOIN,
            "cp1 apply " + JOIN,
            "w1 is drained",
            "w1 is reinstalled",
            "w1 apply " + JOIN);
  }

  @Test
  void aNodeThatHasJoinedGetsItsLabelsInTheContinuedRun() {
    String labels = "labels of node w1";
    FakeSession first = scenario.nodes.get("cp1");
    scenario.limit = List.of("w1");
    first.drift.put(labels, Drift.of("label", "", "so"));
    first.stuck.add(labels);
    reinstall(3);
    first.stuck.clear();
    reinstall(0);
    assertThat(first.drift).doesNotContainKey(labels);
  }

  /** An interrupted run may have set them aside already. */
  @Test
  void theFormerFilesOnTheDiskOfEtcdAreNotMissed() {
    layOut(
        List.of(new KeptFileSystem(ETCD, "u1", "xfs", "noatime", 1000, false, List.of(), null)),
        new DataLocation(ETCD, ETCD, true, null, null, null, null));
    scenario.nodes.get("cp1").diskContents = "DEVNAME=/dev/sdb\nTYPE=xfs\nUUID=u1\n";
    reinstall(0);
    assertThat(actions()).contains("cp1 apply " + JOIN);
  }

  private void volumeOnW1(String source, List<String> otherDisks, DataLocation... directories) {
    scenario.limit = List.of("w1");
    api.put("Node", "w1", "metadata: {labels: {disk: d7}}")
        .put(
            "PersistentVolume",
            "pv",
            "status: {phase: Bound}, spec: {claimRef: {namespace: shop, name: db}, %s, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: disk, operator: In, values: [d7]}]}]}}}"
                .formatted(source));
    machines.get("w1").layout =
        new MachineLayout(List.of(), otherDisks, List.of(), List.of(), List.of(directories), null);
  }

  @Test
  void aForeignVolumeOnTheSystemDiskIsRefusedUntilItIsDeleted() {
    var directory = new DataLocation("/opt/local/db", "/", true, 1000L, null, null, null);
    volumeOnW1("hostPath: {path: /opt/local/db}", List.of(), directory);

    reinstall(3);
    assertThat(actions()).isEmpty();
    assertThat(scenario.events.toString())
        .contains("/opt/local/db (the volume of the claim shop/db) would be lost");

    api.put("PersistentVolume", "pv", "status: {phase: Available}");
    reinstall(0);
  }

  @Test
  void theVolumeOfADriverIsRefusedOnlyIfNoOtherDiskCanHaveIt() {
    volumeOnW1("csi: {driver: topolvm.io}", List.of());
    reinstall(3);
    assertThat(actions()).isEmpty();

    volumeOnW1("csi: {driver: topolvm.io}", List.of("/dev/disk/by-id/b"));
    reinstall(0);
    assertThat(scenario.events.toString()).contains("claim shop/db", "cannot tell on which disk");
  }

  @Test
  void aRebuildNamesTheVolumeAndGoesOn() {
    volumeOnW1("hostPath: {path: /opt/local/db}", List.of());
    FakeSession node = scenario.nodes.get("w1");
    node.facts.machineId("new").wipe("/var/lib/groundwork").wipe("/etc/kubernetes");
    node.drift.put(JOIN, Drift.of("member", "no", "yes"));
    scenario.limit = List.of();
    FakeHostKeys keys = new FakeHostKeys();
    keys.known = FakeHostKeys.NEW;

    scenario.run(
        new RebuildOperation(
            new RebuildOperation.RebuildOptions(
                "w1", null, Set.of(), Set.of(), false, UserConsent.GIVEN),
            keys));

    assertThat(scenario.exit()).as("%s", scenario.events).isZero();
    assertThat(scenario.events.toString()).contains("claims shop/db in /opt/local/db");
    assertThat(actions()).contains("w1 apply " + JOIN);
  }

  @Test
  void theOnlyControlPlaneIsRefusedBeforeAnyNodeIsDrained() {
    cluster.remove("/hosts/cp2").remove("/hosts/cp3");
    reinstall(3);
    assertThat(actions()).isEmpty();
    assertThat(scenario.events.toString()).contains("restore FILE --etcd");
  }
}
