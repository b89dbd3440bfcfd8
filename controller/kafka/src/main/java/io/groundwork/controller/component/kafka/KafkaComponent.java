package io.groundwork.controller.component.kafka;

import com.google.auto.service.AutoService;
import io.groundwork.agent.condition.Condition;
import io.groundwork.agent.facts.FactRequest;
import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.ViewerScope.Part;
import io.groundwork.agent.resource.DiskReserve;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.takeover.FormerMember;
import io.groundwork.controller.component.AccessControl;
import io.groundwork.controller.component.Admission;
import io.groundwork.controller.component.ClosedProcess;
import io.groundwork.controller.component.CombinedStages;
import io.groundwork.controller.component.Component;
import io.groundwork.controller.component.DiskRelief;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.FirstCommand;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.HostCheck;
import io.groundwork.controller.component.HostRequirements;
import io.groundwork.controller.component.KeepsRunningSettings;
import io.groundwork.controller.component.LiveChecks;
import io.groundwork.controller.component.LiveStages;
import io.groundwork.controller.component.MemberComponent;
import io.groundwork.controller.component.MemberExit;
import io.groundwork.controller.component.MemberRecovery;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RecordKeeper;
import io.groundwork.controller.component.RecordKeeper.Planned;
import io.groundwork.controller.component.RunControl;
import io.groundwork.controller.component.Stage;
import io.groundwork.controller.component.ViewerNames;
import io.groundwork.controller.component.jdk.JavaVersionCheck;
import io.groundwork.controller.component.kafka.accounts.AccountStages;
import io.groundwork.controller.component.kafka.broker.BrokerEdits;
import io.groundwork.controller.component.kafka.broker.KafkaMemberRecovery;
import io.groundwork.controller.component.kafka.broker.KafkaPhases;
import io.groundwork.controller.component.kafka.broker.KafkaPreflight;
import io.groundwork.controller.component.kafka.broker.KafkaValidation;
import io.groundwork.controller.component.kafka.broker.ListenerValidation;
import io.groundwork.controller.component.kafka.broker.LogDirectoryCheck;
import io.groundwork.controller.component.kafka.broker.LoginRestart;
import io.groundwork.controller.component.kafka.checklist.KafkaChecklist;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.BrokerData;
import io.groundwork.controller.component.kafka.cluster.BrokerId;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.BrokersDeregistered;
import io.groundwork.controller.component.kafka.cluster.ChangeSinceTakeover;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.KeptListeners;
import io.groundwork.controller.component.kafka.cluster.NetworkListener;
import io.groundwork.controller.component.kafka.cluster.ProcessSteps;
import io.groundwork.controller.component.kafka.cluster.RunningProcess;
import io.groundwork.controller.component.kafka.cluster.TopicDefaults;
import io.groundwork.controller.component.kafka.controller.CombinedControllers;
import io.groundwork.controller.component.kafka.controller.CombinedRecovery;
import io.groundwork.controller.component.kafka.controller.CombinedValidation;
import io.groundwork.controller.component.kafka.logins.ClusterLogins;
import io.groundwork.controller.component.kafka.logins.LoginValidation;
import io.groundwork.controller.component.kafka.migration.FormerEnsemble;
import io.groundwork.controller.component.kafka.migration.MigrationChecks;
import io.groundwork.controller.component.kafka.migration.MigrationOutlook;
import io.groundwork.controller.component.kafka.migration.MigrationValidation;
import io.groundwork.controller.component.kafka.migration.ZooKeeperMigration;
import io.groundwork.controller.component.kafka.moves.CordonStages;
import io.groundwork.controller.component.kafka.moves.ReplicaMoveStages;
import io.groundwork.controller.component.kafka.partitions.BrokersCanStop;
import io.groundwork.controller.component.kafka.partitions.LogCleaners;
import io.groundwork.controller.component.kafka.process.KeyRefusal;
import io.groundwork.controller.component.kafka.recovery.ControllerOnly;
import io.groundwork.controller.component.kafka.tiered.RemoteLogHealth;
import io.groundwork.controller.component.kafka.tools.FirstMessage;
import io.groundwork.controller.component.kafka.topics.FullBroker;
import io.groundwork.controller.component.kafka.topics.FullDisks;
import io.groundwork.controller.component.kafka.topics.RetentionRelief;
import io.groundwork.controller.component.metrics.MetricsEndpoint;
import io.groundwork.controller.component.metrics.MetricsSettings;
import io.groundwork.controller.component.security.PlainPasswords;
import io.groundwork.controller.component.security.RetiredLogins;
import io.groundwork.controller.component.shared.service.ProgramDirectory;
import io.groundwork.controller.component.shared.service.StartedProperties;
import io.groundwork.controller.component.shared.service.TarballService;
import io.groundwork.controller.report.Issue;
import io.groundwork.inventory.ComponentSchema;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import io.groundwork.inventory.Problems;
import io.groundwork.inventory.value.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Installs Kafka brokers. Kafka 3 keeps its metadata in ZooKeeper, Kafka 4 with controllers. */
@AutoService(Component.class)
public final class KafkaComponent
    implements MemberComponent,
        InstalledBrokerValues,
        DiskRelief,
        KeepsRunningSettings,
        AccessControl,
        RecordKeeper {
  @Override
  public ComponentSchema schema() {
    return new ComponentSchema(
        Broker.NAME, KafkaSettings.class, true, false, List.of("hosts", "jdk"));
  }

  @Override
  public List<String> programDirectories() {
    return List.of(
        "/opt/kafka/", "/opt/kafka-plugins/", "/opt/groundwork-login/", "/var/cache/kafka/");
  }

  @Override
  public List<String> needs(Host host) {
    return MetricsEndpoint.needs(host, schema().needs());
  }

  /** Brokers find each other through ZooKeeper or the controllers, so both are one cluster. */
  @Override
  public String cluster(Inventory inventory) {
    return KafkaTransitions.cluster(inventory);
  }

  @Override
  public Optional<RunSettings> runSettings(PlanContext hosts, Purpose purpose) {
    boolean keepsReplicas =
        purpose == Purpose.KEEP_CLUSTER
            && TopicDefaults.of(hosts.inventory(), hosts.facts()).raisesReplicas();
    return new RunningEncryption(hosts, purpose)
        .settings()
        .map(settings -> keepsReplicas ? settings.keepingDefaults() : settings);
  }

  @Override
  public boolean keepsListeners(Host host) {
    return KeptListeners.of(host).isPresent();
  }

  @Override
  public boolean refusesSingleKeys(Inventory inventory) {
    return KeyRefusal.isPossible(inventory);
  }

  @Override
  public boolean isQuorum() {
    return false;
  }

  @Override
  public List<Host> voters(Inventory inventory) {
    return inventory.with(Controllers.NAME).isEmpty() ? Controllers.hosts(inventory) : List.of();
  }

  @Override
  public boolean isOutdated(Host host, Facts facts) {
    return new BrokerData(host, facts).isOutdated();
  }

  @Override
  public FileLines keyLine() {
    return new FileLines(Broker.PROPERTIES, "ssl.keystore.location=");
  }

  @Override
  public Metrics metrics(Host host) {
    int port = MetricsSettings.of(host).kafkaPort();
    return new Metrics(port, "kafka_port", "kafka_replicamanager_partitioncount", true);
  }

  @Override
  public List<Panel> panels() {
    return BrokerPanels.ALL;
  }

  @Override
  public void validate(Inventory inventory, Problems problems) {
    KafkaValidation.check(inventory, problems);
    MigrationValidation.check(inventory, problems);
    CombinedValidation.check(inventory, problems);
    LoginValidation.check(inventory, problems);
    JavaVersionCheck.validate(
        inventory,
        problems,
        host ->
            host.has(Broker.NAME)
                || (host.has(Controllers.NAME) && !inventory.with(Broker.NAME).isEmpty()),
        (check, jdk, host) ->
            JavaVersionCheck.kafka(check, jdk, Controllers.kafka(inventory, host).version()));
  }

  @Override
  public HostRequirements requirements(Inventory inventory, Host host) {
    return BrokerRequirements.of(inventory, host);
  }

  @Override
  public void preflightConditions(
      PlanContext planContext, Map<String, Condition> conditions, Findings findings) {
    ListenerValidation.checkClients(planContext, conditions, findings);
    ClusterLogins.of(planContext).ifPresent(logins -> logins.checkClients(conditions, findings));
    for (Host host : planContext.hostsWith(Broker.NAME)) {
      Condition condition = conditions.get(host.name());
      if (condition != null) {
        LogDirectoryCheck.inspect(
            new HostCheck(findings, host.name(), KafkaChecklist.LOG_DIRS),
            host,
            planContext.facts(host),
            condition);
      }
    }
  }

  @Override
  public List<FactRequest<?>> requestsOnEveryHost() {
    return FormerEnsemble.requests();
  }

  @Override
  public boolean retires(PlanContext planContext, Host host, String role) {
    return FormerEnsemble.of(planContext).has(host, role);
  }

  @Override
  public void preflight(PlanContext planContext, Findings findings) {
    KafkaPreflight.check(planContext, findings);
    Brokers.of(planContext)
        .ifPresent(brokers -> {
          new BrokerEdits(planContext, brokers, findings).check();
          new MigrationChecks(planContext, brokers, findings).check();
        });
  }

  @Override
  public void preflightSources(
      PlanContext planContext, Host host, NodeQueries nodeQueries, Findings findings) {
    ClusterLogins.of(planContext).ifPresent(all -> all.preflight(host, nodeQueries, findings));
  }

  @Override
  public LiveChecks liveChecks(PlanContext planContext) {
    return new KafkaLiveChecks(planContext, Broker.NAME);
  }

  @Override
  public DiskReserve reserve(Host host) {
    return FullBroker.reserve(host);
  }

  @Override
  public Optional<Stage> relief(RunControl run, PlanContext hosts) {
    return FullDisks.of(run, hosts).flatMap(disks -> new RetentionRelief(disks).stage());
  }

  @Override
  public LiveStages liveStages(RunControl run) {
    return new CombinedStages(
        List.of(
            new AccountStages(run),
            new CordonStages(run),
            new ReplicaMoveStages(run),
            new LoginRestart(run)));
  }

  @Override
  public String recordPath() {
    return RetiredLogins.PATH;
  }

  @Override
  public List<String> consequences(
      PlanContext planContext, List<Planned> plan, NodeQueries nodeQueries) {
    return records(planContext, plan, nodeQueries).isEmpty()
        ? List.of()
        : List.of(LoginRestart.SENTENCE);
  }

  @Override
  public Map<String, Resource> records(
      PlanContext planContext, List<Planned> plan, NodeQueries nodeQueries) {
    return new RetiredLogins(planContext).markers(plan, nodeQueries);
  }

  @Override
  public List<Admission> admissions(Host host) {
    return KafkaOpenings.listeners(host);
  }

  @Override
  public List<String> grantedRights(PlanContext planContext, List<Planned> plan) {
    return KafkaOpenings.rights(planContext, plan);
  }

  @Override
  public Optional<Issue> loweredEncryption(PlanContext planContext) {
    return KafkaOpenings.encryption(planContext);
  }

  @Override
  public void showToViewers(PlanContext planContext, Host host, ViewerNames names) {
    Facts facts = planContext.facts(host);
    for (NetworkListener each : NetworkListener.of(host, facts)) {
      names
          .endpoint(each.address(), each.port())
          .endpoint(each.advertised(), each.advertisedPort());
    }
    // Also those of brokers that are away, which must not be refused after their return.
    for (Host broker : planContext.inventory().with(Broker.NAME)) {
      KeptListeners.of(broker).stream()
          .flatMap(kept -> Stream.concat(kept.bound().stream(), kept.advertised().stream()))
          .forEach(each -> names.listener(each.on(broker.address()).host(), each.port()));
    }
    names
        .add(Part.CHROOT, Broker.settings(host).zookeeperPath())
        .add(Part.PATH, StartedProperties.requestAll(Broker.UNIT, Broker.PROPERTIES).path())
        .add(
            Part.LIBRARIES,
            TarballService.home(ProgramDirectory.of(facts, Broker.NAME), "current") + "/libs")
        .add(Part.EXCERPT, ProcessSteps.EXCERPTS)
        .add(Part.PHRASE, RemoteLogHealth.PHRASES);
    LogCleaners.showTo(names);
  }

  @Override
  public List<Phase> phases(PlanContext planContext) {
    List<Phase> phases = new ArrayList<>();
    Brokers.of(planContext)
        .ifPresent(all -> phases.addAll(new KafkaPhases(planContext, all).all()));
    ZooKeeperMigration.of(planContext).ifPresent(migration -> phases.addAll(migration.proof()));
    return phases;
  }

  /** A reset also removes what an unfinished recovery has added to the unit. */
  @Override
  public List<Phase> installedPhases(PlanContext planContext) {
    List<Phase> phases = new ArrayList<>(phases(planContext));
    phases.replaceAll(new PlainPasswords(planContext)::deletedByReset);
    ControllerOnly recovery = new ControllerOnly(planContext);
    if (!phases.isEmpty() && !recovery.present().isEmpty()) {
      phases.add(0, recovery.begin(recovery.present()));
    }
    return phases;
  }

  @Override
  public @Nullable String migrationOutlook(PlanContext planContext) {
    return MigrationOutlook.describe(planContext);
  }

  @Override
  public @Nullable String stepsBeforeUpgrade(Inventory inventory, Version from, Version to) {
    return MigrationOutlook.stepsBeforeUpgrade(inventory, from, to);
  }

  @Override
  public @Nullable Integer memberId(PlanContext planContext, Host host) {
    Integer configured = Broker.settings(host).id();
    return configured != null ? configured : BrokerId.of(host, planContext.facts(host)).id();
  }

  @Override
  public @Nullable String changeBlockedBy(PlanContext planContext) {
    return WithoutAbsentBrokers.changeBlockedBy(planContext);
  }

  @Override
  public @Nullable String repairBlockedBy(PlanContext planContext) {
    return WithoutAbsentBrokers.repairBlockedBy(planContext);
  }

  @Override
  public @Nullable String changeSinceTakeover(
      PlanContext planContext, Host host, FormerMember former) {
    return ChangeSinceTakeover.of(RunningProcess.ofBroker(planContext.facts(host)), former);
  }

  @Override
  public List<Gate> stopGates(PlanContext planContext, Set<String> hosts) {
    List<Gate> gates = new ArrayList<>();
    Brokers.of(planContext)
        .filter(brokers -> !brokers.ids(hosts).isEmpty())
        .ifPresent(brokers -> gates.add(new BrokersCanStop(brokers, brokers.ids(hosts))));
    CombinedControllers.of(planContext).ifPresent(all -> gates.addAll(all.stopGates(hosts, false)));
    return gates;
  }

  /** Returns none if there is neither ZooKeeper nor another broker that could be asked. */
  @Override
  public List<Gate> stoppedGates(PlanContext planContext, Set<String> hosts) {
    return Brokers.of(planContext)
        .filter(brokers ->
            !brokers.metadataStore().needsBroker()
                || brokers.ids(hosts).size() < brokers.reachable().size())
        .map(brokers -> List.<Gate>of(new BrokersDeregistered(brokers, brokers.ids(hosts))))
        .orElse(List.of());
  }

  @Override
  public MemberRecovery recovery(Inventory inventory, PlanContext rest, Host host) {
    MemberRecovery broker = KafkaMemberRecovery.of(inventory, rest, host);
    return Controllers.isCombined(host)
        ? new CombinedRecovery(broker, host, Controllers.of(rest).orElse(null))
        : broker;
  }

  @Override
  public @Nullable MemberExit exit(PlanContext all, PlanContext rest, Host host) {
    return Controllers.isCombined(host) ? CombinedControllers.exit(host) : null;
  }

  @Override
  public List<FirstCommand> firstCommands(Inventory inventory) {
    return FirstMessage.commands(inventory);
  }

  @Override
  public List<String> endpoints(PlanContext planContext) {
    return Brokers.afterInstall(planContext).map(Brokers::describeEndpoints).orElse(List.of());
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
    return new KeptListeners(RunningProcess.ofBroker(planContext.facts(host)).properties().values())
        .targets(host);
  }
}
