package io.groundwork.controller.command.rebuild;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.DirectoryState;
import io.groundwork.agent.node.DirectoryState.Content;
import io.groundwork.agent.node.DirectoryState.FileSystemId;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.command.InstallCommand;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.engine.FakeSession;
import io.groundwork.controller.engine.RunScenario;
import io.groundwork.controller.engine.UserConsent;
import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Rebuilds nodes of a cluster with the control planes cp1 to cp3, with the real component. */
@Timeout(60)
class NodeRebuildTest {
  private static final String JOIN = "Kubernetes node";
  private static final String RESET = "no Kubernetes node";
  private static final String NETWORK = "service groundwork-pod-network.service";
  private static final String ETCD = KubernetesMember.ETCD_DATA;

  private final PlanContextBuilder cluster = KubernetesMembers.of("1.34.3", "1.34.3");
  private final FakeKubernetesCluster kubernetes =
      new FakeKubernetesCluster().withThreeControlPlanes();
  private final FakeHostKeys keys = new FakeHostKeys();
  private List<String> down = List.of();
  private RunScenario scenario = new RunScenario();

  private void wipe(String host) {
    cluster.facts(host).wipe("/etc/kubernetes").wipe(KubernetesMember.STARTED);
    etcdIs(host, Content.MISSING);
  }

  private void etcdIs(String host, Content content) {
    DirectoryState state = new DirectoryState(new FileSystemId("/", "ext4", "root"), content, 7);
    cluster.facts(host).data(ETCD, state);
  }

  private Answer answer(String host, NodeQuery<?> query) {
    if (query instanceof KubernetesQuery.RemoveEtcdMember removal) {
      scenario.journal.add(host + " removes member " + removal.member());
    } else if (query instanceof KubernetesQuery.RemoveNode removal) {
      scenario.journal.add(host + " removes node " + removal.node());
      scenario
          .nodes
          .get(host)
          .drift
          .put("labels of node " + removal.node(), Drift.of("node", "", "so"));
    }
    return kubernetes.answer(host, query);
  }

  private void connect(String host, String... drifted) {
    scenario = new RunScenario(cluster);
    scenario.nodes.forEach((name, node) -> node.answers = query -> answer(name, query));
    down.forEach(name -> scenario.nodes.get(name).unreachable = "no route");
    FakeSession own = scenario.nodes.get(host);
    Stream.concat(Stream.of(drifted), Stream.of("Kubernetes cluster"))
        .forEach(id -> own.drift.put(id, Drift.of("running", "", "so")));
    own.afterApplying.put(RESET, node -> wipe(host));
    own.afterApplying.put("former data of etcd", node -> node.facts.directory(ETCD));
  }

  /** Returns the changes. A kubeadm init would be among them. */
  private List<String> rebuild(String host, String... drifted) {
    connect(host, drifted);
    return run(host);
  }

  private List<String> run(String host) {
    scenario.run(
        new RebuildOperation(
            new RebuildOperation.RebuildOptions(
                host, FakeHostKeys.NEW, Set.of(), Set.of(), false, UserConsent.GIVEN),
            keys));
    return scenario.journal.lines().stream()
        .filter(line -> line.matches(".* (apply|removes) .*"))
        .toList();
  }

