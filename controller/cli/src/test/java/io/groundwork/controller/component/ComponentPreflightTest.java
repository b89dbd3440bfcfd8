package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

/** Runs the components' preflight checks on the gathered facts. */
class ComponentPreflightTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  private List<Finding> all() {
    return cluster.preflight();
  }

  private List<String> findings() {
    return FindingText.problems(all());
  }

  @Test
  void newMachinesPass() {
    assertThat(findings()).isEmpty();
    assertThat(all()).extracting(Finding::id).contains("port-free", "space", "zookeeper-id");
  }

  @Test
  void everyFindingHasAReasonAndAnAction() {
    cluster.facts("node2").listener("0.0.0.0", 2181, 812, "java", "");
    assertThat(all())
        .filteredOn(f -> f.level() != Level.PASS)
        .allSatisfy(f -> assertThat(f.why()).isNotEmpty())
        .allSatisfy(f -> assertThat(f.action()).isNotEmpty());
  }

  @Test
  void aPortInUseIsReportedWithItsProcess() {
    cluster.facts("node2").listener("0.0.0.0", 2181, 812, "java", "");
    cluster.facts("node3").listener("::", 9092, 0, "", "other.service");
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node2 port-free: port 2181 is in use by java (pid 812)",
            "E node3 port-free: port 9092 is in use by an unknown process of other.service");
  }

  @Test
  void aPortOfOurOwnUnitOrOnAnotherAddressIsFree() {
    cluster.facts("node1").listener("::", 2181, 1, "java", "zookeeper.service");
    cluster.facts("node1").listener("127.0.0.1", 9092, 1, "other", "");
    assertThat(findings()).isEmpty();
  }

  @Test
  void theAdminServerPortIsCheckedOnlyWhereItIsEnabled() {
    cluster.facts("node1").listener("", 8080, 5, "nginx", "nginx.service");
    assertThat(findings()).isEmpty();
    cluster.set("/hosts/node1/zookeeper/properties/admin.enableServer", "true");
    assertThat(findings())
        .containsExactly(
            "E node1 port-free: port 8080 is in use by nginx (pid 5) of nginx.service");
  }

  @Test
  void aForeignDropInOfAUnitIsReported() {
    cluster
        .facts("node2")
        .directory("/etc/systemd/system/kafka.service.d", "override.conf", "notes");
    assertThat(findings())
        .containsExactly(
            "W node2 unit-drop-in: /etc/systemd/system/kafka.service.d/override.conf changes"
                + " kafka.service");
  }

  @Test
  void theAddressMustBelongToTheMachine() {
    cluster.facts("node1").addresses("10.0.2.15");
    assertThat(findings())
        .containsExactly(
            "E node1 address-here: 10.77.0.11 is not an address of this machine, which has"
                + " 10.0.2.15");
  }

  @Test
  void clonedMachinesAndOneMachineUnderTwoNamesAreReported() {
    cluster.facts("node1").hostname("debian").machineId("same");
    cluster.facts("node2").hostname("debian").machineId("same");
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "W node1 machine-unique: the same machine-id as node2",
            "W node2 machine-unique: the same machine-id as node1",
            "W node1 hostname-unique: has the hostname debian, like node2",
            "W node2 hostname-unique: has the hostname debian, like node1");
    cluster.facts("node2").hostname("node2").addresses("10.77.0.11");
    assertThat(findings())
        .contains(
            "E node1 machine-unique: the same machine as node2",
            "E node2 machine-unique: the same machine as node1");
  }

  @Test
  void anIdOnDiskIsUsedWhereTheInventoryHasNone() {
    cluster.remove("/hosts/node1/zookeeper/id").remove("/hosts/node1/kafka/id");
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node1 zookeeper-id: no member id in the inventory or in /var/lib/zookeeper/myid",
            "E node1 kafka-id: no broker id in the inventory or in /var/lib/kafka/meta.properties");
    cluster.facts("node1").file("/var/lib/zookeeper/myid", "7");
    cluster.facts("node1").file("/var/lib/kafka/meta.properties", "#\nversion=0\nbroker.id=5\n");
    assertThat(findings()).isEmpty();
  }

  @Test
  void anIdOnDiskThatContradictsTheInventoryIsAnError() {
    cluster.facts("node1").file("/var/lib/zookeeper/myid", "9\n");
    cluster.facts("node2").file("/var/lib/kafka/meta.properties", "broker.id=5\ncluster.id=x\n");
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node1 zookeeper-id: /var/lib/zookeeper/myid has id 9, the inventory has 3",
            "E node2 kafka-id: /var/lib/kafka/meta.properties has id 5, the inventory has 2");
  }

  @Test
  void anUnreadableIdOnDiskIsAnError() {
    cluster.facts("node1").file("/var/lib/zookeeper/myid", "one");
    cluster.facts("node1").file("/var/lib/kafka/meta.properties", "version=0\nbroker.id=five\n");
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node1 damaged-file: /var/lib/zookeeper/myid is empty or malformed",
            "E node1 damaged-file: /var/lib/kafka/meta.properties is empty or malformed");
  }

  @Test
  void anIdOnDiskOfAnotherHostIsReportedAsAClone() {
    cluster.remove("/hosts/node2/zookeeper/id");
    cluster.facts("node2").file("/var/lib/zookeeper/myid", "3");
    assertThat(findings()).containsExactly("E node2 zookeeper-id: id 3 is already used by node1");
  }

  @Test
  void aDamagedMetaFileIsReportedAsDamaged() {
    cluster.facts("node1").file("/var/lib/kafka/meta.properties", "\0\0");
    assertThat(all())
        .filteredOn(f -> f.level() == Level.ERROR)
        .singleElement()
        .satisfies(f -> assertThat(f.action()).isEqualTo("Run groundwork rebuild --host node1."));
  }

  @Test
  void dataOfTwoKafkaClustersIsReported() {
    cluster.facts("node1").file("/var/lib/kafka/meta.properties", "broker.id=0\ncluster.id=AAA\n");
    cluster.facts("node2").file("/var/lib/kafka/meta.properties", "cluster.id=BBB\nbroker.id=2\n");
    assertThat(findings())
        .containsExactly(
            "E node2 kafka-cluster: /var/lib/kafka/meta.properties belongs to cluster BBB, the"
                + " data on node1 to cluster AAA");
  }

  @Test
  void foreignEntriesInLogDirectoriesAreReported() {
    cluster.facts("node1").directory("/var/lib/kafka", "lost+found", "meta.properties");
    cluster.facts("node2").directory("/var/lib/kafka", "backup", "__consumer_offsets-12", ".lock");
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node1 log-dirs: /var/lib/kafka contains lost+found",
            "W node2 log-dirs: /var/lib/kafka contains backup");
    assertThat(all())
        .filteredOn(found -> found.seen().endsWith("lost+found"))
        .extracting(Finding::action)
        .singleElement()
        .asString()
        .contains("rmdir /var/lib/kafka/lost+found", "/var/lib/kafka/data");
  }

  @Test
  void spaceIsRequiredForProgramsAndData() {
    cluster.facts("node1").mount("/dev/vdb", "/", "ext4", 100L << 20);
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node1 space: 100 MiB free on / for /opt",
            "E node1 data-place: /var/lib/zookeeper: 100 MiB free on /",
            "E node1 data-place: /var/lib/kafka: 100 MiB free on /");
  }

  @Test
  void unpackedProgramsNeedNoFurtherSpace() {
    cluster.facts("node1").mount("/dev/vdb", "/", "ext4", 300L << 20);
    assertThat(findings()).containsExactly("E node1 space: 300 MiB free on / for /opt");
    cluster.facts("node1").directory("/opt/jdk", "17.0.12", "current");
    assertThat(findings()).isEmpty();
  }

  @Test
  void anArchiveOfAnotherReleaseIsRefused() {
    cluster.set("/components/kafka/archive", "/dist/kafka_2.13-3.9.10.tgz");
    cluster.set("/components/zookeeper/archive", "/dist/kafka_2.13-3.8.4.tgz");
    assertThat(findings())
        .contains(
            "E node1 release: kafka_2.13-3.9.10.tgz contains kafka_2.13-3.9.10/",
            "E node1 release: kafka_2.13-3.8.4.tgz contains kafka_2.13-3.8.4/")
        .hasSize(6);
  }

  @Test
  void aSourceArchiveIsRefused() {
    cluster.set("/components/kafka/archive", "/dist/kafka-3.9.1-src.tgz");
    assertThat(all())
        .filteredOn(f -> f.level() == Level.ERROR)
        .hasSize(3)
        .allSatisfy(f -> assertThat(f.why()).contains("source"));
  }

  @Test
  void anAncientJavaIsRefusedAndUnknownVersionsAreWarnings() {
    cluster.jdk("24.0.1", "x86_64");
    assertThat(findings())
        .contains(
            "W node1 java-version: Kafka 3.9.1 on Java 24.0.1",
            "W node1 java-version: ZooKeeper 3.8.4 on Java 24.0.1");
    cluster.jdk("1.8.0_392", "amd64");
    assertThat(findings()).isEmpty();
    cluster.jdk("1.7.0_80", "x86_64");
    assertThat(findings())
        .contains(
            "E node1 java-version: Kafka 3.9.1 on Java 1.7.0_80",
            "E node1 java-version: ZooKeeper 3.8.4 on Java 1.7.0_80");
  }

  @Test
  void zooKeeper310NeedsJava17() {
    cluster.set("/components/zookeeper/version", "3.10.0");
    cluster.set("/components/zookeeper/archive", "/dist/apache-zookeeper-3.10.0-bin.tgz");
    assertThat(findings()).isEmpty();
    cluster.jdk("11.0.20", "x86_64");
    assertThat(findings())
        .hasSize(3)
        .contains("E node1 java-version: ZooKeeper 3.10.0 on Java 11.0.20");
  }

  @Test
  void aJdkForAnotherProcessorAndAMissingJdkAreErrors() {
    cluster.jdk("17.0.12", "aarch64");
    assertThat(findings()).contains("E node1 jdk-archive: jdk.tar.gz is for aarch64").hasSize(3);
    cluster.set("/components/jdk/archive", "/dist/something.tgz");
    assertThat(findings())
        .contains("E node1 jdk-archive: something.tgz does not contain a JDK")
        .hasSize(3);
  }

  @Test
  void aHeapLargerThanTheMemoryIsRefused() {
    cluster.set("/hosts/node1/kafka/heap", "9g");
    cluster.set("/hosts/node2/kafka/heap", "7g");
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node1 heap: Kafka's heap is 9g, the machine has 8192 MiB of memory",
            "W node2 heap: Kafka's heap is 7g, the machine has 8192 MiB of memory");
  }

  @Test
  void anUnreachableHostIsSkippedAndItsClustersHaveNoPhases() {
    cluster.leaveOut("node2");
    assertThat(all()).extracting(Finding::host).doesNotContain("node2");
    for (Component component : ServiceLoader.load(Component.class)) {
      List<Phase> phases = component.phases(cluster.planContext());
      if (component instanceof ClusteredComponent) {
        assertThat(phases).isEmpty();
      } else {
        assertThat(phases)
            .allSatisfy(p -> assertThat(p.resourcesByHost()).doesNotContainKey("node2"));
      }
    }
  }

  @Test
  void fileSystemsMountedNoexecAreReported() {
    cluster.facts("node1").mount("/dev/vdb", "/opt", "ext4", 10L << 30, "rw", "noexec");
    cluster.facts("node2").mount("/dev/vdb", "/var/cache", "ext4", 1L << 40, "rw", "noexec");
    cluster.facts("node3").mount("/dev/vdb", "/var", "ext4", 1L << 40, "rw", "noexec");
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node1 programs-run: /opt is mounted noexec",
            "W node2 programs-run: /var/cache/kafka is on a file system that is mounted noexec");
    assertThat(cluster.resources("kafka", "node3").toString())
        .contains("-Djava.io.tmpdir=/opt/groundwork-cache/kafka");
  }
}
