package io.groundwork.controller.component.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.secret.SecretWords;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.Verdict;
import java.time.Duration;
import java.util.Collection;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks what the gate says about a user's workloads, and which causes can end the wait. The
 * messages of controllers and the scheduler are those of Kubernetes 1.34.
 */
class ManifestReadyTest {
  private static final String POD = "team-secrets-1";
  private static final String OLD = "metadata: {creationTimestamp: '2026-12-19T09:00:00Z'}";
  private static final String NO_SECRET =
      "MountVolume.SetUp failed for volume \"token\" : secret \"tls\" not found";
  private final FakeApiServer cluster = new FakeApiServer();
  private final Gate gate =
      new ManifestReady("kubeadm", "cp1", "web", "/manifest-web", FakeApiServer.START, true);

  /** Adds a Deployment that waits for a pod of its ReplicaSet, new. */
  private FakeApiServer deployment() {
    cluster.put(
        "Deployment",
        "team-secrets",
        "spec: {replicas: 1}, status: {observedGeneration: 1, updatedReplicas: 1}");
    return replicaSet("new", 10);
  }

  private FakeApiServer replicaSet(String name, int revision) {
    return cluster.put(
        "ReplicaSet",
        name,
        "metadata: {ownerReferences: [{uid: team-secrets}], annotations: {deployment.kubernetes.io/revision: '%d'}}"
            .formatted(revision));
  }

  private static String waiting(String reason, String message) {
    return "containerStatuses: [{name: c, restartCount: 0, state: {waiting: {reason: %s, message: '%s'}}}]"
        .formatted(reason, message.replace("'", "''"));
  }

  private void unschedulable(String message) {
    deployment()
        .pod(
            POD,
            "new",
            "conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: \"%s\"}]"
                .formatted(message))
        .put(
            "Pod",
            POD,
            "spec: {nodeName: '', volumes: [{persistentVolumeClaim: {claimName: data}}]}");
  }

  private void withoutSecret() {
    deployment()
        .pod(POD, "new", waiting("ContainerCreating", ""))
        .event(POD, 90, "Warning", "FailedMount", NO_SECRET);
  }

  private String why() {
    String why = gate.check(cluster).why();
    assertThat(SecretWords.mask(why)).isEqualTo(why);
    return why.replace("; to go on without it, set wait: false in manifests.web", "");
  }

  /** Returns the age of each refusal that the engine follows. */
  private Collection<Duration> refusals() {
    return ((Verdict.NotYet) gate.check(cluster)).refusals().values();
  }

  private String outlook() {
    return gate.check(cluster) instanceof Verdict.Never
        ? "final"
        : refusals().isEmpty() ? "open" : "refused";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Certificate | replicas: 1 | '' | ''
          Deployment | replicas: 2 | replicas: 2, readyReplicas: 2, updatedReplicas: 2 | ''
          Deployment | replicas: 0 | '' | ''
          Deployment | replicas: 1 | replicas: 2, readyReplicas: 1, updatedReplicas: 1 | Deployment a/b: 1 of 1 pods ready, 1 up to date
          DaemonSet | '' | desiredNumberScheduled: 3, numberReady: 2, updatedNumberScheduled: 3 | DaemonSet a/b: 2 of 3 pods ready, 3 up to date
          StatefulSet | replicas: 3, updateStrategy: {type: OnDelete} | readyReplicas: 3 | ''
          StatefulSet | replicas: 3, updateStrategy: {rollingUpdate: {partition: 2}} | readyReplicas: 3, updatedReplicas: 1 | ''
          Job | '' | '' | Job a/b is not complete
          Job | '' | conditions: [{type: Complete, status: "True"}] | ''
          """)
  void workloadsAndJobsAreAwaited(String kind, String spec, String status, String why) {
    cluster.put(
        kind, "b", "spec: {%s}, status: {observedGeneration: 1, %s}".formatted(spec, status));
    assertThat(why()).isEqualTo(why);
    assertThat(gate.withoutChanges().check(cluster)).isInstanceOf(Verdict.Pass.class);
  }

  @Test
  void aChangeThatTheControllerHasNotSeenIsAwaited() {
    deployment()
        .pod(POD, "new", waiting("InvalidImageName", "x"))
        .put("Deployment", "team-secrets", "metadata: {generation: 2}");
    assertThat(outlook()).isEqualTo("open");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          pods "b-" is forbidden: error looking up service account a/token: serviceaccount "token" not found | refused
          pods "b-" is forbidden: violates PodSecurity "restricted:latest": runAsNonRoot != true | refused
          pods "b-" is forbidden: maximum memory usage per Container is 10Mi, but limit is 1Gi | refused
          admission webhook "policy" denied the request: no | refused
          pods "b-" is forbidden: exceeded quota: q, requested: pods=1, used: pods=0, limited: pods=0 | open
          Internal error occurred: failed calling webhook "h": failed to call webhook: connection refused | open
          """)
  void aPodThatCannotBeCreatedHasTheReasonOfItsController(
      String message, String whileAnotherStarts) {
    deployment()
        .event(
            "new",
            95,
            "Warning",
            "FailedCreate",
            "Error creating: " + message.replace("b-", "b-tvc7w"));
    assertThat(why()).endsWith("1 up to date; FailedCreate: Error creating: " + message);
    assertThat(refusals()).containsExactly(Duration.ofSeconds(5));

    cluster.pod("webhook-1", "other", waiting("ContainerCreating", ""));
    assertThat(outlook()).isEqualTo(whileAnotherStarts);
  }

