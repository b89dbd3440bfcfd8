package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.groundwork.agent.data.DataDirectory;
import io.groundwork.agent.data.ExpiredSegments;
import io.groundwork.agent.data.LogSegment;
import io.groundwork.agent.data.SegmentFiles;
import io.groundwork.agent.data.UnservedReplicaSearch;
import io.groundwork.agent.node.LiveNode;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.NodeView;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.QuotaQuery.Quota;
import io.groundwork.agent.query.RetentionLimit;
import io.groundwork.agent.query.UnservedReplica;
import io.groundwork.agent.query.ViewerScope;
import io.groundwork.agent.resource.Service.ServiceDisabled;
import io.groundwork.agent.resource.Service.ServiceRestarted;
import io.groundwork.agent.resource.Service.ServiceStopped;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.takeover.DataEntries;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.agent.topics.Acceptance;
import io.groundwork.agent.topics.WantedTopic;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks the rules that every resource type must keep (see docs/development/architecture.md) on a
 * real file system.
 */
class ResourceRulesTest {
  @TempDir Path root;

  static final byte[] TARBALL = Tarball.valid().gzipped();
  static final byte[] PLAIN = {0x7f, 'E', 'L', 'F'};

  private static final KubernetesMember KUBERNETES =
      new KubernetesMember(
          "kind: InitConfiguration\n",
          true,
          List.of("Swap"),
          "/run/containerd/containerd.sock",
          "",
          "",
          Map.of());

  private static final RuntimeChange RUNTIME =
      new RuntimeChange(
          "w1",
          List.of(new ProgramLinks("/opt/tool/1.0", "/opt/cni/bin", List.of())),
          List.of(),
          List.of(),
          List.of());

  private static final String MANIFEST =
      "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\n  namespace: kafka\n";

