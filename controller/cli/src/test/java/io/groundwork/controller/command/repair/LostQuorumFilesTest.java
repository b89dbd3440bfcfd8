package io.groundwork.controller.command.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.repair.DamagedCluster.Mode;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.fixture.Damage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A controller or ZooKeeper member has its identity, but has lost its log. */
class LostQuorumFilesTest {
  private static final String VERSION = "/var/lib/zookeeper/version-2";

  private static DamagedCluster withoutLogs(Mode mode, String... hosts) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    cluster.expect(0, "stop");
    for (String host : hosts) {
      cluster
          .host(host)
          .erase(mode == Mode.KRAFT ? "/var/lib/kafka-controller/__cluster_metadata-0" : VERSION);
      if (mode == Mode.ZOOKEEPER) {
        cluster.host(host).files.put(VERSION + "/snapshot.100000007", "");
      }
    }
    return cluster;
  }

  @Test
  void aControllerReturnsOnlyToAQuorumThatServesWithoutIt() {
    DamagedCluster cluster = withoutLogs(Mode.KRAFT, "node2");

    assertThat(cluster.expect(3, "start").problems())
        .contains("lacks the newest segment", "rebuild --host node2");
    assertThat(cluster.running(Controllers.UNIT)).doesNotContain("node2");

    cluster.expect(0, "start --limit node1,node3");
    cluster.expect(0, "rebuild --host node2");
    cluster.repair("start");
  }

  @Test
  void anEnsembleWithoutAnyLogStartsOnlyIfTheLossIsNamed() {
    DamagedCluster cluster = withoutLogs(Mode.ZOOKEEPER, "node1", "node2", "node3");

    assertThat(cluster.expect(3, "start").problems())
        .contains("has no transaction log", "--lose node1:/var/lib/zookeeper --lose node2:");
    assertThat(cluster.running(ZooKeeper.UNIT)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void twoReinstalledHostsWithTheirDataReturnByTheAdvice(Mode mode) {
    DamagedCluster cluster = DamagedCluster.installed(mode, 3);
    for (String host : List.of("node2", "node3")) {
      Map<String, String> kept = new TreeMap<>(cluster.host(host).files);
      cluster.damage(host, Damage.REINSTALLED);
      kept.keySet().removeIf(path -> !path.matches("/var/lib/(kafka|zookeeper).*"));
      cluster.host(host).files.putAll(kept);
    }
    cluster.repair("start");
  }
}
