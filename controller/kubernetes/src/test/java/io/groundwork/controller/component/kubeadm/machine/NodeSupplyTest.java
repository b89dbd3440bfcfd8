package io.groundwork.controller.component.kubeadm.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.ConfigurationLine;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.HostAnswer.PackageOffer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.SourceQuery.ImageSearch;
import io.groundwork.agent.query.SourceQuery.PackageTrial;
import io.groundwork.agent.query.SourceQuery.PlannedRepository;
import io.groundwork.agent.resource.Repository;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which packages, modules and images a node is asked for, and what the answers mean. */
class NodeSupplyTest {
  private final PlanContextBuilder cluster =
      PlanContextBuilder.kubernetesNodes("1.34.3").set("/components/kubeadm/cluster", "{}");
  private final FakeKubernetesCluster node = new FakeKubernetesCluster();

  private List<String> check(String component) {
    node.queries.clear();
    Findings findings = new Findings();
    PlanContextBuilder.component(component)
        .preflightSources(cluster.planContext(), cluster.host("w1"), node, findings);
    return FindingText.problems(findings.all());
  }

  private PackageTrial trial() {
    assertThat(check("kubeadm")).isEmpty();
    return node.queries(PackageTrial.class).get(0);
  }

  @Test
  void oneRepositoryServesBothFamiliesAndDockersOnlyDnf() {
    cluster.set(
        "/components/kubeadm/repository", "{url: 'https://m.example.net/{minor}/{format}'}");
    cluster.set("/components/kubeadm/docker_repository", "{url: 'https://d.example.net'}");
    cluster.facts("w1").packageManager("apt");
    assertThat(trial().repositories())
        .extracting(PlannedRepository::url)
        .containsExactly("https://m.example.net/1.34/deb");
    cluster.facts("w1").packageManager("dnf");
    assertThat(trial().repositories())
        .extracting(PlannedRepository::url)
        .containsExactly("https://m.example.net/1.34/rpm", "https://d.example.net");
    assertThat(trial().versions()).containsEntry("containerd.io", "");
  }

  @Test
  void anArchiveOfContainerdNeedsNoRepositoryOfDockerButAResetRemovesIt() {
    cluster.set("/components/kubeadm/docker_repository", "{url: 'https://d.example.net'}");
    cluster.set(
        "/components/kubeadm/archives",
        "[{name: containerd, archive: /dist/containerd-2.3.9.tar.gz}, {name: runc, archive: /dist/runc, version: 1.4.5}]");
    cluster.facts("w1").packageManager("dnf");
    assertThat(trial().repositories()).isEmpty();
    assertThat(cluster.resources("kubeadm", "w1")).noneMatch(Repository.class::isInstance);
    assertThat(PlanContextBuilder.component("kubeadm").installedPhases(cluster.planContext()))
        .flatMap(phase -> phase.resourcesByHost().getOrDefault("w1", List.of()))
        .anyMatch(Repository.class::isInstance);
  }

  @Test
  void mistakesInRepositoriesAreNamed() {
    cluster.set("/components/kubeadm/repository", "{url: 'https://m.example.net/v{version}/deb'}");
    cluster.set(
        "/components/kubeadm/docker_repository",
        "{url: 'https://d.example.net', key: 'http://d.example.net/gpg'}");
    assertThat(cluster.validate("kubeadm").messages().toString())
        .contains("unknown placeholder {version}", "is not a valid URL for a key");
    cluster.set("/components/kubeadm/docker_repository/key", "docker.asc");
    assertThat(cluster.validate("kubeadm").messages().toString()).contains("key is neither a URL");
  }

  @Test
  void aMemberIsAskedOnlyForThePackagesOfAnUpgrade() {
    cluster.facts("w1").file(KubeNode.MEMBER, "").file(KubeNode.PACKAGED_KUBEADM, "");
    assertThat(trial().versions())
        .isEqualTo(Map.of("kubeadm", "1.34.3", "kubelet", "1.34.3", "kubectl", "1.34.3"));
    node.answers.put(PackageTrial.class, PackageOffer.refused("no kubeadm 1.34.3"));
    assertThat(check("kubeadm")).containsExactly("E w1 packages-available: no kubeadm 1.34.3");
    node.answers.put(PackageTrial.class, new Answer.Failure("disk full", false));
    assertThat(check("kubeadm")).singleElement().asString().startsWith("W w1");
  }

