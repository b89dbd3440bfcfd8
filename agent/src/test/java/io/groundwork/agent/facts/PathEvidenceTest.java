package io.groundwork.agent.facts;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.data.DataEvidence;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.SystemCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PathEvidenceTest {
  /**
   * No process has memory at address 0, so this file opens and then fails like one on a dead disk.
   */
  @Test
  void anErrorWhileAFileIsReadNamesTheFile() throws IOException {
    Path root = Path.of("/");
    PathEvidence evidence =
        new PathEvidence(root, new LiveView(root, new SystemCommands()), new SystemCommands());

    PathEvidence.Paths found =
        evidence.of(
            List.of("/proc/self/mem#node.id", "/proc/uptime", "/proc/none"), TimedReads.LIMIT);

    assertThat(found.existing()).containsOnlyKeys("/proc/uptime");
    assertThat(found.unreadable())
        .containsExactly(
            new UnreadablePath(
                "/proc/self/mem", UnreadablePath.Cause.DEAD, "/proc/self/mem: Input/output error"));
  }

  @Test
  void aDataDirectoryThatCannotBeReadIsNotMissing(@TempDir Path root) throws IOException {
    Files.createSymbolicLink(root.resolve("data"), Path.of("data"));
    PathEvidence.Paths found =
        new PathEvidence(root, new LiveView(root, new SystemCommands()), new SystemCommands())
            .of(
                List.of(DataEvidence.directory("/data"), DataEvidence.directory("/gone")),
                TimedReads.LIMIT);

    assertThat(found.existing()).containsOnlyKeys(DataEvidence.directory("/gone"));
    assertThat(found.unreadable()).extracting(UnreadablePath::path).containsExactly("/data");
  }
}
