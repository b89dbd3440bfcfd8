package io.groundwork.controller.component.kubeadm.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.fixture.FakeKubernetesCluster;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.FactsJson;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Checks what becomes of a config.toml that a machine has. */
class ContainerdConfigTest {
  private static final String CRI = "/plugins/io.containerd.grpc.v1.cri";
  private static final String USED =
      """
      version = 2
      root = "/data/containerd"
      [plugins."io.containerd.gc.v1.scheduler"]
        pause_threshold = 1.0
      [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.nvidia]
        runtime_type = "io.containerd.runc.v2"
        options = {BinaryName = '/usr/bin/nvidia', SystemdCgroup = false}
      [plugins."io.containerd.grpc.v1.cri".registry.mirrors."harbor:5000"]
        endpoint = ["http://harbor:5000"]
      [plugins."io.containerd.grpc.v1.cri".registry.configs."harbor:5000".auth]
        password = "hun\\\"ter2"
        auth = "cm9ib3Q="
      [[plugins."io.containerd.transfer.v1.local".unpack_config]]
        platform = "linux/amd64"
      """;
  private final PlanContextBuilder cluster = PlanContextBuilder.kubernetesNodes("1.29.6");

  private ContainerdConfig config(String present) {
    cluster.facts("w1").file(ContainerdConfig.PRESENT, present);
    return new ContainerdConfig(KubeNode.of(cluster.planContext(), cluster.host("w1")));
  }

  private JsonNode merged(String present) throws IOException {
    File first = config(present).wanted();
    assertThat(config(first.content()).wanted()).as("the second run").isEqualTo(first);
    return TomlText.parse(first.content());
  }

  private List<String> problems(String present) {
    cluster.facts("w1").file(ContainerdConfig.PRESENT, present);
    return FindingText.problems(cluster.preflight("kubeadm")).stream()
        .filter(each -> each.contains("containerd-settings"))
        .toList();
  }

  @Test
  void rootRuntimesMirrorsAndLoginsStay() throws IOException {
    JsonNode merged = merged(USED);
    for (String path :
        List.of(
            "/root",
            CRI + "/registry",
            CRI + "/containerd/runtimes/nvidia/options/BinaryName",
            "/plugins/io.containerd.transfer.v1.local")) {
      assertThat(merged.requiredAt(path)).isEqualTo(TomlText.parse(USED).at(path));
    }
    assertThat(merged.findValuesAsString("SystemdCgroup")).containsExactly("true", "true");
    assertThat(config(USED).wanted().content()).contains("pause_threshold = 1.0\n");
    assertThat(problems(USED)).isEmpty();
  }

  @Test
  void aTableOrAListInPlaceOfASingleValueIsNoSyntaxError() {
    assertThat(problems("version = [2]\n[grpc.address]\n")).isEmpty();
  }

  @Test
  void loginsAppearInNoDiffAndNoFacts() {
    File file = config(USED).wanted();
    assertThat(file.mode()).isEqualTo("0600");
    assertThat(file.shown(USED) + file.shown(file.content()) + FactsJson.of(cluster.gathered("w1")))
        .doesNotContain("ter2", "cm9ib3Q");
  }

  @Test
  void aRegistrysTlsExcludesTheDirectoryOfRegistries() throws IOException {
    assertThat(
            merged("[plugins.cri.registry.configs.harbor.tls]\nca_file = '/ca'")
                .findValue("config_path"))
        .isNull();
  }

  @Test
  void theFileOfDockersPackageGetsTheCriPlugin() throws IOException {
    JsonNode merged = merged("disabled_plugins = [\"cri\"]\n#root = \"/var\"\n");
    assertThat(merged.get("disabled_plugins")).isEmpty();
    assertThat(merged.get("version").asInt()).isEqualTo(2);
    assertThat(merged.at(CRI + "/registry/config_path").asString(""))
        .isEqualTo("/etc/containerd/certs.d");
  }

  @Test
  void version1KeepsItsShortNames() throws IOException {
    JsonNode merged = merged("[plugins.cri]\nsystemd_cgroup = true\nenable_selinux = true\n");
    assertThat(merged.has("version")).isFalse();
    assertThat(merged.at("/plugins/cri").propertyNames())
        .contains("enable_selinux", "sandbox_image")
        .doesNotContain("systemd_cgroup");
  }

