package io.groundwork.controller.component.kafka.broker;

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
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.BrokerId;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.MetaProperties;
import io.groundwork.controller.component.kafka.cluster.MetadataDirectory;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.process.DataOverlaps;
import io.groundwork.controller.component.kafka.process.KafkaProcess;
import io.groundwork.controller.component.kafka.process.Plugins;
import io.groundwork.controller.component.shared.check.DataDirectoryCheck;
import io.groundwork.controller.component.shared.check.DataVolumes;
import io.groundwork.controller.component.shared.check.HeapCheck;
import io.groundwork.controller.component.shared.check.PathFileSystem;
import io.groundwork.controller.component.shared.check.ReleaseVersionCheck;
import io.groundwork.controller.component.shared.check.UnitDropIns;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks Kafka's plan against the facts of the machines. */
public final class KafkaPreflight {

  /** Bytes for the first segments and indexes of some partitions, with a reserve. */
  private static final long SPACE = 256L << 20;

  private KafkaPreflight() {}

  public static void check(PlanContext planContext, Findings findings) {
    Map<Integer, String> ids = new HashMap<>();
    ClusterIds clusters = new ClusterIds(planContext);
    MigrationState state = MigrationState.of(planContext);
    for (Host host : planContext.inventory().with(Broker.NAME)) {
      Facts facts = planContext.facts().get(host.name());
      if (planContext.isUnreachable(host) && Broker.settings(host).id() == null) {
        new HostCheck(findings, host.name(), KafkaChecklist.KAFKA_ID)
            .warnUnknownId("kafka", BrokerId.paths(host).get(0));
      }
      if (facts != null) {
        examineId(new HostCheck(findings, host.name(), KafkaChecklist.KAFKA_ID), host, facts, ids);
        examineMode(
            new HostCheck(findings, host.name(), KafkaChecklist.KAFKA_METADATA),
            host,
            facts,
            state);
        clusters.check(
            new HostCheck(findings, host.name(), KafkaChecklist.KAFKA_CLUSTER), host, facts);
        examineHost(planContext, findings, host, facts);
      }
    }
    Brokers.of(planContext)
        .ifPresent(brokers -> {
          KafkaVersionChange.check(brokers, findings);
          new UpgradeToKafka3(brokers, findings).check();
          brokers.reachable().forEach(broker -> rendered(planContext, findings, brokers, broker));
        });
  }

  private static void rendered(
      PlanContext planContext, Findings findings, Brokers brokers, Broker broker) {
    if (KeptListeners.of(broker.host()).isPresent()) {
      return; // The inventory has all their lines, so they are validated there.
    }
    String text = BrokerService.of(planContext, brokers).text(broker, brokers.protocol().first());
    ListenerCheck.check(new HostCheck(findings, broker.name(), KafkaChecklist.LISTENERS), text);
  }

  private static void examineHost(
      PlanContext planContext, Findings findings, Host host, Facts facts) {
    KafkaSettings settings = Broker.settings(host);

    ListenerValidation.preflight(planContext, host, findings);
    Broker.keptFiles(host).on(facts).check(findings, host.name());
    UnitDropIns.check(findings, host.name(), facts, Broker.UNIT);
    String tmp = KafkaProcess.ofBroker(settings.version(), facts).tmp();
    if (!PathFileSystem.allowsPrograms(facts, tmp)) {
      new HostCheck(findings, host.name(), ProgramChecklist.PROGRAMS_RUN)
          .warning(
              tmp + " is on a file system that is mounted noexec",
              "the libraries for snappy and zstd compression cannot be loaded from there",
              "Remount it with exec, or use other compression types.");
    }
    DataOverlaps.check(findings, host, facts);
    new BrokerData(host, facts).olderThanCrash().forEach(findings::add);
    for (String path : MetadataDirectory.planned(settings, facts)) {
      boolean awaitsDisk = DataDisks.isNotMountedYet(host, facts, path);
      DataDirectoryCheck.check(
          new HostCheck(findings, host.name(), DiskChecklist.DATA_OWNER),
          facts,
          path,
          Broker.NAME,
          awaitsDisk);
      if (!awaitsDisk) {
        PathFileSystem.checkDataDirectory(findings, host, facts, path, SPACE);
      }
      if (!awaitsDisk && settings.logDirs().contains(path)) {
        examineVolume(findings, host, facts, path);
        LogDirectoryCheck.check(
            new HostCheck(findings, host.name(), KafkaChecklist.LOG_DIRS), facts, path);
      }
    }
    ReleaseVersionCheck.check(
        new HostCheck(findings, host.name(), ProgramChecklist.RELEASE),
        planContext.archive(settings.archive()),
        Broker.NAME,
        settings.version());
    JavaVersionCheck.kafka(
        new HostCheck(findings, host.name(), ProgramChecklist.JAVA_VERSION),
        planContext,
        host,
        settings.version());
    Plugins.checkJava(planContext, host, findings);
    JvmOptionsCheck.check(findings, planContext, host, Broker.NAME, settings.jvmOptions());
    HeapCheck.check(
        new HostCheck(findings, host.name(), MachineChecklist.HEAP),
        facts,
        "Kafka",
        settings.heap());
  }

