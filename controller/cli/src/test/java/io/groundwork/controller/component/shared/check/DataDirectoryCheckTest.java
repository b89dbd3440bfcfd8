package io.groundwork.controller.component.shared.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the file systems and owners of data directories. */
class DataDirectoryCheckTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  private List<String> findings() {
    return FindingText.problems(cluster.preflight());
  }

  @Test
  void dataOfAnotherUserIsAnErrorUnlessTheUidIsUnused() {
    cluster.facts("node1").directory("/var/lib/kafka", 33, "www-data", "orders-0");
    cluster.facts("node2").directory("/var/lib/kafka", 1005, "", "orders-0");
    cluster.facts("node3").directory("/var/lib/kafka", 998, "kafka", "orders-0");
    assertThat(findings())
        .containsExactly("E node1 data-owner: /var/lib/kafka contains data owned by user www-data");
    assertThat(cluster.preflight())
        .asString()
        .as("chown refuses a colon after an unused number")
        .contains("chown -R UID /var/lib/kafka,");
  }

  @Test
  void dataOwnedByRootAndFilesInPlaceOfDirectoriesAreErrors() {
    cluster.facts("node1").directory("/var/lib/zookeeper", 0, "root", "version-2");
    cluster.facts("node2").directory("/var/lib/kafka", 0, "root");
    cluster.facts("node3").file("/var/lib/kafka", "x");
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node1 data-owner: /var/lib/zookeeper contains data owned by root",
            "E node3 data-owner: /var/lib/kafka is a file");
  }

  @Test
  void aFolderThatRootHasTakenFromZooKeeperIsAnErrorWithTheCommandThatMendsIt() {
    cluster.facts("node1").directory("/var/lib/zookeeper", 997, "zookeeper", "version-2");
    cluster.facts("node1").directory("/var/lib/zookeeper/version-2", 0, "root", "log.1");
    assertThat(findings())
        .containsExactly(
            "E node1 data-owner: /var/lib/zookeeper/version-2 contains data owned by root");
    assertThat(cluster.preflight())
        .asString()
        .contains("chown -R zookeeper: /var/lib/zookeeper/version-2");
  }

  @Test
  void littleSpaceIsAWarningWhereDataExists() {
    cluster.facts("node1").mount("/dev/vdb", "/var/lib/kafka", "xfs", 1L << 20);
    assertThat(findings())
        .containsExactly("E node1 data-place: /var/lib/kafka: 1 MiB free on /var/lib/kafka");
    cluster.facts("node1").directory("/var/lib/kafka", "meta.properties");
    assertThat(findings())
        .containsExactly("W node1 data-place: /var/lib/kafka: 1 MiB free on /var/lib/kafka");
  }

  @Test
  void aFullDiskIsAnErrorEvenWhereDataExists() {
    cluster.facts("node1").mount("/dev/vdb", "/var/lib/kafka", "xfs", 4096);
    cluster.facts("node1").directory("/var/lib/kafka", "meta.properties");
    assertThat(findings())
        .singleElement()
        .asString()
        .startsWith("E node1 data-place: /var/lib/kafka: 0 MiB free on /var/lib/kafka (");
  }

  @Test
  void dataOnNetworkOrMemoryFileSystemsIsAnError() {
    cluster.facts("node1").mount("/dev/vdb", "/var/lib/kafka", "nfs4", 1L << 40);
    cluster.facts("node2").mount("/dev/vdb", "/var/lib/zookeeper", "tmpfs", 1L << 40);
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node1 data-place: /var/lib/kafka is on nfs4",
            "E node2 data-place: /var/lib/zookeeper is on tmpfs");
  }

  @Test
  void dataInMemoryCanBeAcceptedButNotOnTheNetwork() {
    cluster.facts("node1").mount("/dev/vdb", "/var/lib/kafka", "nfs4", 1L << 40);
    cluster.set("/hosts/node1/accept", "[data-place]");
    cluster.facts("node2").mount("/dev/vdb", "/var/lib/kafka", "tmpfs", 1L << 40);
    cluster.set("/hosts/node2/accept", "[data-place]");
    assertThat(findings())
        .containsExactlyInAnyOrder(
            "E node1 data-place: /var/lib/kafka is on nfs4",
            "W node2 data-place: /var/lib/kafka is on tmpfs");
    assertThat(ServiceLoader.load(Component.class))
        .filteredOn(c -> List.of("kafka", "zookeeper").contains(c.schema().name()))
        .hasSize(2)
        .allMatch(c ->
            c.requirements(cluster.inventory(), cluster.host("node1"))
                .waivers()
                .contains(DiskChecklist.DATA_PLACE));
  }

  @Test
  void systemDirectoriesAreRefusedAsDataDirectories() {
    logDirectory("/srv");
    assertThat(findings()).containsExactly("E node1 data-owner: /srv is a system directory");
    cluster.facts("node1").directory("/srv", 0, "root");
    assertThat(findings()).containsExactly("E node1 data-owner: /srv is a system directory");
    cluster.facts("node1").directory("/srv", 991, "kafka", "meta.properties");
    assertThat(findings()).isEmpty();
  }

  @Test
  void aDiskMountedOnASystemDirectoryIsAllowed() {
    logDirectory("/srv");
    cluster.facts("node1").directory("/srv", 0, "root", "lost+found");
    cluster.facts("node1").mount("/dev/vdb", "/srv", "xfs", 1L << 40);
    assertThat(findings()).noneMatch(f -> f.contains("data-owner"));
  }

  @Test
  void mountPointsOfTheSystemItselfAreRefused() {
    logDirectory("/tmp");
    cluster.facts("node1").mount("/dev/vdb", "/tmp", "ext4", 1L << 40);
    assertThat(findings()).contains("E node1 data-owner: /tmp is a system directory");
  }

  @Test
  void theTransactionLogDirectoryIsCheckedInTheSameWay() {
    cluster.set("/hosts/node1/zookeeper/properties/dataLogDir", "/mnt");
    assertThat(findings()).containsExactly("E node1 data-owner: /mnt is a system directory");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/opt/kafka/current/logs", "/opt/kafka/3.9.2/data", "/opt/jdk/17/data"})
  void dataInsideAnInstalledProgramIsRefused(String path) {
    logDirectory(path);
    assertThat(findings())
        .containsExactly("E node1 data-owner: " + path + " is inside an installed program");
  }

  @Test
  void dataMayBeBesideTheInstalledPrograms() {
    logDirectory("/opt/kafka/data, /opt/kafka/1, /opt/kafka/current-data");
    assertThat(findings()).isEmpty();
  }

  @Test
  void directoriesOfKafkaAndZooKeeperMustNotOverlap() {
    logDirectory("/var/lib/zookeeper/kafka");
    cluster
        .set("/hosts/node2/zookeeper/properties/dataLogDir", "/var/lib/kafka/zk")
        .set("/hosts/node3/zookeeper/properties/dataLogDir", "/var/lib/zookeeper/log");
    assertThat(findings())
        .containsExactly(
            "E node1 data-overlap: /var/lib/zookeeper/kafka (kafka.log_dirs) overlaps with /var/lib/zookeeper (ZooKeeper's data)",
            "E node2 data-overlap: /var/lib/kafka (kafka.log_dirs) overlaps with /var/lib/kafka/zk (ZooKeeper's data)");
  }

  @Test
  void aLinkDoesNotHideThatTwoLogDirectoriesAreOne() {
    logDirectory("/mnt/a/kafka, /data/kafka");
    cluster.facts("node1").link("/data", "/mnt/a");
    assertThat(findings())
        .containsExactly(
            "E node1 data-overlap: /mnt/a/kafka (kafka.log_dirs) overlaps with /data/kafka (kafka.log_dirs, which is /mnt/a/kafka)");

    cluster.facts("node1").link("/data", "/mnt/b");
    assertThat(findings()).isEmpty();
  }

  private void logDirectory(String path) {
    cluster.set("/hosts/node1/kafka/log_dirs", "[" + path + "]");
  }
}
