package io.groundwork.controller.command;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.error.SystemError;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.resource.UpgradeRecord;
import io.groundwork.agent.resource.UpgradeRecord.Milestone;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.command.remove.RemoveOperation;
import io.groundwork.controller.component.kubernetes.FakeApiServer;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import io.groundwork.controller.report.ExitCodes;
import io.groundwork.controller.report.InvalidInputException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Upgrades a simulated cluster with three control planes from 1.33.4 to 1.34.3. */
@Timeout(60)
class KubernetesUpgradeTest {
  private static final String CLUSTER = "upgrade of the cluster";
  private static final String NODE = "upgrade of the node";
  private static final String KUBELET = "upgrade of the kubelet";

  private final PlanContextBuilder cluster = KubernetesMembers.of("1.33.4", "1.34.3");
  private final FakeKubernetesCluster kubernetes = new FakeKubernetesCluster();
  private final FakeApiServer api = new FakeApiServer();
  private final Map<String, String> edits = new HashMap<>();
  private final Map<String, Answer> drains = new HashMap<>();
  private final List<String> actions = Collections.synchronizedList(new ArrayList<>());
  private RunScenario scenario = new RunScenario(cluster);

  @BeforeEach
  void connect() {
    for (String selector : List.of("tier=control-plane", "app=groundwork-network-check")) {
      String rows = new FakeKubernetesCluster().objects.get(selector);
      String first = rows.replaceAll("w1.*\n", "");
      kubernetes.objects.put(
          selector, rows + first.replace("cp1", "cp2") + first.replace("cp1", "cp3"));
    }
    scenario = new RunScenario(cluster);
    scenario.nodes.forEach((host, node) -> node.answers = query -> answer(host, query));
  }

  private Answer answer(String host, NodeQuery<?> query) {
    if (query instanceof NodeQuery.Connect) {
      return new Answer.Failure("10.77.0.12: No route to host", false, SystemError.NO_ROUTE);
    }
    if (query instanceof NodeQuery.Output script && script.command().contains("manual-edits")) {
      return new Answer.Text(edits.getOrDefault(host, ""));
    }
    if (query instanceof RebootQuery.Boot) {
      return new HostAnswer.Boot("boot", "running", null);
    }
    if (query instanceof KubernetesQuery.Objects list && FakeApiServer.isOfForecast(list)) {
      return api.send(host, list);
    }
    if (query instanceof KubernetesQuery.Objects list && list.kind().equals("nodes")) {
      String row =
          list.columns().get(1).endsWith("bootID") ? "\tboot\tTrue\n" : "\tTrue\tv1.34.3\n";
      return listOf(String.join(row, cluster.hosts()) + row);
    }
    if (query instanceof KubernetesQuery.SaveEtcd) {
      actions.add(host + " snapshot");
    } else if (query instanceof KubernetesQuery.EndDrain end) {
      actions.add(end.node() + " uncordon");
    } else if (query instanceof KubernetesQuery.Drain drain) {
      actions.add(drain.node() + " drain");
      return drains.getOrDefault(drain.node(), new Answer.Text("drained"));
    }
    return kubernetes.answer(host, query);
  }

  private void needs(String host, String... resources) {
    for (String id : resources) {
      scenario.nodes.get(host).drift.put(id, Drift.of("version", "1.33.4", "1.34.3"));
      scenario.nodes.get(host).afterApplying.put(id, node -> actions.add(host + " " + id));
    }
  }

  private void needsAll() {
    needs("cp1", CLUSTER, KUBELET);
    List.of("cp2", "cp3", "w1").forEach(host -> needs(host, NODE, KUBELET));
  }

  /** Leaves only the upgrade of the worker. */
  private void finishControlPlanes() {
    for (String host : List.of("cp1", "cp2", "cp3")) {
      KubernetesMembers.servers(cluster, host, "1.34.3");
      KubernetesMembers.kubelet(cluster, host, "1.34.3");
    }
    connect();
  }

  private void install(int exit) {
    scenario.run(new InstallCommand());
    assertThat(scenario.exit()).as(scenario.events(Event.Failed.class).toString()).isEqualTo(exit);
  }

  @Test
  void allApiServersAreUpgradedBeforeTheFirstKubeletAndNodesGoOneByOne() {
    needsAll();

    install(0);

    assertThat(String.join("\n", actions))
        .isEqualTo(
            """
            cp1 snapshot
            cp1 upgrade of the cluster
            cp2 upgrade of the node
            cp3 upgrade of the node
            cp1 drain
            cp1 upgrade of the kubelet
            cp1 uncordon
            cp2 drain
            cp2 upgrade of the kubelet
            cp2 uncordon
            cp3 drain
            cp3 upgrade of the kubelet
            cp3 uncordon
            w1 drain
            w1 upgrade of the node
            w1 upgrade of the kubelet
            w1 uncordon\
            """);
  }

  @Test
  void aPlanShowsTheUpgradeAndChangesNothing() {
    needsAll();

    scenario.exit = new ExitCodes(2);
    scenario.run(new PlanCommand());

    assertThat(scenario.exit()).as(scenario.events(Event.Failed.class).toString()).isEqualTo(2);
    assertThat(scenario.events(Event.Note.class))
        .anyMatch(note ->
            note.text().startsWith("1. kubeadm: upgrade from 1.33.4 to 1.34.3: a snapshot"));
    assertThat(actions).isEmpty();
  }

