package io.groundwork.controller.engine.review;

import io.groundwork.agent.diagnosis.StartedFiles;
import io.groundwork.agent.resource.Archive;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.JavaLink;
import io.groundwork.agent.resource.KafkaStorage;
import io.groundwork.agent.resource.ProgramFile;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.Service;
import io.groundwork.agent.resource.Unit;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.engine.plan.ClusterPlan;
import io.groundwork.controller.engine.plan.ClusterPlan.Item;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event;
import java.util.List;
import java.util.stream.Stream;

/** Refuses to start services whose files differ from the inventory: no plan has shown them. */
public final class ChangedFiles {
  private ChangedFiles() {}

  static List<Event> findings(ClusterPlan plan, ChangingCommand command) {
    return changed(plan)
        .filter(item -> command != ChangingCommand.START || !hasOtherMetricRules(item))
        .map(item -> finding(item.host(), item))
        .toList();
  }

  /**
   * A stopped service may start with the rules that it has, since install can replace them later.
   */
  private static boolean hasOtherMetricRules(Item item) {
    return StartedFiles.isReloaded(item.resource().startupFile())
        && item.drift().differences().stream().allMatch(each -> each.what().equals("content"));
  }

  /**
   * Returns the changes that a running service would restart for. It needs none for a certificate,
   * or for the id in a new data directory.
   */
  static Stream<Item> ofServices(ClusterPlan plan) {
    return changed(plan).filter(item -> !isTakenAsItComes(item, plan.items(item.host())));
  }

  /** Checks whether a service gets back a file of the inventory that was installed last. */
  public static boolean isRestored(Item item, PlanContext hosts) {
    InstalledCluster cluster = InstalledCluster.of(hosts);
    return (item.resource() instanceof File || item.resource() instanceof Unit)
        && cluster.machine(item.host()).hasStarted(item.component() + ".service")
        && cluster.isInventoryCurrent();
  }

  private static boolean isTakenAsItComes(Item item, List<Item> all) {
    Resource resource = item.resource();
    return (resource instanceof File || resource instanceof KafkaStorage)
        && all.stream()
            .noneMatch(
                each -> each.resource() instanceof Service service && service.reads(resource));
  }

  private static Stream<Item> changed(ClusterPlan plan) {
    return plan.itemsByHost().keySet().stream()
        .filter(host -> !staysDown(plan, host))
        .flatMap(host -> plan.items(host).stream().filter(item -> differs(item, plan.items(host))));
  }

  /** A reinstalled host also lacks its JDK, which no service of this run reads. */
  private static boolean staysDown(ClusterPlan plan, String host) {
    return plan.planContext().hostsLeftDown().contains(host)
        && plan.items(host).stream().noneMatch(item -> item.resource() instanceof Service);
  }

  private static boolean differs(Item item, List<Item> all) {
    if (item.resource() instanceof Service service) {
      // A changed file is reported by itself, so the service is not reported again.
      boolean told = all.stream().anyMatch(i -> i.hasDrift() && service.reads(i.resource()));
      return item.observation().error() != null || (item.drift().needsRestart() && !told);
    }
    Phase phase = item.hostPhase().phase();
    boolean read =
        phase.waitsForRestart()
            || phase.rollingRestartPolicy() != null
            || item.resource() instanceof Archive
            || item.resource() instanceof JavaLink
            || item.resource() instanceof ProgramFile;
    return read && item.hasDrift();
  }

  private static Event finding(String host, Item item) {
    return Event.Finding.error(
            host,
            ProgramChecklist.COMPONENT_FILES.about(item.component()),
            item.resource().id() + " differs from the inventory",
            "a start would apply changes that no plan has shown",
            "Run 'groundwork plan', then 'groundwork install', which also restarts the services that"
                + " need it.")
        .withAdvice(Advice.of(AdviceStep.run("install")));
  }
}
