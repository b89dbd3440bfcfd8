package io.groundwork.agent.resource;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.TempNode;
import io.groundwork.agent.query.Answer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacedFileLabelTest {
  @ParameterizedTest
  @CsvSource({"net_conf_t, 1", "etc_t, 0", "unlabeled_t, 0"})
  void theNewFileGetsTheFormerTypeBeforeItsRename(String type, int changes, @TempDir Path root)
      throws IOException {
    new TempMachine(root).put("/etc/hosts", "old");
    List<String> changed = new ArrayList<>();
    CommandRunner commands =
        (limit, argv) -> {
          if (argv.get(0).equals("chcon")) {
            assertThat(root.resolve("etc/hosts")).hasContent("old");
            changed.add(argv.get(2) + " " + Files.readString(Path.of(argv.get(3))));
          }
          return new CommandResult(
              0, "system_u:object_r:" + type + ":s0\nunconfined_u:object_r:etc_t:s0\n");
        };

    new TempNode(
            root, commands, digest -> InputStream.nullInputStream(), query -> new Answer.Text(""))
        .write("/etc/hosts", "new".getBytes(UTF_8), 0, 0, 0644);

    assertThat(changed).isEqualTo(Collections.nCopies(changes, type + " new"));
  }
}
