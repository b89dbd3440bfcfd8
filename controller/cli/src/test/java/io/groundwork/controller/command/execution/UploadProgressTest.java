package io.groundwork.controller.command.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.controller.command.execution.RunFactory.ReportedArchives.UploadProgress;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.report.Event;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UploadProgressTest {
  private static final int SIZE = 3_000_000;
  private final List<String> progress = new ArrayList<>();
  private final List<Event.TimeSpent> spent = new ArrayList<>();

  private UploadProgress sending() {
    ArchiveFile archive =
        new ArchiveFile("kafka.tgz", "sha512", "00", SIZE, SIZE, "kafka", Map.of());
    return new UploadProgress(
        new ByteArrayInputStream(new byte[SIZE]),
        event -> {
          if (event instanceof Event.Progress e) {
            progress.add(e.host() + " " + e.what());
          } else {
            spent.add((Event.TimeSpent) event);
          }
        },
        "node1",
        archive);
  }

  @Test
  void theProgressOfAnUploadIsReportedInAFewSteps() throws IOException {
    try (UploadProgress in = sending()) {
      assertThat(in.readAllBytes()).hasSize(SIZE);
    }
    assertThat(progress).hasSizeBetween(2, 21);
    assertThat(spent)
        .singleElement()
        .satisfies(e -> {
          assertThat(e.host()).isEqualTo("node1");
          assertThat(e.activity()).isEqualTo("kafka.tgz");
          assertThat(e.bytes()).isEqualTo(SIZE);
        });
    assertThat(progress.get(progress.size() - 1))
        .isEqualTo("node1 uploading kafka.tgz: 3 of 3 MB, 100 %");
  }

  @Test
  void theContentIsUnchanged() throws IOException {
    try (UploadProgress in = sending()) {
      assertThat(in.read()).isZero();
      assertThat(in.skip(5)).isEqualTo(5);
    }
  }
}
