package io.groundwork.controller.component.kafkaconnect.mirrors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.controller.component.kafka.accounts.ClientFiles;
import io.groundwork.controller.fixture.PlanContextBuilder;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientFileLoginTest {
  private static final char[] STORE = "store-secret".toCharArray();

  private String pem = "";

  @BeforeEach
  void issue(@TempDir Path folder) {
    PlanContextBuilder cluster = PlanContextBuilder.kafka4();
    cluster.set(
        "/components/security",
        "{encryption: required, authority: '"
            + folder.resolve("authority")
            + "', users: {mirror: {login: certificate}}}");
    var _ = cluster.preflight("security");
    pem =
        Objects.requireNonNull(
            ClientFiles.of(cluster.inventory(), "mirror", folder).get("client.pem"));
  }

  private static Map<String, String> read(String properties, byte[] store) throws IOException {
    return ClientFileLogin.of(
        "client",
        path -> path.equals("client") ? properties.getBytes(StandardCharsets.UTF_8) : store);
  }

  private static byte[] decode(String block) {
    return Base64.getMimeDecoder().decode(block.replaceAll("-----[A-Z ]+-----", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"JKS", "PKCS12"})
  void aStoreBecomesTheSameKeyAndCertificateAsPem(String type)
      throws GeneralSecurityException, IOException {
    Map<String, String> plain =
        read(
            "ssl.keystore.type=PEM\nssl.keystore.location=a\ngroup.id=ignored",
            pem.getBytes(StandardCharsets.UTF_8));
    assertThat(plain)
        .containsOnlyKeys(
            "ssl.keystore.type", "ssl.keystore.key", "ssl.keystore.certificate.chain");
    String chain = Objects.requireNonNull(plain.get("ssl.keystore.certificate.chain"));
    assertThat(chain).doesNotContain("PRIVATE");
    Certificate certificate =
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(chain.getBytes(StandardCharsets.UTF_8)));
    var key =
        KeyFactory.getInstance("EC")
            .generatePrivate(
                new PKCS8EncodedKeySpec(
                    decode(Objects.requireNonNull(plain.get("ssl.keystore.key")))));
    KeyStore store = KeyStore.getInstance(type);
    store.load(null, null);
    store.setKeyEntry("mirror", key, "key-secret".toCharArray(), new Certificate[] {certificate});
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    store.store(bytes, STORE);
    String file =
        "ssl.keystore.location=a\nssl.keystore.password=store-secret\nssl.key.password=key-secret\nssl.truststore.location=a\nssl.truststore.password=store-secret";

    Map<String, String> login = read(file, bytes.toByteArray());

    assertThat(login.toString()).doesNotContain("secret", "location");
    assertThat(decode(Objects.requireNonNull(login.get("ssl.keystore.key"))))
        .isEqualTo(key.getEncoded());
    assertThat(decode(Objects.requireNonNull(login.get("ssl.truststore.certificates"))))
        .isEqualTo(certificate.getEncoded());
    assertThatThrownBy(() -> read(file.replace("store-secret", "wrong"), bytes.toByteArray()))
        .hasMessage("a is no JKS or PKCS12 store, or has another password");
  }
}