  /**
   * Returns resources of every type. Each is tested on a machine to which its predecessors in this
   * list have been applied.
   */
  static List<Resource> resources() {
    return List.of(
        new Group("kafka"),
        new User("kafka", "kafka", "/var/lib/kafka", List.of("/var/lib/kafka")),
        new Directory("/var/lib/kafka", "kafka", "kafka", "0750", true),
        new RecordedData(
            List.of(
                new RecordedData.Declared(
                    "kafka",
                    new DataDirectory(
                        "/var/lib/kafka", DataDirectory.Kind.MEMBER, "kafka.service"))),
            List.of(),
            List.of()),
        new Directory("/etc/kafka", "root", "kafka", "0755", false),
        new File("/etc/kafka/server.properties", "broker.id=1\n", "root", "kafka", "0640", false),
        new File("/etc/kafka/password", "geheim\n", "kafka", "kafka", "0600", true),
        new BinaryFile("/etc/kafka/keytab", "BQL/", "kafka", "0640"),
        new BinaryFile.Reverted("/etc/kafka/keytab"),
        new MirrorAdminJar("/etc/kafka/admin.jar"),
        new FileCopy("/etc/kafka/copy", "/etc/kafka/password", "kafka"),
        new FileCopy.Reverted("/etc/kafka/copy", "/etc/kafka/password"),
        KeyStoresTest.stores("/etc/kafka"),
        archive(TARBALL),
        new Link("/opt/tool/current", "1.0"),
        new HostsFile(Map.of("10.77.0.11", List.of("node1"), "10.77.0.12", List.of("node2"))),
        new Sysctl("net.core.somaxconn", "4096"),
        new Repository(
            "own", "https://mirror.example.net/deb", "-----BEGIN", List.of("./"), List.of()),
        new Packages(
            "kubeadm",
            List.of(
                Packages.Wanted.any("nfs-common"), new Packages.Wanted("kubelet", "1.29.6", true))),
        new Exports(
            List.of(
                new Exports.Export("/srv/data", "10.77.0.0/24", List.of("rw", "no_root_squash"))),
            true),
        new NfsThreads(16),
        NfsMountTableTest.table("ro"),
        new HugePages("never"),
        new JavaLink("/opt/jdk", "openjdk-17-jre"),
        new JavaLink.Reverted("/opt/jdk/package-openjdk-17-jre"),
        new SeLinux("enforcing", false),
        new SeLinux("enforcing", true),
        new Firewall(List.of("9092/tcp 10.77.0.11", "2181/tcp 10.0.0.0/8"), false),
        new Firewall(List.of("9092/tcp 10.77.0.11", "2181/tcp 10.0.0.0/8"), true),
        new FirewallPolicy("pods", List.of(FakeFirewalld.POLICY_RULE), "pod-network.service"),
        new DataDisk("/dev/vdb", "/data", "6f0c1c0e-3d3b-3b52-9d6b-1f8f6b1a2c3d", "xfs", null),
        new ExistingDisk("LABEL=old", "/old", "noatime,nofail", null),
        new RestoredUser("former", "former", "/var/lib/former", 321, 322),
        new Takeover(
            new TakeoverTarget("taken.service", TakeoverTarget.Role.BROKER, List.of("/srv/taken")),
            "kafka",
            List.of(),
            List.of("/etc/systemd/system/taken.service"),
            "/var/log/taken.log"),
        new Unit("taken.service", "# Written by Groundwork\n"),
        new Takeover.Confirmed("taken.service"),
        new HandBack("taken.service"),
        new FoundState(List.of("/srv/new"), List.of("rival.service"), List.of()),
        new ServiceDisabled("rival.service"),
        new FoundState.UnitRestored("rival.service", false),
        new Directory("/etc/exports.d", "root", "root", "0711", false),
        new FoundState.DirectoryRestored("/etc/exports.d", false),
        new Unit("kafka.service", "[Service]\nExecStart=/bin/true\n"),
        new Service(
            "kafka.service",
            List.of("/etc/systemd/system/kafka.service", "/etc/kafka/server.properties"),
            "/var/lib/groundwork/started/kafka.service",
            "GROUNDWORK_UNIT=1"),
        new ConditionalCommand(
            List.of("touch", "/opt/done"),
            "/opt/done",
            List.of(),
            List.of("rm", "--", "/opt/done"),
            60),
        new ServiceRestarted("kafka.service", 101),
        new ServiceStopped("kafka.service"),
        new ProgramLinks("/opt/tool/1.0", "/usr/local/bin", List.of()),
        new ProgramFile(
            "/opt/kubelet/1.29.6", "kubelet", true, "kubelet", "sha512", Tarball.sha512(PLAIN), 4),
        new RuntimeChange.Tried(RUNTIME),
        RUNTIME,
        new KernelModule("br_netfilter", true),
        new SwapOff("Kubernetes wants none"),
        new FileBackup("/etc/containerd/config.toml"),
        new FileBackup("/etc/own.conf"),
        new ParentDirectory("/etc/company/kafka/jaas.conf"),
        new Unit("kubelet.service", "[Service]\nExecStart=/bin/true\n"),
        new EnabledUnit("kubelet.service"),
        new Unit("repair.timer", "[Timer]\nOnActiveSec=1\n"),
        new ActiveTimer("repair.timer"),
        new ZooKeeperSuperUser("/var/lib/groundwork/super", "/etc/kafka/super.cfg", "kafka"),
        new ZooKeeperMembership(
            "/run/zookeeper/zoo.cfg",
            List.of("server.1=10.77.0.11:2888:3888:participant;2181"),
            2181,
            "/var/lib/groundwork/super"),
        new KafkaStorage(
            List.of("/var/lib/kafka"),
            "kafka",
            "/opt/jdk/17.0.12/bin/java",
            "/opt/kafka/4.4.0/libs/*",
            "/etc/kafka/server.properties",
            "cluster1",
            List.of()),
        new ViewerLogin("2.0.0", Map.of("monitor", "ssh-ed25519 AAAA"), ViewerScope.NONE),
        new ViewerLogin.Reverted(),
        new KafkaMetaPropertiesV0("/var/lib/kafka"),
        new KafkaVoter(
            3000,
            "CONTROLLER",
            "10.77.0.11:9093",
            "/var/lib/kafka",
            "10.77.0.11:9093",
            "/var/lib/groundwork/v"),
        new KafkaControllerRetired(
            "kafka-controller.service",
            "/var/lib/kafka-controller",
            List.of("/var/lib/groundwork/kafka-controller")),
        new KafkaClusterSettings(
            "kafka.service",
            "10.77.0.11:9092",
            Map.of("metadata.version", "33"),
            Map.of("min.insync.replicas", "2"),
            Map.of(),
            "",
            null),
        new KafkaAccounts(
            "kafka.service",
            "SSL://10.77.0.11:9095",
            "SSL://10.77.0.11:9094",
            Map.of("orders", "secret"),
            List.of("orders may READ topic orders"),
            true,
            Map.of(),
            List.of(),
            List.of(),
            false),
        new KafkaTopics(
            "kafka.service",
            "10.77.0.11:9092",
            KafkaTopics.Route.OWN_BROKER,
            KafkaTopics.Part.ALL,
            List.of(new WantedTopic("orders", 2, 3, Map.of("retention.ms", "1000"), List.of()))),
        new KafkaAcceptances(
            "kafka.service",
            "10.77.0.11:9092",
            KafkaTopics.Route.OWN_BROKER,
            List.of(new Acceptance("orders", "retention.ms", "1000", 1))),
        new KafkaConnector(
            "kafka.service",
            List.of(FakeConnect.PORT),
            "shop",
            Map.of("name", "shop"),
            ConnectorState.Target.RUNNING,
            true),
        new KafkaMirror(
            "kafka.service",
            List.of(FakeConnect.PORT),
            FakeMirrors.route("prod", "a1:9092", "", List.of("orders"))),
        new KafkaLiftedBlocks("kafka.service", "10.77.0.11:9092", List.of("standby.prod.1")),
        new KafkaQuotas(
            "kafka.service",
            "10.77.0.11:9092",
            KafkaQuotas.Part.ALL,
            List.of(new Quota("orders", "producer_byte_rate", "1000"))),
        new KafkaLogLevels(
            "kafka.service",
            File.ofRecord("/etc/kafka/log4j.properties", "log4j.rootLogger=WARN"),
            new KafkaQuery.SetLogLevels("10.77.0.11:9092", false, 0, Map.of("", "WARN"), 1000)),
        new KafkaCertificate(
            "kafka.service",
            "10.77.0.11",
            9095,
            "new",
            "CN=lab",
            "SSL://10.77.0.11:9095",
            false,
            0,
            List.of("certificate"),
            "/etc/kafka/host.pem",
            "/etc/kafka/authority.pem"),
        new ContainerImages(
            "images.tar", "sha512", Tarball.sha512(Tarball.images()), Tarball.images().length),
        new Directory("/opt/cloned", "root", "root", "0755", false),
        new CopiedDataSetAside("idle.service", "/opt/cloned", "/opt/cloned.copy"),
        new EtcdDataSetAside("/opt/before-rebuild"),
        KUBERNETES,
        new HeldPackages("kubeadm", List.of("kubectl"), "1.29.6"),
        new KubeadmUpgrade("1.28.9", "1.29.6", true, List.of()),
        new KubeletUpgrade("1.28.9", "1.29.6"),
        new KubernetesCertificates(30),
        KubernetesSettingsTest.apiServer(Map.of("--profiling", "false"), Map.of(), false),
        new ClusterDns(false),
        new KubernetesNodeLabels(
            "kubeadm", "w1", Map.of("disk", "ssd"), List.of("dedicated=kafka:NoSchedule")),
        new KubernetesObjects("kafka", MANIFEST, "/etc/kubernetes/groundwork/kafka.yaml"),
        new KubernetesPassword("console", "login", "app=console"),
        new PulsarTokens("/etc/kubernetes/tokens.yaml", "pulsar", "pulsar", List.of("admin")),
        new HelmRelease("pulsar", "pulsar", "pulsar", List.of(), "/etc/pulsar.values", "r1", null),
        new HelmChart(
            "lb",
            "metallb",
            new HelmChart.Source("/etc/kubernetes/chart.tgz", "metallb.tgz", "c1"),
            new HelmChart.Values(List.of("speaker: {}\n"), "v1", List.of()),
            false),
        new PodRoutes("10.244.0.0/16", Map.of("10.244.2.0/24", "10.77.0.12")),
        new ConditionalCommand.Reverted(
            new ConditionalCommand(
                List.of("touch", "/opt/done"),
                "/opt/done",
                List.of(),
                List.of("rm", "--", "/opt/done"),
                60)),
        new KubernetesObjects.Reverted("kafka", MANIFEST, "", false),
        new KubernetesMember.Reverted(true, "/run/containerd/containerd.sock", true),
        new SwapOff.Reverted("Kubernetes wants none"),
        new KernelModule.Reverted("br_netfilter"),
        new Packages.Reverted("kubeadm", List.of("nfs-common"), List.of()),
        new ProgramLinks.Reverted("/opt/tool/1.0", "/usr/local/bin"),
        new SeLinux.Reverted("enforcing", true),
        new HugePages.Reverted("never"),
        new Sysctl.Reverted("net.core.somaxconn", "4096"),
        new Link.Reverted("/opt/tool/current", "1.0"),
        new Archive.Reverted("/opt/tool/1.0"),
        new File.Reverted("/etc/kafka/server.properties", "broker.id=1\n"),
        new OpenIndexesDeleted(List.of("/full")),
        new StrayReplicasDeleted(
            "full.service",
            "kafka",
            new UnservedReplicaSearch(List.of("/full"), List.of("/full")),
            List.of(new UnservedReplica.Topic("gone", null))),
        new SegmentsDeleted(
            "full.service",
            new ExpiredSegments(List.of("/full"), Map.of("junk", new RetentionLimit(0, 0)))),
        new Directory.Reverted("/var/lib/kafka", true),
        new ClusterFilesDeleted("/var/lib/zookeeper", DataEntries.Content.ZOOKEEPER_DATA),
        new User.Reverted("kafka", "/var/lib/kafka", List.of("/var/lib/kafka")),
        new DiskReserve(List.of("/full"), "kafka"),
        DiskReserve.Released.all(List.of("/full")),
        new FilesSetAside(
            "full.service",
            List.of(new DamagedFiles.Part("/full", "junk-0", DamagedFiles.Content.REPLICA)),
            "today"),
        new MetadataReplaced(
            "root",
            new FilesSetAside("full.service", List.of(), "today"),
            List.of(new DamagedFiles.Part("/votes", "log", DamagedFiles.Content.METADATA)),
            Map.of("/votes/log/epoch", "7")));
  }

