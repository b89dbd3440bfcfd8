package io.groundwork.controller.command.reboot;

import static io.groundwork.controller.fixture.FakeKubernetesCluster.listOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.query.objects.ObjectRow;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.command.PlanCommand;
import io.groundwork.controller.component.kubernetes.FakeApiServer;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.engine.apply.ClusterServices;
import io.groundwork.controller.engine.facts.Access;
import io.groundwork.controller.engine.facts.ChangeableHosts.Absence;
import io.groundwork.controller.engine.facts.ClusterReader;
import io.groundwork.controller.engine.plan.RestartGroup;
import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Upgrades and reboots the workers w1 to w6 of a simulated cluster, three at once. */
@Timeout(60)
class WorkerRoundsTest {
  private static final String KUBELET = "upgrade of the kubelet";
  private static final List<String> WORKERS = List.of("w1", "w2", "w3", "w4", "w5", "w6");

  private final PlanContextBuilder cluster = KubernetesMembers.of("1.34.3", "1.34.3");
  private final FakeKubernetesCluster kubernetes =
      new FakeKubernetesCluster().withThreeControlPlanes();
  private final FakeApiServer api = new FakeApiServer();
  private final Set<String> cordoned = new TreeSet<>();

  /** The nodes that were cordoned while each one was changed. */
  private final Map<String, String> changes = Collections.synchronizedMap(new LinkedHashMap<>());

  /** Nodes whose pods find no room while another node is drained. */
  private final Set<String> crowded = new TreeSet<>();

  /** Nodes whose kubelet does not report. */
  private final Set<String> silent = ConcurrentHashMap.newKeySet();

  private final Map<String, FakeMachine> machines = new TreeMap<>();

  /** Attempts that the drain of w1 needs, two seconds apart. */
  private int slowAttempts;

  /** Questions for the pods of StatefulSets that a starting API server refuses. */
  private int refusals;

  private boolean wasCancelled;
  private RunScenario scenario = new RunScenario();

  enum Work {
    UPGRADE,
    REBOOT
  }

  WorkerRoundsTest() {
    cluster.set("/components/kubeadm/at_once", "3");
    for (String host : WORKERS.subList(1, 6)) {
      cluster.set("/hosts/" + host, "{address: 10.77.0.3" + host.charAt(1) + ", roles: [kubeadm]}");
      cluster
          .facts(host)
          .file("/proc/sys/net/ipv4/ip_forward", "1\n")
          .file("/etc/kubernetes/kubelet.conf", "")
          .file("/etc/kubernetes/pki/ca.crt", "ours")
          .file("/usr/bin/kubeadm", "");
      KubernetesMembers.kubelet(cluster, host, "1.34.3");
      String probe = host + "\tu" + host + "\t10.244.3" + host.charAt(1) + ".2\t\n";
      kubernetes.objects.merge("app=groundwork-network-check", probe, String::concat);
    }
    WORKERS.forEach(host -> api.put("Node", host, "metadata: {labels: {host: " + host + "}}"));
  }

  private void prepare(Work work) {
    if (work == Work.UPGRADE) {
      WORKERS.forEach(host -> KubernetesMembers.kubelet(cluster, host, "1.33.4"));
    }
    scenario = new RunScenario(cluster);
    scenario.nodes.forEach((host, node) -> {
      if (work == Work.REBOOT) {
        FakeMachine machine = new FakeMachine(node, scenario.journal);
        machine.atBoot = () -> changed(host);
        machines.put(host, machine);
      } else if (WORKERS.contains(host)) {
        node.drift.put(KUBELET, Drift.of("version", "1.33.4", "1.34.3"));
        node.afterApplying.put(KUBELET, _ -> changed(host));
      }
      var machine = node.answers;
      node.answers =
          query ->
              work == Work.REBOOT && !(query instanceof KubernetesQuery)
                  ? machine.apply(query)
                  : answer(host, query);
    });
    scenario.limit = work == Work.REBOOT ? WORKERS : List.of();
  }

  private synchronized void changed(String host) {
    assertThat(changes.put(host, String.join("+", cordoned))).as("changed before").isNull();
  }

