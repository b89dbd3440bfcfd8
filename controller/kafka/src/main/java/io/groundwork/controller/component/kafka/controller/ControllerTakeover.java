package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.agent.takeover.TakeoverTarget;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaControllerSettings;
import io.groundwork.controller.component.kafka.cluster.QuorumLines;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.process.TakeoverValues;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.component.shared.service.KeptFiles;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a controller with a process of its own needs in an adopted cluster. */
public final class ControllerTakeover {
  private ControllerTakeover() {}

  /** Adds what must be known of the host, if the cluster is adopted. */
  public static void require(HostRequirements requirements, Inventory inventory, Host host) {
    // Without the host of a remove or a rebuild, another broker's settings may count.
    if (inventory.with(Broker.NAME).stream().noneMatch(each -> Broker.settings(each).adopted())) {
      return;
    }
    requirements
        .inspect(QuorumLines.pathsToInspect(host))
        .request(InstalledMachine.takeoverRequests(Controllers.UNIT))
        .request(keptFiles(host, true).requests());
    if (Controllers.kafka(inventory, host).adopted()) {
      List<String> data = List.of(Controllers.settings(host).dataDir());
      requirements.takeover(
          new TakeoverTarget(Controllers.UNIT, TakeoverTarget.Role.CONTROLLER, data));
    }
  }

  /** Warns of each value that a controller will have after its take-over, and does not have now. */
  static void reportChangedValues(
      PlanContext planContext, Controller controller, Findings findings) {
    FormerMember former = controller.process().facts().pendingTakeover(Controllers.UNIT);
    if (former == null) {
      return;
    }
    Map<String, String> before =
        new TreeMap<>(keptFiles(planContext, controller.host()).rewrite(former.properties()));
    before.keySet().removeAll(List.of("process.roles", RunningProcess.METADATA_DIR));
    TakeoverValues.report(
        findings,
        controller.name(),
        before,
        ControllerProperties.lines(planContext, controller),
        Controllers.kafka(planContext.inventory(), controller.host()).version());
  }

  /** Returns how the controller gets at the files of another installation that it reads. */
  static KeptFiles.Access keptFiles(PlanContext planContext, Host host) {
    return keptFiles(host, Controllers.kafka(planContext.inventory(), host).adopted())
        .on(planContext.facts(host));
  }

  private static KeptFiles keptFiles(Host host, boolean isAdopted) {
    KafkaControllerSettings settings = Controllers.settings(host);
    return KeptFiles.of(
        isAdopted, Controllers.NAME, Broker.NAME, settings.properties(), settings.jvmOptions());
  }
}
