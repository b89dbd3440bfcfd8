package io.groundwork.controller.component.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.component.Verdict;
import org.junit.jupiter.api.Test;

/** Checks the gate of Groundwork's own workloads. ManifestReadyTest has the causes of pods. */
class WorkloadReadyTest {
  private final FakeApiServer cluster = new FakeApiServer();

  private Verdict check(String status) {
    cluster.put(
        "StatefulSet",
        "kafka",
        "spec: {replicas: 2}, status: {observedGeneration: 1, %s}".formatted(status));
    return check();
  }

  private Verdict check() {
    return new WorkloadReady("kubernetes-kafka", "cp1", "statefulset", "a", "kafka").check(cluster);
  }

  @Test
  void passesWhenAllPodsAreReadyWithTheNewConfiguration() {
    assertThat(check("readyReplicas: 2, updatedReplicas: 1").why())
        .isEqualTo("2 of 2 pods ready, 1 with the new configuration");
    assertThat(check("updatedReplicas: 2")).isEqualTo(new Verdict.Pass("2 of 2 pods ready"));
  }

  @Test
  void anOldPodDoesNotCountAsReady() {
    assertThat(check("readyReplicas: 2, updatedReplicas: 2, replicas: 3"))
        .isEqualTo(new Verdict.NotYet("2 of 2 pods ready, but not yet with the new configuration"));
  }

  @Test
  void waitsForAWorkloadThatDoesNotExistYet() {
    assertThat(check()).isEqualTo(new Verdict.NotYet("kafka does not exist yet"));
  }

  @Test
  void theMissingImageOfInitContainersIsReportedOnceAndEndsTheWait() {
    String status =
        "initContainerStatuses: [{state: {waiting: {reason: %s, message: '%slab:9: not found'}}}],"
            + " containerStatuses: [{state: {waiting: {reason: PodInitializing}}}]";
    cluster
        .pod("kafka-0", "kafka", status.formatted("ErrImagePull", ""))
        .pod(
            "kafka-1",
            "kafka",
            status.formatted(
                "ImagePullBackOff", "Back-off pulling image \"lab:9\": ErrImagePull: "));
    assertThat(check("updatedReplicas: 2"))
        .isEqualTo(
            new Verdict.Never(
                "0 of 2 pods ready; pod kafka-0 (and 1 more): the image cannot be pulled: lab:9: not found"));
  }

  @Test
  void aPullThatContainerdsDestinationPolicyBlocksEndsTheWait() {
    String cause = "destination policy: callscreen: blocked http://lab/x: scheme not permitted";
    cluster.pod(
        "kafka-0",
        "kafka",
        "containerStatuses: [{state: {waiting: {reason: ErrImagePull, message: '"
            + cause
            + "'}}}]");

    assertThat(check("updatedReplicas: 2"))
        .isInstanceOfSatisfying(
            Verdict.Never.class, never -> assertThat(never.why()).endsWith(cause));
  }

  @Test
  void aKnownCauseInTheLogIsExplained() {
    cluster.pod(
        "kafka-0",
        "kafka",
        """
        containerStatuses: [{name: kafka, restartCount: 1, state: {waiting: {reason: CrashLoopBackOff}},
          lastState: {terminated: {reason: Error, exitCode: 1, message: "ERROR x\\njava.lang.RuntimeException:
            Invalid cluster.id in: /data/kafka/meta.properties. Expected a, but read b"}}}]
        """);
    assertThat(check("updatedReplicas: 2").why()).contains("the data belongs to Kafka cluster b");
  }
}
