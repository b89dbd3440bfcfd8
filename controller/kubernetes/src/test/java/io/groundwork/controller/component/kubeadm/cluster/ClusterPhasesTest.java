package io.groundwork.controller.component.kubeadm.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.KubernetesMember;
import io.groundwork.agent.resource.KubernetesNodeLabels;
import io.groundwork.agent.resource.KubernetesObjects;
import io.groundwork.agent.resource.PodRoutes;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kubeadm.KubeadmComponent;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks how machines become a cluster, and what changes on machines that are its nodes. */
class ClusterPhasesTest {
  private static final String AUTHORITY = "/etc/kubernetes/pki/ca.crt";
  private final PlanContextBuilder cluster = createCluster("1.29.6");

  private static PlanContextBuilder createCluster(String version) {
    return PlanContextBuilder.kubernetesNodes(version).set("/components/kubeadm/cluster", "{}");
  }

  private void addControlPlane(String name, String address) {
    cluster
        .set("/components/kubeadm/cluster/endpoint", "10.77.0.10:6443")
        .set(
            "/hosts/" + name,
            "{address: " + address + ", roles: [kubeadm], kubeadm: {node: control-plane}}");
  }

  /** Makes the host a node of the cluster with this certificate authority. */
  private void join(String host, String authority) {
    cluster.facts(host).file(KubeNode.MEMBER, "").file(AUTHORITY, authority);
  }

  private KubernetesMember member(String host) {
    return cluster.resource(KubernetesMember.class, "kubeadm", host);
  }

  private List<String> steps() {
    return cluster.phases("kubeadm").stream()
        .filter(phase -> phase.title().matches("Create|Join|Network"))
        .map(phase -> phase.title() + " " + String.join(" ", phase.resourcesByHost().keySet()))
        .toList();
  }

  private static Map<String, JsonNode> documents(String config) throws IOException {
    return JsonMapper.shared()
        .valueToTree(new Yaml().loadAll(config))
        .valueStream()
        .collect(Collectors.toMap(each -> each.get("kind").asString(), Function.identity()));
  }

  @Test
  void machinesAreOnlyPreparedUnlessTheInventorySaysMore() {
    cluster.remove("/components/kubeadm/cluster");
    assertThat(steps()).isEmpty();
    assertThat(new KubeadmComponent().cluster(cluster.inventory())).isNull();
  }

  @Test
  void controlPlanesJoinOneByOneAndWorkersTogether() {
    addControlPlane("cp3", "10.77.0.14");
    addControlPlane("cp2", "10.77.0.13");
    cluster.set("/hosts/w2", "{address: 10.77.0.15, roles: [kubeadm]}");
    assertThat(steps())
        .containsExactly(
            "Create cp1", "Join cp2", "Join cp3", "Join w1 w2", "Network cp1 w1 cp3 cp2 w2");
    assertThat(member("cp1").issuer()).isEmpty();
    assertThat(member("cp2").issuer()).isEqualTo("cp1");
    assertThat(member("cp2").issuerConfig()).isEqualTo(member("cp1").config());
    assertThat(member("w1").issuer()).isEqualTo("cp1");
    assertThat(member("w1").issuerConfig()).isEmpty();
  }

  @Test
  void aNewControlPlaneNeverCreatesASecondCluster() {
    addControlPlane("a", "10.77.0.13");
    assertThat(member("a").issuer()).isEmpty();
    join("cp1", "x");
    assertThat(member("a").issuer()).isEqualTo("cp1");
    assertThat(member("cp1").issuer()).isEmpty();
  }

  @Test
  void theOrderOfTheHostsHasNoMeaning() {
    addControlPlane("a", "10.77.0.13");
    List<List<Resource>> plan = List.of(resources("a"), resources("cp1"), resources("w1"));
    cluster.reverseHosts();
    assertThat(List.of(resources("a"), resources("cp1"), resources("w1"))).isEqualTo(plan);
  }

  private List<Resource> resources(String host) {
    return cluster.resources("kubeadm", host);
  }

