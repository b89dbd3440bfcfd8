package io.groundwork.agent.resource;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.LiveNode;
import io.groundwork.agent.node.TempNode;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.resource.Packages.Wanted;
import io.groundwork.agent.resource.packages.PackageRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AptTest {
  @TempDir Path root;

  private LiveNode node(CommandRunner commands) {
    return new TempNode(
        root, commands, digest -> InputStream.nullInputStream(), query -> new Answer.Text(""));
  }

  @Test
  void aVirtualPackageIsRefusedWithThoseThatProvideIt() throws IOException {
    String shown =
        """
        Package: netcat
        Versions:

        Reverse Depends:
          dracut,netcat
        Dependencies:
        Provides:
        Reverse Provides:
        netcat-traditional 1.10-47 (= )
        netcat-openbsd 1.219-1 (= )
        """;
    LiveNode node =
        node((limit, argv) -> new CommandResult(0, argv.contains("showpkg") ? shown : ""));

    assertThat(new Apt().simulate(node, node, List.of(Wanted.any("netcat"))).obstacle())
        .isEqualTo(
            "netcat is a virtual package; name one that provides it: netcat-openbsd, netcat-traditional");
  }

  @Test
  void theDirectoriesForManualPagesThatAMinimalImageLacksAreCreated() throws IOException {
    LiveNode node =
        node((limit, argv) ->
            argv.contains("install")
                ? alternatives()
                : new CommandResult(0, "tool | 1 | file:/srv Packages"));

    new Apt().install(node, List.of(Wanted.any("tool")), PackageRecord.of(node, "jdk"));

    assertThat(alternatives().ok()).isTrue();
  }

  private CommandResult alternatives() {
    return Stream.of("usr/share/man/man1", "usr/share/man/fr/man7")
        .filter(each -> !Files.isDirectory(root.resolve(each)))
        .map(each ->
            new CommandResult(
                100,
                "update-alternatives: error: error creating symbolic link '/"
                    + each
                    + "/tool.gz.dpkg-tmp': No such file or directory"))
        .findFirst()
        .orElse(new CommandResult(0, ""));
  }
}
