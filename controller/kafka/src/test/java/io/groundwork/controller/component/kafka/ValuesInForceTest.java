package io.groundwork.controller.component.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.Answer.Setting;
import io.groundwork.agent.query.Answer.Setting.Source;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.kafka.cluster.MissingAnswer;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the inventory with what brokers and controllers report. */
class ValuesInForceTest {
  private PlanContextBuilder cluster = PlanContextBuilder.kafka4();
  private final Map<Integer, List<Setting>> reported = new TreeMap<>();

  private void reports(int node, Source source, String line) {
    String[] parts = line.split("=", 2);
    reported
        .computeIfAbsent(node, id -> new ArrayList<>())
        .add(new Setting(parts[0], parts.length < 2 ? null : parts[1], source));
  }

  private List<Finding> check(String component, String properties) {
    cluster.set("/components/kafka/properties", properties);
    cluster
        .hosts()
        .forEach(host ->
            cluster
                .facts(host)
                .listener(9092, "kafka.service")
                .listener(9093, "kafka-controller.service"));
    Findings findings = new Findings();
    NodeQueries nodes =
        (host, query) -> {
          ((KafkaQuery.Settings) query).nodes().forEach(id -> reported.putIfAbsent(id, List.of()));
          return new Answer.Settings(reported, Map.of());
        };
    new KafkaLiveChecks(cluster.planContext(), component).run(LiveCheck.VALUES, nodes, findings);
    return findings.all();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "log.retention.hours: 2000 | log.retention.ms=3600000 | true",
        "log.retention.hours: 1 | log.retention.ms=3600000 | false",
        "log.retention.minutes: 60 | log.retention.ms=3600000 | false",
        "log.retention.hours: -1 | log.retention.ms=-1 | false",
        "log.retention.hours: 9, log.retention.ms: 5 | log.retention.ms=5 | false",
        "log.roll.hours: 2 | log.roll.ms=1000 | true",
        "log.cleaner.min.cleanable.ratio: 0.5 | log.cleaner.min.cleanable.ratio=0.50 | false",
        "log.preallocate: true | log.preallocate=TRUE | false",
        "max.connections: 10 | listener.name.plaintext.max.connections=5 | true",
        "ssl.key.password: secret | ssl.key.password | true",
        "num.io.threads: 4 | log.retention.ms=1 | false"
      })
  void aStoredSettingIsDriftIfItChangesAValueOfTheInventory(
      String properties, String stored, boolean isDrift) {
    reports(1, Source.NODE, stored);

    assertThat(check("kafka", "{" + properties + "}")).hasSize(isDrift ? 1 : 0);
  }

  @Test
  void theFindingHasBothValuesAndTheCommandWithZooKeeperToo() {
    cluster = PlanContextBuilder.threeNodes();
    reports(1, Source.CLUSTER, "log.retention.ms=3600000");
    reports(1, Source.START, "log.retention.hours=2000");

    Finding finding = check("kafka", "{log.retention.hours: 2000}").get(0);

    assertThat(finding.level()).isEqualTo(Level.ERROR);
    assertThat(finding.seen())
        .isEqualTo(
            "log.retention.ms=3600000 is stored for the whole cluster, but the inventory has log.retention.hours=2000");
    assertThat(finding.action())
        .isEqualTo(
            "To remove it, run as root on node1: kafka-configs.sh --bootstrap-server 10.77.0.11:9092 --alter --entity-type brokers --entity-default --delete-config log.retention.ms");
  }

  /** Without the stored value, the shorter retention of the last start would delete messages. */
  @Test
  void theInventoryMustBeInstalledBeforeAStoredSettingIsRemoved() {
    reports(0, Source.NODE, "log.retention.ms=36000000");
    reports(0, Source.START, "log.retention.hours=1");

    assertThat(check("kafka", "{log.retention.hours: 2000}").get(0).action())
        .startsWith("First run 'groundwork install'");
  }

  @Test
  void aValueForOneBrokerHidesThatOfTheCluster() {
    reports(0, Source.NODE, "num.io.threads=4");
    reports(0, Source.CLUSTER, "num.io.threads=8");

    assertThat(check("kafka", "{num.io.threads: 4}")).isEmpty();
  }

  @Test
  void controllersAreComparedWithWhatTheyShareWithBrokers() {
    reports(3001, Source.NODE, "unclean.leader.election.enable=true");
    reports(3001, Source.NODE, "num.io.threads=8");

    assertThat(
            check("kafka-controller", "{unclean.leader.election.enable: false, num.io.threads: 4}"))
        .singleElement()
        .extracting(Finding::action)
        .asString()
        .contains("--bootstrap-controller 10.77.0.12:9093", "--entity-name 3001");
  }

  @Test
  void onlyADeniedQuestionStaysAWarning() {
    assertThat(MissingAnswer.finding("a", "it", new Answer.Failure("denied", true)))
        .matches(finding -> finding.level() == Level.WARNING && !finding.fixedByInstall());
    assertThat(MissingAnswer.finding("a", "it", new Answer.Failure("timeout", false)))
        .matches(Finding::fixedByInstall);
  }

  @Test
  void theMinimumThatInstallStoresIsLeftToIt() {
    reports(0, Source.CLUSTER, "min.insync.replicas=1");

    assertThat(check("kafka", "{min.insync.replicas: 2}"))
        .singleElement()
        .matches(Finding::fixedByInstall);
  }
}
