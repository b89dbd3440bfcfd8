package io.groundwork.controller.component.kafka.tiered;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer.LogEntries;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.agent.query.TopicAnswer.RemoteLog;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines and the gates that tiered storage adds to a broker. */
class TieredBrokerTest {
  private static final String PROPERTIES = "/components/kafka/properties/";
  private static final String LISTENER = "remote.log.metadata.manager.listener.name";
  private static final String CLIENT = "rlmm.config.remote.log.metadata.common.client.";

  @TempDir private Path authority;

  private final PlanContextBuilder cluster =
      PlanContextBuilder.kafka4().set(PROPERTIES + "remote.log.storage.system.enable", "true");

  private String threads = "kafka-scheduler\nRLMMConsumerTas";
  private RemoteLog remoteLog = new RemoteLog(RemoteLog.State.READABLE, "events-0");
  private long secondsSinceStart;
  private final List<LogEntries.Entry> errors = new ArrayList<>();

  private final FakeQueries broker =
      (host, query) -> {
        if (query instanceof ServiceQuery.UnitThreads) {
          return new Answer.Text(threads);
        }
        if (query instanceof ServiceQuery.FileAge) {
          return new Answer.Numeric(secondsSinceStart);
        }
        return query instanceof ServiceQuery.Log ? new LogEntries(errors) : remoteLog;
      };

  private void encrypt(String encryption) {
    cluster.set(
        "/components/security",
        "{encryption: " + encryption + ", authority: " + authority + "/ca}");
    assertThat(FindingText.errors(cluster.preflight("security"))).isEmpty();
  }

  private List<String> lines() {
    return cluster
        .file(Broker.PROPERTIES, "kafka", "node1")
        .content()
        .lines()
        .filter(line -> line.startsWith("rlmm.") || line.startsWith(LISTENER))
        .toList();
  }

  private boolean restartsForANewKey() {
    return cluster
        .resource(Unit.class, "kafka", "node1")
        .content()
        .lines()
        .anyMatch(line -> line.contains("server.properties") && line.contains("host.pem"));
  }

  private Verdict verdict() {
    return cluster.gates("kafka").stream()
        .filter(gate -> gate.name().equals("remote log ready"))
        .findFirst()
        .orElseThrow()
        .check(broker);
  }

  @Test
  void theClientUsesTheListenerBetweenBrokers() {
    assertThat(lines()).containsExactly(LISTENER + "=PLAINTEXT");
    assertThat(restartsForANewKey()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"both,", "both, CERTIFICATE", "required,", "required, PLAINTEXT"})
  void withTlsItGetsTheBrokersKeyAndARestartForEachNewOne(String encryption, String named) {
    encrypt(encryption);
    if (named != null) {
      cluster.set(PROPERTIES + LISTENER, named);
    }

    assertThat(lines())
        .containsExactly(
            LISTENER + "=CERTIFICATE",
            CLIENT + "ssl.keystore.location=/etc/kafka/host.pem",
            CLIENT + "ssl.keystore.type=PEM",
            CLIENT + "ssl.truststore.location=/etc/kafka/authority.pem",
            CLIENT + "ssl.truststore.type=PEM");
    assertThat(restartsForANewKey()).isTrue();
    assertThat(cluster.validate().messagesWithPlace()).isEmpty();
  }

  @Test
  void aPlainListenerWhoseClientsAreLimitedIsLeft() {
    encrypt("both");
    cluster.set(PROPERTIES + LISTENER, "PLAINTEXT");

    assertThat(lines()).contains(LISTENER + "=CERTIFICATE");
  }

  @Test
  void theUsersOwnStoresGetNoAdditionAndNoRestart() {
    encrypt("required");
    cluster
        .set(PROPERTIES + LISTENER, "CERTIFICATE")
        .set(PROPERTIES + CLIENT + "ssl.keystore.location", "/etc/kafka/host.pem")
        .set(PROPERTIES + CLIENT + "ssl.truststore.location", "/etc/pki/own.jks");

    assertThat(lines()).hasSize(3);
    assertThat(restartsForANewKey()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    CLIENT + "bootstrap.servers, other.test:9092",
    "remote.log.metadata.manager.class.name, com.example.Manager"
  })
  void metadataElsewhereAreLeftAlone(String name, String value) {
    encrypt("required");
    cluster.set(PROPERTIES + name, value);

    assertThat(lines()).allMatch(line -> line.startsWith(name));
  }

