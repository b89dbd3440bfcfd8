package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.HostAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Lists directories below a temporary root. */
class DirectoryListingTest {
  @TempDir Path root;

  @Test
  void namesInExistingDirectoriesAreListed() throws IOException {
    Files.createDirectories(root.resolve("data/a-0"));
    Files.writeString(root.resolve("data/meta.properties"), "");
    Files.createDirectories(root.resolve("empty"));
    Files.writeString(root.resolve("file"), "");
    Files.createSymbolicLink(root.resolve("link"), Path.of("data"));

    assertThat(list("/data", "/empty", "/file", "/missing", "/file/below", "/link"))
        .isEqualTo(
            new HostAnswer.Listings(
                Map.of(
                    "/data",
                    List.of("a-0", "meta.properties"),
                    "/empty",
                    List.of(),
                    "/link",
                    List.of("a-0", "meta.properties"))));
  }

  @Test
  void anUnreadableDirectoryIsAnError() throws IOException {
    Files.createSymbolicLink(root.resolve("loop"), Path.of("loop"));

    assertThat(list("/loop")).isInstanceOf(Answer.Failure.class);
  }

  private Answer list(String... directories) {
    return DirectoryListing.of(
        List.of(directories), new LiveView(root, (limit, argv) -> new CommandResult(0, "")));
  }
}
