package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RequiredPort;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kubeadm.KubeadmComponent;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.KubernetesMembers;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Plans and checks the address that three control planes share. */
class VirtualAddressTest {
  private static final String CLUSTER = "/components/kubeadm/cluster/";
  private final PlanContextBuilder cluster =
      KubernetesMembers.of("1.34.3", "1.34.3").set(CLUSTER + "virtual_address", "true");

  VirtualAddressTest() {
    for (String host : cluster.hosts()) {
      cluster
          .facts(host)
          .file(
              ClusterPreflight.ROUTES,
              "eth0 00000000 0202000A 3 0 0 0 00000000\neth1 00004D0A 00000000 1 0 0 0 00FFFFFF\n");
    }
  }

  private List<String> errors() {
    return FindingText.problems(cluster.preflight("kubeadm")).stream()
        .filter(each -> each.startsWith("E "))
        .toList();
  }

  private String configuration(String host) {
    return cluster.resources("kubeadm", host).stream()
        .filter(each -> each.id().equals("file " + Keepalived.CONFIG))
        .map(each -> ((File) each).content())
        .collect(Collectors.joining());
  }

  private Verdict heldBy(String... holders) {
    Gate gate =
        cluster.gates("kubeadm").stream()
            .filter(each -> each.name().equals("virtual address"))
            .findFirst()
            .orElseThrow();
    FakeQueries hosts =
        (host, query) ->
            new Answer.Text(List.of(holders).contains(host) ? "3: eth1 inet 10.77.0.10/32" : "");
    return gate.check(hosts);
  }

  private List<String> errorsIfTheAddressGives(Answer answer) {
    return errorsOfFreeAddress((host, query) -> answer);
  }

  private List<String> errorsIfSilentWithNeighbours(String table) {
    return errorsOfFreeAddress((host, query) ->
        query instanceof NodeQuery.Output
            ? new Answer.Text(table)
            : new Answer.Failure("Connect timed out", false));
  }

  private List<String> errorsOfFreeAddress(FakeQueries hosts) {
    PlanContext context = cluster.planContext();
    VirtualAddress address =
        new VirtualAddress(context, KubernetesCluster.of(context).orElseThrow());
    return FindingText.problems(Findings.of(findings -> address.checkFree(hosts, findings)).all());
  }

  @Test
  void controlPlanesTalkToEachOtherOnTheInterfaceOfTheirSubnet() {
    assertThat(errors()).isEmpty();
    assertThat(configuration("cp2"))
        .contains("interface eth1", "10.77.0.10/32")
        .containsIgnoringWhitespaces("unicast_peer { 10.77.0.11 10.77.0.23 }");
    assertThat(configuration("w1")).isEmpty();
  }

  @Test
  void keepalivedStartsBeforeKubeadm() {
    assertThat(cluster.resources("kubeadm", "cp1"))
        .extracting(Resource::id)
        .containsSubsequence("service keepalived.service", "Kubernetes cluster");
  }

  @Test
  void exactlyOneControlPlaneMustHaveTheAddress() {
    assertThat(heldBy("cp2")).isEqualTo(new Verdict.Pass("10.77.0.10 is on cp2"));
    assertThat(heldBy().why()).contains("no control plane has");
    assertThat(heldBy("cp1", "cp3").why()).contains("cp1 and cp3", "VRRP");
  }

  @Test
  void anAddressOfAnotherSubnetIsRefused() {
    cluster.set(CLUSTER + "endpoint", "10.78.0.10:6443");
    assertThat(errors()).hasSize(3).allMatch(each -> each.contains("not in the subnet"));
  }

  @Test
  void anAddressThatAnswersIsRefusedUnlessItIsTheClustersOwn() {
    assertThat(errorsIfTheAddressGives(new Answer.Failure("No route to host", false))).isEmpty();
    assertThat(errorsIfTheAddressGives(new Answer.Text("connected")))
        .containsExactly("E cp1 virtual-address: a machine answers at 10.77.0.10");
    cluster.facts("cp3").file(Keepalived.INSTANCES, "vrrp_instance groundwork_10.77.0.10 {");
    assertThat(errorsIfTheAddressGives(new Answer.Text("connected"))).isEmpty();
  }

  @Test
  void anAddressThatAnswersOnlyArpIsRefused() {
    assertThat(errorsIfSilentWithNeighbours("")).isEmpty();
    assertThat(
            errorsIfSilentWithNeighbours("10.77.0.10 dev eth1 lladdr 52:54:00:12:34:56 REACHABLE"))
        .containsExactly("E cp1 virtual-address: a machine answers at 10.77.0.10");
  }

  @Test
  void theUsersKeepalivedIsRefusedUntilItIsDisabled() {
    cluster
        .facts("cp2")
        .file(Keepalived.INSTANCES, "vrrp_instance VI_1 {")
        .file(Keepalived.ENABLED, "");
    assertThat(errors()).singleElement().asString().contains("cp2", "another configuration");
    cluster.facts("cp2").wipe(Keepalived.ENABLED);
    assertThat(errors()).isEmpty();
  }

  @Test
  void theSettingStaysUntilKeepalivedIsDisabled() {
    cluster.remove(CLUSTER + "virtual_address");
    cluster
        .facts("cp2")
        .file(Keepalived.INSTANCES, "vrrp_instance groundwork_10.77.0.10 {")
        .file(Keepalived.ENABLED, "");
    assertThat(errors()).singleElement().asString().contains("the inventory has none");
    cluster.facts("cp2").wipe(Keepalived.ENABLED);
    assertThat(errors()).isEmpty();
  }

  @Test
  void aClusterKeepsItsEndpoint() {
    cluster.facts("cp1").file(ClusterEdits.ENDPOINT, "    server: https://10.77.0.9:6443");
    assertThat(errors()).singleElement().asString().contains("endpoint is 10.77.0.9:6443");
    cluster.set(CLUSTER + "endpoint", "10.77.0.9:6443");
    assertThat(errors()).isEmpty();
  }

  @Test
  void theFirewallOfAControlPlaneWithWorkloadsAdmitsVrrpAndNodePorts() {
    cluster.set("/components/kubeadm/workloads", "true");
    assertThat(
            new KubeadmComponent().requirements(cluster.inventory(), cluster.host("cp1")).ports())
        .extracting(RequiredPort::ports)
        .contains("vrrp", "30000-32767/tcp");
  }
}