  @Test
  void aNodeIsLeftAloneExceptForItsPodNetwork() {
    join("cp1", "x");
    join("w1", "x");
    assertThat(resources("w1"))
        .extracting(Resource::id)
        .filteredOn(id -> !id.matches("(module|sysctl) .*|.*groundwork-kernel.*"))
        .containsExactly(
            "Kubernetes node",
            "file /etc/cni/net.d/10-groundwork.conflist",
            "file /etc/systemd/groundwork-pod-network.sh",
            "unit groundwork-pod-network-repair.service",
            "unit groundwork-pod-network-repair.timer",
            "unit groundwork-pod-network.service",
            "service groundwork-pod-network.service",
            "routes to pods",
            "timer groundwork-pod-network-repair.timer");
    assertThat(cluster.resource(PodRoutes.class, "kubeadm", "w1").gateways())
        .isEqualTo(Map.of("10.244.11.0/24", "10.77.0.11"));
    List<Phase> installed = new KubeadmComponent().installedPhases(cluster.planContext());
    assertThat(installed)
        .flatExtracting(phase -> phase.resourcesByHost().getOrDefault("w1", List.of()))
        .extracting(Resource::id)
        .contains("service containerd.service", "Kubernetes node", "swap off");
  }

  @Test
  void podsHaveANetworkUntilTheNodeHasLeft() {
    List<String> installed =
        new KubeadmComponent()
            .installedPhases(cluster.planContext()).stream()
                .flatMap(phase -> phase.resourcesByHost().getOrDefault("w1", List.of()).stream())
                .map(Resource::id)
                .toList();
    // A reset goes through this list from the end.
    assertThat(installed)
        .containsSubsequence(
            "file /etc/cni/net.d/10-groundwork.conflist", "Kubernetes node", "routes to pods")
        .doesNotHaveDuplicates();
  }

  @Test
  void whatAnInterruptedKubeadmLeftOfAControlPlaneIsInstalledAnew() {
    addControlPlane("a", "10.77.0.13");
    join("cp1", "x");
    cluster.facts("a").file(KubeNode.MEMBER, "client-certificate-data: x");
    cluster.facts("a").file(KubernetesMember.STARTED, "");
    assertThat(member("a").issuer()).isEqualTo("cp1");
    assertThat(resources("a")).extracting(Resource::id).contains("service containerd.service");

    cluster.facts("a").file(KubeNode.MEMBER, "client-certificate: kubelet-client-current.pem");
    assertThat(member("a").issuer()).isEqualTo("cp1");
    cluster.facts("a").file(KubernetesMember.ETCD, "");
    assertThat(resources("a"))
        .extracting(Resource::id)
        .doesNotContain("service containerd.service");
  }

  @Test
  void aContainerGetsSettingsThatItMayUse() throws IOException {
    cluster.facts("cp1").container("systemd-nspawn").swap("/dev/sda2");
    cluster.set("/hosts/cp1/accept", "[swap]");
    assertThat(cluster.file("/etc/containerd/config.toml", "kubeadm", "cp1").content())
        .contains("  restrict_oom_score_adj = true\n");
    assertThat(cluster.file("/etc/containerd/config.toml", "kubeadm", "w1").content())
        .doesNotContain("restrict_oom_score_adj");
    Map<String, JsonNode> documents = documents(member("cp1").config());
    assertThat(documents.get("KubeProxyConfiguration").at("/conntrack/maxPerCore").asInt(1))
        .isZero();
    assertThat(
            documents
                .get("InitConfiguration")
                .at("/nodeRegistration/kubeletExtraArgs/fail-swap-on")
                .asString(""))
        .isEqualTo("false");
  }

  @Test
  void aSmallPodNetworkIsDividedAsTheInventorySays() throws IOException {
    cluster.set("/components/kubeadm/cluster/pod_network", "10.9.0.128/25");
    cluster.set("/hosts/cp1/kubeadm/pods", "10.9.0.128/27");
    cluster.set("/hosts/w1/kubeadm/pods", "10.9.0.160/27");
    assertThat(
            documents(member("cp1").config())
                .get("ClusterConfiguration")
                .at("/controllerManager/extraArgs/node-cidr-mask-size")
                .asString(""))
        .isEqualTo("27");
  }

  @Test
  void aManifestReplacesTheRoutes() {
    cluster.set("/components/kubeadm/cluster/network", "{file: /dist/flannel.yaml}");
    assertThat(cluster.resource(KubernetesObjects.class, "kubeadm", "cp1").path())
        .isEqualTo("/etc/kubernetes/groundwork/network-abababababab/network.yaml");
    assertThat(resources("w1")).noneMatch(PodRoutes.class::isInstance);
    assertThat(member("cp1").config()).doesNotContain("allocate-node-cidrs");
  }

