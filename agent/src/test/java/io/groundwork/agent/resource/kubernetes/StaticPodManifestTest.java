package io.groundwork.agent.resource.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Marks the manifests of a control plane with the renewal of their certificates. */
class StaticPodManifestTest {
  private static final String MARK = "    groundwork-certificates: \"second\"\n";

  private static StaticPodManifest manifest(String annotations) {
    return new StaticPodManifest(
        "etcd",
        "kind: Pod\nmetadata:\n"
            + annotations
            + "  labels:\n    tier: control-plane\nspec:\n  hostNetwork: true\n");
  }

  @Test
  void aLaterRenewalReplacesTheMark() throws IOException {
    StaticPodManifest marked = manifest("").withRenewal("first").withRenewal("second");

    assertThat(marked).isEqualTo(manifest("  annotations:\n" + MARK));
    assertThat(marked.renewal()).isEqualTo("second");
  }

  @Test
  void otherAnnotationsStay() throws IOException {
    assertThat(manifest("  annotations:\n    a: b\n").withRenewal("second"))
        .isEqualTo(manifest("  annotations:\n" + MARK + "    a: b\n"));
  }

  @Test
  void annotationsInAnotherLayoutAreNotDuplicated() {
    assertThatThrownBy(() -> manifest("  annotations: {a: b}\n").withRenewal("second"))
        .hasMessageContaining("etcd.yaml does not have kubeadm's layout");
  }
}
