package io.groundwork.controller.component.kafka.migration;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.Launch;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.kafka.cluster.MetadataStore;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.cluster.MinInsyncReplicas;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.cluster.UnreadableException;
import io.groundwork.controller.component.kafka.partitions.PartitionsInSync;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.shared.setting.SettingProblems.Violation;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;

/** Refuses a stage that the cluster cannot reach from the one that it is in. */
public record MigrationChecks(PlanContext planContext, Brokers brokers, Findings findings) {
  private static final String FINISH_WAY_BACK =
      "Run install with kafka.metadata: zookeeper and the controllers' roles. Afterwards you can migrate again.";

  /** Checks what the facts show. */
  public void check() {
    MigrationState state = MigrationState.of(planContext);
    MetadataStage wanted = state.wanted();
    KafkaSettings settings = brokers.all().get(0).settings();
    if (wanted.usesZooKeeper() && state.isWayBackClosed()) {
      refuse(
          "a controller has run without ZooKeeper",
          "ZooKeeper lacks what has changed since, so there is no way back",
          "Set kafka.metadata: kraft.");
    } else if (wanted == MetadataStage.ZOOKEEPER
        && state.hasKraftBroker()
        && !state.hasMigratingController()) {
      refuse(
          "the brokers run in KRaft mode, but the inventory has no controllers that migrate",
          "only these can hand the cluster back to ZooKeeper",
          "To go back from migrating, put the role kafka-controller back, and set kafka.metadata: zookeeper. From kraft there is no way back: restore the former inventory.");
    } else if (wanted == MetadataStage.MIGRATING
        && state.brokers().isEmpty()
        && !state.isKept()
        && !state.hasControllers()) {
      refuse(
          "no broker has run yet",
          "there is no cluster to migrate",
          "For a new cluster, install Kafka 4. To rehearse a migration, first install with kafka.metadata: zookeeper.");
    } else if (wanted == MetadataStage.MIGRATING && state.isGoingBack()) {
      refuse(
          "the way back to ZooKeeper has begun: controllers are disabled or have left",
          "their metadata may be older than those in ZooKeeper",
          FINISH_WAY_BACK);
    } else if (wanted == MetadataStage.MIGRATING
        && state.brokers().contains(MetadataStage.ZOOKEEPER)
        && hasLostController()) {
      refuse(
          "a controller has no data, and the metadata are not copied yet",
          "if its machine was reinstalled, the others may count its broker as ready, and take over too early",
          "Set kafka.metadata: zookeeper, and keep the controllers' roles. Rebuild the host if it has lost other data, too. Then run install. Afterwards you can migrate again.");
    } else if (settings.isKafka4()
        && state.hasMigratingController()
        && !state.hasZooKeeperBroker()) {
      refuse(
          "the cluster is still migrating, but the inventory has Kafka " + settings.version(),
          "that would close the way back to ZooKeeper, which only kafka.metadata: kraft may do",
          "First run install with the present version and kafka.metadata: kraft.");
    }
    if (wanted == MetadataStage.MIGRATING || ZooKeeperMigration.isPending(state)) {
      checkEncryption();
      checkChroot(wanted);
    }
    if (wanted == MetadataStage.MIGRATING) {
      brokers.reachable().forEach(this::checkId);
    }
  }

  private boolean hasLostController() {
    return StorageFormat.hasVoter(planContext)
        && Controllers.of(planContext).stream()
            .flatMap(controllers -> controllers.reachable().stream())
            .anyMatch(controller -> !StorageFormat.isFormatted(planContext, controller));
  }

  private void checkEncryption() {
    KafkaListeners listeners = brokers.all().get(0).listeners();
    if (listeners.present() != listeners.wanted()) {
      refuse(
          "the inventory changes the encryption of a cluster that migrates",
          "each takes several steps, in which the members must agree about the other",
          "Keep components.security.encryption as it was. Change it before the migration, or after metadata: kraft.");
    }
  }

  private void checkChroot(MetadataStage wanted) {
    String chroot = brokers.all().get(0).settings().zookeeperPath();
    for (Host host : planContext.hostsWith(Controllers.NAME)) {
      String started = RunningProcess.ofController(planContext.facts(host)).chroot();
      if (wanted.usesZooKeeper() && started != null && !started.equals(chroot)) {
        new HostCheck(findings, host.name(), KafkaChecklist.KAFKA_CHROOT)
            .error(
                "the controller was started with the chroot " + (started.isEmpty() ? "/" : started),
                "it writes the cluster's metadata there, and the way back needs them",
                "Restore kafka.chroot.");
      }
    }
  }

  /** The id may be only on the disk, where validation does not see it. */
  private void checkId(Broker broker) {
    Violation violation = MigrationValidation.id(broker.id(), broker.settings());
    if (violation != null) {
      new HostCheck(findings, broker.name(), KafkaChecklist.KAFKA_ID)
          .error(
              violation.message(),
              "Kafka migrates no broker whose id it may have generated",
              "To migrate, " + violation.hint() + ".");
    }
  }

