package io.groundwork.controller.component;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Gate.StartupProgress;
import io.groundwork.controller.engine.gate.GateTimeout;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the startup progress of brokers and members from their log messages. */
class StartupProgressTest {
  private final PlanContextBuilder cluster = PlanContextBuilder.threeNodes();

  private StartupProgress start(String component, String gate) {
    return cluster.gates(component).stream()
        .filter(g -> g.name().equals(gate) && "node1".equals(g.host()))
        .map(Gate::startupProgress)
        .findFirst()
        .orElseThrow();
  }

  private String broker(String... lines) {
    return start("kafka", "broker registered").describeProgress(String.join("\n", lines));
  }

  private String member(String... lines) {
    return start("zookeeper", "member serving").describeProgress(String.join("\n", lines));
  }

  @Test
  void gatesOfOneServiceShareItsStartupProgress() {
    assertThat(start("kafka", "port answers from peers"))
        .isEqualTo(start("kafka", "broker registered"));
    assertThat(cluster.gates("kafka").stream().filter(g -> g.host() == null))
        .allMatch(g -> g.startupProgress() == null);
  }

  @Test
  void everyGateOfAnEncryptedBrokerWaitsForItsStart(@TempDir Path folder) {
    cluster.set("/components/security", "{encryption: required, authority: " + folder + "/own}");
    assertThat(FindingText.problems(cluster.preflight("security"))).isEmpty();

    assertThat(cluster.gates("kafka"))
        .filteredOn(gate -> "node1".equals(gate.host()) && !gate.isPrecondition())
        .anyMatch(gate -> gate.name().equals("clients accept certificates"))
        .map(GateTimeout::of)
        .containsOnly(new GateTimeout(Duration.ofSeconds(90), Duration.ofHours(24), null));
  }

  @Test
  void aRecoveringBrokerReportsItsLogsPerDirectory() {
    assertThat(
            broker(
                "INFO Loading logs from log dirs ArrayBuffer(/data1, /data2) (LogManager)",
                "INFO Attempting recovery for all logs in /data1 since no clean shutdown file was"
                    + " found (LogManager)",
                "INFO [LogLoader partition=t-3, dir=/data1] Recovering unflushed segment 0. 0/2"
                    + " recovered for t-3. (LogLoader)",
                "INFO Completed load of Log(dir=/data1/t-3, topic=t, partition=3) with 2"
                    + " segments in"
                    + " 812ms (1/40 completed in /data1) (LogManager)",
                "INFO Completed load of Log(dir=/data2/t-1, topic=t, partition=1) with 2"
                    + " segments in"
                    + " 12ms (5/8 completed in /data2) (LogManager)",
                "INFO Completed load of Log(dir=/data1/t-4, topic=t, partition=4) with 2"
                    + " segments in"
                    + " 812ms (2/40 completed in /data1) (LogManager)",
                "INFO [LogLoader partition=t-5, dir=/data1] Recovering unflushed segment 700. 1/9"
                    + " recovered for t-5. (LogLoader)"))
        .isEqualTo("recovering logs, 2 of 40 in /data1, 5 of 8 in /data2, t-5: segment 1 of 9");
  }

  @Test
  void aBrokerThatWasStoppedCleanlyReportsLoadedLogs() {
    assertThat(broker("INFO Completed load of Log(...) in 2ms (7/9000 completed in /data) (L)"))
        .isEqualTo("loading logs, 7 of 9000 in /data");
  }

  @Test
  void theMetadataLogDoesNotMakeACleanStartARecovery() {
    assertThat(
            broker(
                "INFO [LogLoader partition=__cluster_metadata-0, dir=/data] Recovering unflushed segment 0. 0 recovered for __cluster_metadata-0. (LogLoader)",
                "INFO Completed load of Log(...) in 2ms (5/51 completed in /data) (L)"))
        .isEqualTo("loading logs, 5 of 51 in /data");
  }

  @Test
  void otherLogLinesReportNoProgress() {
    assertThat(broker("INFO KafkaConfig values:", "\tlog.dirs = /data", "")).isEmpty();
    assertThat(member("INFO Reading configuration from: /etc/zookeeper/zoo.cfg")).isEmpty();
  }

  @Test
  void anOlderBrokerReportsThatItRecovers() {
    assertThat(broker("INFO [Log partition=t-0, dir=/data] Recovering unflushed segment 0 (Log)"))
        .isEqualTo("recovering logs");
  }

  @Test
  void aMemberReportsItsSnapshots() {
    assertThat(member("INFO Reading snapshot /var/lib/zookeeper/version-2/snapshot.100000b7"))
        .isEqualTo("reading its snapshot");
    assertThat(
            member(
                "INFO Reading snapshot /var/lib/zookeeper/version-2/snapshot.100000b7",
                "INFO Getting a snapshot from leader 0x2000000a1"))
        .isEqualTo("copying a snapshot from the leader");
  }

  @Test
  void startupIsCompleteWhenTheBrokerAcceptsConnectionsOrTheMemberServes() {
    NodeQueries closed = (host, query) -> new Answer.Failure("refused", false);
    NodeQueries open =
        (host, query) -> {
          assertThat(host).isEqualTo("node1");
          return new Answer.Text(query instanceof NodeQuery.Srvr ? "Mode: follower\n" : "");
        };
    assertThat(start("kafka", "broker registered").isComplete(closed)).isFalse();
    assertThat(start("kafka", "broker registered").isComplete(open)).isTrue();
    assertThat(start("zookeeper", "member serving").isComplete(closed)).isFalse();
    assertThat(start("zookeeper", "member serving").isComplete(open)).isTrue();
  }
}