  @Test
  void labelsAndTaintsAreSetAtOnceIfANodeMayDoSoItself() throws IOException {
    cluster.set("/hosts/w1/kubeadm/labels", "{disk: ssd, node-role.kubernetes.io/pulsar: \"\"}");
    cluster.set("/hosts/w1/kubeadm/taints", "[dedicated=pulsar:NoSchedule]");
    JsonNode node =
        documents(member("w1").config()).get("JoinConfiguration").get("nodeRegistration");
    assertThat(node.at("/kubeletExtraArgs/node-labels").asString("")).isEqualTo("disk=ssd");
    assertThat(node.at("/taints/0/effect").asString("")).isEqualTo("NoSchedule");
    assertThat(cluster.resources("kubeadm", "cp1"))
        .contains(
            new KubernetesNodeLabels(
                "kubeadm",
                "w1",
                Map.of("disk", "ssd", "node-role.kubernetes.io/pulsar", ""),
                List.of("dedicated=pulsar:NoSchedule")));
  }

  @Test
  void theConfigurationFollowsTheVersion() throws IOException {
    for (String version : List.of("1.20.2", "1.21.14", "1.24.17", "1.29.6", "1.37.4")) {
      PlanContextBuilder nodes = createCluster(version);
      nodes.facts("cp1").container("lxc");
      String text = nodes.resource(KubernetesMember.class, "kubeadm", "cp1").config();
      Map<String, JsonNode> documents = documents(text);
      assertThat(documents).hasSize(4);
      JsonNode settings = documents.get("ClusterConfiguration");
      assertThat(settings.get("kubernetesVersion").asString("")).isEqualTo("v" + version);
      assertThat(settings.get("imageRepository").asString("")).isEqualTo("registry.k8s.io");
      assertThat(settings.at("/dns/imageRepository").asString(""))
          .isEqualTo(version.matches("1\\.2[1-4].*") ? "registry.k8s.io/coredns" : "");
      assertThat(settings.at("/controllerManager/extraArgs").isArray())
          .isEqualTo(version.equals("1.37.4"));
    }
  }

  @Test
  void imagesComeFromTheGivenRegistry() throws IOException {
    cluster.set("/components/kubeadm/cluster/image_repository", "registry.example.net/k8s");
    JsonNode settings = documents(member("cp1").config()).get("ClusterConfiguration");
    assertThat(settings.get("imageRepository").asString("")).isEqualTo("registry.example.net/k8s");
    assertThat(cluster.file("/etc/containerd/config.toml", "kubeadm", "w1").content())
        .contains("\"registry.example.net/k8s/pause:3.9\"");
  }

  @Test
  void aResetTakesTheNetworkUnitOfAnEarlierReleaseForUnchanged() {
    String released =
        """
        # Written by Groundwork; its next run undoes what is changed here.
        [Unit]
        Description=Routes to the pods on other Kubernetes nodes
        Wants=network-online.target
        After=network-online.target
        Before=kubelet.service

        [Service]
        Type=oneshot
        RemainAfterExit=yes
        ExecStart=/usr/bin/env ip route replace 10.244.11.0/24 via 10.77.0.11
        # Outside of the cluster, pods appear with the address of their node. The rule is deleted first, so that there is only one.
        ExecStart=-/usr/bin/env iptables -w -t nat -D POSTROUTING -s 10.244.0.0/16 -j MASQUERADE
        ExecStart=/usr/bin/env iptables -w -t nat -A POSTROUTING -s 10.244.0.0/16 -j MASQUERADE
        ExecStop=-/usr/bin/env iptables -w -t nat -D POSTROUTING -s 10.244.0.0/16 -j MASQUERADE

        [Install]
        WantedBy=multi-user.target
        """;
    assertThat(isResetWithoutACopy(released)).isTrue();
    assertThat(cluster.resources("kubeadm", "w1"))
        .doesNotContain(new Unit(KubeNode.NETWORK_UNIT, released));
    assertThat(isResetWithoutACopy(released + "Alias=mine.service\n")).isFalse();
  }

  private boolean isResetWithoutACopy(String unit) {
    cluster.facts("w1").file(RoutedNetwork.UNIT_FILE, unit);
    return PlanContextBuilder.component("kubeadm").installedPhases(cluster.planContext()).stream()
        .flatMap(phase -> phase.resourcesByHost().getOrDefault("w1", List.of()).stream())
        .anyMatch(new Unit(KubeNode.NETWORK_UNIT, unit)::equals);
  }
}
