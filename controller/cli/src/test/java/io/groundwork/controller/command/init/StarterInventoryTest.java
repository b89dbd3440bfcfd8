package io.groundwork.controller.command.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.agent.AgentComponent;
import io.groundwork.controller.component.baseline.BaselineSettings;
import io.groundwork.controller.component.jdk.Temurin;
import io.groundwork.controller.component.kubeadm.cluster.KubernetesCluster;
import io.groundwork.controller.component.kubeadm.node.KubeNode;
import io.groundwork.controller.component.nfs.NfsHosts;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.controller.ssh.OpenSshTools;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.NamedHost;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.InventoryLoader.LoadResult;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StarterInventoryTest {
  private static final List<ComponentSchema> COMPONENTS =
      ServiceLoader.load(Component.class).stream().map(each -> each.get().schema()).toList();
  private static final List<String> KAFKA = List.of("kafka", "kafka-controller");

  @TempDir private Path folder;
  private boolean agentRuns;

  private String text(List<String> roles, String... hosts) throws IOException {
    return StarterInventory.text(
        COMPONENTS, List.of(hosts), roles, folder, new StarterLogin(folder, agentRuns));
  }

  /** Returns the inventory, which must be valid. */
  private Inventory read(List<String> roles, String... hosts) throws IOException {
    Path file = Files.writeString(folder.resolve("hosts.yaml"), text(roles, hosts));
    LoadResult result = InventoryLoader.load(file, COMPONENTS, SecretSource.ofThisMachine());
    Inventory draft = result.draft();
    assertThat(draft).isNotNull();
    for (var component : ServiceLoader.load(Component.class)) {
      component.validate(draft, result.checks());
    }
    assertThat(result.problems()).isEmpty();
    return result.inventory();
  }

  @Test
  void threeMachinesAreBrokersAndControllers() throws IOException {
    Inventory inventory = read(KAFKA, "ops@10.0.0.11-13");

    assertThat(inventory.hosts().keySet()).containsExactly("node1", "node2", "node3");
    Host third = inventory.hosts().get("node3");
    assertThat(third.address()).isEqualTo("10.0.0.13");
    assertThat(third.roles()).isEqualTo(KAFKA);
    assertThat(third.ssh().user()).isEqualTo("ops");
  }

  @Test
  void onlyThreeOfManyMachinesBecomeControllers() throws IOException {
    Inventory inventory = read(KAFKA, "k[07-09].example.com", "k[11,13,15].example.com");
    assertThat(inventory.with("kafka")).hasSize(6);
    assertThat(inventory.with("kafka-controller"))
        .extracting(Host::name)
        .containsExactly("k07", "k08", "k09");

    assertThat(read(KAFKA, "10.0.0.1-2").with("kafka-controller")).hasSize(1);
    assertThat(read(KAFKA, "10.0.0.1", "10.0.0.2-9").with("kafka-controller")).hasSize(3);
    assertThat(read(List.of("zookeeper"), "10.0.0.1-5").with("zookeeper")).hasSize(5);
  }

  @Test
  void singleNamesGetIdsInTheirOrder() throws IOException {
    assertThat(text(KAFKA, "alpha", "beta.example.com", "10.0.0.9"))
        .contains(
            "  beta: {address: \"beta.example.com\", roles: [kafka, kafka-controller],"
                + " kafka: {id: 2}, kafka-controller: {id: 3002}}\n")
        .contains("  node3: {address: \"10.0.0.9\"");
  }

  @Test
  void withZooKeeperKafka3IsInstalled() throws IOException {
    Inventory inventory = read(List.of("zookeeper", "kafka"), "10.0.0.1-3");
    assertThat(inventory.with("zookeeper")).hasSize(3);
    assertThat(text(List.of("zookeeper", "kafka"), "a")).contains("version: 3.9.2");
  }

  @Test
  void theFirstMachineIsTheControlPlaneOfKubernetes() throws IOException {
    for (List<String> roles : List.of(List.of("kubeadm"), List.of("kubeadm", "zookeeper"))) {
      for (String first : List.of("10.0.0.1", "10.0.0.1-2", "10.0.0.1-5")) {
        KubernetesCluster cluster = KubernetesCluster.of(read(roles, first)).orElseThrow();
        assertThat(cluster.controlPlanes()).extracting(Host::name).containsExactly("node1");
        assertThat(KubeNode.settings(cluster.controlPlane()).workloads())
            .isEqualTo(cluster.workers().isEmpty());
      }
    }
  }

  @Test
  void theNewestArchivesOfAFolderAreUsed() throws IOException {
    Files.writeString(folder.resolve("kafka_2.13-4.2.0.tgz"), "");
    Files.writeString(folder.resolve("kafka_2.13-4.10.0.tgz"), "");
    Files.writeString(folder.resolve("kafka_2.13-4.10.0.tgz.sha512"), "");
    Files.writeString(folder.resolve("OpenJDK17U-jdk_x64_linux_hotspot_17.0.21.1_2.tar.gz"), "x");

    assertThat(text(KAFKA, "10.0.0.1"))
        .contains("    version: 4.10.0\n    archive: \"" + folder + "/kafka_2.13-{version}.tgz\"\n")
        .contains("hotspot_17.0.21.1_2.tar.gz\"\n    sha256: 2d711642b726b04401627ca9fbac32f5");
  }

  @Test
  void theNewestTemurinForLinuxIsFoundByItsFullVersion() throws IOException {
    for (String build :
        List.of(
            "x64_linux_hotspot_17.0.9_9",
            "x64_linux_hotspot_17.0.21.1_2",
            "x64_mac_hotspot_17.0.22_1",
            "aarch64_linux_hotspot_17.0.22_1")) {
      Files.createFile(folder.resolve("OpenJDK17U-jdk_" + build + ".tar.gz"));
    }

    assertThat(text(KAFKA, "a")).contains(folder + "/OpenJDK17U-jdk_x64_linux_hotspot_17.0.21.1_2");
  }

  @Test
  void aFoldersJava11IsTakenForZooKeeperButNotForKafka4() throws IOException {
    Path jdk =
        Files.createFile(folder.resolve("OpenJDK11U-jdk_x64_linux_hotspot_11.0.22_7.tar.gz"));

    assertThat(text(List.of("kafka", "zookeeper"), "a")).contains(jdk.toString());
    assertThat(text(KAFKA, "a")).contains(Temurin.X64.url());
  }

  @Test
  void everyStarterOpensTheFirewallButAdmitsNoClient() throws IOException {
    for (List<String> roles : List.of(KAFKA, List.of("zookeeper"), List.of("kubeadm"))) {
      var baseline =
          read(roles, "10.0.0.1-3")
              .hosts()
              .get("node1")
              .settings("baseline", BaselineSettings.class);

      assertThat(baseline.firewall()).isEqualTo(BaselineSettings.Firewall.OPEN);
      assertThat(baseline.clients()).isEmpty();
    }
    assertThat(text(List.of("nfs"), "a")).contains("firewall: open", "#   exports: [");
  }

  @Test
  void settingsThatOnlyTheUserKnowsAreMarked() throws IOException {
    assertThat(text(List.of("kubernetes-zookeeper"), "10.0.0.1"))
        .contains("    version: \"<ZooKeeper release");
  }

  @Test
  void theAgentIsAskedForAKeyWithAPassphrase() throws Exception {
    try (OpenSshTools tools = new OpenSshTools(folder)) {
      Path key = tools.key("id_ecdsa", "ecdsa", "");
      assertThat(text(KAFKA, "a")).contains("  key: ~/.ssh/id_ecdsa\n").doesNotContain("agent");

      tools.lock(key);
      assertThat(text(KAFKA, "a")).contains("  key: ~/.ssh/id_ecdsa\n  agent: true\n");

      tools.key("id_ed25519");
      Host.Ssh several = read(KAFKA, "10.0.0.1").hosts().get("node1").ssh();
      assertThat(several.key()).isNull();
      assertThat(several.agent()).isFalse();
    }
  }

  @Test
  void withoutKeyFilesARunningAgentIsUsed() throws IOException {
    agentRuns = true;

    assertThat(text(KAFKA, "a")).contains("  user: root\n  agent: true\n");
  }

  @Test
  void aliasesOfTheSshConfigGetTheirRealAddresses() throws IOException {
    Files.writeString(
        folder.resolve("config"),
        """
        Host k1
          HostName 10.0.0.1
        Host k2
          HostName 10.0.0.2
        Host k3.prod
          HostName 10.0.0.3
        Host k*
          User ops
        """);

    Inventory inventory = read(KAFKA, "k[1-2]", "k3.prod");

    assertThat(inventory.with("kafka-controller"))
        .extracting(h -> h.name() + " " + h.address() + " " + h.ssh().address())
        .containsExactly("k1 10.0.0.1 null", "k2 10.0.0.2 null", "k3 10.0.0.3 k3.prod");
    Host.Ssh ssh = inventory.hosts().get("k1").ssh();
    assertThat(ssh.config()).isEqualTo("~/.ssh/config");
    assertThat(ssh.user()).isNull();
    assertThat(ssh.key()).isNull();
    assertThat(text(KAFKA, "admin@k1")).contains("  user: admin\n");
    assertThat(text(KAFKA, "10.9.0.1")).doesNotContain("config");
  }

  @Test
  void commandsThatConnectLogInThroughTheAlias() throws IOException {
    Files.writeString(folder.resolve("config"), "Host k1\n HostName 10.0.0.1\n Port 2222\n");
    HostArguments typed = HostArguments.parse("init", List.of("k1"));

    assertThat(NamedHosts.named(typed, new StarterLogin(folder, false).of(typed)))
        .containsExactly(new NamedHost("k1", "10.0.0.1", "k1"));
  }

  @Test
  void aNewNameDoesNotSelectTheEntryOfAnotherMachine() throws IOException {
    Files.writeString(
        folder.resolve("config"), "Host node2\n HostName 192.0.2.7\nHost *\n IdentityFile ~/k\n");

    Host.Ssh ssh = read(KAFKA, "10.0.0.1-3").hosts().get("node2").ssh();

    assertThat(ssh.config()).isNotNull();
    assertThat(ssh.address()).isEqualTo("10.0.0.2");
    assertThat(ssh.user()).isEqualTo("root");
  }

  @Test
  void aForwardedPortLeavesTheAddressToTheUser() throws IOException {
    Files.writeString(folder.resolve("config"), "Host vm*\n HostName 127.0.0.1\n");

    assertThat(text(KAFKA, "vm1", "vm2"))
        .contains("vm2: {address: \"<the address for other", "ssh: {address: \"vm2\"}");
  }

  @Test
  void aBrokenSshConfigIsNamedAndLeftOut() throws IOException {
    Files.writeString(folder.resolve("config"), "Hots k1\n");

    assertThat(text(KAFKA, "k1")).contains("  # config: ~/.ssh/config cannot be used: ", "line 1");
    assertThat(read(KAFKA, "10.0.0.1").hosts().get("node1").ssh().config()).isNull();
  }

  @Test
  void invalidArgumentsAreExplained() {
    assertThatThrownBy(() -> text(List.of("kafak"), "a"))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContainingAll("unknown role", "kafka");
    assertThatThrownBy(() -> text(KAFKA, "10.0.0.11-"))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("is not a range of numbers");
    assertThatThrownBy(() -> text(KAFKA, "http://a"))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("neither an IP address nor a host name");
    assertThatThrownBy(() -> text(KAFKA, "a.east", "a.west"))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("another host has the same name");
    assertThatThrownBy(() -> text(KAFKA, "ops@a", "b"))
        .isInstanceOf(InvalidInputException.class)
        .hasMessageContaining("different login users");
  }

  @Test
  void rolesWithoutJavaGetAJdkForTheAgent() throws IOException {
    List<String> roles = List.of("kubeadm");
    Files.createFile(folder.resolve("jdk-8u402.tar.gz"));
    assertThat(text(roles, "10.0.0.11")).contains("runtime_jdk", Temurin.X64.url());

    Path jdk =
        Files.createFile(folder.resolve("OpenJDK21U-jdk_x64_linux_hotspot_21.0.2_13.tar.gz"));
    assertThat(read(roles, "10.0.0.11").hosts().values())
        .extracting(host -> AgentComponent.runtimeJdk(host).location())
        .containsExactly(jdk.toString());
    assertThat(text(KAFKA, "10.0.0.11")).contains(jdk.toString()).doesNotContain("runtime_jdk");
  }

  @Test
  void theSuggestedExportBelongsToTheUserThatItsClientsBecome() throws IOException {
    String uncommented = text(List.of("nfs"), "192.0.2.1").replaceAll("# (nfs:|  exports:)", "$1");
    Path file = Files.writeString(folder.resolve("hosts.yaml"), uncommented);
    Host server =
        InventoryLoader.load(file, COMPONENTS, SecretSource.ofThisMachine())
            .inventory()
            .with("nfs")
            .get(0);

    var export = NfsHosts.exports(server).get(0);
    assertThat(export.owner()).isEqualTo("65534");
    assertThat(NfsHosts.options(export, server)).contains("rw", "all_squash");
  }
}
