package io.groundwork.controller.command.adopt;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.FormerQuery;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.report.Event;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdoptRefusalsTest {
  @TempDir Path directory;
  private RunningCluster cluster;

  @BeforeEach
  void startCluster() {
    cluster = RunningCluster.withZooKeeper(directory, "3.9.2");
  }

  @ParameterizedTest
  @CsvSource({
    "2.3.1, too old",
    "0.10.2.1, too old",
    "7.4.0-ce, commercial build: confluent-server",
    "2.5.0.7.1.7.0-551, commercial build"
  })
  void oldAndCommercialBuildsAreDescribedAndRefused(String version, String refusal) {
    cluster = RunningCluster.withZooKeeper(directory, version);

    assertThat(cluster.refusals()).hasSize(3).first().asString().startsWith("3 k1 " + refusal);
    assertThat(cluster.events(Event.Note.class).map(Event.Note::text))
        .anyMatch(
            text -> text.startsWith("broker 1, Kafka " + version + ", process 4100 of kafka"));
  }

  @Test
  void zooKeeper34IsTooOld() {
    cluster.members.put(2, RunningCluster.member("3.4.14", 2));

    assertThat(cluster.refusals())
        .containsExactly("3 k2 too old: ZooKeeper 3.4.14 cannot be taken over; the oldest is 3.5");
  }

  @Test
  void aZooKeeperMemberIsMissingFromTheHosts() {
    cluster.hosts.remove(/* index */ 2);

    assertThat(cluster.refusals())
        .containsExactly(
            "5 - member missing: ZooKeeper member 3 at 10.0.0.3 is not among the hosts");
  }

  @Test
  void aBrokerIsMissingFromTheHosts() {
    cluster.registered.put(4, "10.0.0.4");

    assertThat(cluster.refusals())
        .containsExactly("5 - member missing: broker 4 at 10.0.0.4 is not among the hosts");
  }

  @Test
  void aVoterIsMissingFromTheHosts() {
    cluster = RunningCluster.combined(directory, "3.5.2");
    cluster.hosts.removeFirst();

    assertThat(cluster.refusals())
        .containsExactly("5 - member missing: controller 1 at 10.0.0.1 is not among the hosts");
  }

  @Test
  void aZooKeeperMemberIsDown() {
    cluster.members.remove(2);

    assertThat(cluster.refusals())
        .containsExactly("3 k2 member down: ZooKeeper member 2 does not run");
  }

  @Test
  void zooKeeperRunsButDoesNotServe() {
    cluster.answers.put(NodeQuery.Srvr.class, new Answer.Text("not currently serving requests"));

    assertThat(cluster.refusals())
        .contains(
            "3 k1 member down: ZooKeeper member 1 does not serve: not currently serving requests");
  }

  @Test
  void aBrokerIsDown() {
    cluster.brokers.remove(3);
    cluster.registered.remove(3);

    assertThat(cluster.refusals())
        .containsExactly("3 - member down: broker 3 has partitions, but does not run");
  }

  @Test
  void twoClustersShareAMachine() {
    cluster.further.put(
        2, RunningCluster.broker("3.9.2", 7).identity("cluster.id", "two").home("/opt/test"));

    assertThat(cluster.refusals())
        .singleElement()
        .asString()
        .startsWith("5 k2 two clusters: broker 2 (")
        .contains("broker 7 (/opt/test/config/server.properties)");
  }

  @Test
  void theHostsBelongToTwoClusters() {
    cluster.broker(3).identity("cluster.id", "two");

    assertThat(cluster.refusals())
        .containsExactly(
            "5 - two clusters: the members have the cluster id one on k1, k2, but two on k3");
  }

  @Test
  void clustersWithTheSameIdAreToldApartByTheirMembers() {
    cluster = RunningCluster.combined(directory, "3.5.2");
    cluster
        .broker(3)
        .with("controller.quorum.voters=1@10.0.9.1:9093,2@10.0.9.2:9093,3@10.0.0.3:9093");

    assertThat(cluster.refusals())
        .singleElement()
        .asString()
        .startsWith("5 - two clusters: the lists of controllers differ");
  }

  @Test
  void anEnsembleThatOthersUseNeedsConsent() throws IOException {
    cluster.answers.put(MigrationQuery.OtherZnodes.class, new Answer.Text("/hbase"));
    cluster.answers.put(
        FormerQuery.Clients.class, new Answer.Text("10.0.0.2\n10.0.7.7\n127.0.0.1"));
    String seen = "ZooKeeper has znodes of others: /hbase; and clients from 10.0.7.7";

    assertThat(cluster.refusals())
        .singleElement()
        .asString()
        .startsWith("3 - shared ensemble: " + seen);

    cluster.isSharedAccepted = true;
    cluster.adopt();
    assertThat(cluster.warnings()).containsExactly(seen);
  }

  @Test
  void aFileEditedAfterTheStartIsComparedWithWhatTheBrokerReports() {
    cluster.reported.add(new Setting("num.io.threads", "8", Setting.Source.START));
    cluster.reported.add(new Setting("ssl.key.password", null, Setting.Source.START));
    cluster.broker(2).with("num.io.threads=16\nnum.partitions=6").editedSinceStart();

    assertThat(cluster.refusals())
        .singleElement()
        .asString()
        .startsWith("3 k2 file edited after the start")
        .contains(
            "num.io.threads is 16 in the file, but 8 in force",
            "ssl.key.password was removed",
            "num.partitions was added");
  }

  @Test
  void anEditIsFoundAlthoughTheFileKeptItsAge() {
    cluster.reported.add(new Setting("num.io.threads", "8", Setting.Source.START));
    cluster.broker(2).with("num.io.threads=16");

    assertThat(cluster.refusals()).singleElement().asString().startsWith("3 k2 file edited");
  }

  @Test
  void anEditOfZooKeepersFileIsFoundByItsAge() {
    cluster.member(1).editedSinceStart();

    assertThat(cluster.refusals()).singleElement().asString().contains("is newer than member 1");
  }

  @Test
  void dataInAPrivateTmpWouldBeLostByTheStop() {
    cluster.broker(1).with("log.dirs=/tmp/kafka-logs").privateTmp();

    assertThat(cluster.refusals())
        .singleElement()
        .asString()
        .startsWith("3 k1 data in a private directory");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-Djavax.net.ssl.keyStorePassword=hunter2",
        "-javaagent:/jolokia.jar=user=a,password=hunter2"
      })
  void aPasswordOnTheCommandLineIsNamedButNotShown(String option) {
    cluster.broker(1).options(option);

    assertThat(cluster.refusals())
        .singleElement()
        .asString()
        .contains(option.replaceFirst("=.*", ""))
        .doesNotContain("hunter2");
  }

  @Test
  void aClusterOfGroundworkIsNotAdoptedAgain() {
    cluster.ownUnits.add("kafka.service");

    assertThat(cluster.refusals())
        .containsExactly("5 k1 already managed: Groundwork has started kafka.service");
  }

  @Test
  void machinesWithoutAProcessAreBadInput() {
    cluster.hosts.add(4);

    assertThat(cluster.refusals())
        .containsExactly("5 k4 no member: no process of this cluster runs here");
  }
}