  @Test
  void conditionsAreQuotedWhenTheEventsHaveExpired() {
    deployment()
        .put(
            "Deployment",
            "team-secrets",
            """
            status: {conditions: [{type: Available, status: "False", reason: MinimumReplicasUnavailable},
              {type: Progressing, status: "False", reason: ProgressDeadlineExceeded, message: late},
              {type: ReplicaFailure, status: "True", reason: FailedCreate, message: forbidden}]}
            """);
    assertThat(why())
        .endsWith("up to date; ProgressDeadlineExceeded: late; FailedCreate: forbidden");
    assertThat(outlook()).isEqualTo("open");
  }

  @Test
  void eventsOfEarlierAttemptsAreNoCause() {
    deployment().event("new", -50, "Warning", "FailedCreate", "is forbidden: no");
    assertThat(why()).endsWith("is forbidden: no (before this run)");
    assertThat(refusals()).containsExactly(Duration.ofSeconds(150));

    replicaSet("old", 9)
        .event("old", 99, "Warning", "FailedCreate", "is forbidden: no")
        .pod(POD, "new", waiting("ContainerCreating", ""))
        .event("former-pod-of-this-name", 99, "Warning", "FailedMount", NO_SECRET)
        .event(POD, 50, "Warning", "FailedMount", NO_SECRET)
        .event(POD, 60, "Normal", "Pulling", "Pulling image \"big\"");
    assertThat(why()).endsWith("up to date; pod team-secrets-1: Pulling: Pulling image \"big\"");
    assertThat(outlook()).isEqualTo("open");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          CreateContainerConfigError | container has runAsNonRoot and image will run as root | refused | refused
          CreateContainerConfigError | configmap "b" not found | refused | refused
          CreateContainerConfigError | couldn't find key password in Secret a/b | refused | refused
          ErrImageNeverPull | Container image "team-secrets:9" is not present with pull policy of Never | final | refused
          ErrImagePull | docker.io/lab/team-secrets:9: not found | final | refused
          ErrImagePull | failed to fetch oauth token: 401 Unauthorized | final | refused
          ErrImagePull | dial tcp 10.0.0.1:443: i/o timeout | open | open
          ReasonOfALaterRelease | its own words | open | open
          """)
  void everyStateOfAContainerIsQuoted(
      String reason, String message, String ofThisRun, String older) {
    deployment().pod(POD, "new", waiting(reason, message));
    assertThat(why()).endsWith(": " + message);
    assertThat(outlook()).isEqualTo(ofThisRun);
    cluster.put("Pod", POD, OLD);
    assertThat(outlook()).isEqualTo(older);
  }

  @Test
  void betweenPullsTheEventHasTheCauseWithoutTheClientsPort() {
    deployment()
        .pod(POD, "new", waiting("ImagePullBackOff", "Back-off pulling image \"b\""))
        .event(
            POD,
            9,
            "Warning",
            "Failed",
            "Failed to pull image \"b\": read udp 10.0.0.2:40560->10.0.0.1:53: i/o timeout")
        .event(POD, 20, "Warning", "Failed", "Error: ImagePullBackOff");
    assertThat(why()).endsWith("\"b\": read udp 10.0.0.1:53: i/o timeout");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Error | 1 | no database | open
          Error | 3 | no database | refused
          OOMKilled | 1 | it needs more memory than its limit | refused
          """)
  void anInitContainerThatFailsIsExplainedByItsLog(
      String reason, int restarts, String text, String outlook) {
    cluster.log = "starting\nno database";
    deployment()
        .pod(
            POD,
            "new",
            waiting("PodInitializing", "")
                + """
                , initContainerStatuses: [{name: first, ready: true, state: {terminated: {exitCode: 0}}},
                  {name: secrets, restartCount: %d, state: {waiting: {reason: CrashLoopBackOff}},
                   lastState: {terminated: {reason: %s, exitCode: 7, finishedAt: '2026-12-19T10:01:30Z'}}}]
                """
                    .formatted(restarts, reason));
    assertThat(why())
        .endsWith(
            "container \"secrets\" keeps failing (%s, exit code 7): %s".formatted(reason, text));
    assertThat(outlook()).isEqualTo(outlook);
    assertThat(refusals()).isSubsetOf(Duration.ofSeconds(10));
  }

