package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.checklist.DiskChecklist;
import io.groundwork.controller.checklist.MachineChecklist;
import io.groundwork.controller.checklist.ProgramChecklist;
import io.groundwork.controller.component.FileDamage;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.baseline.DataDisks;
import io.groundwork.controller.component.jdk.JavaVersionCheck;
import io.groundwork.controller.component.jdk.JvmOptionsCheck;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaControllerSettings;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.MetaProperties;
import io.groundwork.controller.component.kafka.cluster.PlainPorts;
import io.groundwork.controller.component.kafka.process.DataOverlaps;
import io.groundwork.controller.component.kafka.process.Plugins;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.shared.check.DataDirectoryCheck;
import io.groundwork.controller.component.shared.check.HeapCheck;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.check.PortCheck.PlannedPort;
import io.groundwork.controller.component.shared.check.ReleaseVersionCheck;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Checks the controllers' plan against the facts of the machines. */
public final class ControllerPreflight {

  /** Bytes for the first segments of the metadata log and its snapshots, with a reserve. */
  private static final long SPACE = 256L << 20;

  private ControllerPreflight() {}

  public static void check(PlanContext planContext, Findings findings) {
    Map<Integer, String> ids = Controllers.brokerIds(planContext);
    for (Host host : planContext.inventory().with(Controllers.NAME)) {
      Facts facts = planContext.facts().get(host.name());
      if (planContext.isUnreachable(host) && Controllers.settings(host).id() == null) {
        new HostCheck(findings, host.name(), KafkaChecklist.KAFKA_CONTROLLER_ID)
            .warnUnknownId(Controllers.NAME, Controllers.settings(host).dataDir());
      }
      if (facts != null) {
        examineData(
            new HostCheck(findings, host.name(), KafkaChecklist.KAFKA_CONTROLLER_ID),
            planContext,
            host,
            facts,
            ids);
        examineHost(planContext, findings, host, facts);
      }
    }
    Controllers.of(planContext)
        .ifPresent(controllers -> {
          examineFirstInstallation(planContext, controllers, findings);
          controllers
              .separate()
              .forEach(each -> ControllerTakeover.reportChangedValues(planContext, each, findings));
        });
  }

  /**
   * Refuses to continue an interrupted first installation if a directory was formatted for other
   * controllers than those of the inventory. They elect only with those that they were formatted
   * for.
   */
  private static void examineFirstInstallation(
      PlanContext planContext, Controllers controllers, Findings findings) {
    Set<String> others = StorageFormat.of(planContext, controllers).otherControllers(controllers);
    if (others.isEmpty() || !StorageFormat.isFirstInstallation(planContext)) {
      return;
    }
    for (Controller controller : controllers.separate()) {
      if (StorageFormat.isFormatted(planContext, controller)) {
        new HostCheck(findings, controller.name(), KafkaChecklist.KAFKA_QUORUM)
            .error(
                controller.settings().dataDir()
                    + " was formatted for a cluster with other controllers: "
                    + String.join(", ", others),
                "the ids or addresses in the inventory have changed since the first installation"
                    + " was interrupted, so no controller could become active",
                "Restore the former ids and addresses. Or start again, since nothing is stored in"
                    + " this cluster yet: groundwork reset --delete-data "
                    + planContext.inventory().cluster()
                    + ", then groundwork install.");
      }
    }
  }

  private static void examineData(
      HostCheck check, PlanContext planContext, Host host, Facts facts, Map<Integer, String> ids) {
    KafkaControllerSettings settings = Controllers.settings(host);
    MetaProperties disk = MetaProperties.of(facts, settings.dataDir());
    String place = settings.dataDir();
    if (MetaProperties.isDamaged(facts, place + MetaProperties.FILE)) {
      check
          .findings()
          .add(FileDamage.ofIdentity(host.name(), Controllers.UNIT, place + MetaProperties.FILE));
      return;
    }
    if (disk == null) {
      if (settings.id() == null) {
        check.error(
            "no controller id in the inventory or in " + place,
            "a controller's id must never change, so Groundwork does not generate one",
            "Set hosts." + host.name() + ".kafka-controller.id.");
      } else {
        unique(check, settings.id(), ids);
      }
      return;
    }
    if (!disk.isKraft() || disk.nodeId().isEmpty()) {
      check.error(
          place + " has data that does not belong to a controller",
          "Groundwork never overwrites data",
          "Set kafka-controller.data_dir to another directory.");
      return;
    }
    int stored = Integer.parseInt(disk.nodeId());
    if (settings.id() != null && settings.id() != stored) {
      check.otherIdOnDisk(
          Controllers.NAME,
          place + " has id " + stored + ", the inventory has " + settings.id(),
          "controller " + stored,
          List.of(place));
      return;
    }
    Set<String> clusters = new TreeSet<>(StorageFormat.clusterIds(planContext));
    if (clusters.size() > 1) {
      check.error(
          place
              + " belongs to cluster "
              + disk.clusterId()
              + ", but the disks of this inventory belong to several: "
              + String.join(", ", clusters),
          "a controller cannot join a Kafka cluster with data of another cluster",
          "Check that the disks and the addresses in the inventory are right. Groundwork never"
              + " deletes data: move unwanted data away by hand.");
      return;
    }
    unique(check, stored, ids);
  }

  private static void unique(HostCheck check, int id, Map<Integer, String> ids) {
    check.checkUniqueId(
        id,
        ids,
        "each broker and each controller needs its own id",
        "Set another kafka-controller.id. If the id is already on the disk, compare the"
            + " meta.properties of both: only one process can use a cloned directory.");
  }

  private static void examineHost(
      PlanContext planContext, Findings findings, Host host, Facts facts) {
    KafkaControllerSettings settings = Controllers.settings(host);
    KafkaSettings kafka = Controllers.kafka(planContext.inventory(), host);
    var port = new PlannedPort(settings.port(), "kafka-controller.port", host.address());
    PlainPorts.check(planContext, host, port, Controllers.UNIT, findings);
    UnitDropIns.check(findings, host.name(), facts, Controllers.UNIT);
    ControllerTakeover.keptFiles(planContext, host).check(findings, host.name());
    boolean awaitsDisk = DataDisks.isNotMountedYet(host, facts, settings.dataDir());
    DataDirectoryCheck.check(
        new HostCheck(findings, host.name(), DiskChecklist.DATA_OWNER),
        facts,
        settings.dataDir(),
        Broker.NAME,
        awaitsDisk);
    if (!awaitsDisk) {
      PathFileSystem.checkDataDirectory(findings, host, facts, settings.dataDir(), SPACE);
    }
    HeapCheck.check(
        new HostCheck(findings, host.name(), MachineChecklist.HEAP),
        facts,
        "The controller",
        settings.heap());
    if (!host.has(Broker.NAME)) {
      DataOverlaps.check(findings, host, facts);
      ReleaseVersionCheck.check(
          new HostCheck(findings, host.name(), ProgramChecklist.RELEASE),
          planContext.archive(kafka.archive()),
          Broker.NAME,
          kafka.version());
      JavaVersionCheck.kafka(
          new HostCheck(findings, host.name(), ProgramChecklist.JAVA_VERSION),
          planContext,
          host,
          kafka.version());
      Plugins.checkJava(planContext, host, findings);
    }
    JvmOptionsCheck.check(
        findings, planContext, host, Controllers.NAME, Controllers.settings(host).jvmOptions());
  }
}
