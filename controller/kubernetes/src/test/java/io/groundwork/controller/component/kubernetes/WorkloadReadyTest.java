package io.groundwork.controller.component.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.controller.component.Verdict;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks what the gate says about pods that do not become ready. */
class WorkloadReadyTest {
  private static final String CREATED = "2026-12-19T10:00:00Z";

  private final Map<String, String> lists = new HashMap<>();
  private long clock = 1797674500000L; // 100 seconds after CREATED
  private String deleted = "";

  private Answer answer(String host, NodeQuery<?> query) {
    assertThat(host).isEqualTo("cp1");
    return query instanceof KubernetesQuery.Objects objects
        ? new Answer.Text(lists.getOrDefault(objects.kind(), ""))
        : new Answer.Numeric(clock);
  }

  private Verdict check() {
    WorkloadReady gate =
        new WorkloadReady("kubernetes-kafka", "cp1", "statefulset", "kafka", "kafka", "x=y");
    return gate.check(this::answer);
  }

  /** Sets the numbers of pods that are wanted, ready and updated. */
  private void pods(int wanted, String ready, String updated) {
    lists.put(
        "statefulset",
        "zoo\t1\t1\t3\t3\t3\nkafka\t2\t2\t" + wanted + "\t" + ready + "\t" + updated);
  }

  /** Describes the pod kafka-1 that is not ready. */
  private void pod(
      String scheduling, int restarts, String reason, String message, String end, String log) {
    lists.put(
        "pods",
        "@pod\tkafka-0\t%s\t\tTrue\t0\t\t\t\t\t\t\t\n".formatted(CREATED)
            + String.join(
                "\t",
                "@pod",
                "kafka-1",
                CREATED,
                scheduling,
                "False",
                String.valueOf(restarts),
                "",
                "",
                reason,
                message,
                deleted,
                end,
                log));
  }

  @Test
  void passesWhenAllPodsAreReadyWithTheNewConfiguration() {
    pods(3, "3", "3");
    assertThat(check()).isEqualTo(new Verdict.Pass("3 of 3 pods ready"));
    pods(3, "3", "1");
    assertThat(check().why()).isEqualTo("3 of 3 pods ready, 1 with the new configuration");
  }

  /** A Deployment starts the new pod first: the old one is ready, the new one counts as updated. */
  @Test
  void anOldPodDoesNotCountAsReady() {
    lists.put("statefulset", "kafka\t2\t2\t1\t1\t1\t2");
    pod("", 0, "ErrImagePull", "lab/console:9: not found", "", "");
    assertThat(check())
        .isEqualTo(
            new Verdict.Never(
                "1 of 1 pods ready, but not yet with the new configuration; kafka-1: the image"
                    + " cannot be pulled: lab/console:9: not found"));
  }

  @Test
  void waitsForAWorkloadThatDoesNotExistYet() {
    assertThat(check()).isEqualTo(new Verdict.NotYet("kafka does not exist yet"));
  }

  @Test
  void anImageThatCannotBeHadEndsTheWait() {
    pods(2, "1", "2");
    pod("", 0, "ImagePullBackOff", "Back-off pulling image \"lab/kafka:9\"", "", "");
    lists.put(
        "events",
        "kafka-1\tWarning\t2026-12-19T10:00:09Z\tFailed to pull image \"lab/kafka:9\": not found");
    assertThat(check())
        .isEqualTo(
            new Verdict.Never(
                "1 of 2 pods ready; kafka-1: the image cannot be pulled: Failed to pull image"
                    + " \"lab/kafka:9\": not found"));
  }

  @Test
  void aPodThatIsBeingReplacedDoesNotEndTheWait() {
    pods(2, "1", "1");
    deleted = CREATED;
    pod("", 0, "ErrImagePull", "lab/kafka:9: not found", "", "");
    assertThat(check()).isEqualTo(new Verdict.NotYet("1 of 2 pods ready; kafka-1 ends"));
  }

  @Test
  void aRegistryThatDoesNotAnswerMayAnswerLater() {
    pods(2, "1", "2");
    pod("", 0, "ErrImagePull", "read udp 10.0.0.2:40560->10.0.0.1:53: i/o timeout", "", "");
    assertThat(check())
        .isEqualTo(
            new Verdict.NotYet(
                "1 of 2 pods ready; kafka-1: the image cannot be pulled: read udp 10.0.0.1:53: i/o"
                    + " timeout"));
  }