  private synchronized Answer answer(String host, NodeQuery<?> query) {
    if (query instanceof NodeQuery.Output) {
      return new Answer.Text("");
    } else if (query instanceof RebootQuery.Boot) {
      return new HostAnswer.Boot("boot-2", "running", null);
    } else if (query instanceof KubernetesQuery.Drain drain) {
      cordon(drain.node(), true);
      if (crowded.contains(drain.node()) && !isAloneAgain(drain.node())) {
        return new Answer.Failure("a disruption budget forbids the eviction", false);
      } else if (drain.node().equals("w1") && slowAttempts > 0) {
        return new Answer.Failure("pods that wait: " + --slowAttempts / 40, false);
      }
    } else if (query instanceof KubernetesQuery.EndDrain end) {
      cordon(end.node(), false);
      if (!end.awaitsWorkloads()) {
        wasCancelled = true;
      }
    } else if (query instanceof KubernetesQuery.Objects list) {
      if (list.selector().startsWith("statefulset") && !changes.isEmpty() && refusals-- > 0) {
        return new Answer.Failure("pods is forbidden", false);
      }
      if (FakeApiServer.isOfForecast(list) || list.columns().contains(ObjectRow.DRAIN)) {
        return api.send(host, list);
      } else if (list.kind().equals("nodes")) {
        boolean ofBoot = list.columns().get(1).endsWith("bootID");
        return listOf(
            cluster.hosts().stream()
                .filter(node -> !ofBoot || !silent.contains(node))
                .map(node -> node + (ofBoot ? "\tboot-2\tTrue\n" : "\tTrue\tv1.34.3\n"))
                .collect(Collectors.joining()));
      }
    }
    return kubernetes.answer(host, query);
  }

  private boolean isAloneAgain(String node) {
    return wasCancelled && cordoned.equals(Set.of(node));
  }

  private void cordon(String node, boolean isOn) {
    var _ = isOn ? cordoned.add(node) : cordoned.remove(node);
    api.put(
        "Node",
        node,
        "spec: {unschedulable: %s}, metadata: {annotations: {groundwork-drain: '%s'}}"
            .formatted(isOn, isOn ? "1 schedulable" : ""));
  }

  /** Adds a ready pod to each of the nodes. NODE in the spec stands for its node. */
  private void pods(String labels, String spec, String... nodes) {
    for (String node : nodes) {
      api.put(
              "Pod",
              "pod-" + node,
              "metadata: {labels: {%s}, ownerReferences: [{kind: StatefulSet}]}, spec: {nodeName: %s}, status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}"
                  .formatted(labels, node))
          .put("Pod", "pod-" + node, "spec: {" + spec.replace("NODE", node) + "}");
    }
  }

  private void budget(int allowed) {
    api.put(
        "PodDisruptionBudget",
        "web",
        "spec: {selector: {matchLabels: {app: web}}}, status: {disruptionsAllowed: "
            + allowed
            + "}");
  }

  private void run(Work work, int exit) {
    scenario.forgetLastRun();
    scenario.run(
        work == Work.UPGRADE
            ? new InstallCommand()
            : new RebootOperation(
                new RebootOptions(null, false, Duration.ofMinutes(20), false, UserConsent.GIVEN)));
    assertThat(scenario.exit()).as(scenario.events.toString()).isEqualTo(exit);
  }

  private String rounds() {
    assertThat(cordoned).isEmpty();
    assertThat(changes).allSatisfy((host, round) -> assertThat(round).contains(host));
    assertThat(machines.values()).allMatch(machine -> machine.record == null);
    return changes.values().stream().distinct().collect(Collectors.joining(" "));
  }

  private String rounds(Work work) {
    prepare(work);
    run(work, 0);
    return rounds();
  }

  @ParameterizedTest
  @CsvSource({
    "UPGRADE, 3, w1+w2+w3 w4+w5+w6",
    "REBOOT, 3, w1+w2+w3 w4+w5+w6",
    "UPGRADE, 70%, w1+w2+w3+w4 w5+w6",
    "REBOOT, 10%, w1 w2 w3 w4 w5 w6",
    "UPGRADE, 9, w1+w2+w3+w4+w5+w6"
  })
  void aRoundHasAsManyWorkersAsTheInventorySays(Work work, String atOnce, String expected) {
    cluster.set("/components/kubeadm/at_once", atOnce);

    assertThat(rounds(work)).isEqualTo(expected);
  }

  @Test
  void controlPlanesRebootSingly() {
    prepare(Work.REBOOT);
    scenario.limit = List.of();

    run(Work.REBOOT, 0);

    assertThat(rounds()).isEqualTo("cp1 cp2 cp3 w1+w2+w3 w4+w5+w6");
    assertThat(scenario.events.toString()).contains("cp1, cp2, cp3, w1 + w2 + w3, w4 + w5 + w6");
  }