  private void assertRefused(String... words) {
    wipe("cp1");
    assertThat(rebuild("cp1", JOIN)).isEmpty();
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.events.toString()).contains(words);
    assertThat(keys.accepted).isEmpty();
  }

  @Test
  void theFirstControlPlaneJoinsTheOthersAfterTheyHaveForgottenIt() {
    wipe("cp1");
    assertThat(rebuild("cp1", JOIN))
        .containsExactly(
            "cp2 removes member cp1",
            "cp2 removes node cp1",
            "cp1 apply " + JOIN,
            "cp2 apply labels of node cp1");
    assertThat(scenario.exit()).isZero();
  }

  @Test
  void theFirstControlPlaneGetsItsManifestsBackAndAppliesNone() {
    cluster.set(
        "/components/kubernetes-kafka", "{version: 4.4.0, storage_class: ours, replicas: 1}");
    cluster.set("/hosts/w1/roles", "[kubeadm, kubernetes-kafka]");
    wipe("cp1");
    assertThat(cluster.resources("kubernetes-kafka", "cp1"))
        .noneMatch(KubernetesObjects.class::isInstance)
        .extracting(Resource::id)
        .contains("file /etc/kubernetes/groundwork/kubernetes-kafka.yaml");
  }

  @ParameterizedTest
  @CsvSource({"cp1, w1", "w1, cp1", "w1, cp3"})
  void aNodeIsRebuiltWhileAnotherOneIsDown(String host, String away) {
    wipe(host);
    down = List.of(away);

    assertThat(rebuild(host, JOIN))
        .as(() -> scenario.events.toString())
        .contains(host + " apply " + JOIN);
    assertThat(scenario.events(Event.Failed.class))
        .extracting(Event.Failed::host)
        .containsOnly(away);
    assertThat(kubernetes.queries(KubernetesQuery.Temporary.class))
        .isNotEmpty()
        .allSatisfy(each ->
            assertThat(
                    YAMLMapper.builder()
                        .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                        .build()
                        .readTree(each.manifest())
                        .at("/spec/template/spec/affinity/nodeAffinity")
                        .toString())
                .contains("NotIn", '"' + away + '"'));
  }

  @ParameterizedTest
  @CsvSource({"w1, cp1 cp2", "cp1, cp2"})
  void nothingIsRebuiltWithoutMostControlPlanes(String host, String away) {
    wipe(host);
    down = List.of(away.split(" ", -1));

    assertThat(rebuild(host, JOIN)).isEmpty();
    assertThat(scenario.exit()).isEqualTo(4);
    assertThat(keys.accepted).isEmpty();
  }

  @Test
  void anInterruptedJoinBeginsAgain() {
    cluster
        .facts("cp1")
        .file(KubernetesMember.STARTED, "")
        .file(KubernetesMember.ETCD, "")
        .file(KubeNode.MEMBER, KubernetesMember.LAST_CERTIFICATE);
    assertThat(cluster.resource(KubernetesMember.class, "kubeadm", "cp1").issuer())
        .isEqualTo("cp2");
    assertThat(rebuild("cp1", RESET, JOIN))
        .startsWith(
            "cp1 apply " + RESET,
            "cp2 removes member cp1",
            "cp2 removes node cp1",
            "cp1 apply " + JOIN);
    assertThat(scenario.exit()).isZero();
  }

  @Test
  void aMemberThatHasLostOnlyItsEtcdJoinsAgain() {
    cluster.facts("cp3").file(KubernetesMember.ETCD, "");
    etcdIs("cp3", Content.MISSING);
    assertThat(rebuild("cp3", RESET, JOIN))
        .startsWith("cp3 apply " + RESET, "cp1 removes member cp3");
    assertThat(scenario.exit()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cp3", "w1"})
  void aNodeThatHasJoinedBeforeTheInterruptionStays(String host) {
    assertThat(rebuild(host, NETWORK)).containsExactly(host + " apply " + NETWORK);
    assertThat(scenario.exit()).isZero();
  }

  @Test
  void dataOnAKeptDiskStopInstallAndAreSetAsideByRebuild() {
    wipe("cp1");
    cluster.facts("cp1").directory(ETCD, "member");
    etcdIs("cp1", Content.FILLED);
    connect("cp1", JOIN);
    scenario.run(new InstallCommand());
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.events.toString()).contains("groundwork rebuild --host cp1");

    assertThat(rebuild("cp1", "former data of etcd", JOIN))
        .startsWith("cp1 apply former data of etcd")
        .contains("cp1 apply " + JOIN);
    assertThat(scenario.exit()).isZero();
  }

  @Test
  void oneOrTwoControlPlanesAreRefusedWithTheWayThroughABackup() {
    cluster.remove("/hosts/cp3");
    assertRefused("one of two control planes", "restore FILE --etcd");
    cluster.remove("/hosts/cp2");
    assertRefused("no other control plane", "restore FILE --etcd");
    keys.known = FakeHostKeys.NEW;
    assertRefused("no other control plane");
  }

  @Test
  void controlPlanesThatAreOnlyListedDoNotCount() {
    wipe("cp2");
    wipe("cp3");
    assertRefused("no other control plane");
  }

  @Test
  void theInstalledEndpointIsRefusedWhateverTheInventorySays() {
    String line = "    server: https://";
    cluster
        .facts("cp2")
        .file("/etc/kubernetes/admin.conf#" + line, line + cluster.host("cp1").address() + ":6443");
    assertRefused("it is the cluster's endpoint");
  }

  @Test
  void anEndpointThatIsAnotherNameOfTheHostIsRefused() {
    cluster.set("/components/kubeadm/cluster/endpoint", "api.test:6443");
    kubernetes.answers.put(
        KubernetesQuery.Addresses.class, new Answer.Text(cluster.host("cp1").address()));
    assertRefused("api.test resolves only to");
  }

  @Test
  void nothingChangesWithoutAQuorum() {
    kubernetes.answers.put(
        KubernetesQuery.EtcdWithout.class, new Answer.Failure("cp3 is unhealthy", false));
    assertRefused("cp3 is unhealthy");
  }

  @Test
  void aPendingUpgradeIsRefused() {
    cluster.set("/components/kubeadm/version", "1.34.4");
    assertRefused("newer than a control plane");
  }

  @Test
  void aNodeThatHasJoinedWithoutItsLabelsIsNotCalledRebuilt() {
    connect("w1");
    scenario.nodes.get("cp1").drift.put("labels of node w1", Drift.of("taint", "", "so"));

    assertThat(run("w1")).isEmpty();
    assertThat(scenario.exit()).isEqualTo(3);
    assertThat(scenario.events.toString()).contains("groundwork install --limit cp1");
  }
}
