package io.groundwork.controller.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedWriter;
import java.io.StringWriter;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class LogLinesTest {
  private static final Event ENTRY =
      new ResultEvent.LogMessage("node1", "kafka", Instant.EPOCH, "INFO started");

  private final StringWriter out = new StringWriter();

  private ConsoleView view(boolean isScreen) {
    return ReportFactory.view(
        ReportFactory.CommandKind.LOGS,
        new ReportFactory.OutputOptions(false, false, false, false, null),
        new Terminal.Style(false, isScreen),
        new BufferedWriter(out),
        80,
        24);
  }

  @Test
  void aScreenShowsEachEntryAtOnce() {
    view(true).show(ENTRY);

    assertThat(out.toString()).endsWith("INFO started\n");
  }

  @Test
  void aPipeGetsItsEntriesWhenAHostIsIdleAndAtTheEnd() {
    ConsoleView view = view(false);

    view.show(ENTRY);
    assertThat(out.toString()).isEmpty();
    view.show(new Event.HostActivity("node1", ""));
    assertThat(out.toString()).hasLineCount(1);
    view.show(ENTRY);
    view.close();
    assertThat(out.toString()).hasLineCount(2);
  }
}
