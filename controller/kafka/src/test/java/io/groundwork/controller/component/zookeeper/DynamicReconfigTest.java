package io.groundwork.controller.component.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.ZooKeeperMembership;
import io.groundwork.agent.resource.ZooKeeperSuperUser;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Changes the members of an ensemble with dynamic reconfiguration. Its current state comes from the
 * files on its hosts.
 */
class DynamicReconfigTest {
  private static final String STARTED = "/var/lib/groundwork/started/zookeeper.service";
  private static final String CFG = "/etc/zookeeper/zoo.cfg";
  private static final String LIST = CFG + ".dynamic";
  private static final String RUN = "/run/zookeeper/zoo.cfg";
  private final ZooKeeperComponent component = new ZooKeeperComponent();
  private final PlanContextBuilder cluster = PlanContextBuilder.nodes(5);

  /** Adds hosts up to node5; nodeN has the id N. */
  DynamicReconfigTest() {
    cluster.set("/components/zookeeper/dynamic_reconfig", "true");
  }

  private static String list(String ending, int... ids) {
    return IntStream.of(ids)
        .mapToObj(id -> "server." + id + "=10.77.0.1" + id + ":2888:3888" + ending)
        .collect(Collectors.joining("\n"));
  }

  /** Records that a member was started with this configuration file and is serving. */
  private void listening(int id, String cfg) {
    cluster
        .facts("node" + id)
        .file("/var/lib/zookeeper/myid", id + "\n")
        .listener(2181, "zookeeper.service")
        .file(
            STARTED + "/etc/systemd/system/zookeeper.service",
            "ExecStart=/opt/jdk/17/bin/java -cp x QuorumPeerMain "
                + cfg
                + "\nSuccessExitStatus=143\n");
  }

  private void runningWithStaticList(int id, String ending) {
    listening(id, CFG);
    cluster.facts("node" + id).file(CFG + "#server.", list(ending, 1, 2, 3));
    cluster.facts("node" + id).file(STARTED + CFG + "#server.", list(ending, 1, 2, 3));
  }

  private void runningWithDynamicList(int id, int[] file, int[] ensemble) {
    listening(id, RUN);
    cluster
        .facts("node" + id)
        .file(CFG + "#server.", "")
        .file(STARTED + CFG + "#server.", "")
        .file(LIST + "#server.", list(":participant;2181", file))
        .file(RUN + "#dynamicConfigFile=", "dynamicConfigFile=" + RUN + ".dynamic.2")
        .file(RUN + ".dynamic.1#server.", list(":participant;0.0.0.0:2181", 9))
        .file(RUN + ".dynamic.2#server.", list(":participant;0.0.0.0:2181", ensemble));
  }

  private void keepNodes(int hosts) {
    for (int id = 5; id > hosts; id--) {
      cluster.remove("/hosts/node" + id);
    }
  }

  private void threeMembersRunning() {
    for (int id = 1; id <= 3; id++) {
      runningWithDynamicList(id, new int[] {1, 2, 3}, new int[] {1, 2, 3});
    }
  }

  private List<Resource> resources(String title, String host) {
    return component.phases(cluster.planContext()).stream()
        .filter(phase -> phase.title().equals(title))
        .flatMap(phase -> phase.resourcesByHost().getOrDefault(host, List.of()).stream())
        .toList();
  }

  private Service service(String host) {
    return (Service) resources("Start", host).get(0);
  }

  private static List<String> ids(List<Resource> resources) {
    return resources.stream().map(Resource::id).toList();
  }

  private List<Set<String>> stages() {
    return component.stages(cluster.planContext()).stream().map(Stage::hosts).toList();
  }

  private List<Finding> errors() {
    return FindingText.errors(cluster.preflight("zookeeper"));
  }

  @Test
  void portsOfARunningMemberCannotChange() {
    keepNodes(3);
    threeMembersRunning();
    cluster
        .facts("node2")
        .file(
            RUN + ".dynamic.2#server.",
            list(":participant;0.0.0.0:2182", 2) + "\n" + list(":participant;0.0.0.0:2181", 1, 3));
    assertThat(errors())
        .singleElement()
        .satisfies(e -> assertThat(e.seen()).contains("2888, 3888, 2182"));
  }

  @Test
  void theServiceReadsTheSuperUserAtItsStart() {
    keepNodes(3);
    threeMembersRunning();
    Resource user =
        resources("Configure", "node1").stream()
            .filter(ZooKeeperSuperUser.class::isInstance)
            .findFirst()
            .orElseThrow();
    assertThat(user.startupFile()).isEqualTo("/etc/zookeeper/super.cfg");
    assertThat(service("node1").reads(user)).isTrue();
  }

  @Test
  void aChangedListCausesNoRestart() {
    keepNodes(3);
    Service three = service("node1");
    cluster.addNode(4);
    assertThat(service("node1")).isEqualTo(three);
    assertThat(three.inputs()).contains("/etc/zookeeper/super.cfg").doesNotContain(LIST);
  }

  @Test
  void aNewMemberStartsBeforeTheListAndTheFilesChange() {
    keepNodes(4);
    threeMembersRunning();
    assertThat(stages()).isEmpty();
    assertThat(errors()).isEmpty();
    assertThat(component.phases(cluster.planContext()))
        .extracting(Phase::title)
        .containsExactly("Prepare", "Unpack", "Configure", "Start", "Members", "List", "Finish");
    assertThat(ids(resources("Configure", "node4"))).contains("file " + LIST);
    assertThat(ids(resources("Configure", "node1"))).doesNotContain("file " + LIST);
    assertThat(resources("Members", "node1"))
        .singleElement()
        .satisfies(list -> assertThat(((ZooKeeperMembership) list).members()).hasSize(4));
    assertThat(ids(resources("List", "node1"))).containsExactly("file " + LIST);
    assertThat(resources("List", "node4")).isEmpty();
    assertThat(((File) resources("List", "node1").get(0)).content())
        .contains("server.4=10.77.0.14:2888:3888:participant;2181");
  }