  private static void examineVolume(Findings findings, Host host, Facts facts, String path) {
    DataVolumes.muchLarger(facts, path)
        .filter(larger -> Broker.settings(host).logDirs().equals(List.of("/var/lib/kafka")))
        .ifPresent(larger ->
            new HostCheck(findings, host.name(), DiskChecklist.DATA_PLACE)
                .warning(
                    "%s is on a small system volume, while %s has %s free"
                        .formatted(path, larger.path(), Format.size(larger.free())),
                    "messages can fill that volume, which stops the broker and harms the system",
                    "Set kafka.log_dirs: [%s]. install moves existing replicas there."
                        .formatted(DataVolumes.directory(larger.path(), Broker.NAME))));
  }

  private static void examineId(HostCheck check, Host host, Facts facts, Map<Integer, String> ids) {
    BrokerId id = BrokerId.of(host, facts);
    Integer known = id.id();
    if (id.configured() == null && id.onDisk().isEmpty()) {
      check.error(
          "no broker id in the inventory or in " + String.join(", ", BrokerId.paths(host)),
          "a broker's id must never change, so Groundwork does not generate one",
          "Set hosts." + host.name() + ".kafka.id.");
    } else if (id.onDisk().containsValue("")) {
      id.onDisk().entrySet().stream()
          .filter(each -> each.getValue().isEmpty())
          .map(each -> FileDamage.ofIdentity(host.name(), Broker.UNIT, each.getKey()))
          .forEach(check.findings()::add);
    } else if (known == null) {
      check.otherIdOnDisk(
          Broker.NAME, said(id), "the broker in the file", Broker.settings(host).logDirs());
    } else {
      check.checkUniqueId(
          known,
          ids,
          "brokers with the same id cannot run at the same time",
          "Compare the meta.properties of both. Only one broker can use a cloned data directory. If one of them was removed from the cluster, move its data away, and give it a new id.");
    }
  }

  /** Refuses data of a cluster with ZooKeeper that has not migrated, and the other way round. */
  private static void examineMode(HostCheck check, Host host, Facts facts, MigrationState state) {
    KafkaSettings settings = Broker.settings(host);
    boolean hasMigrated =
        !state.hasZooKeeperBroker() || (state.isWayBackClosed() && !settings.isKafka4());
    for (String directory : settings.logDirs()) {
      MetaProperties disk = MetaProperties.of(facts, directory);
      if (disk != null && !disk.isKraft() && !settings.stage().usesZooKeeper() && !hasMigrated) {
        check.error(
            directory + " has the data of a cluster with ZooKeeper",
            (settings.isKafka4()
                    ? "Kafka " + settings.version() + " has no ZooKeeper mode"
                    : "metadata: kraft closes the way back")
                + ", and not all brokers run in KRaft mode yet",
            "First install Kafka 3.9.2 with kafka.metadata: migrating, then with kraft: docs/guides/migration.md. For a new cluster, set other log_dirs.");
      } else if (disk != null
          && disk.isKraft()
          && !settings.stage().hasControllers()
          && !state.hasMigratingController()) {
        check.error(
            directory + " has the data of a KRaft cluster",
            "Kafka " + settings.version() + " would need ZooKeeper, which does not know this data",
            "Restore the role kafka-controller, and the kafka.version and kafka.metadata that wrote it.");
      }
    }
  }

  private static String said(BrokerId id) {
    StringBuilder said = new StringBuilder();
    id.onDisk()
        .forEach((path, seen) -> said.append(path).append(" has id ").append(seen).append(", "));
    return said + "the inventory has " + (id.configured() == null ? "none" : id.configured());
  }

  /**
   * Compares the cluster.id on the brokers' disks. A broker with the data of another cluster never
   * joins, and exits with "Inconsistent clusterId".
   */
  private static final class ClusterIds {
    private static final String KEY = "cluster.id=";
    private final Map<String, List<String>> hostsById = new LinkedHashMap<>();

    ClusterIds(PlanContext planContext) {
      for (Host host : planContext.hostsWith(Broker.NAME)) {
        ids(host, planContext.facts(host))
            .values()
            .forEach(
                id -> hostsById.computeIfAbsent(id, key -> new ArrayList<>()).add(host.name()));
      }
    }

    /**
     * The id of most directories counts, so that an old directory does not put the blame on others.
     */
    void check(HostCheck check, Host host, Facts facts) {
      for (Map.Entry<String, String> file : ids(host, facts).entrySet()) {
        var usual =
            Collections.max(
                hostsById.entrySet(), Comparator.comparingInt(each -> each.getValue().size()));
        if (!usual.getKey().equals(file.getValue())) {
          check.error(
              file.getKey()
                  + " belongs to cluster "
                  + file.getValue()
                  + ", the data on "
                  + usual.getValue().get(0)
                  + " to cluster "
                  + usual.getKey(),
              "a broker cannot join a Kafka cluster with data of another cluster",
              "Check that the disks and the addresses in the inventory are right. Groundwork never"
                  + " deletes data: move unwanted data away by hand.");
          return;
        }
      }
    }

    private static Map<String, String> ids(Host host, Facts facts) {
      Map<String, String> ids = new LinkedHashMap<>();
      for (String path : BrokerId.paths(host)) {
        String id =
            MetaProperties.isDamaged(facts, path) ? "" : read(facts.smallText(path).orElse(""));
        if (!id.isEmpty()) {
          ids.put(path, id);
        }
      }
      return ids;
    }

    private static String read(String content) {
      return content
          .lines()
          .filter(line -> line.startsWith(KEY))
          .map(line -> line.substring(KEY.length()).strip())
          .findFirst()
          .orElse("");
    }
  }
}
