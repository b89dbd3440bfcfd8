package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a data directory with the one to which it was moved by hand. */
class DirectoryCopiesTest {
  @TempDir Path root;

  @Test
  void onlyAFileOfTheSameSizeThatIsNotOlderIsACopy() throws IOException {
    for (String partition : List.of("same", "later", "older", "shorter", "missing")) {
      write("from/" + partition + "/0.log", "data", 5500);
    }
    write("from/meta.properties", "no partition", 5500);
    write("a/same/0.log", "data", 5000);
    write("b/later/0.log", "data", 9000);
    write("a/older/0.log", "data", 4000);
    write("a/shorter/0.log", "da", 9000);

    assertThat(uncopied("from"))
        .isEqualTo(
            new HostAnswer.Uncopied(
                Map.of("older", "0.log", "shorter", "0.log", "missing", "0.log")));
  }

  @Test
  void aDirectoryThatIsGoneHasNothingToCopy() {
    assertThat(uncopied("gone")).isEqualTo(new HostAnswer.Uncopied(Map.of()));
  }

  private Answer uncopied(String from) {
    return DirectoryCopies.answer(
        new NodeQuery.Uncopied(root + "/" + from, List.of(root + "/a", root + "/b"), 1000),
        new LiveView());
  }

  private void write(String name, String text, long millis) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.setLastModifiedTime(Files.writeString(file, text), FileTime.fromMillis(millis));
  }
}
