package io.groundwork.controller.component.kafka.logins;

import static io.groundwork.controller.component.kafka.logins.CompanyCluster.LISTENERS;
import static io.groundwork.controller.component.kafka.logins.CompanyCluster.SECURITY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoginValidationTest {
  @TempDir private Path folder;
  @RegisterExtension private final CompanyCluster company = new CompanyCluster(() -> folder);

  @Test
  void allLoginsTogetherAreValid() throws IOException {
    assertThat(company.withLogins().validate().messages()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          security/oauth/issuer | login.example.com | the issuer is not a valid address
          security/oauth/issuer | https://a.example.com/.well-known/openid-configuration | the issuer is not a valid address
          security/oauth/issuer | https://me:word@a.example.com | the issuer is not a valid address
          security/oauth/issuer | http://login.example.com | warning: the issuer does not use TLS
          security/oauth/issuer | https://login.microsoftonline.com/3f2a/v2.0 | warning: Entra ID's tokens have another issuer
          security/oauth/token_issuer | 'urn:trust ' | token_issuer is empty, or has outer spaces
          security/users/billing/subject | 'subject=CN = billing, O = Example' | warning: the subject of billing looks like OpenSSL's default
          security/users/billing/subject | 'C=DE, O=Example, CN=billing' | warning: the subject of billing looks like OpenSSL's default
          security/oauth/token_endpoint | /token | token_endpoint is not a valid address
          security/oauth/audience | ' kafka' | audience or name_claim is empty
          security/oauth/authority | /nowhere.crt | oauth.authority cannot be used
          security/kerberos/realm | 'EXAMPLE COM' | is not a valid realm
          security/kerberos/realm | example.com | has no key for kafka/node1.example.com@example.com; it has kafka/node1.example.com@EXAMPLE.COM
          security/kerberos/kdcs | ['dc1:70000'] | kdcs is not a list of servers
          security/kerberos/keytab | /nowhere | cannot be used: it is missing
          security/users/billing/subject | /O=Example/CN=billing | the subject of billing is missing or not valid
          security/users/shop | {login: company-certificate} | the subject of shop is missing or not valid
          security/users/shop | {login: kerberos, subject: etl@EXAMPLE.COM} | etl and shop are both etl@EXAMPLE.COM
          security/users/groundwork | {login: oauth} | 'groundwork' is not a valid name
          security/users/groundwork-placeholder-64309 | {} | is not a valid name
          security/users/alice/subject | CN=alice | alice has a subject, but Groundwork issues its password
          security/users/etl/renewal | 2 | etl logs in with kerberos, but has a password or a renewal
          kafka/listeners/realm/advertised | 10.0.0.1 | advertises no name
          kafka/listeners/sso/login | password | orders logs in with oauth, but no listener offers that
          kafka/version | 2.8.2 | needs Kafka 3.5 or later
          kafka-controller/properties | {allow.everyone.if.no.acl.found: true} | would give access to every token
          kafka/jvm_options | [-Djava.security.krb5.conf=/x] | java.security.krb5 is set
          kafka/properties | {allow.everyone.if.no.acl.found: true} | would give access to every token
          kafka/properties | {principal.builder.class: com.example.Names} | controllers might not read the principals
          kafka/properties | {listener.name.sso.oauthbearer.sasl.server.callback.handler.class: a.B} | cannot be set as a property
          """)
  void aContradictionIsNamed(String path, String value, String message) throws IOException {
    assertThat(company.withLogins().set("/components/" + path, value).validate().messages())
        .anySatisfy(each -> assertThat(each).contains(message));
  }

  @ParameterizedTest
  @CsvSource({
    "oauth, there is no provider",
    "kerberos, there is no realm",
    "certificates, the company's CA is unknown"
  })
  void aListenerNeedsItsServer(String block, String message) throws IOException {
    assertThat(company.withLogins().remove(SECURITY + "/" + block).validate().messages())
        .singleElement()
        .asString()
        .endsWith(message);
  }

  @Test
  void aKeytabWithWeakKeysOrWithDamageIsNamedAtItsHost() throws IOException {
    PlanContextBuilder cluster = company.withLogins();
    company.writeKeytab("node1", "kafka/node1.example.com@EXAMPLE.COM", 23);
    byte[] whole = Files.readAllBytes(company.file("node2.keytab"));
    Files.write(company.file("node2.keytab"), Arrays.copyOf(whole, whole.length - 30));
    Files.writeString(company.file("node3.keytab"), Base64.getEncoder().encodeToString(whole));

    assertThat(cluster.validate().messagesWithPlace())
        .satisfiesExactly(
            one -> assertThat(one).startsWith("hosts.node1.").contains("refuses as weak"),
            two -> assertThat(two).startsWith("hosts.node2.").contains("it is damaged"),
            three -> assertThat(three).startsWith("hosts.node3.").contains("it is not a keytab"));
  }

  @ParameterizedTest
  @ValueSource(strings = {SECURITY + "/users/etl/login", LISTENERS + "/sso/login"})
  void ldapPointsToOAuth(String path) throws IOException {
    PlanContextBuilder cluster = company.withLogins().set(path, "LDAP");
    assertThatThrownBy(cluster::inventory)
        .hasMessageContaining("Apache Kafka has no login with LDAP; use oauth");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "subject=CN=a,O=Example\\, Inc.",
        "O=Example,CN=a",
        "CN=a, O=Example",
        "subject=CN = a"
      })
  void aSubjectInTheOrderOfRfc2253GetsNoWarning(String subject) {
    assertThat(CompanySubject.looksReversed(subject)).isFalse();
  }
}
