package io.groundwork.controller.component.kafka.controller;

import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaVoter;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Controller;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaControllerSettings;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.MetadataDirectory;
import io.groundwork.controller.component.kafka.cluster.MigrationState;
import io.groundwork.controller.component.kafka.process.CertificatesInUse;
import io.groundwork.controller.component.kafka.process.KafkaLogging;
import io.groundwork.controller.component.kafka.process.KafkaProcess;
import io.groundwork.controller.component.kafka.process.KeyRefusal;
import io.groundwork.controller.component.kafka.process.KraftProperties;
import io.groundwork.controller.component.kafka.process.Plugins;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.metrics.JmxAgent;
import io.groundwork.controller.component.metrics.MetricsEndpoint;
import io.groundwork.controller.component.security.EnsembleCertificates;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.service.KeptFiles;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.component.shared.service.LoginPath;
import io.groundwork.controller.component.shared.service.ProgramDirectory;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.shared.service.TarballService;
import io.groundwork.controller.component.shared.service.UnitSandbox;
import io.groundwork.controller.component.shared.setting.JvmOptions;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.inventory.Host;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Defines what is installed on controllers, and in which order: see {@link #all()}. */
public final class ControllerPhases {
  private static final String NAME = Controllers.NAME;
  private static final String PROPERTIES = Controllers.PROPERTIES;

  private final PlanContext planContext;
  private final Controllers controllers;
  private final StorageFormat storageFormat;

  public ControllerPhases(PlanContext planContext, Controllers controllers) {
    this.planContext = planContext;
    this.controllers = controllers;
    this.storageFormat = StorageFormat.of(planContext, controllers);
  }

  public List<Phase> all() {
    Map<String, TarballService> services = new LinkedHashMap<>();
    controllers.separate().forEach(c -> services.put(c.name(), service(c)));
    List<Gate> gates = new ArrayList<>();
    controllers.separate().forEach(c -> gates.add(new ControllerServing(controllers, c)));
    controllers.separate().forEach(c -> MetricsEndpoint.addGate(c.host(), NAME, gates));
    if (startsTogether()) {
      gates.add(new ActiveController(controllers));
    }
    List<Phase> phases =
        TarballService.phases(
            NAME,
            services,
            new ControllerRollingRestart(controllers, planContext),
            gates,
            Stream.concat(
                    new UnlistedVoters(controllers).gate(planContext).stream(), Stream.of(join()))
                .toList());
    return Plugins.addTo(phases, planContext);
  }

  /**
   * Checks whether all are first controllers. Each then waits for the others before it is recorded
   * as a voter, or the next run would take one that was not formatted yet for a lost one.
   */
  private boolean startsTogether() {
    return controllers.all().stream().allMatch(each -> storageFormat.isFirst(planContext, each));
  }

  /**
   * Returns the phase in which controllers that were added, or lost their disk, become voters. All
   * others are voters from the start.
   */
  private Phase join() {
    Map<String, List<Resource>> resources = new LinkedHashMap<>();
    for (Controller controller : controllers.separate()) {
      Resource voter =
          new KafkaVoter(
              controller.id(),
              controller.listenerName(),
              controller.advertised(),
              new ControllerDataMove(controller).wanted(),
              controllers.servers(),
              StorageFormat.VOTER);
      List<Resource> own = new ArrayList<>();
      if (!controllers.isStatic()) {
        own.add(voter);
      }
      if (controller.listeners().wanted().isPreferred()) {
        own.add(CertificatesInUse.ofController(planContext, controller, controllers.servers()));
      }
      resources.put(controller.name(), own);
    }
    List<Gate> gates = new ArrayList<>();
    gates.add(new ActiveController(controllers));
    controllers.separate().forEach(c -> gates.add(new PortAnswersFromPeers(planContext, c)));
    return new Phase(NAME, "Join", resources).withGates(gates);
  }

  private TarballService service(Controller controller) {
    Host host = controller.host();
    KafkaSettings kafka = Controllers.kafka(planContext.inventory(), host);
    KafkaProcess process = new KafkaProcess(NAME, kafka.version());
    ArchiveFile archive = planContext.archive(kafka.archive());
    KafkaLogging logging = new KafkaLogging(process, host, planContext.facts(host));
    // Static voters may have features with which they answer no admin client.
    boolean mayBeMute = controllers.isStatic() && kafka.features() == null;
    var levels = mayBeMute ? null : logging.levelChange(controllers.servers(), controller.id());
    return new TarballService(NAME, kafka.version(), archive, unit(controller, process, archive))
        .sharingProgram(Broker.NAME)
        .data(
            MetadataDirectory.planned(controller.settings(), planContext.facts(controller.host())))
        .otherData(host.has(Broker.NAME) ? kafka.logDirs() : List.of())
        .logging(logging.log(), levels)
        .directories(storageFormat.records())
        .configuration(files(controller, process))
        .storage(List.of(storageFormat.storage(planContext, controller, PROPERTIES)))
        .completion(List.of(LoginPath.of(ProgramDirectory.of(planContext, host, Broker.NAME))))
        .takingOver(planContext.facts(host));
  }

  private boolean migrates() {
    return MigrationState.wanted(planContext.inventory()).usesZooKeeper();
  }

  private List<Resource> files(Controller controller, KafkaProcess process) {
    Host host = controller.host();
    List<Resource> files =
        new ArrayList<>(
            process.files(
                planContext, host, properties(controller), JmxAgent.of(planContext, host, NAME)));
    files.addAll(ControllerTakeover.keptFiles(planContext, host).copies());
    if (migrates() && host.has(SecuritySettings.NAME)) {
      files.addAll(
          EnsembleCertificates.files(planContext, host, new EnsembleIdentity(NAME), Broker.NAME));
    }
    return files;
  }

  private File properties(Controller controller) {
    String text =
        Templates.render(
            "kafka/kraft.properties",
            new KraftProperties(
                "controller",
                controller.id(),
                ControllerProperties.lines(planContext, controller)));
    return new File(
        PROPERTIES,
        text,
        "root",
        Broker.NAME,
        "0640",
        InventorySecrets.in(text, planContext.inventory()));
  }

  private ServiceUnit unit(Controller controller, KafkaProcess process, ArchiveFile archive) {
    HostJdk jdk = HostJdk.of(planContext, controller.host());
    JmxAgent agent = JmxAgent.of(planContext, controller.host(), NAME);
    List<String> data = List.of(controller.settings().dataDir());
    KafkaControllerSettings settings = controller.settings();
    KeptFiles.Access kept = ControllerTakeover.keptFiles(planContext, controller.host());
    String classPath =
        new KeyRefusal(planContext, controller.host(), NAME)
            .classPath(Plugins.classPath(planContext, controller.host()), controller.listeners());
    LogFile log = LogFile.of(controller.host(), NAME, planContext.facts(controller.host()));
    return process
        .unit("Kafka controller " + controller.id(), jdk, PROPERTIES, agent)
        .after(migrates() ? List.of(ZooKeeper.UNIT) : List.of())
        .disks(data, log)
        .arguments(
            process.arguments(
                settings.heap(),
                List.of(),
                agent,
                process.withLanguage(
                    planContext.facts(controller.host()), kept.rewrite(settings.jvmOptions())),
                classPath,
                PROPERTIES))
        .sandbox(
            UnitSandbox.lines(
                planContext.facts(controller.host()),
                Controllers.UNIT,
                log.writtenWith(data),
                JvmOptions.withValuesOf(settings.properties(), settings.jvmOptions())))
        .preparation(process.preparation(planContext, controller.host(), controller.listeners()))
        .reading(kept)
        .logging(log, jdk.feature())
        .build(List.of(jdk.identity(), archive.digest()));
  }
}
