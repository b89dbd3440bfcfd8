package io.groundwork.controller.component.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.resource.BinaryFile;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.RevertContext;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.secret.SecretWords;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.PropertiesFormat;
import io.groundwork.controller.component.RecordKeeper.Planned;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlainPasswordsTest {
  private static final String SECURITY = "/components/security/";
  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();

  @BeforeEach
  void offerPlain(@TempDir Path folder) {
    cluster
        .set(SECURITY + "encryption", "required")
        .set(SECURITY + "authority", folder.toString())
        .set(SECURITY + "mechanisms", "[PLAIN, SCRAM-SHA-512]")
        .set(SECURITY + "users", "{a@b: {password: 'k7Qx\"ü'}, tls: {login: certificate}}");
    new SecurityComponent().preflight(cluster.planContext(), new Findings());
  }

  @Test
  void onlyAFileThatNoDiffShowsHasThePasswords() {
    File file = passwords("node1");

    assertThat(PropertiesFormat.parse(file.content()).getProperty("sasl.jaas.config"))
        .endsWith("required \"user_a@b\"=\"k7Qx\\\"ü\";");
    assertThat(file.shown(file.content().replace("k7Qx", "former"))).doesNotContain("former");
    assertThat(cluster.resource(Service.class, "kafka", "node1").reads(file)).isTrue();
    assertThat(properties()).contains("mechanisms=SCRAM-SHA-512,PLAIN\n").doesNotContain("k7Qx");
  }

  @Test
  void aReportThatDoesNotKnowTheFileMasksItsPasswords() {
    assertThat(SecretWords.mask(passwords("node1").content())).doesNotContain("k7Qx");
  }

  @Test
  void theOperatorsConfigProvidersStay() {
    cluster.set("/components/kafka/properties", "{config.providers: env}");

    assertThat(properties()).contains("config.providers=env,groundwork\n");
  }

  @Test
  void withoutTlsThePasswordsAreDeleted() {
    installPasswords();
    String key = new HostIdentity("kafka").keyPath();
    cluster.facts("node1").file(key, cluster.file(key, "kafka", "node1").content());
    cluster.set(SECURITY + "encryption", "none");

    assertThat(properties()).doesNotContain("sasl", "config.providers");
    assertThat(cluster.resources("kafka", "node1"))
        .map(Resource::id)
        .filteredOn(id -> id.endsWith(PlainPasswords.PATH))
        .hasSize(2)
        .allMatch(id -> id.startsWith("no "));
  }

  @ParameterizedTest
  @CsvSource({"users/new, {}", "mechanisms, [SCRAM-SHA-512]"})
  void aResetKeepsNoCopyWhateverTheInventorySaysByThen(String setting, String value) {
    installPasswords();
    cluster.set(SECURITY + setting, value);

    assertThat(PlanContextBuilder.component("kafka").installedPhases(cluster.planContext()))
        .flatMap(phase -> phase.resourcesByHost().getOrDefault("node1", List.of()))
        .flatMap(each -> each.revert(new RevertContext(List.of(), List.of(), false)))
        .filteredOn(each -> each.id().endsWith(PlainPasswords.PATH))
        .containsExactly(
            new BinaryFile.Reverted(PlainPasswords.PATH),
            new BinaryFile.Reverted(
                "/var/lib/groundwork/started/kafka.service" + PlainPasswords.PATH));
  }

  @Test
  void withdrawingAclsNeedsNoRestart() {
    cluster.set(SECURITY + "users/app", "{topics: {orders: [write]}}");
    File before = passwords("node1");
    cluster.set(SECURITY + "users/app", "{}");

    assertThat(passwords("node1")).isEqualTo(before);
  }

  @Test
  void onlyACompleteInstallChangesUsersWithoutAFinding() {
    installPasswords();
    assertThat(findings("node2")).isEmpty();

    cluster.set(SECURITY + "users/removed-earlier", "{}");

    assertThat(findings("node2"))
        .singleElement()
        .asString()
        .startsWith("ERROR the inventory has other users");
    assertThat(findings("node1"))
        .singleElement()
        .asString()
        .startsWith("WARNING")
        .contains("node2", "node3");
    assertThat(findings("node1", "node2", "node3")).isEmpty();
  }

  @Test
  void aRefusedLoginClosesTheGate() {
    Gate gate =
        cluster.gates("kafka").stream()
            .filter(each -> each.name().equals("login with PLAIN"))
            .findFirst()
            .orElseThrow();

    assertThat(
            gate.check((host, query) -> new ClusterAnswer.Accounts(Map.of("user a@b", "refused"))))
        .isInstanceOf(Verdict.NotYet.class);
  }

  private List<String> findings(String... hosts) {
    List<Planned> plan = new ArrayList<>();
    for (String host : hosts) {
      cluster
          .resources("kafka", host)
          .forEach(each -> plan.add(new Planned(host, "kafka", each, Drift.NONE)));
    }
    Findings findings = new Findings();
    new SecurityComponent()
        .checkPlan(
            cluster.planContext(),
            plan,
            (host, query) -> new ClusterAnswer.Accounts(Map.of()),
            findings);
    return findings.all().stream().map(each -> each.level() + " " + each.seen()).toList();
  }

  private void installPasswords() {
    cluster
        .hosts()
        .forEach(host -> cluster.facts(host).file(PlainPasswords.PATH, passwords(host).content()));
  }

  private File passwords(String host) {
    return cluster.file(PlainPasswords.PATH, "kafka", host);
  }

  private String properties() {
    return cluster.file("/etc/kafka/server.properties", "kafka", "node1").content();
  }
}