  @Test
  void aFailingProbeIsQuotedAndAwaited() {
    deployment()
        .pod(POD, "new", "phase: Running, containerStatuses: [{name: c, state: {running: {}}}]")
        .event(POD, 99, "Warning", "Unhealthy", "Readiness probe failed: file\n\tnot found\n");
    assertThat(why()).endsWith("Unhealthy: Readiness probe failed: file not found");
    assertThat(outlook()).isEqualTo("open");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          open | metadata: {ownerReferences: [{kind: Job, name: b}]}, status: {conditions: [{type: Ready, status: "True"}]}
          refused | metadata: {ownerReferences: [{kind: Job, name: b-29984512}]}
          refused | status: {conditions: [{type: Ready, status: "True"}]}
          refused | metadata: {ownerReferences: [{kind: Job, name: b}]}, status: {phase: Succeeded}
          open | metadata: {deletionTimestamp: "2026-12-19T10:02:00Z"}
          open | status: {containerStatuses: [{state: {running: {startedAt: "2026-12-19T10:01:00Z"}}}]}
          refused | status: {initContainerStatuses: [{state: {running: {startedAt: "2026-12-19T10:00:10Z"}}}]}
          refused | status: {containerStatuses: [{state: {waiting: {reason: ErrImagePull}}}]}
          refused | metadata: {creationTimestamp: "2026-12-19T09:00:00Z"}
          """)
  void aMissingSecretIsAwaitedWhileAnotherPodMayCreateIt(String outlook, String other) {
    withoutSecret();
    cluster.pod("other-1", "other", "").put("Pod", "other-1", other);
    assertThat(why()).endsWith("FailedMount: " + NO_SECRET);
    assertThat(outlook()).isEqualTo(outlook);
  }

  @Test
  void theSecretOfACertificateInTheManifestIsAwaited() {
    withoutSecret();
    cluster.put("Certificate", "web", "apiVersion: cert-manager.io/v1, spec: {secretName: tls}");
    assertThat(outlook()).isEqualTo("open");
  }

  @ParameterizedTest
  @CsvSource({"True, 10:00, refused", "False, 10:00, open", "Unknown, 03:00, refused"})
  void aPodWithoutANodeWaitsOnlyForANodeThatIsComing(String ready, String since, String outlook) {
    unschedulable(
        "0/1 nodes are available: 1 node(s) had untolerated taint {a: b}. no new claims to deallocate, preemption: 0/1 nodes are available");
    cluster.put(
        "Node",
        "n1",
        OLD
            + ", status: {conditions: [{type: Ready, status: '%s', lastTransitionTime: '2026-12-19T%s:00Z'}]}"
                .formatted(ready, since));
    assertThat(why())
        .endsWith("has no node: 0/1 nodes are available: 1 node(s) had untolerated taint {a: b}");
    assertThat(outlook()).isEqualTo(outlook);
  }

  @Test
  void anUnboundClaimHasItsOwnReasonAndWaitsOnlyForAProvisioner() {
    unschedulable(
        "0/1 nodes are available: pod has unbound immediate PersistentVolumeClaims. not found");
    cluster
        .put("PersistentVolumeClaim", "data", "status: {phase: Pending}")
        .event(
            "data",
            90,
            "Warning",
            "ProvisioningFailed",
            "storageclass.storage.k8s.io \"nope\" not found");
    assertThat(why())
        .endsWith(
            "Claims; PersistentVolumeClaim a/data: ProvisioningFailed: storageclass.storage.k8s.io \"nope\" not found");
    assertThat(outlook()).isEqualTo("refused");

    cluster.put(
        "PersistentVolumeClaim",
        "data",
        "metadata: {annotations: {volume.beta.kubernetes.io/storage-provisioner: x}}");
    assertThat(outlook()).isEqualTo("open");
  }

  @Test
  void inARolloutOnlyPodsOfTheNewTemplateEndTheWait() {
    deployment().put("Deployment", "team-secrets", "status: {replicas: 2, readyReplicas: 1}");
    replicaSet("old", 9).pod("old-1", "old", waiting("InvalidImageName", "x"));
    assertThat(why()).endsWith("pod old-1 (of the former template): InvalidImageName: x");
    assertThat(outlook()).isEqualTo("open");

    cluster.pod(POD, "new", waiting("InvalidImageName", "y"));
    assertThat(outlook()).isEqualTo("final");
    cluster.put("Pod", POD, "metadata: {deletionTimestamp: '2026-12-19T10:02:00Z'}");
    assertThat(outlook()).isEqualTo("open");
  }

  @Test
  void aStatefulSetThatCannotReplaceItsBrokenPodNamesTheCommand() {
    cluster
        .put(
            "StatefulSet",
            "db",
            "spec: {replicas: 1, podManagementPolicy: OrderedReady}, status: {observedGeneration: 1, updateRevision: v2}")
        .pod("db-0", "db", waiting("InvalidImageName", "x"))
        .put("Pod", "db-0", "metadata: {labels: {controller-revision-hash: v1}}");
    assertThat(why()).endsWith("run: kubectl delete pod -n a db-0");
    assertThat(outlook()).isEqualTo("refused");
  }

  @Test
  void aSlowWorkloadDoesNotHideTheCauseOfALaterOne() {
    cluster.put("Job", "slow", "");
    deployment().pod(POD, "new", waiting("InvalidImageName", "x"));
    assertThat(why())
        .startsWith("Deployment a/team-secrets")
        .endsWith("Job a/slow is not complete");
    assertThat(outlook()).isEqualTo("final");
  }

  @Test
  void aFailedJobHasItsReasonItsLogAndTheCommandThatCreatesItAgain() {
    cluster.log = "no such table";
    cluster
        .put("Job", "b", "")
        .pod(
            "b-1",
            "b",
            "phase: Failed, containerStatuses: [{name: c, state: {terminated: {reason: OOMKilled, exitCode: 137}}}]");
    assertThat(outlook()).as("it has further attempts").isEqualTo("open");

    cluster
        .pod(
            "b-2",
            "b",
            "phase: Failed, containerStatuses: [{name: c, state: {terminated: {reason: Error, exitCode: 1}}}]")
        .put(
            "Job",
            "b",
            "status: {conditions: [{type: Failed, status: 'True', reason: BackoffLimitExceeded, message: limit}]}");
    assertThat(outlook()).isEqualTo("final");
    assertThat(why())
        .contains(
            "Job a/b has failed; BackoffLimitExceeded: limit",
            "exit code 1): no such table",
            "delete it, and run install again")
        .doesNotContain("apply");
  }
}
