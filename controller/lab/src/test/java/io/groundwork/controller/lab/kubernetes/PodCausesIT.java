package io.groundwork.controller.lab.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.lab.CommandOutput;
import io.groundwork.controller.lab.Groundwork;
import io.groundwork.controller.lab.Lab;
import io.groundwork.controller.lab.LabState;
import io.groundwork.controller.lab.OnLab;
import io.groundwork.controller.lab.Suite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Checks the causes that only a real kubelet reports. */
@Tag(Suite.KUBERNETES)
@OnLab(LabState.KUBERNETES)
class PodCausesIT {
  private static final String DEPLOYMENT =
      """
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: %1$s}
      spec:
        selector: {matchLabels: {app: %1$s}}
        template:
          metadata: {labels: {app: %1$s}}
          spec:
            terminationGracePeriodSeconds: 1
            tolerations: [{operator: Exists}]
            volumes: [{name: token, %2$s}]
            containers: [{name: c, image: "IMAGE", volumeMounts: [{name: token, mountPath: /token}], %3$s}]
      """;
  private static final String JOB =
      """
      ---
      apiVersion: batch/v1
      kind: Job
      metadata: {name: certificates}
      spec:
        template:
          spec:
            restartPolicy: Never
            tolerations: [{operator: Exists}]
            containers: [{name: c, image: "IMAGE", command: [sleep, "40"]}]
      """;
  private static final String EMPTY = "emptyDir: {}";
  private static final String SLEEP = "command: [sleep, infinity], ";

  private final Lab lab;

  PodCausesIT(Lab lab) {
    this.lab = lab;
  }

  private CommandOutput install(Path folder, String manifest) throws IOException {
    String image = "zookeeper:" + lab.inventory().get("/components/kubernetes-zookeeper/version");
    Path file = Files.writeString(folder.resolve("pods.yaml"), manifest.replace("IMAGE", image));
    return Groundwork.install(
        LabState.KUBERNETES
            .inventory(lab)
            .set("/components/kubeadm/cluster/manifests", "{pods: {file: %s}}".formatted(file)));
  }

  @Test
  void everyCauseIsQuotedAndACertainOneEndsTheWait(@TempDir Path folder) throws IOException {
    String manifest =
        DEPLOYMENT.formatted(
                "team-secrets",
                EMPTY,
                SLEEP + "securityContext: {runAsNonRoot: true, runAsUser: 0}")
            + DEPLOYMENT.formatted("volume", "secret: {secretName: absent}", SLEEP)
            + DEPLOYMENT.formatted(
                "variables", EMPTY, SLEEP + "envFrom: [{configMapRef: {name: absent}}]")
            + DEPLOYMENT.formatted(
                "probe", EMPTY, SLEEP + "readinessProbe: {tcpSocket: {port: 81}, periodSeconds: 2}")
            + DEPLOYMENT.formatted(
                "crash",
                EMPTY,
                "command: [sh, -c, 'echo no database; exit 7'], readinessProbe: {tcpSocket: {port: 81}}");

    JsonNode gate =
        install(folder, manifest).expectExit(3).events("gate").stream()
            .filter(event -> event.path("gate").asString("").equals("manifest pods ready"))
            .findFirst()
            .orElseThrow();
    lab.asRoot(
        "node1",
        "kubectl --kubeconfig=/etc/kubernetes/admin.conf delete deployments --all --cascade=foreground");

    assertThat(gate.path("verdict").asString("")).isEqualTo("never");
    assertThat(gate.path("millis").asLong())
        .as("30 s, and the start of five pods")
        .isLessThan(45_000);
    assertThat(gate.path("why").asString(""))
        .contains(
            "breaks non-root policy",
            "secret \"absent\" not found",
            "configmap \"absent\" not found",
            "Readiness probe failed",
            "exit code 7): no database");
  }

  @Test
  void aSecretThatComesWhileAJobRunsIsAwaitedWithItsReason(@TempDir Path folder)
      throws IOException {
    // The lab's images have no client for the API, so the node creates the Secret in the Job's
    // place.
    lab.asRoot(
        "node1",
        """
        systemd-run --setenv=KUBECONFIG=/etc/kubernetes/admin.conf --setenv=PATH="$PATH" sh -c \\
          'until kubectl get job certificates; do sleep 1; done; sleep 35; kubectl create secret generic late'
        """);

    CommandOutput output =
        install(
            folder,
            JOB
                + DEPLOYMENT.formatted(
                    "web", EMPTY, SLEEP + "envFrom: [{secretRef: {name: late}}]"));

    assertThat(output.expectExit(0).events("note"))
        .map(note -> note.path("text").asString(""))
        .anyMatch(text ->
            text.startsWith("waiting: gate manifest pods ready")
                && text.contains("secret \"late\" not found"));
  }
}
