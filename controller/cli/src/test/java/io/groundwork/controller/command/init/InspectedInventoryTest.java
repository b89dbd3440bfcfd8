package io.groundwork.controller.command.init;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.platform.JdkPrograms;
import io.groundwork.agent.platform.Platform;
import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.baseline.Baseline;
import io.groundwork.controller.component.baseline.BaselineSettings;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.jdk.Temurin;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kubeadm.node.KubernetesMinorVersion;
import io.groundwork.controller.ssh.SshInspector.ShellReport;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.NamedHost;
import io.groundwork.inventory.read.InventoryLoader;
import io.groundwork.inventory.read.SecretSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In what a machine answers, a number with G stands for as many GiB. */
class InspectedInventoryTest {
  private static final List<ComponentSchema> SCHEMAS = new ComponentRegistry().schemas();
  private static final String KAFKA = "kafka kafka-controller";
  private static final String SMALL = "cores 2; memory 2G; default 60G /; mount USABLE 60G /";
  private static final String STOCK =
      "cores 8; memory 31G; default 60G /; mount USABLE 800G /home; firewalld filters";
  private static final String OPERATOR = "10.0.9.5";

  @TempDir private Path folder;
  private final List<InspectedHost> hosts = new ArrayList<>();
  private String arch = "x86_64";
  private String client = OPERATOR;
  private boolean isProxied;

  private void machine(String facts) {
    machine("node" + (hosts.size() + 1), "10.0.0." + (hosts.size() + 1), facts);
  }

  private void machine(String name, String typed, String facts) {
    String lines =
        Pattern.compile("(\\d+)G")
            .matcher(facts)
            .replaceAll(size -> Long.toString(Long.parseLong(size.group(1)) << 30));
    String connection = client + " 50000 10.0.0." + (hosts.size() + 1) + " 22";
    Platform platform = new Platform(arch, "glibc 2.28", Set.of(), Set.of());
    hosts.add(
        new InspectedHost(
            new NamedHost(name, typed, typed),
            new ShellReport(platform, connection, isProxied, List.of(lines.split("; ")))));
  }

  private String text(String roles) throws IOException {
    var inventory = new InspectedInventory(SCHEMAS, List.of(roles.split(" ")), folder);
    inventory.requireNoCluster(hosts, "groundwork adopt HOSTS");
    return inventory.text(
        new NamedHosts(List.of("user: root", NamedHosts.HOST_KEYS), List.of(), Map.of()),
        SudoPassword.NONE,
        new InspectedNetwork(hosts, List.of(OPERATOR)));
  }

