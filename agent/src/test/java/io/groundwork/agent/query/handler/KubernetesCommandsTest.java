package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.KubernetesQuery.Differences;
import io.groundwork.agent.query.KubernetesQuery.JoinCredentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads what kubectl and kubeadm of different releases print. */
class KubernetesCommandsTest {
  private static final int QUERY_MILLIS = 60_000;
  private static final String KEY = "0123456789abcdef".repeat(4);
  private static final String JOIN =
      "kubeadm join 10.0.0.1:6443 --token abcdef.0123456789abcdef"
          + " --discovery-token-ca-cert-hash sha256:"
          + KEY
          + " \n";

  @TempDir Path root;
  private final Deque<CommandResult> outputs = new ArrayDeque<>();
  private final List<String> commands = new ArrayList<>();
  private final List<String> files = new ArrayList<>();

  private void prints(int exit, String output) {
    outputs.add(new CommandResult(exit, output));
  }

  private Answer answer(KubernetesQuery<?> query) {
    return new KubernetesCommands(
            root,
            (limit, argv) -> {
              commands.add(String.join(" ", argv));
              for (String word : argv) {
                if (word.startsWith("--filename=") || word.startsWith("--config=")) {
                  files.add(Files.readString(Path.of(word.substring(word.indexOf('=') + 1))));
                }
              }
              return outputs.remove();
            })
        .answer(query);
  }

  private void expectNoFilesLeft() throws IOException {
    try (Stream<Path> left = Files.list(root.resolve("run"))) {
      assertThat(left).isEmpty();
    }
  }

  @Test
  void aTableHasOneLineForEachObjectAndNoWarnings() {
    prints(
        0,
        "E1219 10:00:00.1 7 memcache.go:287] couldn't get resource list for"
            + " metrics.k8s.io/v1beta1\n"
            + "Warning: v1 Something is deprecated\n"
            + "@object\tcp1\tTrue\n"
            + "@object\tw1\t\n");
    assertThat(
            answer(
                new KubernetesQuery.Objects(
                    "nodes", "", "a=b", List.of(".metadata.name", ".spec.x"), QUERY_MILLIS)))
        .isEqualTo(new Answer.Text("@object\tcp1\tTrue\n@object\tw1\t"));
    assertThat(commands.get(0))
        .endsWith(
            "get nodes --all-namespaces --selector=a=b --output=jsonpath={range .items[*]}"
                + "{\"@object\"}{\"\\t\"}{.metadata.name}{\"\\t\"}{.spec.x}{\"\\n\"}{end}");
  }

  @Test
  void aManifestThatKubectlCannotReadIsAFailure() throws IOException {
    prints(1, "error: error parsing manifest: yaml: line 2: did not find expected key\n");
    var manifest = new KubernetesQuery.Manifest("web", "x", "/m.yaml", true, List.of());
    assertThat(answer(new Differences(manifest, QUERY_MILLIS)))
        .isEqualTo(
            new Answer.Failure(
                "error parsing manifest: yaml: line 2: did not find expected key", false));
    expectNoFilesLeft();
  }

  @Test
  void anErrorIsNotHiddenByTheLinesOfAppliedObjects() {
    String applied =
        IntStream.range(0, 11)
            .mapToObj("configmap/c%d serverside-applied\n"::formatted)
            .collect(Collectors.joining());
    prints(1, applied + "The Service \"web\" is invalid\n");
    assertThat(answer(new KubernetesQuery.Temporary("x", false, QUERY_MILLIS)))
        .isEqualTo(new Answer.Failure("The Service \"web\" is invalid", false));
  }

  @Test
  void workersGetATokenAndControlPlanesACertificateKey() throws IOException {
    prints(0, "W1219 10:00:00.1 7 configset.go:348] cannot validate component configs\n" + JOIN);
    assertThat(answer(new JoinCredentials("", QUERY_MILLIS)))
        .isEqualTo(
            new ClusterAnswer.Credentials(
                Map.of("token", "abcdef.0123456789abcdef", "ca-hash", "sha256:" + KEY)));
    assertThat(commands).singleElement().asString().contains("--ttl=15m");

    prints(0, JOIN);
    prints(0, "[upload-certs] Storing the certificates\n[upload-certs] Using key:\n" + KEY + "\n");
    assertThat(
            ((ClusterAnswer.Credentials) answer(new JoinCredentials("kind: X\n", QUERY_MILLIS)))
                .byName())
        .containsEntry("certificate-key", KEY);
    assertThat(files).containsExactly("kind: X\n");
    expectNoFilesLeft();
  }

  @Test
  void anApiServerThatDoesNotRunIsNamed() {
    Answer expected =
        new Answer.Failure("the API server does not answer: connection refused", false);
    prints(
        1,
        "The connection to the server a:1 was refused - did you specify the right host or port?");
    assertThat(answer(new JoinCredentials("", QUERY_MILLIS))).isEqualTo(expected);
    prints(1, "error: Get \"https://a:1/openapi\": dial tcp a:1: connect: connection refused\n");
    assertThat(answer(new JoinCredentials("", QUERY_MILLIS))).isEqualTo(expected);
  }

  @Test
  void anUnexpectedOutputIsNotShownBecauseItMayContainTheToken() {
    prints(0, "abcdef.0123456789abcdef\n");
    assertThat(answer(new JoinCredentials("", QUERY_MILLIS)))
        .isEqualTo(new Answer.Failure("kubeadm did not return a token", false));
  }

