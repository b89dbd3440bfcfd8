package io.groundwork.controller.component.nfs;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.agent.resource.system.ExportsText.Entry;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event;
import java.util.List;

/** Checks that a running server serves its exports. Its port is also open without any. */
record ExportsInForce(ExportTables tables, NodeQueries nodeQueries, Findings findings) {
  private static final int QUERY_MILLIS = 15_000;

  void check() {
    if (tables.facts().listeners().stream().noneMatch(each -> each.port() == NfsHosts.PORT)) {
      return; // NfsGates reports a server that does not run.
    }
    String host = tables.host().name();
    HostCheck check = new HostCheck(findings, host, NfsChecklist.EXPORTS_IN_FORCE);
    for (Difference each : tables.active(nodeQueries).drift(tables.wanted()).differences()) {
      check.error(
          "the "
              + each.what()
              + (each.seen().isEmpty() ? " is not in force" : " is in force with " + each.seen()),
          each.wanted().isEmpty()
              ? "the inventory does not have this client"
              : "the inventory has " + each.wanted(),
          Advice.of(AdviceStep.run("install")));
    }
    QueryResult<HostAnswer.UnitActivity> mountd =
        nodeQueries.ask(host, new NodeQuery.UnitWork(NfsVersions.MOUNTD_UNIT, QUERY_MILLIS));
    if (!mountd.isAnswered()) {
      findings.add(
          LiveChecks.noAnswer(host, "the state of " + NfsVersions.MOUNTD_UNIT, mountd.why()));
    } else if (!mountd.answer().active().equals("active")) {
      check.obstacle(
          Event.Level.ERROR,
          NfsVersions.MOUNTD_UNIT + " is " + mountd.answer().active(),
          "the kernel gets the exports from it, so new mounts hang, and later the others",
          "systemctl start " + NfsVersions.MOUNTD_UNIT);
    }
  }

  /** Names the operator's own exports whose directories are missing. */
  void checkThoseByHand() {
    String host = tables.host().name();
    tables
        .byHand()
        .forEach((file, entries) ->
            entries.stream()
                .map(Entry::path)
                .distinct()
                .filter(path ->
                    nodeQueries
                        .ask(host, new NodeQuery.Output(List.of("test", "-e", path), QUERY_MILLIS))
                        .isFailed())
                .forEach(path ->
                    new HostCheck(findings, host, NfsChecklist.EXPORTS_BY_HAND)
                        .warning(
                            file + " exports " + path + ", which does not exist",
                            "exportfs fails on that line, which can keep an older server from starting",
                            "Remove the line from that file, or bring the directory back.")));
  }
}