  @Test
  void twoBrokersCanCreateTheMetadataTopic() {
    cluster.set("/hosts/node3/roles", "[kafka-controller]").remove("/hosts/node3/kafka");

    assertThat(lines())
        .contains(
            "rlmm.config.remote.log.metadata.topic.replication.factor=2",
            "rlmm.config.remote.log.metadata.topic.min.isr=1");
  }

  @ParameterizedTest
  @CsvSource({"-1, 0", "1209600000, 1", "5184000000, 0"})
  void metadataThatExpireBeforeTheirSegmentsAreAWarning(String millis, int warnings) {
    cluster
        .set(PROPERTIES + "rlmm.config.remote.log.metadata.topic.retention.ms", millis)
        .set(
            "/components/kafka/topics/events",
            "{retention: 30d, properties: {remote.storage.enable: true}}");

    assertThat(cluster.validate().messagesWithPlace())
        .hasSize(warnings)
        .allMatch(each -> each.contains("can expire"));
  }

  @Test
  void thePlugInsPropertiesGetNoWarning() {
    cluster.set(PROPERTIES + "rsm.config.dir", "/srv/tier");

    assertThat(cluster.validate().messagesWithPlace()).isEmpty();
  }

  @Test
  void aBrokerWhoseMetadataClientCannotConnectIsNotVerified() {
    assertThat(verdict()).isInstanceOf(Verdict.Pass.class);

    threads = "kafka-scheduler\nRLMMInitializat";
    errors.add(new LogEntries.Entry(1, "ERROR", "SSLHandshakeException: bad_certificate"));

    assertThat(verdict().why()).contains("bad_certificate");
  }

  @Test
  void aBrokerWhoseMetadataClientHasEndedIsNotVerifiedUnlessTieringIsStillOff() {
    threads = "kafka-scheduler";
    assertThat(verdict()).isInstanceOf(Verdict.NotYet.class);

    remoteLog = new RemoteLog(RemoteLog.State.OFF, "off");
    assertThat(verdict()).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void loadingMetadataAreAwaitedButMissingObjectsEndTheWait() {
    remoteLog = new RemoteLog(RemoteLog.State.LOADING, "events-0 loads");
    secondsSinceStart = 300;
    assertThat(verdict())
        .isEqualTo(new Verdict.NotYet("events-0 loads, 5 min after the broker's start"));
    secondsSinceStart = 7200;
    assertThat(verdict()).isEqualTo(new Verdict.NotYet("events-0 loads"));

    remoteLog = new RemoteLog(RemoteLog.State.FAILING, "events-0 fails");
    errors.add(new LogEntries.Entry(1, "ERROR", "NoSuchBucketException: typo"));
    assertThat(verdict()).isInstanceOf(Verdict.Never.class);
    assertThat(verdict().why()).contains("events-0 fails", "NoSuchBucketException");
  }

  @ParameterizedTest
  @CsvSource({"20, 1", "3600, 0"})
  void onlyARecentFailureToCopyIsAWarning(int ageSeconds, int warnings) {
    errors.add(new LogEntries.Entry(ageSeconds, "ERROR", "AccessDenied"));

    assertThat(status()).hasSize(warnings).allMatch(each -> each.seen().contains("AccessDenied"));
  }

  @Test
  void statusReportsARemoteLogThatIsNotReady() {
    remoteLog = new RemoteLog(RemoteLog.State.FAILING, "events-0 fails");

    assertThat(FindingText.errors(status()))
        .map(Finding::seen)
        .singleElement()
        .asString()
        .contains("events-0 fails");
  }

  private List<Finding> status() {
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    Brokers brokers = Brokers.of(cluster.planContext()).orElseThrow();
    return RemoteLogHealth.check(brokers, brokers.brokerOn("node1"), broker);
  }
}
