package io.groundwork.login;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLSession;
import javax.security.auth.x500.X500Principal;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OutsidePrincipalBuilderTest {
  private static final InetAddress CLIENT = InetAddress.getLoopbackAddress();

  private final OutsidePrincipalBuilder builder = new OutsidePrincipalBuilder();
  private Path file;

  @BeforeEach
  void listUsers(@TempDir Path folder) throws IOException {
    file = folder.resolve("users.properties");
    Files.writeString(
        file,
        """
        oauth.shop.orders=3f2a
        kerberos.etl=etl@EXAMPLE.COM
        company-certificate.billing=CN=billing,2.5.4.12=Robot,O=M\\u00fcller\\\\, Inc.
        """);
    builder.configure(Map.of(OutsidePrincipalBuilder.USERS, file.toString()));
  }

  private static <T> T answering(Class<T> type, Map<String, Object> answers) {
    return type.cast(
        Proxy.newProxyInstance(
            OutsidePrincipalBuilderTest.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> answers.get(method.getName())));
  }

  private KafkaPrincipal sasl(String mechanism, String name) {
    SaslServer server =
        answering(
            SaslServer.class, Map.of("getMechanismName", mechanism, "getAuthorizationID", name));
    return builder.build(
        new SaslAuthenticationContext(server, SecurityProtocol.SASL_SSL, CLIENT, "SSO"));
  }

  private KafkaPrincipal certificate(String subject) {
    SSLSession session =
        answering(SSLSession.class, Map.of("getPeerPrincipal", new X500Principal(subject)));
    return builder.build(new SslAuthenticationContext(session, CLIENT, "APPS"));
  }

  @ParameterizedTest
  @CsvSource({
    "OAUTHBEARER, 3f2a, User:oauth:shop.orders",
    "GSSAPI, etl@EXAMPLE.COM, User:kerberos:etl",
    "OAUTHBEARER, groundwork, User:unlisted-oauth:groundwork",
    "OAUTHBEARER, ANONYMOUS, User:unlisted-oauth:ANONYMOUS",
    "OAUTHBEARER, shop.orders, User:unlisted-oauth:shop.orders",
    "OAUTHBEARER, etl@EXAMPLE.COM, User:unlisted-oauth:etl@EXAMPLE.COM",
    "GSSAPI, etl@OTHER.COM, User:unlisted-kerberos:etl@OTHER.COM",
    "GSSAPI, etl/admin@EXAMPLE.COM, User:unlisted-kerberos:etl/admin@EXAMPLE.COM"
  })
  void onlyAListedNameOfTheSameLoginIsAUser(String mechanism, String name, String principal) {
    assertThat(sasl(mechanism, name)).hasToString(principal);
  }

  @Test
  void aCertificateIsKnownByItsFullSubjectHoweverItsTextsAreEncoded() {
    String robotInUtf8 = "#0c05526f626f74";
    assertThat(certificate("CN=billing, T=" + robotInUtf8 + ", O=\"Müller, Inc.\""))
        .hasToString("User:company-certificate:billing");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "CN=billing",
        "CN=groundwork",
        "CN=node1,OU=groundwork-hosts",
        "CN=Billing,T=Robot,O=Müller\\, Inc.",
        "CN=billing\\, T\\=Robot,O=Müller\\, Inc."
      })
  void anyOtherCertificateLosesItsConnection(String subject) {
    assertThatThrownBy(() -> certificate(subject)).hasMessageContaining("no user in");
  }

  @Test
  void aControllerWithoutThisClassReadsTheForwardedName() {
    KafkaPrincipal etl = sasl("GSSAPI", "etl@EXAMPLE.COM");
    assertThat(new DefaultKafkaPrincipalBuilder(null, null).deserialize(builder.serialize(etl)))
        .isEqualTo(etl);
  }

  @Test
  void aChangedListCountsASecondLaterAndAMissingOneChangesNothing() throws IOException {
    AtomicLong nanos = new AtomicLong();
    ListedUsers users = new ListedUsers(file, nanos::get);
    assertThat(users.find("oauth", "3f2a")).isEqualTo("shop.orders");

    Files.writeString(file, "oauth.audit=77\n");
    nanos.addAndGet(1_000_000_000);
    assertThat(users.find("oauth", "3f2a")).isNull();

    Files.delete(file);
    nanos.addAndGet(1_000_000_000);
    assertThat(users.find("oauth", "77")).isEqualTo("audit");
  }
}
