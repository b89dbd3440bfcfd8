package io.groundwork.agent.query.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.download.HostDownloader;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.NodeQuery;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExitCodeQueryTest {

  private static Answer ask(int timeoutMillis, String... command) {
    try (QueryHandler queryHandler =
        new QueryHandler(Path.of("/nonexistent"), new HostDownloader(Path.of("/nonexistent")))) {
      return queryHandler.answer(new NodeQuery.ExitCode(List.of(command), timeoutMillis));
    }
  }

  @Test
  void theAnswerIsTheExitCode() {
    assertThat(ask(10_000, "sh", "-c", "exit 3")).isEqualTo(new Answer.Numeric(3));
    assertThat(ask(10_000, "/nonexistent/tool")).isEqualTo(new Answer.Numeric(127));
  }

  @Test
  void aCommandThatTakesTooLongIsAFailure() {
    assertThat(ask(50, "sleep", "60"))
        .isEqualTo(new Answer.Failure("sleep 60 did not finish within 0 s", false));
  }
}
