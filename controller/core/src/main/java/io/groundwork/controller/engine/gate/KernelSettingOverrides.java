package io.groundwork.controller.engine.gate;

import io.groundwork.agent.query.HostAnswer;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Sysctl;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.PhaseList.HostPhase;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Warns of kernel settings of a run that another file on the host overrides at the next boot. */
final class KernelSettingOverrides {
  private static final String CHECK = "sysctl-override";
  private static final int READ_FILE_MILLIS = 10_000;

  private KernelSettingOverrides() {}

  static List<Finding> findings(RunContext context, PhaseList phaseList, PlanContext planContext) {
    List<CompletableFuture<List<Finding>>> hosts = new ArrayList<>();
    for (String host : planContext.facts().keySet()) {
      Map<String, String> settings = new TreeMap<>();
      for (HostPhase hostPhase : phaseList.hostPhases(host)) {
        for (Resource resource : hostPhase.resources()) {
          if (resource instanceof Sysctl sysctl) {
            settings.put(sysctl.key(), sysctl.value());
          }
        }
      }
      if (!settings.isEmpty()) {
        hosts.add(context.executor().start(() -> check(context.sessionPool(), host, settings)));
      }
    }
    return HostExecutor.awaitAll(hosts).stream().flatMap(List::stream).toList();
  }

  private static List<Finding> check(
      NodeQueries nodeQueries, String host, Map<String, String> settings) {
    Findings findings = new Findings();
    HostCheck check = new HostCheck(findings, host, CHECK);
    QueryResult<HostAnswer.SysctlOverrides> overrides =
        nodeQueries.ask(host, new NodeQuery.SysctlOverrides(settings, READ_FILE_MILLIS));
    if (overrides.isAnswered()) {
      overrides
          .answer()
          .byKey()
          .forEach(
              (key, other) ->
                  check.warning(
                      key + " must be " + settings.get(key) + ", but " + other,
                      "that file is read after Groundwork's, so its value applies after the next boot or 'sysctl --system'",
                      "Delete the line there, or give it the same value."));
    } else {
      check.warning(
          "the files with kernel settings cannot be read: " + overrides.why(),
          "one of them may override a setting at the next boot",
          "Check /etc/sysctl.conf and /etc/sysctl.d.");
    }
    return findings.all();
  }
}
