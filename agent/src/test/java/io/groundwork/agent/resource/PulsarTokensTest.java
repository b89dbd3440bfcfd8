package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.groundwork.agent.resource.drift.Drift;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the tokens with the means of Pulsar: the public key. */
class PulsarTokensTest {
  private static final String PATH = "/etc/kubernetes/groundwork/pulsar-tokens.yaml";

  @TempDir Path root;
  private TempMachine machine;

  @BeforeEach
  void start() throws IOException {
    machine = new TempMachine(root);
    Files.createDirectories(root.resolve("etc/kubernetes/groundwork"));
  }

  private static PulsarTokens tokens(String... subjects) {
    return new PulsarTokens(PATH, "pulsar", "pulsar", List.of(subjects));
  }

  private String apply(PulsarTokens tokens) throws IOException {
    Drift drift = tokens.observe(machine.view());
    assertThat(drift.isEmpty()).isFalse();
    tokens.apply(machine.node(), drift);
    assertThat(tokens.observe(machine.view())).isEqualTo(Drift.NONE);
    return Files.readString(root.resolve(PATH.substring(1)));
  }

  private static byte[] value(String manifest, String key) {
    Matcher found = Pattern.compile("  " + key + ": (\\S+)").matcher(manifest);
    assertThat(found.find()).isTrue();
    return Base64.getDecoder().decode(found.group(1));
  }

  @Test
  void theTokenIsSignedForItsSubject() throws IOException, GeneralSecurityException {
    String manifest = apply(tokens("admin"));
    assertThat(manifest)
        .contains("name: \"pulsar-token-asymmetric-key\"", "name: \"pulsar-token-admin\"");
    String[] token =
        new String(value(manifest, "TOKEN"), StandardCharsets.US_ASCII).split("\\.", -1);
    assertThat(new String(Base64.getUrlDecoder().decode(token[1]), StandardCharsets.UTF_8))
        .isEqualTo("{\"sub\":\"admin\"}");
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initVerify(
        KeyFactory.getInstance("RSA")
            .generatePublic(new X509EncodedKeySpec(value(manifest, "PUBLICKEY"))));
    signature.update((token[0] + "." + token[1]).getBytes(StandardCharsets.US_ASCII));
    assertThat(signature.verify(Base64.getUrlDecoder().decode(token[2]))).isTrue();
  }

  @Test
  void anotherAdministratorKeepsTheKeys() throws IOException {
    byte[] key = value(apply(tokens("admin")), "PRIVATEKEY");
    String manifest = apply(tokens("admin", "proxy-admin"));
    assertThat(value(manifest, "PRIVATEKEY")).isEqualTo(key);
    assertThat(manifest).contains("name: \"pulsar-token-proxy-admin\"");
  }

  /** Another control plane node may have generated them, or the file was lost. */
  @Test
  void keysThatTheClusterHasAreKept() throws IOException {
    String earlier = apply(tokens("admin"));
    String privateKey = Base64.getEncoder().encodeToString(value(earlier, "PRIVATEKEY"));
    String publicKey = Base64.getEncoder().encodeToString(value(earlier, "PUBLICKEY"));
    Files.delete(machine.at(PATH));
    machine.kubernetes.pulsarSecrets =
        "pulsar-token-admin\t\t\npulsar-token-asymmetric-key\t" + privateKey + "\t" + publicKey;
    assertThat(apply(tokens("admin"))).isEqualTo(earlier);
  }

  @Test
  void noKeysAreGeneratedIfTheClusterDoesNotAnswer() {
    machine.kubernetes.pulsarSecrets = null;
    assertThatIOException()
        .isThrownBy(() -> tokens("admin").apply(machine.node(), Drift.NONE))
        .withMessage("the keys in the cluster cannot be read: connection refused");
  }

  @Test
  void driftContainsNoSecret() throws IOException {
    String manifest = apply(tokens("admin"));
    Drift drift = tokens("other").observe(machine.view());
    assertThat(drift.toString())
        .doesNotContain(Base64.getEncoder().encodeToString(value(manifest, "PRIVATEKEY")));
  }
}
