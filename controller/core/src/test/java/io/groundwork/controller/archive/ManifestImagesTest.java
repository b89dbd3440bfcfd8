package io.groundwork.controller.archive;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finds the images that a bundle needs for a manifest. */
class ManifestImagesTest {
  private static final String DIGEST = "@sha256:" + "ab".repeat(32);

  /** Kubernetes chooses the default by the tag, in SetDefaults_Container. */
  @ParameterizedTest
  @CsvSource({
    "web:latest@, '', true",
    "web@, '', false",
    "web:1@, '', false",
    "web:latest@, IfNotPresent, false",
    "web, '', true",
    "web, '\"\"', true"
  })
  void theTagLatestIsAlwaysPulledAlsoBesideADigest(String name, String policy, boolean isPulled) {
    String image = name.replace("@", DIGEST);
    assertThat(
            ManifestText.images(
                "a", "containers: [{image: '%s', imagePullPolicy: %s }]".formatted(image, policy)))
        .containsExactly(isPulled ? image + ManifestText.ALWAYS : image);
  }

  @Test
  void theImagesThatAnOperatorStartsAreFound() {
    String manifest =
        """
        {kind: Prometheus, spec: {image: "quay.io/prometheus/prometheus:v3.5.0", version: v3.5.0}}
        ---
        {kind: Alertmanager, spec: {image: "quay.io/prometheus/alertmanager:v0.28.1"}}
        ---
        {kind: Cluster, spec: {imageName: "ghcr.io/cloudnative-pg/postgresql:17"}}
        ---
        {kind: ConfigMap, data: {ROOK_CSI_CEPH_IMAGE: "quay.io/cephcsi/cephcsi:v3.6.2", ROOK_LOG_LEVEL: INFO}}
        ---
        kind: Pod
        spec:
          containers:
            - image: operator:1
              args: ["--prometheus-config-reloader=quay.io/prometheus-operator/prometheus-config-reloader:v0.85.0"]
              env: [{name: RELATED_IMAGE, value: "registry.test:5000/agent%s"}, {name: FROM_FIELD}]
        """
            .formatted(DIGEST);
    assertThat(ManifestText.images("a", manifest))
        .containsExactlyInAnyOrder(
            "quay.io/prometheus/prometheus:v3.5.0",
            "quay.io/prometheus/alertmanager:v0.28.1",
            "ghcr.io/cloudnative-pg/postgresql:17",
            "operator:1",
            "quay.io/cephcsi/cephcsi:v3.6.2",
            "quay.io/prometheus-operator/prometheus-config-reloader:v0.85.0",
            "registry.test:5000/agent" + DIGEST);
  }

  @Test
  void otherTextsAreNoImages() {
    String manifest =
        """
        {kind: Machine, spec: {image: ubuntu, logo: {image: "https://a.test/b:1"}, properties: {image: {type: string}}}}
        ---
        containers:
          - args: ["--taint=node.kubernetes.io/unready:NoSchedule", "--url=https://a.test/b:1.0", "a.test:9092", 1, null]
        """;
    assertThat(ManifestText.images("a", manifest)).isEmpty();
  }
}