  static Archive archive(byte[] tarball) {
    return new Archive(
        "/opt/tool/1.0", "tool-1.0.tgz", "sha512", Tarball.sha512(tarball), tarball.length, 1);
  }

  @Test
  void everyResourceTypeIsTested() {
    Set<Class<?>> held = resources().stream().map(Object::getClass).collect(Collectors.toSet());
    assertThat(held).containsExactlyInAnyOrderElementsOf(Resource.types());
  }

  @Test
  void observingHasNoAccessToWritingMethods() {
    assertThat(Node.class.isAssignableFrom(io.groundwork.agent.node.LiveView.class)).isFalse();
    assertThat(
            Arrays.stream(Resource.class.getMethods()).filter(m -> m.getName().equals("observe")))
        .allSatisfy(m -> assertThat(m.getParameterTypes()).containsExactly(NodeView.class));
  }

  @Test
  void observingWritesNothingAndApplyingLeavesNoDriftOrTemporaryFiles() throws IOException {
    TempMachine machine = newMachine();
    for (Resource resource : resources()) {
      assertThatCode(() -> applyByTheRules(resource, machine))
          .as("%s", resource)
          .doesNotThrowAnyException();
    }
  }

  private static void applyByTheRules(Resource resource, TempMachine machine) throws IOException {
    machine.commands.clear();
    Map<String, String> before = machine.state();
    resource.observe(machine.view());
    assertThat(machine.state()).as("files after observing").isEqualTo(before);
    assertThat(machine.commands).as("commands while observing").isEmpty();

    LiveNode node = machine.node();
    Drift drift = resource.observe(node);
    assertThat(drift.isEmpty()).isFalse();
    resource.apply(node, drift);
    assertThat(machine.state().keySet()).noneMatch(path -> path.contains(".groundwork-"));
    assertThat(resource.observe(node)).isEqualTo(Drift.NONE);
    assertThat(resource.observe(machine.view())).isEqualTo(Drift.NONE);
  }

