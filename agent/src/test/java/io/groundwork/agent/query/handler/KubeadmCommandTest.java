package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.handler.KubeadmPreflightQuery.KubeadmCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads the output of different kubeadm releases, printed by a script in place of kubeadm. */
class KubeadmCommandTest {
  @TempDir Path directory;

  private Answer answer(int millis, String... script) throws IOException {
    Path kubeadm = directory.resolve("kubeadm");
    Files.writeString(kubeadm, "#!/bin/sh\n" + String.join("\n", script) + "\n");
    Files.setPosixFilePermissions(kubeadm, PosixFilePermissions.fromString("rwxr-xr-x"));
    return new KubeadmCommand(
            kubeadm.toString(),
            new NodeQuery.KubeadmPreflight(
                false, "kind: InitConfiguration\n", List.of("Swap", "Mem"), List.of(), millis))
        .answer();
  }

  @Test
  void errorsAndWarningsAreReturnedOnePerLine() throws IOException {
    assertThat(
            answer(
                20_000,
                "echo '[preflight] Running pre-flight checks'",
                "printf '\\t[WARNING Swap]: running with swap on is not supported.\\n'",
                "echo 'error execution phase preflight: [preflight] Some fatal errors occurred:'",
                "printf '\\t[ERROR NumCPU]: the number of available CPUs 1 is too small\\n'",
                "printf '\\t[ERROR CRI]: not running: output: x\\n, error: y\\n'",
                "echo '[preflight] If you know what you are doing, you can make a check non-fatal'",
                "exit 1"))
        .isEqualTo(
            new Answer.Text(
                """
                kubeadm init phase preflight
                [WARNING Swap]: running with swap on is not supported.
                [ERROR NumCPU]: the number of available CPUs 1 is too small
                [ERROR CRI]: not running: output: x , error: y
                """));
  }

  @Test
  void kubeadmIsStoppedAfterItsNodeChecks() throws IOException {
    assertThat(
            answer(
                20_000,
                "echo '[preflight] Pulling images required for setting up a Kubernetes cluster'",
                "exec sleep 60"))
        .isEqualTo(new Answer.Text("kubeadm init phase preflight\n\n"));
  }

  @Test
  void kubeadmGetsItsConfigurationAndTheIgnoredErrors() throws IOException {
    Path seen = directory.resolve("seen");
    answer(20_000, "echo \"$*\" > " + seen, "cat \"$5\" >> " + seen);
    assertThat(Files.readString(seen))
        .startsWith("init phase preflight --config ")
        .contains("--ignore-preflight-errors=Swap,Mem", "kind: InitConfiguration");
  }

  @Test
  void anUnexpectedFailureIsReported() throws IOException {
    assertThat(answer(20_000, "echo 'unknown flag: --config'", "exit 1"))
        .isEqualTo(
            new Answer.Failure("kubeadm's preflight checks failed: unknown flag: --config", false));
  }

  @Test
  void kubeadmIsStoppedAfterItsTimeLimit() throws IOException {
    assertThat(answer(100, "exec sleep 60"))
        .isEqualTo(
            new Answer.Failure("kubeadm's preflight checks did not finish within 0 s", false));
  }
}