  private List<Host> valid(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("hosts.yaml"), text);
    var result = InventoryLoader.load(file, SCHEMAS, SecretSource.ofThisMachine());
    assertThat(result.problems()).as(text).isEmpty();
    ServiceLoader.load(Component.class)
        .forEach(each -> each.validate(result.draft(), result.checks()));
    assertThat(result.problems()).as(text).isEmpty();
    return List.copyOf(result.inventory().hosts().values());
  }

  private BaselineSettings baseline(String text) throws IOException {
    return valid(text).get(0).settings("baseline", BaselineSettings.class);
  }

  @Test
  void equalMachinesShareSettingsThatHaveTheirReasons() throws IOException {
    List.of(STOCK, STOCK, STOCK.replace("800G", "799G")).forEach(this::machine);

    assertThat(text(KAFKA))
        .contains("cluster: kafka-10-0-0-1 ", "clients: [10.0.9.5]   # your machine")
        .containsOnlyOnce("log_dirs: [/home/kafka-data]   # /home is the largest")
        .containsOnlyOnce("heap: 6g   # 1/4 of the memory")
        .containsOnlyOnce("num.recovery.threads.per.data.dir: 8}");
    assertThat(baseline(text(KAFKA)).firewall()).isEqualTo(BaselineSettings.Firewall.OPEN);
  }

  @Test
  void theMachinesOfAnAnsibleInventoryKeepTheirRolesAndLogins() throws IOException {
    List.of(SMALL, STOCK, STOCK).forEach(this::machine);
    String ini = "[nfs_server]\n10.0.0.1\n[zk]\n10.0.0.2:2222\n[kafka]\n10.0.0.3 broker_id=40";
    var ansible =
        new StarterAnsible(SCHEMAS, Files.writeString(folder.resolve("ini"), ini), List.of());
    NamedHosts named = ansible.named(null, null);

    String text =
        new InspectedInventory(SCHEMAS, ansible.roles(), folder)
            .withRoles(ansible.assigned())
            .text(named, SudoPassword.NONE, new InspectedNetwork(hosts, List.of(OPERATOR)));

    assertThat(named.logins("init", SudoPassword.NONE, SCHEMAS).hosts().get("node2").ssh().port())
        .isEqualTo(2222);
    assertThat(valid(text))
        .map(host -> host.roles() + " " + host.ssh().portOrDefault())
        .containsExactly("[nfs] 22", "[zookeeper] 2222", "[kafka] 22");
    assertThat(text).contains("id: 40", "heap: 6g");
  }

  @Test
  void machinesThatDifferGetTheirOwnSettings() throws IOException {
    machine(STOCK);
    arch = "aarch64";
    machine(SMALL);

    List<Host> read = valid(text(KAFKA));

    assertThat(read)
        .map(Broker::settings)
        .map(kafka -> kafka.heap() + " " + kafka.logDirs())
        .containsExactly("6g [/home/kafka-data]", "512m [/var/lib/kafka]");
    assertThat(read)
        .map(host -> HostJdk.archiveSpec(host).orElseThrow().location())
        .containsExactly(Temurin.X64.url(), Temurin.AARCH64.url());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        KAFKA,
        KAFKA + " kafka-connect",
        KAFKA + " pulsar",
        "zookeeper",
        "zookeeper kafka",
        "nfs",
        "kubeadm",
        "kubeadm nfs",
        "pulsar",
        "jdk"
      })
  void allRolesGetAValidInventory(String roles) throws IOException {
    List.of(STOCK, STOCK, STOCK).forEach(this::machine);
    assertThat(valid(text(roles))).hasSize(3);
    arch = "aarch64";
    List.of(SMALL, SMALL).forEach(this::machine);
    assertThat(valid(text(roles))).hasSize(5);
  }

  @ParameterizedTest
  @CsvSource({
    "USABLE 900G /data, /data/kafka-data, largest",
    "USABLE 100G /var/lib/kafka, /var/lib/kafka/kafka-data, mounted for it",
    "USABLE 900G /var/lib/docker, /home/kafka-data, largest",
    "USABLE 900G /var/log, /home/kafka-data, largest",
    "READ_ONLY 900G /data, /home/kafka-data, is read-only",
    "TEMPORARY 900G /mnt, /home/kafka-data, does not mount it at boot",
    "CLOSED 900G /data, /home/kafka-data, chmod o+x"
  })
  void dataGoesOnlyWhereItCanStay(String mount, String directory, String reason)
      throws IOException {
    machine(STOCK + "; mount " + mount);

    assertThat(text(KAFKA)).contains("log_dirs: [" + directory + "]", reason);
  }

  @Test
  void aBlankDiskIsOnlyOfferedInLinesThatCanBeUncommented() throws IOException {
    machine(SMALL + "; blank 2000G /dev/disk/by-path/pci-0000:00:1f.2-ata-2");
    String text = text(KAFKA);

    assertThat(baseline(text).disks()).isEmpty();
    assertThat(baseline(text.replaceAll("(?m)^    # (?=baseline| )", "    ")).disks())
        .map(BaselineSettings.Disk::device)
        .containsExactly("/dev/disk/by-path/pci-0000:00:1f.2-ata-2");
  }

  @ParameterizedTest
  @CsvSource({"10.0.9.5, true", "10.0.0.254, false"})
  void aBastionOrNatIsAdmittedOnlyInAComment(String seen, boolean proxied) throws IOException {
    client = seen;
    isProxied = proxied;
    machine(STOCK);

    assertThat(text("nfs")).contains("# clients: [" + seen + "]").containsOnlyOnce(seen);
    assertThat(baseline(text(KAFKA)).clients()).isEmpty();
  }

  @Test
  void onlyMachinesWithFirewalldGetClients() throws IOException {
    machine(SMALL);
    assertThat(baseline(text(KAFKA)).clients()).isEmpty();

    machine(STOCK + "; blank 2000G /dev/sdb");

    assertThat(valid(text(KAFKA).replaceAll("(?m)^    # (?=baseline|  +disks|  +- )", "    ")))
        .map(Baseline::settings)
        .map(each -> each.clients().size() + " clients, " + each.disks().size() + " disks")
        .containsExactly("0 clients, 0 disks", "1 clients, 1 disks");
  }

  @Test
  void theInventoryAcceptsOnlyKnownHostKeysAndClientsWithALogin() throws IOException {
    machine(STOCK);
    assertThat(text(KAFKA))
        .contains("host_keys: strict", "encryption: required", "admin: {administrator: true}")
        .doesNotContain("accept-new");
  }

  @Test
  void anAddressThatOnlyTheOperatorCanUseStaysForSsh() throws IOException {
    machine("k07", "203.0.113.7", STOCK + "; resolves k08.example.com 10.0.0.2");
    machine("k08", "k08.example.com", STOCK);
    machine("k09", "k09.laptop", STOCK);

    assertThat(valid(text(KAFKA)))
        .map(host -> Broker.settings(host).id() + " " + host.address() + " " + host.ssh().address())
        .containsExactly(
            "7 10.0.0.1 203.0.113.7", "8 k08.example.com null", "9 10.0.0.3 k09.laptop");
    assertThat(valid(text("kubeadm")).get(1).address()).isEqualTo("10.0.0.2");
  }

  @Test
  void aRunningKafkaLeadsToAdoptUnlessOtherRolesAreWanted() throws IOException {
    machine(STOCK);
    machine(STOCK + "; runs kafka");

    assertThatThrownBy(() -> text(KAFKA))
        .hasMessageContainingAll("node2", "groundwork adopt HOSTS");
    assertThat(text("nfs")).contains("path: /home/nfs-data");
  }

  @Test
  void aHostOfAnInstalledClusterLeadsToItsInventory() {
    machine(STOCK + "; runs kafka; cluster shop");

    assertThatThrownBy(() -> text(KAFKA))
        .hasMessageContaining("cluster shop")
        .hasMessageNotContaining("adopt");
  }

  @Test
  void missingMemoryIsNotReadAsZero() {
    machine("cores 2; default 60G /");

    assertThatThrownBy(() -> text(KAFKA)).hasMessageContainingAll("node1", "did not report");
  }

  @Test
  void aJdkOfTheFolderIsTakenOnlyWhereItsProgramsRun() throws Exception {
    Path home = Path.of(System.getProperty("java.home"));
    String top = home.getFileName().toString();
    String tarball = folder.resolve("jdk-17.tar.gz").toString();
    var tar = new ProcessBuilder("tar", "-czf", tarball, top + "/release", top + "/bin/java");
    assertThat(tar.directory(home.getParent().toFile()).start().waitFor()).isZero();
    String own = JdkPrograms.requirements(home).orElseThrow().arch();
    StarterJdks jdks = new StarterJdks(folder);

    assertThat(
            jdks.fitting(new Platform(own, "glibc 2.99", Set.of(), Set.of()), List.of(25, 21, 17))
                .get(0))
        .contains(tarball);
    assertThat(
            jdks.fitting(new Platform(own, "glibc 2.1", Set.of(), Set.of()), List.of(25, 21, 17))
                .get(0))
        .contains("temurin25");
    assertThat(
            new StarterJdks(folder)
                .fitting(new Platform(own, "glibc 2.99", Set.of(), Set.of()), List.of(17, 21))
                .get(0))
        .as("the tarball has Java 25, whatever its name says")
        .contains("temurin17");
    assertThat(
            jdks.fitting(
                    new Platform("s390x", "glibc 2.99", Set.of(), Set.of()), List.of(25, 21, 17))
                .get(0))
        .contains("<path or URL of a JDK 25 for s390x>");
  }

  @Test
  void aDamagedJdkIsNamed() throws IOException {
    Files.writeString(folder.resolve("jdk-17.tar.gz"), "<html>Not found on this server</html>");
    machine(STOCK);

    assertThatThrownBy(() -> text(KAFKA))
        .hasMessageContainingAll("jdk-17.tar.gz", "Download it again");
  }

  @Test
  void theScriptPassesThroughEveryLoginShell() throws Exception {
    String script = HostInspection.script();

    assertThat(script).doesNotContain("\\", "!", "\n").endsWith(";");
    assertThat(new ProcessBuilder("sh", "-nc", script).start().waitFor()).isZero();
  }

  @Test
  void oneMachineWithOldControlGroupsLimitsTheVersionOfKubernetes() throws IOException {
    machine(STOCK);
    assertThat(text("kubeadm"))
        .contains("version: " + KubernetesMinorVersion.suggested())
        .contains("tested up to 1.37;")
        .doesNotContain("helm");
    machine(STOCK + "; cgroup 1");
    assertThat(text("kubeadm")).contains("version: 1.34.13   # past its end of life");
  }

  @Test
  void pulsarGetsHelmForItsProcessorAndPrefersALocalOne() throws IOException {
    arch = "aarch64";
    machine(STOCK);
    Files.createFile(folder.resolve("helm-v4.3.0-linux-amd64.tar.gz"));
    assertThat(text("pulsar"))
        .contains("https://get.helm.sh/helm-v4.3.3-linux-arm64.tar.gz", "sha256: 4df87b2e");

    Path local = Files.createFile(folder.resolve("helm-v3.19.0-linux-arm64.tar.gz"));
    assertThat(text("pulsar")).contains(local.toString());
    assertThat(valid(text("pulsar"))).hasSize(1);
  }

  @Test
  void theUnusedSpaceOfAVolumeGroupIsNamed() throws IOException {
    machine(SMALL + "; group 400G ubuntu-vg; group 4194304 full-vg");
    assertThat(text(KAFKA))
        .contains("# The volume group ubuntu-vg has 400")
        .doesNotContain("full-vg");
  }

  @ParameterizedTest
  @CsvSource({
    "'; address 10.0.0.1', true",
    "'; address 10.0.0.1; address 192.168.0.1', false",
    "'; address 10.0.0.1; address 2001:db8::1', false",
    "'', false"
  })
  void onlyAMachineWithASingleAddressListensOnAllInterfaces(String addresses, boolean bindsAll)
      throws IOException {
    machine(SMALL + addresses);
    machine(SMALL + "; address 10.0.0.2");

    assertThat(valid(text(KAFKA))).map(Broker::bindsAll).containsExactly(bindsAll, true);
  }
}
