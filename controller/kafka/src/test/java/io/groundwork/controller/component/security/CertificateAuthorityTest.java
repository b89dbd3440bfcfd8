package io.groundwork.controller.component.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CertificateAuthorityTest {
  private static final List<String> LOCAL = List.of("127.0.0.1", "localhost");
  private final Instant now = Instant.now();
  private CertificateAuthority authority;

  @BeforeEach
  void create() throws IOException {
    authority = CertificateAuthority.create("prod", now);
  }

  private static Subject host(String name, List<String> addresses) {
    return new Subject(name, "hosts", addresses, 1);
  }

  @Test
  void theSameHostGetsTheSameCertificateUntilTheYearEnds() throws IOException {
    CertificateAuthority copy = CertificateAuthority.read(authority.key(), authority.certificate());
    HostCertificate first = authority.issue(host("node1", LOCAL), now);
    assertThat(copy.issue(host("node1", LOCAL), now)).isEqualTo(first);
    assertThat(copy.issue(host("node2", LOCAL), now).key()).isNotEqualTo(first.key());
    HostCertificate later = copy.issue(host("node1", LOCAL), now.plus(Duration.ofDays(366)));
    assertThat(later.key()).isNotEqualTo(first.key());
    assertThat(later.end()).isAfter(first.end());
    assertThat(first.end()).isAfter(now.plus(Duration.ofDays(300)));
  }

  @Test
  void hostsProveTheirNamesToEachOther() throws Exception {
    HostCertificate server = authority.issue(host("node1", LOCAL), now);
    HostCertificate client = authority.issue(host("node2", List.of("10.0.0.12")), now);
    assertThat(connect(server, client, authority)).isEqualTo("CN=node1,OU=hosts");
  }

  @Test
  void clustersAndHostsWithLongNamesGetCertificates() throws Exception {
    CertificateAuthority own = CertificateAuthority.create("c".repeat(63), now);
    String name = "kafka-broker-01." + "department.".repeat(5) + "example.com";
    HostCertificate certificate = own.issue(host(name, LOCAL), now);
    assertThat(connect(certificate, certificate, own)).isEqualTo("CN=" + name + ",OU=hosts");
  }

  @Test
  void aCertificateForAnotherAddressIsRefused() throws Exception {
    HostCertificate server = authority.issue(host("node1", List.of("10.0.0.11")), now);
    assertThatThrownBy(() -> connect(server, server, authority))
        .isInstanceOf(SSLHandshakeException.class);
  }

  @Test
  void aCertificateOfAnotherAuthorityIsRefused() throws Exception {
    CertificateAuthority other = CertificateAuthority.create("prod", now);
    HostCertificate server = authority.issue(host("node1", LOCAL), now);
    assertThatThrownBy(() -> connect(server, server, other))
        .isInstanceOf(SSLHandshakeException.class);
  }

  @Test
  void certificatesOfADerivedAuthorityAreForItsPurposeOnly() throws Exception {
    CertificateAuthority derived = authority.derive("ZooKeeper");
    HostCertificate member = derived.issue(host("node1", LOCAL), now);
    HostCertificate user = authority.issue(host("node1", LOCAL), now);
    assertThat(connect(member, member, derived)).isEqualTo("CN=node1,OU=hosts");
    assertThatThrownBy(() -> connect(user, user, derived))
        .isInstanceOf(SSLHandshakeException.class);
    assertThat(authority.derive("ZooKeeper").certificate()).isEqualTo(derived.certificate());
  }

  @Test
  void whileAnAuthorityIsReplacedEveryoneAcceptsEveryone() throws Exception {
    HostCertificate old = authority.issue(host("node1", LOCAL), now);
    CertificateAuthority next = CertificateAuthority.create("prod", now);
    HostCertificate renewed = new Authorities(next, authority).issue(host("node1", LOCAL), now);
    assertThat(connect(renewed, renewed, authority)).isEqualTo("CN=node1,OU=hosts");
    assertThat(connect(renewed, renewed, next)).isEqualTo("CN=node1,OU=hosts");
    assertThatThrownBy(() -> connect(old, renewed, next)).isInstanceOf(SSLHandshakeException.class);
  }

  @Test
  void aKeyThatDoesNotBelongToTheCertificateIsRefused() throws IOException {
    String other = CertificateAuthority.create("prod", now).key();
    assertThatThrownBy(() -> CertificateAuthority.read(other, authority.certificate()))
        .hasMessageContaining("does not belong");
  }

  /** Connects to the server at 127.0.0.1 and returns the name that it has proved. */
  private static String connect(
      HostCertificate server, HostCertificate client, CertificateAuthority trusted)
      throws Exception {
    try (SSLServerSocket listening =
        (SSLServerSocket) context(server, trusted).getServerSocketFactory().createServerSocket(0)) {
      listening.setNeedClientAuth(true);
      CompletableFuture<Void> accepted =
          CompletableFuture.runAsync(() -> {
            try (SSLSocket socket = (SSLSocket) listening.accept()) {
              socket.startHandshake();
              var _ = socket.getInputStream().read();
            } catch (IOException e) {
              // The client sees the reason.
            }
          });
      try (SSLSocket socket =
          (SSLSocket)
              context(client, trusted)
                  .getSocketFactory()
                  .createSocket("127.0.0.1", listening.getLocalPort())) {
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        X509Certificate shown = (X509Certificate) socket.getSession().getPeerCertificates()[0];
        return shown.getSubjectX500Principal().getName();
      } finally {
        listening.close();
        accepted.join();
      }
    }
  }

  private static SSLContext context(HostCertificate own, CertificateAuthority trusted)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    PrivateKey key =
        KeyFactory.getInstance("EC")
            .generatePrivate(new PKCS8EncodedKeySpec(EcKeys.content(own.key())));
    store.setKeyEntry("own", key, new char[0], chain(own.certificate()));
    store.setCertificateEntry("trusted", x509(trusted.certificate()));
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, new char[0]);
    KeyStore trust = KeyStore.getInstance("PKCS12");
    trust.load(null, null);
    trust.setCertificateEntry("trusted", x509(trusted.certificate()));
    TrustManagerFactory trusts = TrustManagerFactory.getInstance("PKIX");
    trusts.init(trust);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trusts.getTrustManagers(), null);
    return context;
  }

  private static Certificate[] chain(String pem) throws GeneralSecurityException {
    return CertificateFactory.getInstance("X.509")
        .generateCertificates(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)))
        .toArray(Certificate[]::new);
  }

  private static X509Certificate x509(String pem) throws GeneralSecurityException {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(pem.getBytes(StandardCharsets.UTF_8)));
  }
}