  @Test
  void aNodeIsDrainedBeforeItIsRemoved() {
    prints(0, "");
    prints(0, "node/w1 drained");
    prints(0, "node \"w1\" deleted\n");
    assertThat(answer(new KubernetesQuery.RemoveNode("w1", false, QUERY_MILLIS)))
        .isEqualTo(new Answer.Text("node \"w1\" deleted"));
    assertThat(commands.get(1))
        .endsWith("drain w1 --ignore-daemonsets --delete-emptydir-data --timeout=55s");

    commands.clear();
    prints(0, "");
    prints(0, "node \"w1\" deleted\n");
    var _ = answer(new KubernetesQuery.RemoveNode("w1", true, QUERY_MILLIS));
    assertThat(commands).hasSize(2);

    prints(1, "Error from server (NotFound): nodes \"w1\" not found\n");
    assertThat(answer(new KubernetesQuery.RemoveNode("w1", false, QUERY_MILLIS)))
        .isEqualTo(new Answer.Text("the cluster does not list w1"));
  }

  @Test
  void aNodeWhosePodsCannotMoveStaysInUse() {
    String refused = "Cannot evict pod as it would violate the pod's disruption budget.\n";
    for (String unschedulable : List.of("", "true")) {
      commands.clear();
      prints(0, unschedulable);
      prints(1, "node/w1 cordoned\n" + refused + refused);
      prints(0, "node/w1 uncordoned");
      assertThat(answer(new KubernetesQuery.RemoveNode("w1", false, QUERY_MILLIS)))
          .isEqualTo(new Answer.Failure("node/w1 cordoned; " + refused.strip(), false));
      assertThat(commands.stream().anyMatch(command -> command.endsWith("uncordon w1")))
          .isEqualTo(unschedulable.isEmpty());
      outputs.clear();
    }
  }

  @Test
  void podsWithoutAControllerAreNeverDeleted() {
    prints(0, "");
    prints(
        1,
        "error: cannot delete Pods not managed by ReplicationController, ReplicaSet, Job, DaemonSet"
            + " or StatefulSet (use --force to override): default/shell\n");
    prints(0, "node/w1 uncordoned");
    assertThat(answer(new KubernetesQuery.RemoveNode("w1", false, QUERY_MILLIS)))
        .isEqualTo(
            new Answer.Failure(
                "cannot delete Pods not managed by ReplicationController, ReplicaSet, Job,"
                    + " DaemonSet or StatefulSet: default/shell; delete these pods first",
                true));
  }

  @Test
  void podsOfADeletedDaemonSetOnlyDelayTheRemovalOfANode() {
    prints(0, "");
    prints(1, "error: cannot delete daemonsets.apps \"check\" not found: kube-system/check-x\n");
    prints(0, "node/w1 uncordoned");
    assertThat(answer(new KubernetesQuery.RemoveNode("w1", false, QUERY_MILLIS)))
        .isEqualTo(
            new Answer.Failure(
                "cannot delete daemonsets.apps \"check\" not found: kube-system/check-x", false));
  }

  @Test
  void theNetworkOfAPodIsEnteredThroughOneOfItsProcesses() throws IOException {
    String pod = "0a1b2c3d-0000-4000-8000-000000000001";
    Files.createDirectories(root.resolve("proc/77"));
    Files.createDirectories(root.resolve("proc/78"));
    Files.writeString(root.resolve("proc/77/cgroup"), "0::/system.slice/kubelet.service\n");
    Files.writeString(
        root.resolve("proc/78/cgroup"),
        "0::/kubepods.slice/kubepods-pod" + pod.replace('-', '_') + ".slice/cri-x.scope\n");
    prints(1, "pod 10.244.2.3 does not answer within 3000 ms\n");
    KubernetesQuery<?> query =
        new KubernetesQuery.PodConnections(
            pod, List.of("10.244.2.3:1"), "10.96.0.10", "a", QUERY_MILLIS);
    assertThat(answer(query))
        .isEqualTo(new Answer.Failure("pod 10.244.2.3 does not answer within 3000 ms", false));
    assertThat(commands.get(0))
        .startsWith("nsenter --net=/proc/78/ns/net ")
        .endsWith("PodProbe 10.96.0.10 a 10.244.2.3:1");

    Files.delete(root.resolve("proc/78/cgroup"));
    assertThat(answer(query))
        .isEqualTo(new Answer.Failure("no process of pod " + pod + " runs on this node", false));
  }

  @Test
  void everyTypeOfQueryHasARow() {
    KubernetesCommands table =
        new KubernetesCommands(
            Path.of("unused"),
            (limit, argv) -> {
              throw new AssertionError(argv);
            });

    assertThat(KubernetesQuery.class.getPermittedSubclasses())
        .isNotEmpty()
        .allMatch(table::answers);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Error from server: admission webhook \"rules\" denied the request: no owner",
        "org.apache.kafka.common.errors.RecordTooLargeException: too large"
      })
  void aTrialThatARuleRefusesIsNotRepeated(String refusal) {
    prints(1, "starting\n" + refusal);
    prints(1, refusal);

    assertThat(
            List.of(
                answer(new KubernetesQuery.Run("a", "b", "c", List.of("sh"), QUERY_MILLIS)),
                answer(new KubernetesQuery.Temporary("", false, QUERY_MILLIS))))
        .containsOnly(new Answer.Failure(refusal, true));
  }
}
