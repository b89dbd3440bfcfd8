package io.groundwork.controller.engine.gate;

import io.groundwork.agent.diagnosis.DiagnosisRequest;
import io.groundwork.agent.diagnosis.Symptoms;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.PhaseList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Diagnoses every selected service for the support archive, as a failed run does with its own. */
public final class SupportDiagnoses {
  private SupportDiagnoses() {}

  public static void report(RunContext context, PlanContext planContext) {
    PhaseList phases = PhaseList.of(context, planContext);
    Diagnostics diagnostics = new Diagnostics(context, phases);
    DiagnosisRequests requests = new DiagnosisRequests(context, phases);
    List<CompletableFuture<Symptoms>> answers = new ArrayList<>();
    for (String host : planContext.facts().keySet()) {
      Map<String, DiagnosisRequest> byUnit = new LinkedHashMap<>();
      for (PhaseList.HostPhase phase : phases.hostPhases(host)) {
        for (Resource resource : phase.resources()) {
          if (resource instanceof Service service) {
            byUnit.putIfAbsent(service.unit(), requests.of(phase, service));
          }
        }
      }
      if (byUnit.isEmpty() && context.changeableHosts().contains(host)) {
        byUnit.put("", DiagnosisRequest.ofPaths(List.of("/"), List.of()));
      }
      for (DiagnosisRequest request : byUnit.values()) {
        answers.add(context.executor().start(() -> diagnostics.reportOnce(host, request)));
      }
    }
    HostExecutor.awaitAll(answers);
  }
}
