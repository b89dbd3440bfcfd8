package io.groundwork.controller.component.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import io.groundwork.controller.component.security.ClusterKeys.Reason;
import io.groundwork.controller.fixture.ReleasedSamples;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Retires the keys of hosts, and tries the planned files in real handshakes. */
class RetiredHostKeysTest {
  private static final String BROKER = "kafka";
  private static final String CONTROLLER = "kafka-controller";
  private static final String ZOOKEEPER = "zookeeper";
  private static final String KEY = "host.pem";
  private static final String RENEWAL = "/components/security/renewal";

  @TempDir private Path folder;

  /** A thief does not mind whom it talks to, so only the server can refuse. */
  private static boolean isAccepted(TlsParty stolen, TlsParty server) {
    return stolen.trusting(server.trusted()).reaches(server);
  }

  @Test
  void aNewClusterHasNothingToRetire() {
    assertThat(EncryptedCluster.kafka4(folder).keys().due()).isNull();
  }

  @Test
  void aHigherRenewalLocksTheOldKeyOutAndKeepsClientFiles() {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    TlsParty stolen = cluster.running("node2", BROKER, KEY);
    TlsParty client = cluster.client("app");
    assertThat(isAccepted(stolen, cluster.running("node1", CONTROLLER, KEY))).isTrue();

    cluster.hosts().set(RENEWAL, "2");
    assertThat(cluster.keys().due()).isEqualTo(Reason.RENEWAL);
    assertThat(cluster.retire()).isEqualTo(2);

    assertThat(isAccepted(stolen, cluster.running("node1", BROKER, KEY))).isFalse();
    assertThat(isAccepted(stolen, cluster.running("node1", CONTROLLER, KEY))).isFalse();
    assertThat(client.reaches(cluster.running("node1", BROKER, KEY))).isTrue();
  }

  @Test
  void aClusterOfTheFirstReleaseLocksOutWhatItRetiredBefore() {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder).ofFirstRelease();
    TlsParty host = cluster.running("node2", BROKER, KEY);
    TlsParty retiredUser = cluster.client("app");
    cluster.hosts().set("/components/security/users/app/renewal", "2");
    TlsParty user = cluster.client("app");
    assertThat(retiredUser.reaches(cluster.running("node1", BROKER, KEY))).isTrue();

    assertThat(cluster.keys().due()).isEqualTo(Reason.FIRST_TIME);
    assertThat(cluster.retire()).isEqualTo(2);

