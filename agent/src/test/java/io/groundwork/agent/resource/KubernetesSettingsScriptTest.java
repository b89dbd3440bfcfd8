package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.SystemCommands;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the real script, with shell functions in place of the node's programs. */
class KubernetesSettingsScriptTest {
  @TempDir Path folder;

  private CommandResult run(String step, String program, String functions) throws IOException {
    Path script = folder.resolve("script");
    try (InputStream text = getClass().getResourceAsStream("kubernetes-settings.sh")) {
      String real = new String(text.readAllBytes(), StandardCharsets.UTF_8);
      Files.writeString(script, functions + real.replace("/var/log/pods", folder.toString()));
    }
    Files.writeString(folder.resolve("file"), "maxPods: 1\npodPidsLimit: 2\n");
    return new SystemCommands()
        .run(
            Duration.ofMinutes(1),
            List.of("sh", script.toString(), step, program, "cp1", "file", "own"));
  }

  @Test
  void aKubeletThatEndsIsReportedWithItsError() throws IOException {
    String node =
        """
        systemctl() { echo >>calls; [ "$1" != show ] || wc -l <calls; }
        journalctl() { printf 'command failed: threshold\\nbye\\n'; }
        """;
    assertThat(run("recover", "kubelet", node))
        .isEqualTo(new CommandResult(1, "kubelet does not start: command failed: threshold\n"));
  }

  @Test
  void aProxyThatKeepsCrashingEndsTheRollout() throws IOException {
    String node =
        "kubectl() { case $* in *restartCount*) echo 2;; *logs*) echo Invalid mode;; esac; }\n";
    assertThat(run("recover", "kube-proxy", node))
        .isEqualTo(new CommandResult(1, "kube-proxy does not start: Invalid mode\n"));
  }

  @Test
  void aFieldThatWasAddedByHandIsNotDropped() throws IOException {
    Files.writeString(folder.resolve("former"), "maxPods=1\n");
    Files.writeString(folder.resolve("wanted"), "");
    String node = "kubectl() { :; }\nkubeadm() { echo 'kind: x' >file; }\n";
    assertThat(run("activate", "kubelet", node).output()).contains("by hand: podPidsLimit;");
  }

  @ParameterizedTest
  @CsvSource({
    "0.log, unknown flag, true",
    "0.log, Serving securely, false",
    "0.log, '', false",
    "0.log.1.gz, packed, false"
  })
  void onlyCompleteLogsProveThatAServerNeverServed(String name, String log, boolean isProved)
      throws IOException {
    Files.setLastModifiedTime(
        Files.createFile(folder.resolve("own.former")), FileTime.fromMillis(0));
    Path pod = Files.createDirectory(folder.resolve("kube-system_kube-apiserver-cp1_a"));
    Files.writeString(pod.resolve(name), log);

    assertThat(run("never_served", "kube-apiserver", "").ok()).isEqualTo(isProved);
  }

  @ParameterizedTest
  @CsvSource({
    "cpu, cpuManagerPolicy, static, false",
    "memory, memoryManagerPolicy, Static, false",
    "memory, memoryManagerPolicy, None, true",
    "cpu, maxPods, static, true"
  })
  void onlyTheCheckpointOfAChangedPolicyIsDeleted(
      String manager, String removed, String policy, boolean stays) throws IOException {
    Files.writeString(folder.resolve("former"), removed + "=1\n");
    Path state =
        Files.writeString(
            folder.resolve(manager + "_manager_state"), "{\"policyName\":\"" + policy + "\"}");

    assertThat(run("recover", "kubelet", "systemctl() { :; }\nkubectl() { seq 3; }\n").ok())
        .isTrue();
    assertThat(Files.exists(state)).isEqualTo(stays);
  }

  @Test
  void formerArgumentsAreClearedBeforeTheMerge() throws IOException {
    Files.writeString(folder.resolve("patch"), "scheduler:\n  extraArgs: {}");
    run("prepare", "kube-scheduler", "kubectl() { echo \"$*\" >>calls; }\nkubeadm() { :; }\n");
    assertThat(folder.resolve("calls"))
        .content()
        .containsSubsequence(
            "-f stored -p scheduler: {extraArgs: null}", "-f cleared -p scheduler:");
  }
}
