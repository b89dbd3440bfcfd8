package io.groundwork.controller.component.shared.installed;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.controller.command.execution.ComponentRegistry;
import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.KeepsRunningSettings;
import io.groundwork.controller.component.KeepsRunningSettings.Purpose;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.Baseline;
import io.groundwork.controller.component.baseline.BaselineSettings;
import io.groundwork.controller.component.kafka.accounts.ClusterAccounts;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.nfs.NfsHosts;
import io.groundwork.controller.component.shared.installed.InventoryHistory.Entry;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Cidr;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repairs a cluster with an inventory that admits more than the one that was installed last. */
class KeptAdmissionsTest {
  private static final List<AccessControl> COMPONENTS =
      new ComponentRegistry()
          .components().values().stream()
              .filter(AccessControl.class::isInstance)
              .map(AccessControl.class::cast)
              .toList();

  private static PlanContextBuilder cluster(String baseline, String listeners, String clients) {
    return PlanContextBuilder.kafka4()
        .set("/components/security", "{encryption: none}")
        .set("/components/baseline", baseline)
        .set("/components/kafka/listeners", listeners)
        .set("/components/nfs/exports", "[{path: /srv/a, clients: " + clients + "}]")
        .set("/hosts/node1/roles", "[kafka, kafka-controller, nfs]");
  }

  private final PlanContextBuilder older =
      cluster(
              "{firewall: open, clients: [10.1.2.0/24, 192.0.2.0/24]}",
              "{office: {port: 9097, login: none}}",
              "{10.1.0.0/16: [rw, sync, no_root_squash, insecure], '*': [ro]}")
          .set("/components/kafka/bind", "all");
  private final PlanContextBuilder newer =
      cluster(
          "{firewall: open, clients: [10.1.0.0/16], monitors: [10.9.9.9]}",
          "{}",
          "{10.1.0.0/16: [rw]}");

  /** Returns the hosts, of which only node2 still knows that these inventories were installed. */
  private PlanContext after(PlanContextBuilder first, PlanContextBuilder last) {
    InventoryHistory history =
        new InventoryHistory(
                List.of(
                    new Entry(1, InventoryHistory.digest(first.inventory()), 0, "ann"),
                    new Entry(2, InventoryHistory.digest(last.inventory()), 0, "ann")),
                Map.of())
            .admitting(last.inventory(), COMPONENTS);
    older.facts("node2").file(InventoryHistory.REQUEST, history.file().content().strip());
    return older.planContext();
  }

  private Host node1(PlanContext hosts, Purpose purpose) {
    var baseline = (KeepsRunningSettings) PlanContextBuilder.component(Baseline.NAME);
    return baseline.runSettings(hosts, purpose).orElseThrow().ofHost().apply(older.host("node1"));
  }

  @Test
  void aHostThatLostItsSystemAdmitsOnlyWhatBothInventoriesDo() {
    Host host = node1(after(older, newer), Purpose.KEEP_CLUSTER);

    assertThat(Baseline.settings(host).clients()).map(Cidr::text).containsExactly("10.1.2.0/24");
    assertThat(Baseline.settings(host).monitors()).map(Cidr::text).containsExactly("127.0.0.1");
    assertThat(Broker.settings(host).listeners()).isEmpty();
    assertThat(Broker.bindsAll(host)).isFalse();
    assertThat(NfsHosts.exports(host).getFirst().clients())
        .isEqualTo(Map.of("10.1.0.0/16", List.of("rw", "sync")));
  }

  @Test
  void anOlderFileDoesNotSwitchTheFirewallOffInARepair() {
    older.set("/components/baseline", "{firewall: 'off'}");

    assertThat(Baseline.settings(node1(after(older, newer), Purpose.KEEP_CLUSTER)).firewall())
        .isEqualTo(BaselineSettings.Firewall.LEAVE);
  }

  @Test
  void anInstallSeesTheOlderFileAsItIs() {
    assertThat(node1(after(older, newer), Purpose.FOLLOW_INVENTORY)).isEqualTo(older.host("node1"));
  }

  @Test
  void aRepairWithTheLastInventoryGetsAllOfIt() {
    assertThat(node1(after(newer, older), Purpose.KEEP_CLUSTER)).isEqualTo(older.host("node1"));
  }

  @Test
  void aRemovalStillKnowsThatItsFileIsOlder() {
    var _ = after(older, newer);

    assertThat(InstalledCluster.of(older.planContextWithout("node3")).hasNewerInventory()).isTrue();
  }

  @Test
  void aRepairWithAnOlderFileGivesNoServiceItsAclsBack(@TempDir Path folder) {
    older.set(
        "/components/security", "{encryption: both, authority: " + folder.resolve("ca") + "}");
    var _ = older.preflight("security");
    List<Phase> phases = older.phases(Broker.NAME);

    assertThat(ClusterAccounts.leaveToInstall(after(newer, older), phases))
        .anyMatch(phase -> phase.has(KafkaAccounts.class));
    assertThat(ClusterAccounts.leaveToInstall(after(older, newer), phases))
        .noneMatch(phase -> phase.has(KafkaAccounts.class));
  }

  @ParameterizedTest
  @ValueSource(strings = {"kubernetes-kafka", "kafka-console"})
  void aNodePortIsAnAdmissionThatCanBeWithdrawn(String name) {
    var component = (AccessControl) PlanContextBuilder.component(name);
    Host host =
        PlanContextBuilder.example("kafka-on-kubernetes.yaml")
            .set("/components/" + name + "/node_port", "31000")
            .inventory()
            .with(name)
            .getFirst();

    Admission port = component.admissions(host).getFirst();

    assertThat(port.text()).isEqualTo("everybody may reach the node port of " + name);
    assertThat(component.admissions(port.withdrawal().apply(host))).isEmpty();
  }

  /** Hosts have these words on record. With others, every older file would seem to open them. */
  @Test
  void theWordsOfTheRecordStay() {
    assertThat(
            InventoryHistory.NONE.admitting(older.inventory(), COMPONENTS).admitted().get("node1"))
        .contains(
            "10.1.2.0/24 may pass the firewall",
            "10.1.2.0/24 may pass the firewall to the metrics",
            "everybody may use a listener with login: none",
            "everybody may reach the broker on every interface",
            "everybody may mount /srv/a",
            "10.1.0.0/16 may write to /srv/a",
            "10.1.0.0/16 may be root in /srv/a",
            "10.1.0.0/16 may use an unprivileged port for /srv/a");
  }
}
