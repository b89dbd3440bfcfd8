package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.Node;
import io.groundwork.agent.node.TempNode;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.resource.drift.Drift;
import io.groundwork.agent.resource.kubernetes.Kubectl;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which changes of objects are refused as a whole. */
class KubernetesObjectsTest {
  private static final String PATH = "/etc/kubernetes/groundwork/kafka.yaml";

  /** For example a StatefulSet with more controllers than the permanent ConfigMap allows. */
  @Test
  void nothingIsAppliedIfOneObjectIsRejected(@TempDir Path root) throws IOException {
    TempMachine machine = new TempMachine(root);
    machine.put(Kubectl.ADMIN, "kind: Config\n");
    machine.kubernetes.rejection =
        "The ConfigMap \"kafka-permanent\" is invalid: data: Forbidden: field is immutable";
    KubernetesObjects objects = new KubernetesObjects("kafka", "kind: ConfigMap\n", PATH);
    Drift drift = objects.observe(machine.view());
    assertThat(drift.toString()).contains("kafka-permanent");
    assertThatIOException()
        .isThrownBy(() -> objects.apply(machine.node(), drift))
        .withMessageStartingWith(
            "nothing was applied: The ConfigMap \"kafka-permanent\" is invalid");
    assertThat(machine.commands).singleElement().asString().endsWith("--dry-run=server");
  }

  /** By default there is a broker for each host, so a host that is deleted would end one. */
  @Test
  void podsWithDataAreNotStopped(@TempDir Path root) throws IOException {
    TempMachine machine = new TempMachine(root);
    KubernetesObjects objects = new KubernetesObjects("kafka", "kind: StatefulSet\n", PATH);
    String three = "spec:\n  replicas: 3\nstatus:\n  replicas: 3";
    String two = "spec:\n  replicas: 2\nstatus:\n  replicas: 3";
    assertThatIOException()
        .isThrownBy(
            () -> objects.apply(machine.node(), Drift.of("StatefulSet kafka/kafka", three, two)))
        .withMessageStartingWith(
            "StatefulSet kafka/kafka has 3 pods, but the inventory asks for 2");
    assertThat(machine.commands).isEmpty();
    objects.apply(machine.node(), Drift.of("StatefulSet kafka/kafka", two, three));
    assertThat(machine.commands).hasSize(1);
  }

  @Test
  void anotherControlPlaneDoesNotRunAnExpiredJobAgain(@TempDir Path first, @TempDir Path second)
      throws IOException {
    KubernetesObjects job = new KubernetesObjects("job", "ttlSecondsAfterFinished: 0\n", PATH);
    List<String> configMaps = new ArrayList<>();
    Node other = controlPlaneWithoutJob(second, configMaps);
    Drift drift = job.observe(other);
    assertThat(drift.has("Job a/once")).isTrue();

    job.apply(controlPlaneWithoutJob(first, configMaps), drift);

    assertThat(job.observe(other)).isEqualTo(Drift.NONE);
  }

  private static Node controlPlaneWithoutJob(Path root, List<String> configMaps)
      throws IOException {
    new TempMachine(root).put(Kubectl.ADMIN, "kind: Config\n");
    return new TempNode(
        root,
        (limit, argv) -> {
          if (argv.contains("create")) {
            configMaps.add(argv.get(argv.indexOf("configmap") + 1));
          }
          return new CommandResult(0, "");
        },
        digest -> InputStream.nullInputStream(),
        query ->
            query instanceof KubernetesQuery.Objects
                ? new Answer.Text(String.join("\n", configMaps))
                : new ClusterAnswer.Differences(Map.of("Job a/once", ""), ""));
  }
}
