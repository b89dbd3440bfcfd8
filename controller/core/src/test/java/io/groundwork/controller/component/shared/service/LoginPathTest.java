package io.groundwork.controller.component.shared.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.resource.File;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/**
 * Checks the PATH of a login shell. That Kafka's scripts find java there is tested on real hosts.
 */
class LoginPathTest {
  private static final File FILE = LoginPath.of("jdk");

  private static String after(String script) throws IOException {
    Process shell =
        new ProcessBuilder("/bin/sh", "-euc", script + "\nprintf %s \"$PATH\"")
            .redirectErrorStream(true)
            .start();
    return new String(shell.getInputStream().readAllBytes(), UTF_8);
  }

  @Test
  void managedProgramsComeLastOnThePath() throws IOException {
    assertThat(after("PATH=/site/java/bin:/usr/bin\n" + FILE.content()))
        .isEqualTo("/site/java/bin:/usr/bin:/opt/jdk/current/bin");
  }

  @Test
  void nestedShellsAddTheDirectoryOnce() throws IOException {
    assertThat(after("PATH=/usr/bin\n" + FILE.content() + FILE.content()))
        .isEqualTo("/usr/bin:/opt/jdk/current/bin");
  }

  @Test
  void theScriptRunsAfterAllOthers() {
    assertThat(FILE.path()).isEqualTo("/etc/profile.d/zz-groundwork-jdk.sh");
  }
}
