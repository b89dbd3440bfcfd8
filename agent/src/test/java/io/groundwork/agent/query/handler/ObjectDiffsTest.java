package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ObjectDiffsTest {
  @Test
  void theCopyOfASecretInKubectlsAnnotationIsMasked() {
    String diff =
        """
   diff -u -N -U99999 /tmp/LIVE/v1.Secret.shop.key /tmp/MERGED/v1.Secret.shop.key
   @@ -1,4 +1,4 @@
    metadata:
      annotations:
        kubectl.kubernetes.io/last-applied-configuration: |
   -      {"apiVersion":"v1","stringData":{"key":"hunter2"}}
   """;
    assertThat(ObjectDiffs.read(diff).get("Secret shop/key"))
        .contains("last-applied")
        .doesNotContain("hunter2");
  }
}
