package io.groundwork.agent.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemCommandsTest {
  private final SystemCommands commands = new SystemCommands();

  @Test
  void outputOfBothStreamsAndExitCodeAreReturned() throws IOException {
    CommandResult commandResult =
        commands.run(Duration.ofSeconds(10), List.of("sh", "-c", "echo a; echo b >&2; exit 3"));
    assertThat(commandResult.exitCode()).isEqualTo(3);
    assertThat(commandResult.output()).contains("a\n").contains("b\n");
  }

  @Test
  void theEnvironmentIsMinimal() throws IOException {
    CommandResult commandResult = commands.run(Duration.ofSeconds(10), List.of("env"));
    assertThat(commandResult.output().lines().map(line -> line.split("=", 2)[0]))
        .containsExactlyInAnyOrder("PATH", "LC_ALL");
  }

  @Test
  void aCommandIsKilledWithItsChildrenAfterItsTimeLimit() {
    long start = System.nanoTime();
    assertThatThrownBy(() ->
            commands.run(
                Duration.ofMillis(200), List.of("sh", "-c", "sleep 60; true", "--output=long")))
        .isInstanceOf(IOException.class)
        .hasMessage("sh -c sleep 60; true did not finish within 0 s");
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(30));
  }

  @Test
  void aMissingProgramIsReported() {
    assertThatThrownBy(() -> commands.run(Duration.ofSeconds(1), List.of("no-such-program")))
        .hasMessageContaining("program no-such-program not found");
  }

  @Test
  void theOutputIsLimited() throws IOException {
    CommandResult commandResult =
        commands.run(Duration.ofSeconds(20), List.of("head", "-c", "3000000", "/dev/zero"));
    assertThat(commandResult.output()).hasSize(1 << 20);
  }

  @ParameterizedTest
  @CsvSource({
    "env A=b apt-get update, true",
    "/usr/lib/apt/apt-helper download-file, true",
    "env TMPDIR=/t yum list, true",
    "dnf list, true",
    "kubeadm init, false",
    "kubectl get dnf x, false"
  })
  void onlyPackageManagersGetTheProxy(String command, boolean isProxied) {
    assertThat(SystemCommands.isPackageManager(List.of(command.split(" ")))).isEqualTo(isProxied);
  }
}
