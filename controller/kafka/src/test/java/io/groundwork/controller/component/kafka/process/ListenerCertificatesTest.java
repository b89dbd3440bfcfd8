package io.groundwork.controller.component.kafka.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.download.HostDownloader;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.handler.QueryHandler;
import io.groundwork.agent.resource.KafkaCertificate;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.security.GivenCertificates;
import io.groundwork.controller.fixture.CompanyAuthority;
import io.groundwork.controller.fixture.CompanyAuthority.Days;
import io.groundwork.controller.fixture.FakeQueries;
import io.groundwork.controller.fixture.FindingText;
import io.groundwork.controller.fixture.Kafka4Install;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the company's certificates at a broker's listeners, before and after an install. */
class ListenerCertificatesTest {
  private static final String PROPERTIES = "/etc/kafka/server.properties";
  private static final String LISTENERS = "/components/kafka/listeners";

  private final PlanContextBuilder cluster = PlanContextBuilder.kafka4();
  @TempDir private Path folder;
  private KeyPair keys;
  private CompanyAuthority root;
  private CompanyAuthority issuing;

  @BeforeEach
  void giveCertificates() throws Exception {
    keys = CompanyAuthority.keys("EC");
    root = CompanyAuthority.root("Root");
    issuing = root.intermediate("Issuing", CompanyAuthority.keys("EC"), Days.DECADE);
    Files.writeString(
        folder.resolve("authority.crt"),
        CompanyAuthority.pem(CompanyAuthority.root("Other").certificate(), root.certificate()));
    cluster.set(
        "/components/security",
        "{encryption: required, authority: %s, certificates: %s}"
            .formatted(folder.resolve("own"), folder));
    cluster.set(
        LISTENERS,
        "{office: {port: 9097, advertised: '{host}.example.com', advertised_port: 443}}");
    for (String host : cluster.hosts()) {
      X509Certificate own =
          issuing.server(keys, Days.YEAR, cluster.host(host).address(), "*.example.com");
      CompanyAuthority.write(folder, host, keys, own, issuing.certificate());
    }
    assertThat(FindingText.problems(cluster.preflight("security"))).isEmpty();
  }

  @Test
  void aCertificateNeedsEveryAdvertisedName() {
    assertThat(cluster.validate("kafka", "security").messages()).isEmpty();
    cluster.set("/hosts/node2/kafka/listeners", "{office: {advertised: k2.example.org}}");
    assertThat(cluster.validate("kafka", "security").messages())
        .singleElement()
        .asString()
        .contains(
            "node2.crt is for [10.77.0.12, *.example.com], but clients of the listener office connect to k2.example.org");
    cluster.set("/hosts/node1/address", "10.77.0.99");
    assertThat(cluster.validate("kafka").messages())
        .anyMatch(message -> message.contains("SASL/SCRAM clients connect to 10.77.0.99"));
  }

  @Test
  void anAddressInAnotherNetworkIsCheckedOnceItIsKnown() {
    cluster.set(
        "/hosts/node1/kafka/listeners", "{office: {network: 203.0.113.0/24, advertised: null}}");
    cluster.facts("node1").addresses("10.77.0.11", "203.0.113.7");
    assertThat(cluster.validate("kafka").messages()).isEmpty();
    assertThat(FindingText.problems(cluster.preflight("kafka")))
        .anyMatch(text -> text.startsWith("E node1 listeners") && text.endsWith("to 203.0.113.7"));
  }

  @Test
  void aRootThatClientsCannotHaveYetIsAWarningUntilItHasBeenInstalled() throws Exception {
    X509Certificate former = CompanyAuthority.root("Former").certificate();
    cluster.facts("node1").file(GivenCertificates.AUTHORITY_PATH, CompanyAuthority.pem(former));
    cluster
        .facts("node2")
        .file(GivenCertificates.AUTHORITY_PATH, CompanyAuthority.pem(former, root.certificate()));
    cluster
        .facts("node3")
        .file(GivenCertificates.AUTHORITY_PATH, CompanyAuthority.pem(issuing.certificate()));

    assertThat(FindingText.problems(cluster.preflight("security")))
        .singleElement()
        .asString()
        .startsWith("W node1 clients-root");
  }

  @Test
  void theWarningOfAnInstalledCertificateGoesByItsLife() {
    Instant now = Instant.now();
    String evidence = GivenCertificates.PATH + "#Valid until ";
    new Kafka4Install(cluster).complete("node1", "node2", "node3");
    cluster
        .facts("node1")
        .clock(now.toString())
        .file(evidence, "Valid until " + now.plus(Duration.ofDays(60)));
    cluster
        .facts("node2")
        .clock(now.toString())
        .file(evidence, "Valid until " + now.plus(Duration.ofDays(90)));
    assertThat(FindingText.problems(cluster.preflight("security")))
        .filteredOn(text -> text.contains("clients-certificate"))
        .singleElement()
        .asString()
        .startsWith("W node1");
  }

