package io.groundwork.controller.command.status;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.facts.MissingData;
import io.groundwork.controller.engine.members.MemberReader;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.StatusLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Describes the data directories and the quorums that have lost their data. */
final class MissingDataLines {
  private MissingDataLines() {}

  /** A lost quorum stands for the directories of its members, whose rebuild would be refused. */
  static List<StatusLine> of(RunContext context, PlanContext planContext) {
    List<StatusLine> lines = new ArrayList<>();
    BiConsumer<String, Finding> show =
        (component, found) -> lines.add(StatusLine.of(component, found));
    Map<String, Finding> quorums = new MemberReader(context, planContext).lostQuorums();
    quorums.forEach(show);
    MissingData missing = new MissingData(context, planContext);
    missing
        .findings(
            missing.all().stream()
                .filter(gone -> !quorums.containsKey(gone.declared().component()))
                .toList())
        .forEach(gone -> show.accept("disks", gone));
    return lines;
  }
}