  @Test
  void aPlanWarnsOfADrainThatCannotFinishAndInstallStillTries() {
    needsAll();
    api.put("Pod", "alone", "spec: {nodeName: w1}");
    scenario.exit = new ExitCodes(2);

    scenario.run(new PlanCommand());

    assertThat(scenario.exit()).isEqualTo(2);
    assertThat(FindingText.problems(scenario.events(Event.Finding.class)))
        .contains("W w1 node-drain: its drain would stop at a/alone");
    connect();
    needsAll();
    install(0);
  }

  @Test
  void anEditOnTheLastNodeStopsTheUpgradeBeforeTheFirst() {
    needsAll();
    edits.put("w1", "edited /var/lib/kubelet/config.yaml: maxPods\n");

    install(3);

    assertThat(actions).isEmpty();
    assertThat(scenario.events.toString()).contains("manual-edits", "config.yaml: maxPods");
  }

  @Test
  void anInterruptedKubeadmIsRepeatedWithoutAnotherSnapshot() {
    KubernetesMembers.servers(cluster, "cp1", "1.34.3");
    KubernetesMembers.interrupt(cluster, "cp1", Milestone.STARTED);
    connect();
    needsAll();

    install(0);

    assertThat(actions).startsWith("cp1 " + CLUSTER, "cp2 " + NODE);
  }

  @Test
  void aNodeWithItsNewKubeletIsOnlyReturnedToService() {
    KubernetesMembers.kubelet(cluster, "w1", "1.34.3");
    KubernetesMembers.interrupt(cluster, "w1", Milestone.RESTARTED);
    finishControlPlanes();
    needs("w1", "no file " + UpgradeRecord.PATH);

    install(0);

    assertThat(actions).containsExactly("w1 uncordon", "w1 no file " + UpgradeRecord.PATH);
  }

  @Test
  void aDrainThatCannotFinishLeavesTheNodeInServiceAndUnchanged() {
    finishControlPlanes();
    needs("w1", NODE, KUBELET);
    drains.put(
        "w1", new Answer.Failure("a disruption budget forbids the eviction of shop/web", false));

    install(3);

    assertThat(actions).containsOnly("w1 drain", "w1 uncordon").endsWith("w1 uncordon");
    assertThat(scenario.events.toString()).contains("shop/web", "it could not be drained");
    assertThat(scenario.events(Event.Note.class))
        .map(Event.Note::text)
        .anyMatch(text -> text.matches("waiting: .*w1 drained.*shop/web.*"));
  }

  @Test
  void nothingIsUpgradedWithoutASnapshot() {
    needsAll();
    kubernetes.answers.put(KubernetesQuery.SaveEtcd.class, new Answer.Failure("no room", true));

    install(3);

    assertThat(actions).containsExactly("cp1 snapshot");
  }

  @Test
  void aRepositoryWithoutTheVersionStopsTheRunBeforeAnyChange() {
    needsAll();
    scenario.nodes.get("w1").packages =
        HostAnswer.PackageOffer.refused("no repository of this node has kubeadm 1.34.3");

    install(3);

    assertThat(actions).isEmpty();
    assertThat(scenario.events(Event.Finding.class))
        .anyMatch(finding -> finding.seen().endsWith("has kubeadm 1.34.3"));
  }

  @Test
  void noOtherNodeIsDrainedAfterOneHasDied() {
    needsAll();
    scenario
        .nodes
        .get("cp2")
        .whileApplying
        .put(KUBELET, () -> scenario.nodes.get("cp2").lose("power"));

    install(4);

    assertThat(actions).endsWith("cp1 uncordon", "cp2 drain");
    assertThat(scenario.events(Event.Note.class))
        .anyMatch(note -> note.text().contains("may still be drained"));
  }

  @Test
  void aDeadWorkerCanBeRemovedWhileTheUpgradeIsUnfinished() {
    needsAll();
    edits.put("cp2", "edited /etc/kubernetes/manifests/etcd.yaml: --log-level\n");
    scenario.nodes.get("w1").unreachable = "no route";

    scenario.run(
        RemoveOperation.ofDeadHost(
            new RemoveOperation.RemoveOptions("w1", 1, false, null, UserConsent.GIVEN),
            gone -> Optional.empty()));

    assertThat(kubernetes.queries(KubernetesQuery.RemoveNode.class))
        .as(scenario.events(Event.Failed.class).toString())
        .hasSize(1);
    assertThat(actions).isEmpty();
  }

  @Test
  void aLimitCannotSkipTheControlPlanes() {
    needsAll();
    scenario.limit = List.of("w1");

    assertThatThrownBy(() -> scenario.run(new InstallCommand()))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("--limit");
    assertThat(actions).isEmpty();
  }

  @Test
  void aPlanRefusesTheSameLimit() {
    needsAll();
    scenario.limit = List.of("w1");

    assertThatThrownBy(() -> scenario.run(new PlanCommand()))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("--limit");
  }
}