  @Test
  void everyListenerShowsTheGivenCertificateEvenIfItsPropertiesNameAKeystore() {
    cluster.set(LISTENERS + "/partner", "{port: 9098}");
    cluster.set(
        "/components/kafka/properties",
        "{listener.name.partner.ssl.keystore.location: /etc/partner.pem}");
    assertThat(cluster.resources("kafka", "node1"))
        .filteredOn(each ->
            each instanceof KafkaCertificate shown && shown.key().equals(GivenCertificates.PATH))
        .map(each -> ((KafkaCertificate) each).port() + " " + ((KafkaCertificate) each).listeners())
        .containsExactly("9094 [scram, office, partner]", "9097 [office]");
    assertThat(cluster.file(PROPERTIES, "kafka", "node1").content())
        .contains("listener.name.partner.ssl.keystore.location=" + GivenCertificates.PATH);
    cluster.set(LISTENERS + "/partner/advertised", "k.example.org");
    assertThat(cluster.validate("kafka").messages())
        .anyMatch(message -> message.contains("listener partner connect to k.example.org"));
  }

  private List<KafkaCertificate> certificatesAt(int port) {
    return cluster.resources("kafka", "node1").stream()
        .filter(KafkaCertificate.class::isInstance)
        .map(KafkaCertificate.class::cast)
        .filter(each -> each.port() == port)
        .toList();
  }

  @Test
  void aListenerWithAKeystoreOfItsOwnKeepsItAndStillLocksUsersOut() {
    cluster.remove("/components/security/certificates");
    cluster.set(LISTENERS + "/office/login", "certificate");
    cluster.set(
        "/components/kafka/properties",
        "{listener.name.office.ssl.keystore.location: /etc/office.pem}");
    KafkaCertificate members = certificatesAt(9095).get(0);
    assertThat(members.listeners()).doesNotContain("office");
    assertThat(certificatesAt(9097))
        .map(each -> List.of(each.certificate(), each.key(), each.authorities(), each.trusted()))
        .containsExactly(List.of("", "", members.authorities(), members.trusted()));
  }

  @Test
  void withoutTheSettingAListenerForCertificatesReturnsByItself() {
    cluster.remove("/components/security/certificates");
    cluster.set(LISTENERS + "/office/login", "certificate");
    assertThat(certificatesAt(9097)).isEmpty();
    cluster
        .facts("node1")
        .file(GivenCertificates.PATH + "#Valid until ", "Valid until 2030-01-01T00:00:00Z");
    KafkaCertificate members = certificatesAt(9095).get(0);
    assertThat(certificatesAt(9097))
        .map(each -> List.of(each.certificate(), each.key(), each.authorities()))
        .containsExactly(List.of(members.certificate(), members.key(), members.authorities()));
  }

  @Test
  void withoutTheSettingTheListenersReturnToGroundworksCertificate() {
    cluster.remove("/components/security/certificates");
    cluster
        .facts("node1")
        .file(GivenCertificates.PATH + "#Valid until ", "Valid until 2030-01-01T00:00:00Z");
    assertThat(cluster.resources("kafka", "node1"))
        .anyMatch(each ->
            each instanceof KafkaCertificate shown
                && shown.port() == 9094
                && shown.key().equals("/etc/kafka/host.pem")
                && shown.listeners().containsAll(List.of("scram", "office")));
  }

  private Verdict checkGate(FakeQueries handshakes) {
    String started = cluster.file(PROPERTIES, "kafka", "node1").content();
    Gate gate =
        cluster.gates("kafka").stream()
            .filter(each -> each instanceof ListenersTrusted && "node1".equals(each.host()))
            .findFirst()
            .orElseThrow();
    FakeQueries node =
        (host, query) ->
            query instanceof NodeQuery.ConfigurationText
                ? new Answer.Text(started)
                : handshakes.answer(host, query);
    return gate.check(node);
  }

