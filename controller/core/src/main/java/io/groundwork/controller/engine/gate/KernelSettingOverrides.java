package io.groundwork.controller.engine.gate;

import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Sysctl;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.check.SysctlOverrideCheck;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.PhaseList.HostPhase;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Event.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Warns of kernel settings of a run that another file on the host overrides at the next boot. */
final class KernelSettingOverrides {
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
        SysctlOverrideCheck check =
            new SysctlOverrideCheck(context.sessionPool(), host, Level.WARNING);
        hosts.add(context.executor().start(() -> check.findings(settings)));
      }
    }
    return HostExecutor.awaitAll(hosts).stream().flatMap(List::stream).toList();
  }
}
