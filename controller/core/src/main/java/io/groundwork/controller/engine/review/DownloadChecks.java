package io.groundwork.controller.engine.review;

import io.groundwork.agent.download.HostDownload;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Resource.FromArchive;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.engine.HostExecutor;
import io.groundwork.controller.engine.RunContext;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.PhaseList;
import io.groundwork.controller.engine.plan.PlanTransfers;
import io.groundwork.controller.preflight.DownloadCheck;
import io.groundwork.controller.report.Event.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Asks the hosts whether they can get the archives that they download themselves. */
public record DownloadChecks(RunContext context) {

  /** Checks the downloads of a plan. A server that is down does not block other changes. */
  List<Finding> of(ClusterPlan plan) {
    PlanTransfers transfers = PlanTransfers.of(context.runInputs(), plan);
    return check(plan.itemsByHost().keySet(), transfers::downloads, (host, digest) -> false);
  }

  /**
   * Checks all downloads. One whose files the host already has is only a warning.
   *
   * @param canPlan whether the machines fit the inventory, so that their resources are known
   */
  public List<Finding> all(PlanContext hosts, boolean canPlan) {
    return check(
        hosts.facts().keySet().stream().filter(context.changeableHosts()::contains).toList(),
        host -> context.runInputs().downloads(hosts, host).values(),
        (host, digest) -> canPlan && isNotNeeded(hosts, host, digest));
  }

  private List<Finding> check(
      Collection<String> hosts,
      Function<String, Collection<HostDownload>> downloads,
      BiPredicate<String, String> isNotNeeded) {
    HostExecutor executor = context.executor();
    List<CompletableFuture<List<Finding>>> running = new ArrayList<>();
    for (String host : hosts.stream().sorted().toList()) {
      for (HostDownload download : downloads.apply(host)) {
        running.add(
            executor.start(
                () -> executor.runWithHostLimit(() -> check(host, download, isNotNeeded))));
      }
    }
    context.cancellation().onCancel(() -> running.forEach(each -> each.cancel(true)));
    return HostExecutor.awaitAll(running).stream().flatMap(List::stream).toList();
  }

  private List<Finding> check(
      String host, HostDownload download, BiPredicate<String, String> isNotNeeded) {
    Findings findings = new Findings();
    DownloadCheck check = new DownloadCheck(host, download.source(), download.proxy());
    Optional<String> obstacle = check.obstacle(context.sessionPool(), download.size());
    if (obstacle.isEmpty()) {
      check.pass(findings);
    } else if (isNotNeeded.test(host, download.digest())) {
      check.warning(findings, obstacle.get());
    } else {
      check.error(findings, obstacle.get());
    }
    return findings.all();
  }

  private boolean isNotNeeded(PlanContext hosts, String host, String digest) {
    List<Resource> resources =
        PhaseList.of(context, hosts).hostPhases(host).stream()
            .flatMap(phase -> phase.resources().stream())
            .filter(each -> each instanceof FromArchive from && from.digest().equals(digest))
            .toList();
    return context.sessionPool().session(host).observe(resources).stream()
        .allMatch(seen -> seen.error() == null && seen.drift().isEmpty());
  }
}