  @Test
  void theGateShakesHandsWithEachListenerUnderItsAdvertisedName() {
    List<String> asked = new ArrayList<>();
    Verdict verdict =
        checkGate((host, query) -> {
          NodeQuery.TlsClient client = (NodeQuery.TlsClient) query;
          asked.add(
              client.host() + ":" + client.port() + " " + client.name() + " " + client.trusted());
          return client.port() == 9097
              ? new Answer.Failure("no such name", true)
              : new Answer.Text("2030");
        });
    assertThat(asked)
        .containsExactly(
            "10.77.0.11:9095 10.77.0.11 /etc/kafka/authority.pem",
            "10.77.0.11:9094 10.77.0.11 /etc/kafka/clients-authority.pem",
            "10.77.0.11:9097 node1.example.com /etc/kafka/clients-authority.pem");
    assertThat(verdict.why()).isEqualTo("listener OFFICE as node1.example.com:443: no such name");
  }

  @Test
  void onlyARejectedCertificateCanEndTheWaitEarly() {
    assertThat(checkGate((host, query) -> new Answer.Failure("expired", true)))
        .isInstanceOfSatisfying(
            Verdict.NotYet.class,
            closed ->
                assertThat(closed.refusals())
                    .containsExactly(Map.entry("CERTIFICATE", Duration.ZERO)));
    assertThat(checkGate((host, query) -> new Answer.Failure("Connection refused", false)))
        .isInstanceOfSatisfying(
            Verdict.NotYet.class, closed -> assertThat(closed.refusals()).isEmpty());
  }

  @Test
  void theSummaryEndsWithThePortForPasswords() {
    assertThat(PlanContextBuilder.component("kafka").endpoints(cluster.planContext()))
        .containsExactly(
            "Kafka  SSL://10.77.0.11:9095,SSL://10.77.0.12:9095,SSL://10.77.0.13:9095",
            "Kafka  node1.example.com:443,node2.example.com:443,node3.example.com:443 (OFFICE)",
            "Kafka  10.77.0.11:9094,10.77.0.12:9094,10.77.0.13:9094 (SASL/SCRAM)");
  }

  @Test
  void aNameThatOnlyOtherClientsThanJavaAcceptDoesNotCloseTheGate() throws Exception {
    X509Certificate own = issuing.server(keys, Days.YEAR, "*.example.com");
    Answer refusal = handshake("TLSv1.3", "k_1.example.com", own, issuing.certificate());
    assertThat(refusal).isInstanceOf(Answer.Failure.class);
    cluster.set(LISTENERS + "/office/advertised", "k_1.example.com");
    Verdict verdict =
        checkGate((host, query) ->
            ((NodeQuery.TlsClient) query).port() == 9097 ? refusal : new Answer.Text("2030"));
    assertThat(verdict)
        .isInstanceOf(Verdict.Pass.class)
        .asString()
        .contains("10.77.0.11:9094 until 2030", "k_1.example.com:443 not tried");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
  void theHandshakeJudgesAsAClientDoesEvenIfTheServerWantsACertificate(String protocol)
      throws Exception {
    X509Certificate own = issuing.server(keys, Days.YEAR, "*.example.com");
    assertThat(handshake(protocol, "k1.example.com", own, issuing.certificate()))
        .isEqualTo(new Answer.Text(own.getNotAfter().toInstant().toString()));
    assertThat(handshake(protocol, "k1.example.org", own, issuing.certificate()))
        .isEqualTo(
            new Answer.Failure(
                "No subject alternative DNS name matching k1.example.org found.", true));
    assertThat(((Answer.Failure) handshake(protocol, "k1.example.com", own)).reason())
        .startsWith("PKIX path building failed: unable to find valid certification path");
  }

  private Answer handshake(String protocol, String name, X509Certificate... chain)
      throws Exception {
    KeyStore store = KeyStore.getInstance("JKS");
    store.load(null, null);
    store.setKeyEntry("own", keys.getPrivate(), new char[0], chain);
    KeyManagerFactory managers = KeyManagerFactory.getInstance("SunX509");
    managers.init(store, new char[0]);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(managers.getKeyManagers(), null, null);
    try (QueryHandler agent = new QueryHandler(folder, new HostDownloader(folder));
        SSLServerSocket server =
            (SSLServerSocket)
                context
                    .getServerSocketFactory()
                    .createServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      server.setNeedClientAuth(true);
      server.setEnabledProtocols(new String[] {protocol});
      CompletableFuture<String> served = CompletableFuture.supplyAsync(() -> serve(server));
      String trusted = folder.resolve("authority.crt").toString();
      Answer answer =
          agent.answer(
              new NodeQuery.TlsClient("127.0.0.1", server.getLocalPort(), name, trusted, 20_000));
      assertThat(served.get(60, TimeUnit.SECONDS)).isEqualTo("refused");
      return answer;
    }
  }

  private static String serve(SSLServerSocket server) {
    try (SSLSocket socket = (SSLSocket) server.accept()) {
      socket.startHandshake();
      return "accepted";
    } catch (IOException e) {
      return "refused";
    }
  }
}
