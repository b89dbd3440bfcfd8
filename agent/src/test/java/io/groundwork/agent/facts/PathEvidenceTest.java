package io.groundwork.agent.facts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.SystemCommands;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class PathEvidenceTest {
  /**
   * No process has memory at address 0, so this file opens and then fails like one on a dead disk.
   */
  @Test
  void anErrorWhileAFileIsReadNamesTheFile() {
    Path root = Path.of("/");
    PathEvidence evidence =
        new PathEvidence(root, new LiveView(root, new SystemCommands()), new SystemCommands());

    assertThatThrownBy(() -> evidence.of(List.of("/proc/self/mem#node.id")))
        .hasMessageStartingWith("/proc/self/mem: ");
  }
}