  @Test
  void packagesThatAptWouldRemoveAreNamed() {
    node.answers.put(
        PackageTrial.class,
        PackageOffer.replacing(Map.of(), List.of("docker-ce", "systemd-timesyncd")));

    assertThat(check("kubeadm"))
        .containsExactly("W w1 packages-removed: apt will remove docker-ce, systemd-timesyncd");
  }

  @Test
  void aModuleThatModprobeDoesNotFindIsAnError() {
    node.answers.put(NodeQuery.ExitCode.class, new Answer.Numeric(1));
    cluster.facts("w1").kernel("6.8.0-1-kvm").fileSystems("overlay");
    assertThat(check("kubeadm"))
        .containsExactly(
            "E w1 module/br_netfilter: /lib/modules/6.8.0-1-kvm has no module br_netfilter");
  }

  @Test
  void el10GetsTheModulesOfItsRunningKernelBeforeTheyAreLoaded() {
    node.answers.put(NodeQuery.ExitCode.class, new Answer.Numeric(1));
    cluster.facts("w1").kernel("6.12.0-55.9.1.el10_0.x86_64").fileSystems("overlay");
    assertThat(trial().versions()).containsEntry("kernel-modules-extra", "6.12.0-55.9.1.el10_0");
    assertThat(cluster.resources("kubeadm", "w1").get(0).id()).contains("kernel-modules-extra");
  }

  @ParameterizedTest
  @CsvSource({"registry.k8s.io, 0", "_default, 0", "docker.io, 1"})
  void aRegistryWhoseMirrorComesFromAPlaybookIsNotAsked(
      String registry, int errors, @TempDir Path folder) throws IOException {
    Path playbook =
        Files.writeString(
            folder.resolve("own.yaml"),
            "plays: [{play: Mirror, resources: [{file: {path: /etc/containerd/certs.d/%s/hosts.toml, content: x}}]}]"
                .formatted(registry));
    cluster.set("/components/playbook/files", "['" + playbook + "']");
    node.answers.put(ImageSearch.class, new Answer.Failure("no route", true));

    assertThat(check("kubeadm")).hasSize(errors);
    assertThat(cluster.phases("playbook")).singleElement().matches(Phase::precedesServices);
  }

  @Test
  void anImageThatCannotBePulledIsAnErrorThatCanBeAccepted() {
    node.answers.put(ImageSearch.class, new Answer.Failure("not there", true));
    assertThat(check("kubeadm")).containsExactly("E w1 images-available: not there");
    assertThat(node.queries(ImageSearch.class).get(0).images())
        .containsExactly("registry.k8s.io/kube-proxy:v1.34.3", "registry.k8s.io/pause:3.10.1");
    cluster.set("/hosts/w1/accept", "[images-available]");
    assertThat(check("kubeadm")).containsExactly("W w1 images-available: not there");
  }

  @Test
  void theImageOfAWorkloadIsAskedForByItsCompleteName() {
    cluster.set("/components/kubernetes-zookeeper", "{version: 3.9.3, storage_class: ours}");
    cluster.set("/hosts/w1/roles", "[kubeadm, kubernetes-zookeeper]");
    assertThat(check("kubernetes-zookeeper")).isEmpty();
    assertThat(node.queries(ImageSearch.class).get(0).images())
        .containsExactly("docker.io/library/zookeeper:3.9.3");
  }

  @Test
  void firewalldTrustsThePodsOnlyIfTheInventoryOpensIt() {
    cluster.facts("w1").firewalldRunning();
    assertThat(cluster.resources("kubeadm", "w1")).noneMatch(r -> r.id().contains("firewall-cmd"));
    cluster.set("/components/baseline/firewall", "open");
    assertThat(cluster.resources("kubeadm", "w1"))
        .extracting(Resource::id)
        .filteredOn(id -> id.contains("--zone=trusted --add-source=10.244"))
        .hasSize(2);
  }

