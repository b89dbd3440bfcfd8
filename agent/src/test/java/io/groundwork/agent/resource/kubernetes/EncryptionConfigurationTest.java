package io.groundwork.agent.resource.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares a configuration with edits of it. */
class EncryptionConfigurationTest {
  private static final String PRESENT =
      """
      ---
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
        - resources:
            - secrets
          providers:
            - aescbc:
                keys:
                  - name: key-1 # name: first
                    secret: b2/+ZA==
            - identity: {}
        - resources: [carts.example.com]
          providers:
            - kms: {apiVersion: v2, name: vault, endpoint: "unix:///run/kms.sock"}
      """;

  private static List<String> missingIn(String next) {
    return new EncryptionConfiguration(PRESENT).missingIn(new EncryptionConfiguration(next));
  }

  @ParameterizedTest
  @CsvSource({
    "'key-1 #', 'key-1\n              secret: bmV3\n            - name: key-2 #', aescbc key-1 for secrets",
    "aescbc, aesgcm, aescbc key-1 for secrets",
    "- secrets, - configmaps, aescbc key-1 for secrets",
    "vault, other, kms vault for carts.example.com",
    "[carts, '[configmaps, carts', identity for configmaps"
  })
  void aKeyCountsOnlyWithItsResourceProviderAndName(String from, String to, String missing) {
    assertThat(missingIn(PRESENT.replace(from, to))).containsExactly(missing);
  }

  @Test
  void anotherSpellingAndAWildcardLoseNothing() {
    String json =
        """
        {"resources":[
          {"providers":[{"kms":{"name":"vault"}}],"resources":["carts.example.com"]},
          {"providers":[{"identity":{}},{"aescbc":{"keys":[{"secret":"b2/+ZA==","name":"key-1"}]}}],
           "resources":["*."]}],"kind":"EncryptionConfiguration"}
        """;
    assertThat(missingIn(json)).isEmpty();
  }
}