  /** Asks the running cluster. The gates of the steps ask again, right before they change it. */
  public void checkCluster(NodeQueries nodeQueries) {
    MigrationState state = MigrationState.of(planContext);
    boolean begins = state.begins();
    boolean finalizes = ZooKeeperMigration.finalizes(state) && !state.isWayBackClosed();
    if (begins) {
      report(
          new NoFormerMigration(brokers, MigrationRecords.of(planContext, brokers)), nodeQueries);
    } else if (ZooKeeperMigration.isPending(state)
        && state.wanted().usesZooKeeper()
        && !ZooKeeper.isServing(planContext)) {
      refuse(
          "ZooKeeper does not run",
          "the steps of a migration need it, and do not start it",
          "Run 'groundwork start --only zookeeper', then install.");
    }
    if (begins || finalizes) {
      checkHealth(nodeQueries);
      checkStoredMinimums(nodeQueries);
    }
    if (begins && brokers.reachable().stream().allMatch(each -> each.process().isListening())) {
      checkSize(nodeQueries);
    }
    if (finalizes) {
      report(
          new BrokersLeftZooKeeper(brokers, MigrationRecords.of(planContext, brokers)),
          nodeQueries);
    }
    if (state.wanted() == MetadataStage.ZOOKEEPER
        && state.isGoingBack()
        && planContext.inventory().with(Controllers.NAME).isEmpty()
        && new NoFormerMigration(brokers, MigrationRecords.of(planContext, brokers))
                .check(nodeQueries)
            instanceof Verdict.Never) {
      refuse(
          "the brokers have begun to migrate, but the inventory has no controllers",
          "these must stop first, and hand the cluster back",
          FINISH_WAY_BACK);
    }
  }

  private void report(MigrationCondition condition, NodeQueries nodeQueries) {
    try {
      condition.violation(nodeQueries).ifPresent(findings::add);
    } catch (UnreadableException e) {
      refuse(
          "ZooKeeper cannot be asked: " + e.why(),
          "it must answer until the migration has ended",
          "Start it, with the former inventory if this one no longer has it. Then run the command again.");
    }
  }

  /** A run that was cut short may have left a broker that still starts. The gates wait for it. */
  private void checkHealth(NodeQueries nodeQueries) {
    String action =
        "If a broker has just started, wait. Otherwise start or repair the brokers with the former inventory, until 'groundwork verify' passes. Then run install again.";
    String why = "a migration begins and ends only with all replicas in sync";
    List<String> stopped =
        brokers.reachable().stream().filter(each -> !isRunning(each)).map(Broker::name).toList();
    if (!stopped.isEmpty()) {
      refuse("the broker does not run on " + String.join(", ", stopped), why, action);
    } else if (brokers.reachable().stream().allMatch(each -> each.process().isListening())) {
      Verdict inSync = new PartitionsInSync(brokers).check(nodeQueries);
      if (!(inSync instanceof Verdict.Pass)) {
        refuse(inSync.why(), why, action);
      }
    }
  }

  /** If the cluster does not answer now, the first gate of the first step waits for it. */
  private void checkSize(NodeQueries nodeQueries) {
    String why = "each step of a migration compares all that the cluster stores";
    ContentPages pages = new ContentPages(brokers, nodeQueries);
    try {
      pages
          .exceededLimit()
          .ifPresent(seen -> refuse(seen, why, "Delete topics or groups that are no longer used."));
      var _ = pages.cluster();
    } catch (UnreadableException e) {
      if (e.verdict() instanceof Verdict.Never) {
        refuse(
            "the cluster's contents cannot be read: " + e.why(),
            why,
            "Remove the cause, and run the command again.");
      }
    }
  }

  private static boolean isRunning(Broker broker) {
    Launch launch = broker.process().launch();
    return broker.process().isListening() || (launch != null && launch.isRunning());
  }

  /** Kafka 4 deletes such a value when its features are raised, and uses that of the cluster. */
  private void checkStoredMinimums(NodeQueries nodeQueries) {
    List<Integer> ids =
        brokers.reachable().stream()
            .filter(each -> each.process().isListening())
            .map(Broker::id)
            .toList();
    if (ids.isEmpty()) {
      return;
    }
    KafkaQuery.Settings query =
        new KafkaQuery.Settings(brokers.servers(), false, ids, MetadataStore.METADATA_MILLIS);
    nodeQueries
        .ask(brokers.queryHost(), query)
        .map(Answer.Settings::byNode)
        .orElse(Map.of())
        .forEach((id, values) ->
            values.stream()
                .filter(each ->
                    each.name().equals(MinInsyncReplicas.SETTING)
                        && each.source() == Answer.Setting.Source.NODE)
                .forEach(each ->
                    refuse(
                        each.name() + "=" + each.value() + " is stored for broker " + id,
                        "Kafka 4 has one value for all brokers, and would drop this one",
                        "Set it under components.kafka.properties and run install. Then remove the stored one: kafka-configs.sh --alter --entity-type brokers --entity-name "
                            + id
                            + " --delete-config "
                            + each.name())));
  }

  private void refuse(String seen, String why, String action) {
    findings.add(refusal(seen, why, action));
  }

  static Finding refusal(String seen, String why, String action) {
    return Finding.error(null, KafkaChecklist.KAFKA_METADATA, seen, why, action);
  }
}
