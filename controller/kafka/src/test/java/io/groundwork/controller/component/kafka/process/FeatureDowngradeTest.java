package io.groundwork.controller.component.kafka.process;

import static io.groundwork.controller.fixture.Kafka4Install.BROKER;
import static io.groundwork.controller.fixture.Kafka4Install.CONTROLLER;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.resource.KafkaClusterSettings;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.LiveCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks downgrades of a cluster that runs Kafka 4.4.0. */
class FeatureDowngradeTest {
  private final PlanContextBuilder cluster = Kafka4Install.complete();
  private Answer settings = new Answer.Failure("no answer in time", false);
  private int queries;

  private final NodeQueries nodeQueries =
      (host, query) -> {
        if (query instanceof KafkaQuery.ClusterSettings) {
          queries++;
          return settings;
        }
        return new Answer.Partitions(List.of(0, 1, 2), 3000, List.of(), List.of());
      };

  private List<Finding> risks(String component) {
    return cluster.rollingRestartPolicy(component).availabilityRisks(List.of("node1"), nodeQueries);
  }

  private void features(int metadata) {
    settings = new ClusterAnswer.Settings(Map.of("metadata.version", String.valueOf(metadata)));
  }

  @Test
  void olderSoftwareThanTheFeaturesIsRefused() {
    cluster.set("/components/kafka/version", "4.2.2");
    features(33);
    for (String component : List.of(CONTROLLER, BROKER)) {
      assertThat(risks(component))
          .singleElement()
          .satisfies(e -> assertThat(e.level()).isEqualTo(Level.ERROR))
          .satisfies(e ->
              assertThat(e.seen())
                  .isEqualTo(
                      "the cluster uses the features of Kafka 4.4, but the inventory has Kafka"
                          + " 4.2"));
    }
  }

  @Test
  void aDowngradeIsAllowedBeforeTheFeaturesAreRaised() {
    cluster.set("/components/kafka/version", "4.2.2");
    features(29);
    assertThat(risks(CONTROLLER)).isEmpty();
  }

  @Test
  void aDowngradeWaitsUntilTheFeaturesAreKnown() {
    cluster.set("/components/kafka/version", "4.2.2");
    assertThat(risks(CONTROLLER))
        .singleElement()
        .satisfies(e -> assertThat(e.seen()).endsWith("cannot be read: no answer in time"));
  }

  @ParameterizedTest
  @CsvSource({"33, 4.2, 1", "33, 4.3, 1", "30, 4.2, 1", "29, 4.0, 0", "29, 4.2, 0", "29, 4.3, 0"})
  void lowerFeaturesAreRefusedIfKafkaWouldRefuseThem(int level, String wanted, int errors) {
    cluster.set("/components/kafka/features", "'" + wanted + "'");
    features(level);
    Findings findings = new Findings();

    PlanContextBuilder.component(BROKER)
        .liveChecks(cluster.planContext())
        .run(
            LiveCheck.CHANGES,
            new LiveCheck.Changes(
                Map.of(
                    new KafkaClusterSettings(
                        "kafka.service", "", Map.of(), Map.of(), Map.of(), "", null),
                    Drift.of("metadata.version", "", "")),
                (name, each) -> true,
                (host, query) ->
                    query instanceof KafkaQuery.ClusterSettings
                        ? settings
                        : new Answer.Failure("refused", false)),
            findings);

    assertThat(findings.all())
        .filteredOn(each -> each.id().equals("kafka-features"))
        .hasSize(errors)
        .allMatch(each -> each.level() == Level.ERROR && each.seen().endsWith(wanted));
  }

  @Test
  void otherChangesAskNothing() {
    assertThat(risks(CONTROLLER)).isEmpty();
    cluster.set("/components/kafka/version", "4.4.1");
    assertThat(risks(BROKER)).isEmpty();
    assertThat(queries).isZero();
  }

  @Test
  void aStoppedClusterIsNotAsked() {
    cluster.set("/components/kafka/version", "4.2.2");
    cluster.hosts().forEach(host -> cluster.facts(host).withoutListeners());
    assertThat(risks(CONTROLLER)).isEmpty();
    assertThat(queries).isZero();
  }
}
