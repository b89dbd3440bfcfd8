package io.groundwork.controller.component.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs an adopted ensemble from Kafka's tarball. */
class MemberTarballTest {
  private static final String STARTED =
      "/var/lib/groundwork/started/zookeeper.service/etc/systemd/system/zookeeper.service";

  private final PlanContextBuilder cluster =
      PlanContextBuilder.nodes(3)
          .set("/components/zookeeper/adopted", "true")
          .set("/components/zookeeper/archive", "/dist/kafka_2.13-3.9.1.tgz");

  private List<String> problems() {
    return FindingText.problems(cluster.preflight("zookeeper"));
  }

  @Test
  void itRunsWithKafkasLibrariesAndLog4j() {
    assertThat(problems()).isEmpty();
    assertThat(cluster.resource(Unit.class, "zookeeper", "node1").content())
        .contains("-cp /opt/zookeeper/3.8.4/libs/* ", "-Dlog4j.configuration=file:");
  }

  @Test
  void anotherVersionInTheTarballIsRefused() {
    cluster.set("/components/zookeeper/version", "3.6.4");

    assertThat(problems())
        .contains("E node1 release: kafka_2.13-3.9.1.tgz contains ZooKeeper 3.8.4");
  }

  @Test
  void kafka4HasNoZooKeeper() {
    cluster.set("/components/zookeeper/archive", "/dist/kafka_2.13-4.4.0.tgz");

    assertThat(problems()).contains("E node1 release: kafka_2.13-4.4.0.tgz contains no ZooKeeper");
  }

  @Test
  void onlyAnAdoptedEnsembleMayUseIt() {
    cluster.set("/components/zookeeper/adopted", "false");

    assertThat(problems())
        .contains("E node1 release: kafka_2.13-3.9.1.tgz contains kafka_2.13-3.9.1/");
  }

  @Test
  void anUpgradeThatSkipsReleasesIsWarnedOf() {
    cluster.facts("node1").file(STARTED, "ExecStart=java -cp /opt/zookeeper/3.5.9/libs/* Main");

    assertThat(problems()).containsExactly("W node1 zookeeper-version: from 3.5.9 to 3.8.4");
  }

  @Test
  void severalAddressesCannotComeWithTheUpgradeFrom35() {
    cluster.facts("node1").file(STARTED, "ExecStart=java -cp /opt/zookeeper/3.5.9/libs/* Main");
    cluster.set("/components/zookeeper/properties", "{multiAddress.enabled: true}");

    assertThat(problems()).singleElement().asString().startsWith("E node1 zookeeper-version");
  }
}
