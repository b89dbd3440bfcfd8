package io.groundwork.controller.component.kafka.accounts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.groundwork.agent.query.QuotaQuery.Quota;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaQuotas;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.security.QuotaSettings;
import io.groundwork.controller.fixture.FakeTopicCluster;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The quotas of users, and their rights on the topics of the inventory. */
class ClusterQuotasTest {
  private final PlanContextBuilder cluster = Kafka4Install.complete();

  @TempDir Path folder;

  @Test
  void quotasGetKafkasNamesAndUnits() {
    cluster.set(
        "/components/security",
        """
        encryption: none
        default_quota: {write: 1MiB/s}
        users:
          shop: {quota: {write: 20MB/s, read: none, request_percentage: 200, controller_mutation_rate: '0.50'}}
          other: {}
        """);

    Phase phase = phase("Quotas");
    assertThat(((KafkaQuotas) phase.resourcesByHost().get("node1").get(0)).quotas())
        .containsExactly(
            new Quota(null, "producer_byte_rate", "1048576"),
            new Quota("shop", "producer_byte_rate", "20000000"),
            new Quota("shop", "consumer_byte_rate", null),
            new Quota("shop", "request_percentage", "200"),
            new Quota("shop", "controller_mutation_rate", "0.5"));
  }

  private List<Phase> phases() {
    cluster.set("/components/security/authority", folder.resolve("authority").toString());
    PlanContextBuilder.component("security").preflight(cluster.planContext(), new Findings());
    return cluster.phases(Broker.NAME);
  }

  private Phase phase(String title) {
    return phases().stream().filter(each -> each.title().equals(title)).findFirst().orElseThrow();
  }

  @Test
  void limitsAreRaisedBeforeAnyGateAndTheTestTopicIsCreatedBeforeTheInventorysTopics() {
    cluster
        .set(
            "/components/security",
            "{encryption: none, default_quota: {controller_mutation_rate: 1}}")
        .set("/components/kafka/topics", "{big: {partitions: 200}}");

    assertThat(phases())
        .map(Phase::title)
        .containsSubsequence("Raise quotas", "Start", "Quotas", "Topics");
    assertThat(phase("Quotas").gates()).map(Gate::name).containsExactly("produce and consume");
  }

  @ParameterizedTest
  @ValueSource(strings = {"20", "0MB/s", "-1MB/s", "20Mbit/s", "fast"})
  void aRateNeedsAUnitAndMustBePositive(String text) {
    assertThatIllegalArgumentException().isThrownBy(() -> QuotaSettings.RateLimit.parse(text));
  }

  @Test
  void onlyAPercentageMayHaveItsSign() {
    assertThat(QuotaSettings.PercentLimit.parse("200%").value()).isEqualTo("200");
    assertThatIllegalArgumentException().isThrownBy(() -> QuotaSettings.NumberLimit.parse("200%"));
  }

  @Test
  void aNewRightThatMatchesNoTopicIsAWarning() {
    cluster.set("/components/kafka/topics", "{orders: {}}");
    FakeTopicCluster kafka = new FakeTopicCluster();
    kafka.topic("audit-1");
    List<String> rights =
        List.of(
            "a may READ topic orders",
            "a may READ topic audit-*",
            "a may READ topic ordrs",
            "a may READ group any",
            "a may CREATE topic own-*",
            "a may WRITE topic own-*");
    Drift drift =
        new Drift(rights.stream().map(right -> new Difference(right, "", "granted")).toList());
    Findings findings = new Findings();

    UnmatchedAcls.check(
        cluster.planContext(),
        Brokers.of(cluster.planContext()).orElseThrow(),
        Map.of(
            new KafkaAccounts(
                "", "", "", Map.of(), rights, false, Map.of(), List.of(), List.of(), false),
            drift),
        kafka,
        findings);

    assertThat(findings.all())
        .map(Finding::seen)
        .containsExactly("ACLs that match no topic: a may READ topic ordrs");
  }
}