  @Test
  void aPlanShowsTheRoundsAndWhichOneIsDivided() {
    KubernetesMembers.kubelet(cluster, "cp2", "1.33.4");
    KubernetesMembers.kubelet(cluster, "cp3", "1.33.4");
    pods("app.kubernetes.io/name: kafka", "", "w3", "w4", "w5");
    prepare(Work.UPGRADE);

    scenario.run(new PlanCommand());

    assertThat(scenario.events.toString()).contains("cp2, cp3, w1 + w2 + w3, w4 + w5 + w6");
    assertThat(scenario.events(Event.Finding.class))
        .filteredOn(finding -> finding.id().equals("node-drain"))
        .extracting(finding -> finding.seen() + ": " + finding.why())
        .containsExactly(
            "w4 + w5 + w6 will not all go together: the pods of a/kafka go one node at a time");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UPGRADE | app.kubernetes.io/name: kafka | w1+w3 w2 w4+w5+w6",
        "REBOOT | app.kubernetes.io/name: zookeeper | w1+w3+w4 w2+w5+w6",
        "REBOOT | app: pulsar, component: bookie | w1+w3+w4 w2+w5+w6"
      })
  void twoReplicasOfAClusterNeverShareARound(Work work, String labels, String expected) {
    pods(labels, "", "w1", "w2");

    assertThat(rounds(work)).isEqualTo(expected);
  }

  @Test
  void twoMembersOfAnEnsembleOnTheMachinesNeverShareARound() {
    cluster.set("/components/jdk", "{package: openjdk-17-jre-headless}");
    cluster.set("/components/zookeeper", "{version: 3.8.6, archive: /dist/zookeeper.tar.gz}");
    for (int id = 1; id <= 3; id++) {
      cluster.set("/hosts/w" + id + "/roles", "[kubeadm, zookeeper]");
      cluster.set("/hosts/w" + id + "/zookeeper", "{id: " + id + "}");
    }
    prepare(Work.REBOOT);

    scenario.run(context -> {
      var hosts =
          new ClusterReader(context).forChange(Access.VERIFY, Absence.PLANNED_CHANGE).hosts();
      var order = new RebootOrder(context, new ClusterServices(context, hosts));
      context.note(null, "", RestartGroup.describe(RestartGroup.all(WORKERS, order)));
    });

    assertThat(scenario.events.toString()).contains("w1 + w4 + w5, w2 + w6, w3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | 1 | w1+w2+w3 w4+w5+w6",
        "nodeSelector: {host: NODE} | 1 | w1 w2 w3 w4+w5+w6",
        "nodeSelector: {host: NODE} | 2 | w1+w2 w3 w4+w5+w6",
        "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: host}]}} | 2 | w1+w2 w3 w4+w5+w6"
      })
  void aBudgetDividesARoundOnlyIfItsPodsCannotMove(String spec, int allowed, String expected) {
    pods("app: web", spec, "w1", "w2", "w3");
    budget(allowed);

    assertThat(rounds(Work.UPGRADE)).isEqualTo(expected);
  }

  @Test
  void aRoundLeavesAPlaceForEveryPodThatCanMove() {
    cluster.set("/components/kubeadm/at_once", "100%");
    pods("app: web", "", "w1");

    assertThat(rounds(Work.REBOOT)).isEqualTo("w1+w2+w3+w4+w5 w6");
  }

  @ParameterizedTest
  @CsvSource({
    "UPGRADE, w1, w2+w3 w1 w4+w5+w6",
    "REBOOT, w2, w1+w3 w2 w4+w5+w6",
    "UPGRADE, w1 w2 w3, w1 w2 w3 w4+w5+w6",
    "REBOOT, w1 w2 w3, w1 w2 w3 w4+w5+w6"
  })
  void aNodeWhosePodsFindNoRoomFollowsAlone(Work work, String nodes, String expected) {
    crowded.addAll(List.of(nodes.split(" ", -1)));

    assertThat(rounds(work)).isEqualTo(expected);
  }

  @Test
  void aSlowDrainStaysInItsRoundWhileItsPodsLeave() {
    slowAttempts = 160;

    assertThat(rounds(Work.UPGRADE)).isEqualTo("w1+w2+w3 w4+w5+w6");
  }

  @ParameterizedTest
  @EnumSource
  void aStoppedRunChangesNoNodeTwiceAndLeavesNoneCordoned(Work work) {
    silent.add("w2");
    prepare(work);
    run(work, 3);
    assertThat(cordoned).contains("w2").isSubsetOf("w1", "w2", "w3");

    silent.clear();
    run(work, 0);

    assertThat(rounds()).isEqualTo("w1+w2+w3 w4+w5+w6");
  }

  @Test
  void nodesThatAKilledUpgradeLeftCordonedGoFirst() {
    cordon("w2", true);
    cordon("w3", true);

    assertThat(rounds(Work.UPGRADE)).isEqualTo("w2+w3 w1 w4+w5+w6");
  }

  @Test
  void aDrainedNodeThatHasYetToRebootJoinsThoseThatHave() {
    prepare(Work.REBOOT);
    machines.get("w3").refusesReboot = true;
    run(Work.REBOOT, 3);

    machines.get("w3").refusesReboot = false;
    run(Work.REBOOT, 0);

    assertThat(rounds()).isEqualTo("w1+w2+w3 w4+w5+w6");
  }

  @Test
  void anApiServerThatIsStartingDividesNoRound() {
    refusals = 1;

    assertThat(rounds(Work.UPGRADE)).isEqualTo("w1+w2+w3 w4+w5+w6");
    assertThat(refusals).isNegative();
  }
}
