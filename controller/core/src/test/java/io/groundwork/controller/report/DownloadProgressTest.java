package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.report.Terminal.Style;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DownloadProgressTest {
  private final RunState state = new RunState(() -> 0);
  private final List<String> notices = new ArrayList<>();
  private final DownloadProgress progress = new DownloadProgress(state::add, notices::add);

  @Test
  void theLiveLineEndsWithTheDownload() {
    LiveLines lines = new LiveLines(100, 30, new Style(false, false));

    progress.onProgress("kafka.tgz", 5, 10);
    assertThat(lines.of(state)).singleElement().asString().endsWith("downloading kafka.tgz: 50 %");

    progress.onProgress("kafka.tgz", 10, 10);
    assertThat(lines.of(state)).isEmpty();
  }

  @Test
  void withoutLiveLinesAFewLinesShowTheProgress() {
    for (int got = 1; got <= 1000; got++) {
      progress.onProgress("kafka.tgz", got, 1000);
    }

    assertThat(notices)
        .hasSize(6)
        .startsWith("downloading kafka.tgz: 0 %")
        .endsWith("downloading kafka.tgz: 100 %");
  }
}
