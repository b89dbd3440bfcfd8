package io.groundwork.agent.query.handler;

import static io.groundwork.agent.TestFiles.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.ConfigurationLine;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SysctlFilesTest {
  private static final String KEY = "net.ipv4.ip_forward";

  @TempDir Path root;

  private List<ConfigurationLine> overrides() {
    Answer answer =
        new SysctlFiles(new LiveView(root, new SystemCommands()))
            .answer(new NodeQuery.SysctlOverrides(Map.of(KEY, "1"), 1000));
    return ((HostAnswer.SysctlOverrides) answer).byKey().getOrDefault(KEY, List.of());
  }

  @Test
  void aLaterFileOfAnyDirectoryWins() throws IOException {
    put(root, "/etc/sysctl.d/10-early.conf", KEY + " = 0\n");
    put(root, "/etc/sysctl.d/99-old.conf.bak", KEY + " = 0\n");
    put(root, "/etc/sysctl.conf", "#" + KEY + " = 0\n");
    assertThat(overrides()).isEmpty();

    put(root, "/usr/lib/sysctl.d/95-vendor.conf", " -net/ipv4/ip_forward=0\n");
    assertThat(overrides())
        .extracting(ConfigurationLine::file)
        .containsExactly("/usr/lib/sysctl.d/95-vendor.conf");
  }

  @Test
  void onlyTheLastValueCounts() throws IOException {
    put(root, "/etc/sysctl.d/95-a.conf", KEY + " = 0\n");
    put(root, "/etc/sysctl.d/96-b.conf", KEY + " = 1\n");

    assertThat(overrides()).isEmpty();
  }

  @Test
  void theFileIsNamedInsteadOfItsLinkAndAMaskedFileIsNotRead() throws IOException {
    put(root, "/usr/lib/sysctl.d/95-vendor.conf", KEY + " = 2\n");
    Path directory = Files.createDirectories(root.resolve("etc/sysctl.d"));
    Files.createSymbolicLink(directory.resolve("95-vendor.conf"), Path.of("/dev/null"));
    Files.createSymbolicLink(directory.resolve("99-sysctl.conf"), Path.of("../sysctl.conf"));
    assertThat(overrides()).isEmpty();

    put(root, "/etc/sysctl.conf", KEY + " = 0\n");
    assertThat(overrides()).extracting(ConfigurationLine::file).containsExactly("/etc/sysctl.conf");
  }

  @Test
  void oneCommandRemovesEveryLineThatEndsForwardingUnderAnyName() throws IOException {
    put(
        root,
        "/etc/sysctl.d/stig.conf",
        "vm.swappiness=1\nnet.ipv4.conf.all.forwarding = 0\nnet.ipv4.conf.default.forwarding = 0\n");
    put(root, "/etc/sysctl.conf", KEY + "=0\n");
    assertThat(overrides()).hasSize(3);

    String command = ConfigurationLine.commentOut(overrides()).replace("/etc/", root + "/etc/");
    new SystemCommands().run(Duration.ofMinutes(1), List.of("sh", "-c", command));

    assertThat(overrides()).isEmpty();
    assertThat(root.resolve("etc/sysctl.d/stig.conf")).content().startsWith("vm.swappiness=1\n");
  }
}
