package io.groundwork.controller.component.kafka;

import com.google.auto.service.AutoService;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.ClosedProcess;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.InstalledValues;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.ChangeSinceTakeover;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.ControllerListener;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaControllerSettings;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.MetadataDirectory;
import io.groundwork.controller.component.kafka.cluster.MetadataStage;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.cluster.ProcessSteps;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.controller.AbsentControllers;
import io.groundwork.controller.component.kafka.controller.ControllerPhases;
import io.groundwork.controller.component.kafka.controller.ControllerPreflight;
import io.groundwork.controller.component.kafka.controller.ControllerRecovery;
import io.groundwork.controller.component.kafka.controller.ControllerRemoval;
import io.groundwork.controller.component.kafka.controller.ControllerValidation;
import io.groundwork.controller.component.kafka.controller.ControllersCanStop;
import io.groundwork.controller.component.kafka.migration.ZooKeeperMigration;
import io.groundwork.controller.component.kafka.process.KeyRefusal;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.metrics.MetricsEndpoint;
import io.groundwork.controller.component.metrics.MetricsSettings;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Installs the controllers of a Kafka cluster without ZooKeeper. */
@AutoService(Component.class)
public final class KafkaControllerComponent implements MemberComponent, InstalledValues {

  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(
        Controllers.NAME, KafkaControllerSettings.class, true, false, List.of("hosts", "jdk"));
  }

  @Override
  public List<String> programDirectories() {
    return List.of(
        "/opt/kafka/",
        "/opt/kafka-plugins/",
        "/opt/groundwork-login/",
        "/var/cache/kafka-controller/");
  }

  @Override
  public List<String> needs(Host host) {
    return MetricsEndpoint.needs(host, schema().needs());
  }

  /** Controllers and brokers are one cluster. */
  @Override
  public String cluster(Inventory inventory) {
    return KafkaTransitions.cluster(inventory);
  }

  @Override
  public boolean keepsListeners(Host host) {
    return Controllers.keptListener(host) != null;
  }

  @Override
  public boolean refusesSingleKeys(Inventory inventory) {
    return KeyRefusal.isPossible(inventory);
  }

  @Override
  public boolean isQuorum() {
    return true;
  }

  /** While a migration begins or goes back, only its own stages may start the controllers. */
  @Override
  public boolean needsMajority(PlanContext planContext) {
    if (!MemberComponent.super.needsMajority(planContext)) {
      return false;
    }
    MigrationState state = MigrationState.of(planContext);
    return state.wanted() == MetadataStage.KRAFT
        || (state.wanted() == MetadataStage.MIGRATING && !state.hasZooKeeperBroker());
  }

  @Override
  public FileLines keyLine() {
    return new FileLines(Controllers.PROPERTIES, "ssl.keystore.location=");
  }

  @Override
  public Metrics metrics(Host host) {
    int port = MetricsSettings.of(host).controllerPort();
    return new Metrics(
        port, "controller_port", "kafka_kafkacontroller_activecontrollercount", true);
  }

  @Override
  public List<Panel> panels() {
    return List.of();
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    ControllerValidation.check(inventory, problems);
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    return ControllerRequirements.of(inventory, host);
  }

  @Override
  public List<String> installedDirectories(Facts facts) {
    return MetadataDirectory.withStarted(RunningProcess.ofController(facts));
  }

  @Override
  public String directorySettings(List<String> directories, Facts facts) {
    return "data_dir: "
        + directories.get(0)
        + MetadataDirectory.startedSetting(RunningProcess.ofController(facts));
  }

  @Override
  public Map<String, String> installedSettings(Facts facts) {
    String id = RunningProcess.ofController(facts).id();
    return id == null ? Map.of() : Map.of("id", id);
  }

  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    ControllerPreflight.check(planContext, findings);
    wanted(planContext).ifPresent(all -> new AbsentControllers(all).report(findings));
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return MigrationState.wanted(planContext.inventory()).hasControllers()
        ? new KafkaLiveChecks(planContext, Controllers.NAME)
        : LiveChecks.NONE;
  }

  @Override
  public void showToViewers(PlanContext planContext, Host host, ViewerNames names) {
    names.add(Part.EXCERPT, ProcessSteps.EXCERPTS);
    ControllerListener kept = Controllers.keptListener(host);
    if (kept != null) {
      List.of(kept.bound(), kept.advertised())
          .forEach(each -> names.listener(each.on(host.address()).host(), each.port()));
    }
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    return MigrationState.wanted(planContext.inventory()).hasControllers()
        ? installedPhases(planContext)
        : ZooKeeperMigration.of(planContext).map(ZooKeeperMigration::retirement).orElse(List.of());
  }

  @Override
  public List<Phase> installedPhases(PlanContext planContext) {
    return Controllers.of(planContext)
        .filter(controllers -> !controllers.separate().isEmpty())
        .map(controllers -> new ControllerPhases(planContext, controllers).all())
        .orElse(List.of());
  }

  /** Returns the steps of the whole cluster, because the controllers come first in the playbook. */
  @Override
  public List<Stage> stages(PlanContext planContext) {
    return KafkaTransitions.steps(planContext);
  }

  @Override
  public @Nullable Gate rebuildGate(PlanContext rest, Facts own) {
    return ZooKeeperMigration.of(rest).flatMap(each -> each.rebuildGate(own)).orElse(null);
  }

  @Override
  public @Nullable Integer memberId(PlanContext planContext, Host host) {
    Integer configured = Controllers.settings(host).id();
    return configured != null ? configured : Controllers.id(host, planContext.facts(host));
  }

  @Override
  public @Nullable String changeBlockedBy(PlanContext planContext) {
    boolean isJoining =
        wanted(planContext).stream()
            .flatMap(all -> all.separate().stream())
            .anyMatch(controller -> !StorageFormat.isFormatted(planContext, controller));
    return isJoining
        ? "all controllers must take part when one is added"
        : repairBlockedBy(planContext);
  }

  /** An empty controller stays down, or its rebuild proves that a majority serves without it. */
  @Override
  public @Nullable String repairBlockedBy(PlanContext planContext) {
    Controllers controllers = Controllers.of(planContext).orElse(null);
    if (controllers == null) {
      return "the id of a controller is unknown";
    }
    if (!MigrationState.wanted(planContext.inventory()).hasControllers()) {
      return null; // The brokers say whether the way back is pending.
    }
    if (StorageFormat.isFirstInstallation(planContext)) {
      return "all controllers must take part in their first election";
    }
    boolean isUpgrade =
        controllers.separate().stream()
            .anyMatch(controller ->
                new InstalledMachine(planContext.facts(controller.host()))
                    .changesVersion(
                        Controllers.UNIT,
                        Broker.NAME,
                        Controllers.kafka(planContext.inventory(), controller.host()).version()));
    return isUpgrade ? "all controllers must take part when the version changes" : null;
  }

  @Override
  public @Nullable String changeSinceTakeover(
      PlanContext planContext, Host host, FormerMember former) {
    return ChangeSinceTakeover.of(RunningProcess.ofController(planContext.facts(host)), former);
  }

  @Override
  public List<Gate> stopGates(PlanContext planContext, Set<String> hosts) {
    Set<String> stopping = new TreeSet<>();
    planContext.hostsWith(Controllers.NAME).stream()
        .map(Host::name)
        .filter(hosts::contains)
        .forEach(stopping::add);
    return stopping.isEmpty()
        ? List.of()
        : wanted(planContext)
            .map(all -> List.<Gate>of(new ControllersCanStop(all, stopping, false)))
            .orElse(List.of());
  }

  @Override
  public MemberRecovery recovery(Inventory inventory, PlanContext rest, Host host) {
    return new ControllerRecovery(
        host, Controllers.of(rest).orElse(null), MigrationState.wanted(inventory));
  }

  @Override
  public MemberExit exit(PlanContext all, PlanContext rest, Host host) {
    return ControllerRemoval.of(all, rest, host)
        .map(ControllerRemoval::exit)
        .orElseThrow(() ->
            new InvalidInputException(
                "Kafka controllers",
                "an id is neither in the inventory nor known to a running host",
                "Set the id in the inventory, or run install first. A host whose data was"
                    + " deleted has already left its clusters: delete it from the inventory."));
  }

  @Override
  public List<String> endpoints(PlanContext planContext) {
    return wanted(planContext)
        .flatMap(all -> Controllers.of(planContext, KafkaListeners.of(planContext).afterInstall()))
        .map(controllers ->
            List.of(
                "Kafka controllers  "
                    + String.join(
                        ",", controllers.reachable().stream().map(Controller::endpoint).toList())))
        .orElse(List.of());
  }

  /** Returns the controllers, unless the inventory has them only for the way back to ZooKeeper. */
  private static Optional<Controllers> wanted(PlanContext planContext) {
    return Controllers.of(planContext)
        .filter(all -> MigrationState.wanted(planContext.inventory()).hasControllers());
  }

  @Override
  public List<String> loggedSteps() {
    return ProcessSteps.LOGGED;
  }

  @Override
  public OptionalLong idleSeconds(ClosedProcess process) {
    return ProcessSteps.idleSeconds(process);
  }

  @Override
  public List<PortResults.Target> servedPorts(PlanContext planContext, Host host) {
    return new KeptListeners(
            RunningProcess.ofController(planContext.facts(host)).properties().values())
        .targets(host);
  }
}