  private TempMachine newMachine() throws IOException {
    TempMachine machine = new TempMachine(root);
    machine.tarballs.put(Tarball.sha512(TARBALL), TARBALL);
    machine.tarballs.put(Tarball.sha512(PLAIN), PLAIN);
    machine.tarballs.put(Tarball.sha512(Tarball.images()), Tarball.images());
    Files.createDirectories(root.resolve("opt/tool"));
    FakeSystemd.FakeUnit unit = machine.systemd.unit("kafka.service");
    unit.atStart = () -> started(machine, unit);
    machine.put("/etc/systemd/system/rival.service", "[Service]\nExecStart=/bin/true\n");
    machine.put("/var/lib/kafka-controller/meta.properties", "node.id=3000\n");
    machine.put("/var/lib/etcd/member/snap/db", "objects");
    machine.put("/var/lib/zookeeper/myid", "1\n");
    FakeSystemd.FakeUnit rival = machine.systemd.unit("rival.service");
    rival.active = "active";
    rival.enabled = true;
    machine.put("/usr/lib/jvm/java-17/bin/java", "");
    machine.put("/var/lib/dpkg/info/openjdk-17-jre.list", "/usr/lib/jvm/java-17/bin\n");
    machine.former.install();
    machine.upload("/opt/first", "jar");
    SegmentFiles.write(machine.at("/full/junk-0"), 0, 1);
    SegmentFiles.write(machine.at("/full/gone-0"), 0, 1);
    machine.put(new LogSegment("/full/junk-0", 0).file("timeindex"), "\0".repeat(24));
    return machine;
  }

  private static void started(TempMachine machine, FakeSystemd.FakeUnit unit) {
    try {
      machine.put("/proc/" + unit.pid + "/comm", "java\n");
      machine.put("/proc/" + unit.pid + "/environ", "PATH=/bin\0GROUNDWORK_UNIT=1\0");
      String record = "/var/lib/groundwork/started/kafka.service";
      for (String input :
          List.of("/etc/systemd/system/kafka.service", "/etc/kafka/server.properties")) {
        machine.put(record + input, Files.readString(machine.at(input)));
      }
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