  /** Returns a pod whose first of two init containers waits, as Pulsar's brokers have them. */
  private static String initializing(String name, String reason, String message) {
    return "@pod\t%s\t%s\t\tFalse\t0\t%s PodInitializing\t%s\tPodInitializing\t\t\t\t\n"
        .formatted(name, CREATED, reason, message);
  }

  @Test
  void theMissingImageOfInitContainersIsReportedOnceAndEndsTheWait() {
    pods(2, "", "2");
    String backOff = "Back-off pulling image \"lab:9\": ErrImagePull: ";
    lists.put(
        "pods",
        initializing("kafka-0", "ErrImagePull", "lab:9: not found")
            + initializing("kafka-1", "ImagePullBackOff", backOff + "lab:9: not found"));
    assertThat(check())
        .isEqualTo(
            new Verdict.Never(
                "0 of 2 pods ready; kafka-0 (and kafka-1): the image cannot be pulled: lab:9: not found"));
  }

  @Test
  void anInitContainerThatFailsIsNamed() {
    pods(1, "", "1");
    lists.put("pods", initializing("kafka-0", "CrashLoopBackOff", "container=wait"));
    assertThat(check().why())
        .isEqualTo("0 of 1 pods ready; kafka-0: Init:CrashLoopBackOff: container=wait");
  }

  @Test
  void aPodWithoutANodeEndsTheWaitAfterAWhile() {
    pods(2, "1", "2");
    pod("0/3 nodes are available: 3 node(s) had taints", 0, "", "", "", "");
    assertThat(check())
        .isEqualTo(
            new Verdict.Never(
                "1 of 2 pods ready; kafka-1 has no node: 0/3 nodes are available: 3 node(s) had"
                    + " taints"));
    clock = 1797674410000L;
    assertThat(check()).isInstanceOf(Verdict.NotYet.class);
  }

  @Test
  void aCrashIsExplainedByTheLog() {
    pods(2, "", "2");
    pod("", 2, "CrashLoopBackOff", "back-off", "Error", "INFO x\nFATAL the volume is not writable");
    assertThat(check())
        .isEqualTo(
            new Verdict.NotYet(
                "0 of 2 pods ready; kafka-1 has failed 2 times: first error in the log: FATAL the volume is not writable"));
    pod("", 4, "CrashLoopBackOff", "back-off", "OOMKilled", "");
    assertThat(check())
        .isEqualTo(
            new Verdict.Never(
                "0 of 2 pods ready; kafka-1 has failed 4 times: it needs more memory than its"
                    + " limit"));
  }

  @Test
  void aKnownCauseIsExplained() {
    pods(2, "1", "2");
    pod(
        "",
        1,
        "CrashLoopBackOff",
        "",
        "Error",
        "ERROR x\njava.lang.RuntimeException: Invalid cluster.id in: /data/kafka/meta.properties."
            + " Expected a, but read b");
    assertThat(check().why()).contains("the data belongs to Kafka cluster b");
  }

  @Test
  void theWarningsOfAFormerPodAreNotShown() {
    pods(2, "1", "2");
    pod("", 0, "PodInitializing", "", "", "");
    lists.put("events", "kafka-1\tWarning\t2026-12-19T09:59:58Z\timage lab:9 is not present");
    assertThat(check().why()).isEqualTo("1 of 2 pods ready; kafka-1 starts");
  }

  @Test
  void aVolumeThatCannotBeMountedIsReported() {
    pods(2, "1", "2");
    pod("", 0, "ContainerCreating", "", "", "");
    lists.put(
        "events",
        """
        kafka-1\tWarning\t2026-12-19T10:00:05Z\tMountVolume failed: /data/kafka does not exist
        kafka-0\tWarning\t2026-12-19T10:00:09Z\tother
        kafka-1\tNormal\t2026-12-19T10:00:10Z\tscheduled\
        """);
    assertThat(check().why())
        .isEqualTo("1 of 2 pods ready; kafka-1: MountVolume failed: /data/kafka does not exist");
  }
}
