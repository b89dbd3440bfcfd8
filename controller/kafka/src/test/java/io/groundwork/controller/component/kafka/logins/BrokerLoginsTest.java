package io.groundwork.controller.component.kafka.logins;

import static io.groundwork.controller.component.kafka.logins.CompanyCluster.LISTENERS;
import static io.groundwork.controller.component.kafka.logins.CompanyCluster.SECURITY;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.KafkaCertificate;
import io.groundwork.agent.resource.KafkaQuotas;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Unit;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RecordKeeper.Planned;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.process.ListenerLines;
import io.groundwork.controller.component.kafka.process.LoginJar;
import io.groundwork.controller.component.security.CompanyUsers;
import io.groundwork.controller.component.security.EncryptionStage;
import io.groundwork.controller.component.security.PendingUsers;
import io.groundwork.controller.component.security.SecurityComponent;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BrokerLoginsTest {
  @TempDir private Path folder;
  @RegisterExtension private final CompanyCluster company = new CompanyCluster(() -> folder);

  private static String file(PlanContextBuilder cluster, String path) {
    return cluster.file(path, "kafka", "node1").content();
  }

  private static List<Object> inputs(PlanContextBuilder cluster) {
    return List.of(
        file(cluster, "/etc/kafka/server.properties"),
        cluster.resource(Unit.class, "kafka", "node1"));
  }

  @Test
  void eachListenerNamesItsClientsWithGroundworksClass() throws IOException {
    PlanContextBuilder cluster = company.withLogins();
    String builder = ".principal.builder.class=io.groundwork.login.OutsidePrincipalBuilder";

    assertThat(file(cluster, "/etc/kafka/server.properties").lines())
        .contains(
            "listener.name.sso" + builder,
            "listener.name.realm" + builder,
            "listener.name.apps-company" + builder,
            "listener.name.apps-company.ssl.client.auth=required",
            "listener.name.apps-company.ssl.truststore.location=/etc/kafka/clients-authority.pem",
            "listener.name.sso.oauthbearer.sasl.server.callback.handler.class=io.groundwork.login.TokenValidator")
        .anyMatch(
            line -> line.matches(".*isInitiator=false.*kafka/node1.example.com@EXAMPLE.COM.*"))
        .noneMatch(line -> line.startsWith("principal.builder.class"));
    assertThat(cluster.resource(Unit.class, "kafka", "node1").content())
        .contains(
            "-Djava.security.krb5.conf=/etc/kafka/logins/krb5.conf",
            ":/opt/groundwork-login/71edf3bb5585.jar");
    assertThat(file(cluster, "/etc/kafka/logins/users.properties").lines().skip(1))
        .containsExactly(
            "company-certificate.billing=CN=billing",
            "kerberos.etl=etl@EXAMPLE.COM",
            "oauth.orders=3f2a");
  }

  @Test
  void rightsAndQuotasBelongToANameThatNoOtherLoginCanHave() throws IOException {
    PlanContextBuilder cluster = company.withLogins();
    KafkaAccounts accounts = cluster.resource(KafkaAccounts.class, "kafka", "node1");

    assertThat(accounts.passwords()).containsOnlyKeys("alice");
    assertThat(accounts.rights())
        .containsExactlyInAnyOrder(
            "company-certificate:billing may READ group billing",
            "kerberos:etl may READ topic orders",
            "oauth:orders may WRITE topic orders");
    assertThat(cluster.resource(KafkaQuotas.class, "kafka", "node1").quotas())
        .allMatch(quota -> "oauth:orders".equals(quota.user()));
  }

  @Test
  void onlyTheListenerForCompanyCertificatesEverTrustsTheCompany() throws IOException {
    assertThat(company.withLogins().resources("kafka", "node1"))
        .filteredOn(KafkaCertificate.class::isInstance)
        .map(KafkaCertificate.class::cast)
        .allSatisfy(loaded ->
            assertThat(loaded.trusted().equals("/etc/kafka/clients-authority.pem"))
                .isEqualTo(loaded.listeners().contains("apps-company")))
        .anyMatch(loaded -> loaded.listeners().equals(List.of("apps-company")));
  }

  @Test
  void usersKeytabsAndTheJarOfAnotherCompilerRestartNoBroker() throws IOException {
    PlanContextBuilder cluster = company.running();
    List<Object> before = inputs(cluster);

    company.writeKeytab("node1", "kafka/node1.example.com@EXAMPLE.COM", 17);
    assertThat(inputs(cluster.set(SECURITY + "/users/audit", "{login: oauth}"))).isEqualTo(before);
    assertThat(cluster.resource(Service.class, "kafka", "node1").inputs())
        .noneMatch(path -> path.contains("/logins/") || path.endsWith(".jar"));

    Files.writeString(company.file("agent/groundwork-login.jar"), "other bytes");
    assertThat(inputs(cluster.remove(SECURITY + "/users/audit"))).isEqualTo(before);
  }

  @Test
  void otherRootsRestartTheBrokersEvenIfTheirNamesAreTheSame() throws IOException {
    PlanContextBuilder cluster = company.running();
    List<Object> before = inputs(cluster);

    Path roots = company.file("authority.crt");
    Files.writeString(roots, Files.readString(roots).repeat(2));

    assertThat(inputs(cluster.set("/cluster", cluster.inventory().cluster()))).isNotEqualTo(before);
  }

  @Test
  void controllersAndClustersWithoutTheseLoginsGetNothing() throws IOException {
    PlanContextBuilder without = company.withoutLogins();
    List<Resource> controller = without.resources("kafka-controller", "node1");

    assertThat(without.resources("kafka", "node1").toString()).doesNotContain(LoginJar.PATH);
    assertThat(without.phases("kafka")).noneMatch(phase -> phase.title().equals("Logins"));
    assertThat(company.withLogins().resources("kafka-controller", "node1")).isEqualTo(controller);
  }

  @Test
  void theListenersOpenOnlyOnceTheClusterChecksRights() throws IOException {
    PlanContext planContext = company.withLogins().planContext();
    KafkaListeners offered = new KafkaListeners(EncryptionStage.OFF, EncryptionStage.OFFERED);
    Broker broker = Brokers.of(planContext, offered).orElseThrow().brokerOn("node1");

    assertThat(ListenerLines.of(planContext, broker).get("listeners"))
        .contains("SCRAM")
        .doesNotContain("SSO", "REALM", "APPS");
    assertThat(new BrokerLogins(planContext, broker).lines()).isEmpty();
  }

  @Test
  void theKeytabOfAClosedListenerAndAnOldJarAreRemovedAfterTheRestart() throws IOException {
    PlanContextBuilder cluster = company.running().remove(LISTENERS + "/realm");
    cluster.remove(SECURITY + "/users/etl");
    cluster
        .facts("node1")
        .directory("/etc/kafka/logins", "kafka.keytab", "users.properties")
        .directory("/opt/groundwork-login", "0ld.jar", "refused-keys-1-kafka-controller.jar");

    assertThat(cluster.resources("kafka", "node1").stream().map(Resource::id))
        .containsSubsequence(
            "service kafka.service",
            "no file /etc/kafka/logins/kafka.keytab",
            "no file /opt/groundwork-login/0ld.jar")
        .doesNotContain(
            "no file /etc/kafka/logins/users.properties",
            "no file /opt/groundwork-login/refused-keys-1-kafka-controller.jar");
  }

  @Test
  void removeAndRebuildRefuseAFileThatLacksAUserWithACompanyLogin() throws IOException {
    PlanContextBuilder cluster = company.running();
    cluster
        .facts("node2")
        .file(CompanyUsers.REQUEST, cluster.file(CompanyUsers.PATH, "kafka", "node2").content());
    assertThat(PendingUsers.refuseUnlisted(cluster.planContext())).isEmpty();

    cluster.remove(SECURITY + "/users/etl");

    assertThat(PendingUsers.refuseUnlisted(cluster.planContext()))
        .singleElement()
        .satisfies(each ->
            assertThat(each.action()).contains("Restore security.users.etl with login: kerberos"));
  }

  @ParameterizedTest
  @CsvSource({
    "old, install, true, 0",
    "old, install --limit node1, true, 1",
    "old, install, false, 1",
    "old, rebuild, true, 1",
    "3f2a, rebuild, false, 0"
  })
  void onlyAnInstallOnServingBrokersChangesASubject(
      String installed, String command, boolean serves, int refusals) throws IOException {
    PlanContextBuilder cluster = company.running();
    cluster.facts("node1").file(CompanyUsers.REQUEST, "oauth.orders=" + installed);
    KafkaAccounts accounts = cluster.resource(KafkaAccounts.class, "kafka", "node1");
    List<Planned> plan = new ArrayList<>();
    plan.add(
        new Planned(
            "node1",
            "kafka",
            command.equals("rebuild") ? accounts.adding(user -> false) : accounts,
            Drift.NONE));
    for (String host : command.equals("install") ? cluster.hosts() : List.of("node1")) {
      plan.add(
          new Planned(host, "kafka", cluster.file(CompanyUsers.PATH, "kafka", host), Drift.NONE));
    }
    Answer answer =
        serves
            ? new ClusterAnswer.Accounts(Map.of())
            : new Answer.Failure("no broker answers", false);
    Findings findings = new Findings();

    new SecurityComponent()
        .checkPlan(cluster.planContext(), plan, (host, query) -> answer, findings);

    assertThat(findings.all())
        .hasSize(refusals)
        .allMatch(each -> each.seen().startsWith("the subject of orders changes"));
  }
}