  @Test
  void version3KeepsItsListOfPluginDirectories() throws IOException {
    JsonNode merged =
        merged(
            "version = 3\n[plugins.'io.containerd.cri.v1.runtime'.cni]\nbin_dir = ''\nbin_dirs = ['/own']");
    assertThat(merged.findValue("cni"))
        .hasToString("{\"bin_dirs\":[\"/own\",\"/opt/cni/bin\"],\"conf_dir\":\"/etc/cni/net.d\"}");
    assertThat(merged.findValue("sandbox").asString("")).isEqualTo("registry.k8s.io/pause:3.9");
  }

  @Test
  void groundworksOwnFileStaysAndFollowsTheInventory() throws IOException {
    File own = config("").wanted();
    assertThat(config(own.content()).wanted()).isEqualTo(own);
    assertThat(config(own.content().replace("pause:3.9", "pause:3.8")).wanted()).isEqualTo(own);
    assertThat(merged("# only a comment")).isEqualTo(TomlText.parse(own.content()));
  }

  @Test
  void aLaterEditStaysAndAResetRecognizesIt() {
    cluster.facts("w1").file(ContainerdConfig.ORIGINAL, USED);
    String written = config(USED).wanted().content();
    String edited = written + "[debug] # mine\nlevel = 'info'\n";
    assertThat(config(edited).wanted().content()).isEqualTo(edited);
    assertThat(config(edited).unedited().content()).isEqualTo(written);
  }

  @Test
  void whatCannotStayIsNamed() {
    assertThat(problems("[plugins.cri]\nsandbox_image = 'own'"))
        .singleElement()
        .asString()
        .startsWith("W")
        .endsWith("sandbox_image \"own\" becomes \"registry.k8s.io/pause:3.9\"");
    assertThat(problems("[grpc]\naddress = '/run/own.sock'"))
        .singleElement()
        .asString()
        .startsWith("E")
        .endsWith("/run/own.sock");
    assertThat(problems("version = 2\nroot = /data\n"))
        .singleElement()
        .asString()
        .startsWith("E")
        .endsWith("is not valid TOML, near line 2");
  }

  @Test
  void aResetRecognizesTheDaemonJsonThatInstallWrote() {
    String original = "{\"data-root\": \"/data\"}";
    cluster.facts("w1").file(DaemonJson.REQUEST, original);
    String written = DaemonJson.wanted(config("").node()).orElseThrow();
    cluster.facts("w1").file(DaemonJson.REQUEST, written).file(DaemonJson.ORIGINAL, original);
    assertThat(DaemonJson.unedited(config("").node())).contains(written);
  }

  @Test
  void aResetLeavesOnlyAnEditedFileInForceAndRemovesTheInventorysLogins() {
    cluster.set("/components/kubeadm/registries", "{r.test: {user: u, password: hunter2}}");
    String written = cluster.file(ContainerdConfig.PATH, "kubeadm", "w1").content();
    assertThat(written).contains("hunter2");
    assertThat(config(written.replace("pause:3.9", "pause:3.8")).keptByReset()).isEmpty();

    File kept = (File) config("root = '/data'\n" + written).keptByReset().get(0);
    assertThat(kept.content()).contains("root = '/data'").doesNotContain("hunter2", File.MARK);
    assertThat(config(kept.content()).keptByReset()).isEmpty();
  }

  @Test
  void theDefaultListOfRegistryDirectoriesBecomesOneDirectory() throws IOException {
    String found =
        "version = 3\n[plugins.'io.containerd.cri.v1.images'.registry]\n"
            + "config_path = '/etc/containerd/certs.d:/etc/docker/certs.d'";
    assertThat(merged(found).findValuesAsString("config_path"))
        .containsOnly(ImageSupply.REGISTRIES);
  }

  @Test
  void existingDirectoriesKeepTheirMode() {
    for (String path : List.of("/etc/containerd", "/etc/cni/net.d", "/etc/kubernetes")) {
      assertThat(cluster.resources("kubeadm", "w1"))
          .contains(new Directory(path, "root", "root", null, false));
    }
  }

  @Test
  void theOperatorsProxyDropInIsNamedIfTheInventoryOverridesIt() {
    cluster.set("/components/baseline/internet", "{proxy: 'http://p.test:3128'}");
    cluster.facts("w1").directory(RuntimeAccess.DROP_INS, "http-proxy.conf", "limits.conf");
    Findings findings = new Findings();
    new ImageSupply(cluster.planContext(), new FakeKubernetesCluster(), findings)
        .checkRegistries(config("").node());
    assertThat(FindingText.problems(findings.all()))
        .singleElement()
        .asString()
        .startsWith("W")
        .endsWith("/http-proxy.conf");
  }
}
