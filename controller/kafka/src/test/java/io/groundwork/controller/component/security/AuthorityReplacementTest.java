package io.groundwork.controller.component.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.groundwork.agent.resource.KafkaCertificate;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import io.groundwork.controller.report.StatusSample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the authority of a running cluster. */
class AuthorityReplacementTest {
  private static final String SECURITY = "security";
  private static final String BROKER = Kafka4Install.BROKER;
  private static final String NODE = "node1";
  private static final String HOST = "/etc/kafka/host.pem";

  @TempDir private Path folder;
  private PlanContextBuilder cluster;

  @BeforeEach
  void install() {
    cluster = PlanContextBuilder.kafka4();
    cluster.set("/components/security", "{encryption: required, authority: " + folder + "}");
    assertThat(cluster.preflight(SECURITY)).extracting(Finding::level).containsOnly(Level.PASS);
    restart();
  }

  private void restart() {
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
  }

  private void rename(String from, String to) throws IOException {
    for (String end : List.of(".key", ".crt")) {
      Files.move(folder.resolve(from + end), folder.resolve(to + end));
    }
  }

  private void removeFormer() throws IOException {
    Files.delete(folder.resolve("former.key"));
    Files.delete(folder.resolve("former.crt"));
  }

  private List<Finding> errors() {
    Findings findings = new Findings();
    PlanContextBuilder.component(SECURITY)
        .preflightConditions(cluster.planContext(), Map.of(), findings);
    return findings.all();
  }

  private String authorities() {
    return cluster.resource(KafkaCertificate.class, BROKER, NODE).authorities();
  }

  @Test
  void aNewAuthorityNeedsNoRestartAndKeepsPasswords() throws IOException {
    Unit unit = cluster.resource(Unit.class, BROKER, NODE);
    String certificate = cluster.file(HOST, BROKER, NODE).content();
    String former = authorities();
    String password = AuthorityFolder.of(cluster.inventory()).passwords().password("orders", "1");
    rename("authority", "former");

    assertThat(cluster.preflight(SECURITY))
        .filteredOn(finding -> finding.level() == Level.WARNING)
        .extracting(Finding::seen)
        .containsExactly("the former CA is still accepted");
    assertThat(errors()).isEmpty();
    assertThat(authorities()).contains(former).contains("; ");
    assertThat(cluster.file(HOST, BROKER, NODE).content()).isNotEqualTo(certificate);
    assertThat(cluster.resource(Unit.class, BROKER, NODE)).isEqualTo(unit);
    assertThat(AuthorityFolder.of(cluster.inventory()).passwords().password("orders", "1"))
        .isEqualTo(password);
  }

  @Test
  void otherCommandsPointToInstallWhileTheNewAuthorityDoesNotExist() throws IOException {
    rename("authority", "former");

    assertThatThrownBy(() -> AuthorityFolder.of(cluster.inventory()).authorities())
        .hasMessageContaining("the former CA has no successor yet");
  }

  @Test
  void theFormerAuthorityCanGoWhenAllServicesHaveRestarted() throws IOException {
    rename("authority", "former");
    cluster.preflight(SECURITY);
    String both = authorities();
    restart();
    removeFormer();
    assertThat(errors()).isEmpty();
    assertThat(both).contains(authorities()).isNotEqualTo(authorities());
  }

  @Test
  void theFormerAuthorityMustStayWhileServicesUseIt() throws IOException {
    rename("authority", "former");
    cluster.preflight(SECURITY);
    removeFormer();
    assertThat(errors())
        .hasSize(6)
        .allSatisfy(error -> {
          assertThat(error.level()).isEqualTo(Level.ERROR);
          assertThat(error.action()).contains("put them back");
        });
  }

  @Test
  void certificatesThatExpireSoonAreReported() {
    long clock = cluster.planContext().facts(cluster.host(NODE)).clockMillis();
    Instant soon = Instant.ofEpochMilli(clock).plus(Duration.ofDays(29));
    for (String file : List.of(HOST, "/etc/kafka/authority.pem")) {
      cluster.facts(NODE).file(file + "#Valid until ", "Valid until " + soon);
      cluster.facts("node2").file(file + "#Valid until ", "Valid until 2999-01-01T00:00:00Z");
    }
    Findings findings = new Findings();
    PlanContextBuilder.component(SECURITY).checkExpiry(cluster.planContext(), findings);
    assertThat(findings.all())
        .extracting(Finding::host, Finding::seen)
        .containsExactly(
            tuple(NODE, "its certificate expires at " + soon),
            tuple(NODE, "the cluster's CA expires at " + soon));
  }

  @Test
  void theEndOfEachReadableCertificateIsKnownLongBefore() {
    Instant end = Instant.parse("2999-01-01T00:00:00Z");
    List<String> files =
        List.of(HOST, "/etc/kafka-controller/authority.pem", GivenCertificates.PATH);
    files.forEach(file -> cluster.facts(NODE).file(file + "#Valid until ", "Valid until " + end));
    cluster.facts("node2").file(HOST + "#Valid until ", "Valid until further notice");

    assertThat(PlanContextBuilder.component(SECURITY).certificateEnds(cluster.planContext()))
        .containsAll(files.stream().map(file -> StatusSample.certificate(NODE, file, end)).toList())
        .doesNotHaveDuplicates()
        .noneMatch(sample -> sample.labels().equals(List.of("node2", HOST)));
  }

  @Test
  void anExpiredCertificateLeadsToItsRunbook() {
    long clock = cluster.planContext().facts(cluster.host(NODE)).clockMillis();
    Instant past = Instant.ofEpochMilli(clock).minusSeconds(1);
    cluster.facts(NODE).file(HOST + "#Valid until ", "Valid until " + past);
    Findings findings = new Findings();
    PlanContextBuilder.component(SECURITY).checkExpiry(cluster.planContext(), findings);
    assertThat(findings.all())
        .extracting(Finding::seen, Finding::action)
        .containsExactly(
            tuple(
                "its certificate expired at " + past,
                "Renew it: docs/runbooks/runbook-certificate.md shows how."));
  }

  @Test
  void anExpiredAuthorityCannotIntroduceItsSuccessor() throws IOException {
    CertificateAuthority expired =
        CertificateAuthority.create("a", Instant.now().minus(Duration.ofDays(3655)));
    TlsParty running = member(new Authorities(expired, null));
    TlsParty renewed =
        member(new Authorities(CertificateAuthority.create("a", Instant.now()), expired));
    assertThat(running.reaches(running)).isTrue();
    assertThat(renewed.reaches(renewed)).isTrue();
    assertThat(renewed.reaches(running)).isFalse();
  }

  private TlsParty member(Authorities authorities) throws IOException {
    HostCertificate own =
        authorities.issue(HostIdentity.subject(cluster.host(NODE), List.of()), Instant.now());
    return new TlsParty(own.key() + own.certificate(), authorities.trusted());
  }

  @Test
  void anExpiredAuthorityIsReplacedOnlyWhileItsMembersAreStopped() throws IOException {
    cluster
        .facts(NODE)
        .clock("2040-01-02T00:00:00Z")
        .file("/etc/kafka/authority.pem#Valid until ", "Valid until 2040-01-01T00:00:00Z");
    assertThat(errors()).isEmpty();
    rename("authority", "former");
    cluster.preflight(SECURITY);
    assertThat(errors())
        .extracting(Finding::seen)
        .containsExactly(
            "kafka runs with a CA that has expired",
            "kafka-controller runs with a CA that has expired");
    cluster.facts(NODE).withoutListeners();
    assertThat(errors()).isEmpty();
  }
}