    TlsParty broker = cluster.running("node1", BROKER, KEY);
    assertThat(isAccepted(host, broker)).isFalse();
    assertThat(retiredUser.reaches(broker)).isFalse();
    assertThat(user.reaches(broker)).isTrue();
  }

  @Test
  void aClusterOfTheFirstReleaseKeepsItsFilesUntilAllMembersCanRestart() {
    PlanContext present = EncryptedCluster.kafka4(folder).ofFirstRelease().hosts().planContext();
    Map<String, String> files = EncryptedCluster.files(present, BROKER, "node1");
    assertThat(files).doesNotContainKey("/etc/kafka/accepted.pem");
    assertThat(String.join("", files.values()))
        .contains("ssl.truststore.location=/etc/kafka/authority.pem")
        .doesNotContain("GROUNDWORK_KEYS");
  }

  @Test
  void zooKeeperLocksOutTheKeysOfMembersAndBrokers() {
    EncryptedCluster cluster = EncryptedCluster.kafka3(folder).ofFirstRelease();
    String key = "zookeeper.pem";
    TlsParty first = cluster.running("node2", ZOOKEEPER, key);
    assertThat(cluster.retire()).isEqualTo(2);
    TlsParty second = cluster.running("node2", BROKER, key);
    cluster.retireKeyOf("node2");
    assertThat(cluster.keys().due()).isEqualTo(Reason.HOST_LEFT);
    assertThat(cluster.retire()).isEqualTo(2);

    TlsParty member = cluster.running("node1", ZOOKEEPER, key);
    assertThat(isAccepted(first, member)).isFalse();
    assertThat(isAccepted(second, member)).isFalse();
    assertThat(isAccepted(cluster.running("node2", BROKER, KEY), member)).isFalse();
    assertThat(cluster.running("node2", BROKER, key).reaches(member)).isTrue();
  }

  @Test
  void anInterruptedRollingRestartContinuesWithTheSameKeys() {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    cluster.hosts().set(RENEWAL, "2");
    PlanContext next = cluster.keys().nextStage();
    cluster.start(next, "node2");

    assertThat(cluster.keys().isRestarting()).isTrue();
    assertThat(cluster.keys().due()).isEqualTo(Reason.UNFINISHED);
    assertThat(EncryptedCluster.files(cluster.hosts().planContext(), BROKER, "node1"))
        .isEqualTo(EncryptedCluster.files(next, BROKER, "node1"));
    assertThat(cluster.restart().retire()).isEqualTo(1);
  }

  @Test
  void aHostThatIsLostDuringARetirementNeedsAnotherOne() {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    cluster.hosts().set(RENEWAL, "2");
    cluster.start(cluster.keys().nextStage(), "node2");
    TlsParty stolen = cluster.running("node2", BROKER, KEY);
    cluster.retireGeneration();

    assertThat(cluster.restart().retire()).isEqualTo(3);
    assertThat(isAccepted(stolen, cluster.running("node1", BROKER, KEY))).isFalse();
  }

  @Test
  void theRenewalOfOneHostCountsAlthoughAnotherHasAHigherOne() {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    cluster.hosts().set("/hosts/node1/security", "{renewal: 5}");
    assertThat(cluster.retire()).isEqualTo(2);
    cluster.hosts().set("/hosts/node2/security", "{renewal: 2}");
    assertThat(cluster.restart().keys().due()).isEqualTo(Reason.RENEWAL);
  }

  @Test
  void aLowerRenewalDoesNotBringOldKeysBack() {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    TlsParty stolen = cluster.running("node2", BROKER, KEY);
    cluster.hosts().set(RENEWAL, "2");
    assertThat(cluster.retire()).isEqualTo(2);
    cluster.hosts().set(RENEWAL, "1");
    assertThat(isAccepted(stolen, cluster.restart().running("node1", BROKER, KEY))).isFalse();
  }

  @Test
  void nextYearsCertificatesAndNewHostsNeedNoRestart() throws IOException {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    Map<String, String> before =
        EncryptedCluster.files(cluster.hosts().planContext(), BROKER, "node1");
    cluster.hosts().addKafka4Node(4, "[kafka]");
    KafkaTrust trust = KafkaTrust.of(cluster.hosts().planContext());
    Subject subject = HostIdentity.subject(cluster.hosts().host("node1"), List.of());

    assertThat(EncryptedCluster.files(cluster.hosts().planContext(), BROKER, "node1"))
        .isEqualTo(before);
    assertThat(cluster.reloaded("node4", BROKER).reaches(cluster.running("node1", CONTROLLER, KEY)))
        .isTrue();
    // Last year's certificate stands in for one of another year, because it is valid today.
    HostCertificate other = trust.issue(subject, Instant.now().minus(Duration.ofDays(365)));
    TlsParty controller = cluster.running("node2", CONTROLLER, KEY);
    assertThat(isAccepted(new TlsParty(other.key() + other.certificate(), ""), controller))
        .isTrue();
  }

  @Test
  void membersAndClientsStayInTouchWhileTheAuthorityIsReplaced() throws IOException {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    TlsParty oldClient = cluster.client("app");
    TlsParty oldMember = cluster.running("node2", BROKER, KEY);
    for (String end : List.of(".key", ".crt")) {
      Files.move(folder.resolve("authority" + end), folder.resolve("former" + end));
    }
    var _ = cluster.hosts().preflight("security");
    TlsParty reloaded = cluster.reloaded("node1", BROKER);
    assertThat(List.of(oldMember, oldClient, cluster.client("app")))
        .allMatch(party -> party.reaches(reloaded));
    assertThat(reloaded.reaches(oldMember)).isTrue();

    cluster.hosts().set(RENEWAL, "2");
    assertThat(cluster.retire()).isEqualTo(2);
    assertThat(oldClient.reaches(cluster.running("node1", BROKER, KEY))).isTrue();
    assertThat(isAccepted(reloaded, cluster.running("node1", BROKER, KEY))).isFalse();

    Files.delete(folder.resolve("former.key"));
    Files.delete(folder.resolve("former.crt"));
    assertThat(isAccepted(oldClient, cluster.reloaded("node1", BROKER))).isFalse();
    assertThat(cluster.client("app").reaches(cluster.reloaded("node1", BROKER))).isTrue();
  }

  @Test
  void aRepeatedRemovalRetiresNothingUnlessTheHostWasAddedAgain() {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    Host gone = cluster.hosts().addKafka4Node(4, "[kafka]").host("node4");
    assertThat(cluster.keys().areHeldBy(gone)).isTrue();
    cluster.write(cluster.keys().removalRecord("node4"));
    assertThat(cluster.keys().areHeldBy(gone)).isFalse();
    cluster.write(cluster.keys().recordWithoutMembers().orElseThrow());
    assertThat(cluster.keys().areHeldBy(gone)).isTrue();
    assertThat(cluster.keys().areRetiredKeysRefused()).isFalse();
  }

  @Test
  void theStartRecordOfARemovedHostCountsOnlyWithNewerKeys() {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    Host removed = cluster.hosts().host("node3");
    cluster.write(cluster.keys().removalRecord("node3"));
    assertThat(cluster.keys().areHeldBy(removed)).isFalse();
    cluster.start(cluster.keys().nextStage(), "node3");
    assertThat(cluster.keys().areHeldBy(removed)).isTrue();
  }

  @Test
  void recordsOfTheFirstFormatOpen() throws IOException {
    String text = Files.readString(ReleasedSamples.of("1.1.0", "retired-keys"));
    String line = Files.readString(ReleasedSamples.of("1.1.0", "started-keys")).strip();
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    cluster.write(new File(RetiredKeys.PATH, text, "root", "root", "0600", false));
    cluster.hosts().facts("node1").file(StartedKeys.request(BROKER), line + "\n");

    assertThat(((File) cluster.keys().record()).content().lines())
        .containsAll(text.lines().filter(each -> each.matches("(generation|removed)=.*")).toList());
    assertThat(cluster.keys().unitLines(cluster.hosts().host("node1"), BROKER))
        .containsExactly(line);
  }

  @Test
  void recordsOfTheSecondFormatKeepTheirText() throws IOException {
    Path samples = Path.of("src/test/resources/retired-keys-2");
    String text = Files.readString(samples.resolve("retired-keys"));
    String line = Files.readString(samples.resolve("started-keys")).strip();
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    cluster.write(File.ofRecord(RetiredKeys.PATH, text));
    for (String service : List.of(BROKER, CONTROLLER)) {
      cluster.hosts().facts("node1").file(StartedKeys.request(service), line + "\n");
    }

    assertThat(((File) cluster.keys().record()).content()).isEqualTo(text);
    assertThat(cluster.keys().unitLines(cluster.hosts().host("node1"), BROKER))
        .containsExactly(line);
    assertThat(
            EncryptedCluster.files(
                cluster.hosts().addKafka4Node(4, "[kafka]").planContext(), BROKER, "node4"))
        .containsEntry(
            RefusedKeys.path(BROKER), Files.readString(samples.resolve("refused-keys.txt")));
  }

  @Test
  void aRecordOfALaterFormatIsNamedAndNotRead() {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    cluster.hosts().facts("node2").file(RetiredKeys.REQUEST, "format=3\ngeneration=3");

    assertThatThrownBy(cluster::keys)
        .hasMessageContainingAll("node2: /var/lib/groundwork/retired-keys", "it has format 3");
  }

  @Test
  void aDamagedRecordIsNotTakenForAnOlderGeneration() {
    EncryptedCluster cluster = EncryptedCluster.kafka4(folder);
    cluster
        .hosts()
        .facts("node1")
        .file(StartedKeys.request(BROKER), "Environment=GROUNDWORK_KEYS=x");
    assertThatThrownBy(cluster::keys).isInstanceOf(InvalidInputException.class);
  }
}