  @Test
  void firewalldForwardsFromEachNodeToThePods() {
    cluster.facts("w1").firewalldRunning();
    cluster.set("/components/baseline/firewall", "open");

    assertThat(
            cluster.file("/etc/firewalld/policies/groundwork-pods.xml", "kubeadm", "w1").content())
        .contains(
            cluster.inventory().with("kubeadm").stream()
                .map(host ->
                    "<source address=\""
                        + host.address()
                        + "\"/><destination address=\"10.244.0.0/16\"/>")
                .toList());
    assertThat(cluster.resources("kubeadm", "w1"))
        .extracting(Resource::id)
        .filteredOn(id -> id.contains("groundwork-pods"))
        .satisfiesExactly(
            first -> assertThat(first).startsWith("file "),
            then -> assertThat(then).startsWith("firewall policy "));
  }

  @Test
  void forwardingThatEndsAtTheNextBootKeepsOnlyANewNodeOut() {
    var line = new ConfigurationLine("/etc/sysctl.conf", 3, "net.ipv4.conf.all.forwarding=0");
    node.answers.put(
        NodeQuery.SysctlOverrides.class,
        new HostAnswer.SysctlOverrides(Map.of("net.ipv4.ip_forward", List.of(line))));
    assertThat(check("kubeadm")).singleElement().asString().startsWith("E w1 sysctl-override");

    cluster.facts("w1").file(KubeNode.MEMBER, "");
    assertThat(check("kubeadm")).isEmpty();
  }

  @Test
  void anOldContainerdIsAWarningBeforeAndAfterItsInstallation() {
    node.answers.put(PackageTrial.class, PackageOffer.of(Map.of("containerd.io", "1.7.28-1.el9")));
    assertThat(check("kubeadm")).isEmpty();
    node.answers.put(PackageTrial.class, PackageOffer.of(Map.of("containerd", "1.6.20~ds1-1")));
    assertThat(check("kubeadm"))
        .containsExactly("W w1 containerd-version: containerd 1.6.20 is older than 1.6.39");

    cluster.facts("w1").file("/usr/bin/containerd", "");
    node.answers.put(
        NodeQuery.Output.class, new Answer.Text("containerd containerd.io v1.6.32 8b3b"));
    assertThat(check("kubeadm")).singleElement().asString().contains("containerd 1.6.32 is older");
  }

  @ParameterizedTest
  @CsvSource({"7, centos", "8.10, rhel", "10.0, rhel"})
  void dockersDirectoryFollowsTheRelease(String release, String directory) {
    cluster.set(
        "/components/kubeadm/docker_repository",
        "{url: '" + OfficialRepositories.DOCKER_URL + "'}");
    cluster.facts("w1").packageManager("dnf").os("centos", release);
    assertThat(cluster.validate("kubeadm").messages().toString()).doesNotContain("placeholder");
    assertThat(trial().repositories())
        .anyMatch(each -> each.url().contains("/linux/" + directory + "/"));
  }

  @Test
  void aRebuiltKernelOfRockyGetsItsModules() {
    node.answers.put(NodeQuery.ExitCode.class, new Answer.Numeric(1));
    cluster.facts("w1").kernel("6.12.0-211.16.1.el10_2.0.1.x86_64").fileSystems("overlay");
    assertThat(trial().versions())
        .containsEntry("kernel-modules-extra", "6.12.0-211.16.1.el10_2.0.1");
  }

  @Test
  void aReleaseThatIsNewerThanKnownComesFromItsOwnRepository() {
    cluster
        .set("/components/kubeadm/version", "1.99.2")
        .set("/components/kubeadm/repository", "{url: 'https://m.example.net/v{minor}/'}");
    assertThat(cluster.resources("kubeadm", "w1").toString())
        .contains("https://m.example.net/v1.99/", "1.99.2");
  }

  @Test
  void crictlComesFromTheOfficialRepositoryAlthoughKubeadmDoesNotNeedIt() {
    assertThat(trial().versions()).doesNotContainKey("cri-tools");
    cluster.set(
        "/components/kubeadm/repository/url", "'" + OfficialRepositories.KUBERNETES_URL + "'");
    assertThat(trial().versions()).containsKey("cri-tools");
  }
}
