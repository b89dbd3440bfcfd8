package io.groundwork.controller.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.platform.Platform;
import io.groundwork.controller.runtime.AgentRuntime;
import io.groundwork.controller.runtime.AgentRuntime.Bundle;
import io.groundwork.controller.runtime.RuntimeProvider;
import io.groundwork.controller.session.SessionException;
import io.groundwork.inventory.Host;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AgentStarterTest extends SshConnectorScenario {
  private static final String HEALTHY =
      "GROUNDWORK-NODE probe=no;dd=yes;gzip=yes;sha256sum=yes;head=yes;arch=x86_64;"
          + "free=9999999;writable=yes;libc=glibc 2.17;";

  private final List<String> commands = new CopyOnWriteArrayList<>();

  @Test
  void aNodeDescribesItselfBeforeARuntimeIsBuiltAndStartsOneThatItHas() throws Exception {
    List<Platform> asked = new ArrayList<>();
    Bundle bundle = new Bundle("agent", "fits", directory, "", 1, 1);
    RuntimeProvider nothingBuilt =
        new RuntimeProvider() {
          @Override
          public @Nullable AgentRuntime firstChoice(Host host) {
            return null;
          }

          @Override
          public AgentRuntime of(Host host, Platform platform) {
            asked.add(platform);
            return new AgentRuntime(bundle, "its-probe", () -> bundle);
          }
        };
    sshd.run((command, in, out, err) -> {
      commands.add(command);
      return command.endsWith(" fits its-probe notty")
          ? agent(out, "")
          : print(out, HEALTHY + "without= libz.so.1;cxx=CXXABI_1.3 CXXABI_1.3.7");
    });

    new SshConnector(
            nothingBuilt,
            (host, channel, runtime, uploadProbe) -> null,
            events::add,
            Duration.ofHours(1))
        .open(host("key: " + key));

    assertThat(asked)
        .containsExactly(
            new Platform(
                "x86_64", "glibc 2.17", Set.of("libz.so.1"), Set.of("CXXABI_1.3", "CXXABI_1.3.7")));
    assertThat(commands).hasSize(2);
  }

  @Test
  void anUnsuitableNodeReceivesNothing() {
    assertThat(refusalOf("free=1024").what()).isEqualTo("not enough space");
    assertThat(refusalOf("gzip=no").why()).isEqualTo("the node has no gzip");
    assertThat(refusalOf("home=/opt/groundwork;noexec=yes").why()).contains("neither", "noexec");
    assertThat(refusalOf("home=/opt/groundwork;agent=yes").why()).contains("neither", "noexec");
    assertThat(refusalOf("home=/opt/groundwork;own=no").why()).contains("another user than root");
    assertThat(refusalOf("home=/opt/groundwork;writable=no").nextStep()).contains("Mount /opt");
    assertThat(refusalOf("arch=;libc=").nextStep()).contains("!noexec");
    assertThat(commands).isNotEmpty().noneMatch(command -> command.contains("deliver"));
  }

  @Test
  void fapolicydIsNamedIfTheAgentDoesNotStartBesideIt() {
    sshd.run((command, in, out, err) -> {
      var _ = print(out, BootstrapScripts.FAPOLICYD);
      return print(err, "env: 'bin/java': Operation not permitted") + 126;
    });

    SessionException refusal = refusal(host("key: " + key));

    assertThat(refusal.why()).contains("fapolicyd runs", "Operation not permitted");
    assertThat(refusal.nextStep())
        .contains("/etc/fapolicyd/rules.d", "/var/lib/groundwork/", "/opt/jdk/")
        .doesNotContain("damaged");
  }

  @Test
  void aPolicyAgainstExecutableMemoryIsNamed() {
    sshd.run((command, in, out, err) -> print(out, "Failed to mark memory page as executable") + 1);

    assertThat(refusal(host("key: " + key)).nextStep()).contains("setsebool -P allow_execmem on");
  }

  private SessionException refusalOf(String fields) {
    sshd.run((command, in, out, err) -> {
      commands.add(command);
      return print(out, HEALTHY + fields);
    });
    return refusal(host("key: " + key));
  }

  private static int print(OutputStream out, String line) throws IOException {
    out.write((line + "\n").getBytes(StandardCharsets.UTF_8));
    return 0;
  }
}
