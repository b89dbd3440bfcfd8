package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.report.history.RunLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestartTimesTest {
  @TempDir private Path directory;

  @Test
  void aRestartLastsFromItsBeginToTheLastGateOfItsHost() throws IOException {
    Path log = directory.resolve("run.jsonl");
    Files.writeString(
        log,
        """
        {"event":"resource","at":"2026-05-04T12:00:04Z","host":"a","component":"kafka","outcome":"changed","drift":["restart"],"millis":4000}
        {"event":"gate","at":"2026-05-04T12:00:09Z","host":"a","component":"kafka"}
        {"event":"gate","at":"2026-05-04T12:00:10Z","host":"a","component":"kafka"}
        {"event":"resource","at":"2026-05-04T12:00:11Z","host":"b","component":"kafka","outcome":"changed","drift":["running"],"millis":1000}
        {"event":"gate","at":"2026-05-04T12:00:30Z","host":"b","component":"kafka"}
        {"event":"gate","at":"2026-05-04T12:00:31Z","host":"a","component":"kafka"}
        {"event":"gate","at":"2026-05-04T12:05:00Z","component":"kafka"}
        {"event":"resource","at":"2026-05-04T12:06:00Z","host":"b","component":"jdk","outcome":"changed","drift":["present"],"millis":1000}
        """);

    assertThat(RestartTimes.of(RunLog.read(log))).hasSize(1).containsEntry("kafka", 15L);
  }
}