  @Test
  void twoMembersJoinOneAfterTheOther() {
    threeMembersRunning();
    assertThat(stages()).containsExactly(Set.of("node1", "node2", "node3", "node4"));
  }

  @Test
  void theListOfTheRunningEnsembleOverridesOlderFiles() {
    for (int id = 1; id <= 3; id++) {
      runningWithDynamicList(id, new int[] {1, 2, 3}, new int[] {1, 2, 3, 4});
    }
    runningWithDynamicList(4, new int[] {1, 2, 3, 4}, new int[] {1, 2, 3, 4});
    assertThat(stages()).containsExactly(Set.of("node1", "node2", "node3", "node4"));
    assertThat(errors()).isEmpty();
  }

  @Test
  void enablingAddsClientPortsToTheListFirst() {
    keepNodes(3);
    for (int id = 1; id <= 3; id++) {
      runningWithStaticList(id, "");
    }
    assertThat(errors()).isEmpty();
    Stage half = component.stages(cluster.planContext()).get(0);
    assertThat(half.hosts()).containsExactlyInAnyOrder("node1", "node2", "node3");
    assertThat(half.text()).contains("two rolling restarts");
    assertThat(cfg(half)).contains("server.3=10.77.0.13:2888:3888:participant;2181");
    assertThat(half.phases()).extracting(Phase::title).doesNotContain("Members");
  }

  private static String cfg(Stage migrationStep) {
    return migrationStep.phases().stream()
        .flatMap(phase -> phase.resourcesByHost().getOrDefault("node1", List.of()).stream())
        .filter(resource -> resource.id().equals("file " + CFG))
        .map(resource -> ((File) resource).content())
        .collect(Collectors.joining());
  }

  @Test
  void anInterruptedChangeContinuesFromTheIntermediateState() {
    keepNodes(3);
    runningWithStaticList(1, ":participant;2181");
    runningWithStaticList(2, ":participant;2181");
    runningWithDynamicList(3, new int[] {1, 2, 3}, new int[] {1, 2, 3});
    assertThat(stages()).isEmpty();
    runningWithStaticList(1, "");
    assertThat(stages()).hasSize(1);
  }

  @Test
  void disablingRemovesAllItsFiles() {
    keepNodes(3);
    threeMembersRunning();
    cluster.set("/components/zookeeper/dynamic_reconfig", "false");
    assertThat(errors()).isEmpty();
    assertThat(stages()).hasSize(1);
    assertThat(resources("Finish", "node1")).noneMatch(r -> r instanceof File.Reverted);
    cluster.facts("node1").directory("/var/lib/groundwork/zookeeper", "super");
    assertThat(resources("Finish", "node1"))
        .anyMatch(r -> r instanceof File.Reverted file && file.path().equals(LIST))
        .anyMatch(r -> r instanceof ZooKeeperSuperUser user && user.group().isEmpty())
        .contains(new Directory.Reverted("/run/zookeeper", true));
  }

  @Test
  void enablingAndGrowingInOneRunIsRefused() {
    keepNodes(4);
    for (int id = 1; id <= 3; id++) {
      runningWithStaticList(id, "");
    }
    assertThat(errors())
        .singleElement()
        .satisfies(
            e -> assertThat(e.seen()).contains("changes both dynamic_reconfig and the members"));
  }

  @Test
  void aRunningMemberCannotMove() {
    keepNodes(3);
    threeMembersRunning();
    cluster.set("/hosts/node3/address", "10.77.0.33");
    runningWithDynamicList(3, new int[] {1, 2, 3}, new int[] {1, 2, 3});
    assertThat(errors())
        .singleElement()
        .satisfies(e -> assertThat(e.why()).contains("cannot change its address"));
  }

  @Test
  void fourMembersRemainAvailableWithoutADeadOne() {
    keepNodes(4);
    for (int id = 1; id <= 3; id++) {
      runningWithDynamicList(id, new int[] {1, 2, 3, 4}, new int[] {1, 2, 3, 4});
    }
    Host deadHost = cluster.host("node4");
    cluster.remove("/hosts/node4");
    DeadMemberRemoval member = DeadMemberRemoval.of(cluster.planContext(), deadHost).orElseThrow();
    assertThat(member.isListed()).isTrue();
    assertThat(member.refusal()).isNull();
    cluster.set("/components/zookeeper/dynamic_reconfig", "false");
    assertThat(DeadMemberRemoval.of(cluster.planContext(), deadHost).orElseThrow().refusal())
        .contains("while another member restarts");
  }

  @Test
  void theGateReportsADifferentListOfTheEnsemble() {
    keepNodes(3);
    threeMembersRunning();
    Gate gate =
        component.phases(cluster.planContext()).stream()
            .flatMap(phase -> phase.gates().stream())
            .filter(each -> each.name().equals("list of members"))
            .findFirst()
            .orElseThrow();
    assertThat(check(gate, list(":participant;0.0.0.0:2181", 1, 2, 3) + "\nversion=1"))
        .isInstanceOf(Verdict.Pass.class);
    assertThat(check(gate, list(":participant;0.0.0.0:2181", 1, 2) + "\nversion=1"))
        .isInstanceOfSatisfying(
            Verdict.Never.class,
            verdict ->
                assertThat(verdict.toString()).contains("3=10.77.0.13:2888:3888; install without"));
  }

  private static Verdict check(Gate gate, String list) {
    return gate.check((host, query) -> new ClusterAnswer.Znodes(Map.of("/zookeeper/config", list)));
  }
}
