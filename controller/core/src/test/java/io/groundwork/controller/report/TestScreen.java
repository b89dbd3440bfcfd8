package io.groundwork.controller.report;

import io.groundwork.controller.report.ReportFactory.CommandKind;
import java.io.StringWriter;
import java.util.List;

/** Shows the events of a command as a terminal of 24 lines does, without colours and times. */
public final class TestScreen {
  private TestScreen() {}

  public static String of(CommandKind kind, List<? extends Event> events, int columns) {
    return of(kind, events, columns, false);
  }

  static String of(CommandKind kind, List<? extends Event> events, int columns, boolean verbose) {
    StringWriter out = new StringWriter();
    ConsoleView view =
        ReportFactory.view(
            kind,
            new ReportFactory.OutputOptions(false, false, false, verbose, null),
            new Terminal.Style(false, true),
            out,
            columns,
            24);
    EventCounts counts = new EventCounts(new ExitCodes(ExitCodes.WOULD_CHANGE));
    for (Event event : events) {
      counts.add(event);
      view.show(event);
    }
    view.show(counts.summary(Report.HostStates.of(3), 0));
    return out.toString();
  }
}
