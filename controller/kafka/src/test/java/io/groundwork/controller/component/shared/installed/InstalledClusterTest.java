package io.groundwork.controller.component.shared.installed;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster.Directories;
import io.groundwork.controller.component.shared.installed.InstalledCluster.Membership;
import io.groundwork.controller.component.shared.installed.InventoryHistory.Entry;
import io.groundwork.controller.component.shared.service.ServiceStartRecord;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Check;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which source wins where the hosts' records disagree, and what stays unknown. */
class InstalledClusterTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  private InstalledCluster installed() {
    return InstalledCluster.of(cluster.planContext());
  }

  /** Gives a host a list of all hosts, in which node2 has this directory. */
  private void listOn(String host, long serial, String directory) {
    InstalledHost node2 =
        new InstalledHost(
            "node2",
            cluster.host("node2").address(),
            List.of("kafka"),
            Map.of("kafka.directories", List.of(directory)));
    cluster
        .facts(host)
        .file(InstalledHosts.REQUEST, new InstalledHosts(serial, List.of(node2)).file().content());
  }

  private String ownRecord(String name, String mark, String value) {
    return new ClusterRecord(name, cluster.host("node2").address(), Map.of(mark, List.of(value)))
        .file()
        .content();
  }

  private void historyOn(String host, int number, String digest) {
    InventoryHistory history =
        new InventoryHistory(List.of(new Entry(number, digest, 0, "ops")), Map.of());
    cluster.facts(host).file(InventoryHistory.REQUEST, history.file().content());
  }

  private Directories directoriesOfNode2() {
    return installed().directories(cluster.host("node2"), PlanContextBuilder.component("kafka"));
  }

  @Test
  void eachSourceWinsOverThoseThatAreFurtherFromTheProcess() {
    listOn("node1", 3, "/older");
    listOn("node3", 4, "/newest");
    assertThat(directoriesOfNode2().inForce()).containsExactly("/newest");

    listOn("node2", 1, "/own-copy");
    assertThat(directoriesOfNode2().inForce()).containsExactly("/own-copy");

    cluster
        .facts("node2")
        .file(ClusterRecord.REQUEST, ownRecord("lab", "kafka.directories", "/own"));
    assertThat(directoriesOfNode2().inForce()).containsExactly("/own");

    String started = ServiceStartRecord.copyPath("kafka.service", "/etc/kafka/server.properties");
    cluster.facts("node2").file(started, "log.dirs=/started\n");
    assertThat(directoriesOfNode2().inForce()).containsExactly("/started");
    assertThat(directoriesOfNode2().recorded()).containsExactly("/own");
  }

  @Test
  void theOtherHostsDescribeALostOne() {
    listOn("node1", 1, "/data");
    cluster.unreachable("node2");

    assertThat(installed().host(cluster.host("node2")).roles()).containsExactly("kafka");
    assertThat(directoriesOfNode2().inForce()).containsExactly("/data");
  }

  @Test
  void withoutAListOfHostsMembersAndDirectoriesAreUnknown() {
    assertThat(installed().membership(cluster.host("node3"))).isEqualTo(Membership.UNKNOWN);
    assertThat(directoriesOfNode2().isKnown()).isFalse();

    listOn("node1", 1, "/data");

    assertThat(installed().membership(cluster.host("node2"))).isEqualTo(Membership.MEMBER);
    assertThat(installed().membership(cluster.host("node3"))).isEqualTo(Membership.NO_MEMBER);
    assertThat(
            installed().directories(cluster.host("node3"), PlanContextBuilder.component("kafka")))
        .isEqualTo(new Directories(List.of(), List.of(), true));
  }

  @Test
  void aMachineWithARecordOfALaterFormatIsInstalledWithUnknownValues() {
    String later = ownRecord("lab", "kafka.id", "7").replace("format=1", "format=2");
    cluster.facts("node2").file(ClusterRecord.REQUEST, later);

    assertThat(installed().machine("node2").isInstalled()).isTrue();
    assertThat(installed().machine("node2").cluster()).isEmpty();
    assertThat(installed().host(cluster.host("node2")).ids()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "CLUSTER, format=2, it has format 2",
    "HOSTS, format=7, it has format 7",
    "INVENTORIES, format=3, it has format 3",
    "CLUSTER, format=1, it is damaged",
    "HOSTS, format=1, it is damaged"
  })
  void aRecordThatIsNoSourceIsNamedWithTheReason(RecordKind kind, String text, String why) {
    cluster.facts("node2").file(kind.path(), text);

    assertThat(installed().unreadable("node1", kind, Check.of("check", ""))).isEmpty();
    assertThat(installed().unreadable("node2", kind, Check.of("check", "")).orElseThrow().why())
        .startsWith(why);
  }

  @Test
  void theInventoriesThatAnotherClusterHasLeftOnAResetMachineDoNotCount() {
    historyOn("node1", 1, InventoryHistory.digest(cluster.inventory()));
    historyOn("node2", 9, "0".repeat(64));
    assertThat(installed().isInventoryCurrent()).isFalse();

    cluster.facts("node2").file(ClusterRecord.REQUEST, ownRecord("other", "kafka.kept", "/data"));

    assertThat(installed().isInventoryCurrent()).isTrue();
  }

  @Test
  void aReadingIsReconciledOnceAndEqualCopiesAreParsedOnce() {
    cluster.hosts().forEach(host -> listOn(host, 1, "/data"));
    PlanContext hosts = cluster.planContext();

    assertThat(InstalledCluster.of(hosts)).isSameAs(InstalledCluster.of(hosts));
    assertThat(InstalledHosts.of(hosts.facts().get("node1")))
        .isNotNull()
        .isSameAs(InstalledHosts.of(hosts.facts().get("node3")));
  }
}
