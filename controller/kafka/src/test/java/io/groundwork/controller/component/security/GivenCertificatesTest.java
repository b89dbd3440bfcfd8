package io.groundwork.controller.component.security;

import static io.groundwork.controller.fixture.CompanyAuthority.pem;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.fixture.CompanyAuthority;
import io.groundwork.controller.fixture.CompanyAuthority.Days;
import io.groundwork.controller.fixture.HostsYaml;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GivenCertificatesTest {
  private static final String ADDRESS = "10.0.0.11";
  private static final String EXPORT =
      "openssl pkcs12 -export -inkey node1.key -in node1.crt -certfile authority.crt -out node1.p12 ";

  private static KeyPair rsa;
  private static KeyPair ec;
  private static CompanyAuthority root;
  private static CompanyAuthority otherRoot;
  private static CompanyAuthority issuing;

  private final Host host = HostsYaml.host("{address: " + ADDRESS + "}");
  @TempDir private Path folder;

  @BeforeAll
  static void createAuthorities() throws Exception {
    rsa = CompanyAuthority.keys("RSA");
    ec = CompanyAuthority.keys("EC");
    root = CompanyAuthority.root("Root");
    otherRoot = CompanyAuthority.root("Other Root");
    issuing = root.intermediate("Issuing", CompanyAuthority.keys("EC"), Days.DECADE);
  }

  @BeforeEach
  void trustABundle() throws IOException {
    trust(otherRoot.certificate(), root.certificate());
  }

  private void trust(X509Certificate... certificates) throws IOException {
    Files.writeString(folder.resolve("authority.crt"), pem(certificates));
  }

  private X509Certificate issue(CompanyAuthority signer, KeyPair keys, Days days) throws Exception {
    X509Certificate own = signer.server(keys, days, ADDRESS);
    CompanyAuthority.write(folder, "node1", keys, own, signer.certificate());
    return own;
  }

  private void run(String script) throws Exception {
    Files.writeString(folder.resolve("word"), "pä ss$\n");
    var _ = CompanyAuthority.run(folder, script);
  }

  private String problem() {
    Violation violation = new GivenCertificates(folder).check(host);
    return violation == null
        ? ""
        : (violation.isWarning() ? "W " : "E ") + violation.message().replace(folder + "/", "");
  }

  private String installed(int index) {
    return ((File) new GivenCertificates(folder).files(host, "kafka").get(index)).content();
  }

  /** Loads the host's files with Kafka's own reader. */
  private void assertKafkaShows(KeyPair keys, X509Certificate... chain) throws Exception {
    assertThat(problem()).isEmpty();
    Map<String, Object> settings = new HashMap<>(GivenCertificates.kafkaProperties(""));
    settings.put(
        "ssl.keystore.location",
        Files.writeString(folder.resolve("own.pem"), installed(0)).toString());
    settings.put("ssl.truststore.type", "PEM");
    settings.put(
        "ssl.truststore.location",
        Files.writeString(folder.resolve("roots.pem"), installed(1)).toString());
    try (DefaultSslEngineFactory kafka = new DefaultSslEngineFactory()) {
      kafka.configure(new ConfigDef().withClientSslSupport().parse(settings));
      KeyStore store = kafka.keystore();
      String alias = store.aliases().nextElement();
      assertThat(store.getCertificateChain(alias)).containsExactly(chain);
      assertThat(store.getKey(alias, null).getAlgorithm())
          .isEqualTo(keys.getPrivate().getAlgorithm());
      assertThat(Collections.list(kafka.truststore().aliases())).isNotEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          RSA | openssl rsa -traditional -in node1.key
          RSA | openssl rsa -traditional -aes256 -passout file:word -in node1.key
          RSA | openssl rsa -traditional -des3 -passout file:word -in node1.key
          RSA | openssl pkcs8 -topk8 -passout file:word -in node1.key
          RSA | openssl pkcs8 -topk8 -v2 des3 -v2prf hmacWithSHA1 -passout file:word -in node1.key
          RSA | openssl pkcs8 -topk8 -v1 PBE-SHA1-3DES -passout file:word -in node1.key
          RSA | cat node1.crt node1.key
          RSA | iconv -t UTF-16 node1.key
          EC  | openssl ecparam -name prime256v1; openssl ec -in node1.key
          EC  | openssl ec -aes128 -passout file:word -in node1.key
          EC  | openssl pkcs8 -topk8 -v2 aes128 -v2prf hmacWithSHA512 -passout file:word -in node1.key
          EC  | printf 'Bag Attributes\\n  friendlyName: \\xc3\\xa4\\n'; sed 's/$/\\r/' <(openssl ec -in node1.key)
          EC  | printf '\\xef\\xbb\\xbf'; sed 's/^/  /' node1.key
          """)
  void keysAreReadInTheirUsualForms(String algorithm, String convert) throws Exception {
    KeyPair keys = algorithm.equals("RSA") ? rsa : ec;
    X509Certificate own = issue(issuing, keys, Days.YEAR);
    run("(" + convert + ") >new; mv new node1.key; sed 's/$/\\r/' word >node1.password");
    assertKafkaShows(keys, own, issuing.certificate());
  }

  @ParameterizedTest
  @CsvSource({
    "-passout file:node1.password",
    "-passout file:node1.password -legacy",
    "-passout file:node1.password -keypbe NONE -certpbe NONE -nomac",
    "-passout pass: && rm node1.password",
    "-passout pass: -legacy && rm node1.password"
  })
  void aPkcs12FileIsRead(String options) throws Exception {
    X509Certificate own = issue(issuing, rsa, Days.YEAR);
    run("cp word node1.password; " + EXPORT + options + "; rm node1.crt");
    assertKafkaShows(rsa, own, issuing.certificate());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          cat root issuing own
          cat issuing own own authority.crt
          printf %s "$(cat own)" "$(cat issuing)"
          cat own issuing node1.key
          openssl crl2pkcs7 -nocrl -certfile issuing -certfile own
          openssl crl2pkcs7 -nocrl -certfile own -certfile issuing | sed s/PKCS7/CERTIFICATE/
          openssl crl2pkcs7 -nocrl -certfile issuing -certfile own -outform DER
          openssl x509 -outform DER -in own && cat issuing >>authority.crt
          """)
  void chainsArePutInOrder(String arrange) throws Exception {
    X509Certificate own = issue(issuing, ec, Days.YEAR);
    Files.writeString(folder.resolve("own"), pem(own));
    Files.writeString(folder.resolve("issuing"), pem(issuing.certificate()));
    Files.writeString(folder.resolve("root"), pem(root.certificate()));
    run("(" + arrange + ") >node1.crt");
    assertKafkaShows(ec, own, issuing.certificate());
  }

  @Test
  void filesThatKafkaCanReadReachTheHostAsTheyAre() throws Exception {
    X509Certificate own = issuing.server(rsa, Days.YEAR, ADDRESS);
    String key = "# A comment.\n" + pem(rsa).replace("\n", "\r\n");
    String chain = "Bag Attributes\n" + pem(own, issuing.certificate(), root.certificate()) + "\n";
    String authority = "subject=Root\r\n" + pem(root.certificate()).replace("\n", "\r\n");
    Files.writeString(folder.resolve("node1.key"), key);
    Files.writeString(folder.resolve("node1.crt"), chain);
    Files.writeString(folder.resolve("authority.crt"), authority);
    assertThat(installed(0))
        .isEqualTo(
            "Valid until " + own.getNotAfter().toInstant() + "\n" + key.strip() + "\n" + chain);
    assertThat(installed(1)).isEqualTo(authority);
    assertKafkaShows(rsa, own, issuing.certificate(), root.certificate());
  }

  @Test
  void aKeyInTheAuthoritysFileStaysOnThisMachine() throws Exception {
    Files.writeString(folder.resolve("authority.crt"), pem(root.certificate()) + pem(root.keys()));
    assertThat(new GivenCertificates(folder).authority()).isEqualTo(pem(root.certificate()));
  }

  @Test
  void anIntermediateOrTheCertificateItselfMayBeTrusted() throws Exception {
    X509Certificate own = issue(issuing, ec, Days.YEAR);
    trust(issuing.certificate());
    assertKafkaShows(ec, own, issuing.certificate());

    CompanyAuthority self = CompanyAuthority.root("self", ec, Days.YEAR);
    CompanyAuthority.write(folder, "node1", ec, self.certificate());
    trust(self.certificate());
    assertKafkaShows(ec, self.certificate());
  }

  @Test
  void expiredTwinsOfAuthoritiesAreSkipped() throws Exception {
    Days past = new Days(-900, -1);
    X509Certificate own = issuing.server(ec, Days.YEAR, ADDRESS);
    X509Certificate former = root.intermediate("Issuing", issuing.keys(), past).certificate();
    CompanyAuthority.write(folder, "node1", ec, own, former, issuing.certificate());
    trust(CompanyAuthority.root("Root", root.keys(), past).certificate(), root.certificate());
    assertKafkaShows(ec, own, issuing.certificate());
  }

  @Test
  void aNewIntermediateAloneIsAChange() throws Exception {
    X509Certificate own = issue(issuing, ec, Days.YEAR);
    String before = new GivenCertificates(folder).fingerprint(host);
    X509Certificate renewed =
        root.intermediate("Issuing", issuing.keys(), Days.DECADE).certificate();
    CompanyAuthority.write(folder, "node1", ec, own, renewed);
    assertThat(new GivenCertificates(folder).fingerprint(host)).isNotEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({
    "-1, 6, ''",
    "-60, 30, ''",
    "-9, 1, W node1.crt expires at",
    "-630, 100, W node1.crt expires at",
    "-9, -1, E node1.crt has expired",
    "1, 9, E node1.crt is not valid yet"
  })
  void theWarningGoesByTheShareOfLifeThatIsLeft(int from, int until, String problem)
      throws Exception {
    var _ = issue(issuing, ec, new Days(from, until));
    assertThat(problem()).startsWith(problem);
    assertThat(problem().isEmpty()).isEqualTo(problem.isEmpty());
  }

  @Test
  void theDatesOfAnIntermediateCount() throws Exception {
    X509Certificate unused =
        issue(root.intermediate("Old", rsa, new Days(-900, 10)), ec, Days.YEAR);
    assertThat(problem()).startsWith("W node1.crt depends on CN=Old, O=Example, which expires at");
    unused = issue(root.intermediate("Old", rsa, new Days(-900, -1)), ec, Days.YEAR);
    assertThat(problem()).startsWith("E node1.crt depends on CN=Old, O=Example, which has expired");
  }

  @Test
  void whatClientsWouldRefuseIsRefused() throws Exception {
    var _ = issue(CompanyAuthority.root("Root"), ec, Days.YEAR);
    assertThat(problem()).contains("cannot be used with authority.crt", "issuer CN=Root");

    CompanyAuthority tooDeep = issuing.intermediate("Deep", rsa, Days.DECADE);
    X509Certificate own = tooDeep.server(ec, Days.YEAR, ADDRESS);
    CompanyAuthority.write(folder, "node1", ec, own, tooDeep.certificate(), issuing.certificate());
    assertThat(problem()).contains("cannot be used with authority.crt", "pathLenConstraint");

    CompanyAuthority.write(
        folder, "node1", ec, root.issue(ec, Days.YEAR, KeyPurposeId.id_kp_clientAuth, ADDRESS));
    assertThat(problem()).isEqualTo("E node1.crt is not for servers");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "keyEncipherment | E node1.crt does not let its key sign",
        "keyEncipherment,digitalSignature | ''"
      })
  void aKeyUsageMustAllowSignatures(String usage, String expected) throws Exception {
    Files.writeString(folder.resolve("node1.key"), pem(rsa));
    run(
        "openssl req -x509 -key node1.key -subj /CN=node1 -addext keyUsage="
            + usage
            + " | tee node1.crt >authority.crt");
    assertThat(problem()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          rm node1.key node1.crt                                 | E node1.key is missing, and so is node1.p12
          rm authority.crt                                       | E authority.crt is missing
          : >authority.crt                                       | E authority.crt contains no certificate
          echo '<html>' >node1.crt                               | E node1.crt cannot be read as certificates
          sed -i '$d' node1.crt                                  | E node1.crt lacks the line -----END CERTIFICATE-----
          openssl x509 -in node1.crt >new; mv new node1.crt      | E node1.crt cannot be used with authority.crt: its chain ends at the issuer CN=Issuing
          cp node1.crt node1.key                                 | E node1.key contains no key in PEM form
          sed -i 3d node1.key                                    | E node1.key has a block PRIVATE KEY that cannot be read
          openssl ecparam -genkey -name secp384r1 >node1.key     | E node1.key does not belong to node1.crt
          openssl genpkey -algorithm ed25519 >node1.key          | E node1.key has a kind of key that Kafka cannot read
          openssl ecparam -genkey -name secp256k1 >node1.key     | E node1.key has a key that Java cannot use
          LOCK                                                   | E node1.key is encrypted
          LOCK; echo wrong >node1.password                       | E node1.key cannot be opened with the password in node1.password
          LOCK -scrypt; cp word node1.password                   | E node1.key is encrypted with an unsupported algorithm
          EXPORT -passout file:word; rm node1.crt                | E node1.p12 is encrypted
          EXPORT -passout pass:a; rm node1.crt; cp word node1.password | E node1.p12 cannot be opened with the password in
          EXPORT -passout pass: -nokeys; rm node1.crt            | E node1.p12 contains 0 keys
          mv node1.crt node1.p12                                 | E node1.p12 is not a PKCS #12 file
          EXPORT -passout pass:                                  | W node1.p12 is ignored, because there is node1.crt
          """)
  void badFilesAreNamed(String damage, String problem) throws Exception {
    var _ = issue(issuing, rsa, Days.YEAR);
    run(
        damage
            .replace("EXPORT", EXPORT)
            .replace(
                "LOCK",
                "mv node1.key plain; openssl pkcs8 -topk8 -passout file:word -in plain -out node1.key"));
    assertThat(problem()).startsWith(problem);
  }
}
