package io.groundwork.agent.resource.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads the manifests of a control plane, and marks them with the renewal of the certificates. */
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

  @ParameterizedTest
  @CsvSource({
    "/var/lib/etcd, /var/lib/etcd, /var/lib/etcd, /var/lib/etcd",
    "/var/lib/etcd, /var/lib/etcd, /srv/restored, /srv/restored",
    "/var/lib/etcd/, /var/lib/etcd, \"/srv/restored/\" # by hand, /srv/restored",
    "/var/lib/etcd/new, /var/lib/etcd, /srv/etcd, /srv/etcd/new",
    "/data, /data, /data, /data"
  })
  void etcdsDataAreInTheVolumeThatIsMountedThere(
      String option, String mount, String volume, String expected) {
    String text =
        """
        spec:
          containers:
          - command:
            - --data-dir=%s
            name: etcd
            volumeMounts:
            - {name: all, mountPath: /var}
            - mountPath: %s
              name: etcd-data
          hostNetwork: true
          volumes:
          - {name: all, hostPath: {path: /other}}
          - hostPath:
              # path: /former
              path: %s
              type: DirectoryOrCreate
            name: etcd-data
        """
            .formatted(option, mount, volume);

    assertThat(new StaticPodManifest("etcd", text).hostDataDirectory()).isEqualTo(expected);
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
