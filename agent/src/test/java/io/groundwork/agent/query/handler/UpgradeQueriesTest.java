package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KubernetesQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Asks the control plane cp1 what an upgrade needs to know, and saves its etcd. */
class UpgradeQueriesTest {
  private static final KubernetesQuery SAVE =
      new KubernetesQuery.SaveEtcd("cp1", "/saved/before.db", 1000);
  private static final KubernetesQuery SERVERS = new KubernetesQuery.ServersCurrent("cp1", 1000);

  @TempDir Path root;
  private CommandResult result = new CommandResult(0, "");

  @BeforeEach
  void createControlPlane() throws IOException {
    for (String server :
        List.of("etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler")) {
      put(
          "etc/kubernetes/manifests/" + server + ".yaml",
          """
          metadata:
            annotations:
              groundwork-certificates: "today"
          spec:
            containers:
            - command:
              - --data-dir=/data
              image: r/server:2
          """);
    }
    put("data/member/snap/db", "live");
    put("saved/before.db", "earlier");
  }

  private Path put(String path, String content) throws IOException {
    Files.createDirectories(root.resolve(path).getParent());
    return Files.writeString(root.resolve(path), content);
  }

  private Answer ask(KubernetesQuery<?> query) {
    return new KubernetesCommands(
            root,
            (limit, argv) -> {
              if (argv.contains("etcdctl")) {
                put(
                    argv.get(argv.size() - 1).substring(1) + (result.ok() ? "" : ".part"),
                    "secrets");
              }
              return result;
            })
        .answer(query);
  }

  @Test
  void onlyRootCanReadTheSnapshot() throws IOException {
    assertThat(ask(SAVE)).isEqualTo(new Answer.Text("/saved/before.db on cp1, 7 bytes"));

    Path saved = root.resolve("saved/before.db");
    assertThat(saved).hasContent("secrets");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(saved)))
        .isEqualTo("rw-------");
    assertThat(root.resolve("data").toFile().list()).containsExactly("member");
  }

  @Test
  void aFailedSnapshotLeavesNothingAndKeepsTheEarlierOne() {
    result = new CommandResult(1, "Error: context deadline exceeded");

    assertThat(ask(SAVE)).asString().contains("Failure", "context deadline exceeded");
    assertThat(root.resolve("saved/before.db")).hasContent("earlier");
    assertThat(root.resolve("data").toFile().list()).containsExactly("member");
  }

  @Test
  void readyPodsOfFormerManifestsDoNotCount() {
    result =
        new CommandResult(
            0,
            """
            @object\tetcd-cp1\tr/server:2\t\tTrue
            @object\tetcd-cp2\tr/server:2\ttoday\tTrue
            @object\tkube-apiserver-cp1\tr/server:1\ttoday\tTrue
            @object\tkube-controller-manager-cp1\tr/server:2\ttoday\tFalse
            @object\tkube-scheduler-cp1\tr/server:2\ttoday\tTrue
            """);
    assertThat(ask(SERVERS))
        .isEqualTo(
            new Answer.Failure(
                "etcd does not run with its manifest yet; kube-apiserver does not run with its manifest yet; kube-controller-manager is not ready",
                false));

    result =
        new CommandResult(0, result.output().replaceAll("\tr/.*", "\tr/server:2\ttoday\tTrue"));
    assertThat(ask(SERVERS)).isInstanceOf(Answer.Text.class);
  }

  @Test
  void aProgramIsFoundAnywhereInItsTree() throws IOException {
    KubernetesQuery<?> query = new KubernetesQuery.ProgramVersion("/opt/k", "kubectl", 1000);
    Path program = put("opt/k/kubernetes/node/bin/kubectl", "");
    assertThat(ask(query)).isEqualTo(new Answer.Failure("/opt/k has no program kubectl", true));

    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    result = new CommandResult(0, "Client Version: v1.34.3\nKustomize Version: v5.7.1\n");
    assertThat(ask(query)).isEqualTo(new Answer.Text("1.34.3"));
  }
}
