package io.groundwork.controller.component.kafka.broker;

import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.InventorySecrets;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.Controllers;
import io.groundwork.controller.component.kafka.cluster.KafkaSettings;
import io.groundwork.controller.component.kafka.cluster.Launch;
import io.groundwork.controller.component.kafka.cluster.MetadataDirectory;
import io.groundwork.controller.component.kafka.logins.BrokerLogins;
import io.groundwork.controller.component.kafka.process.KafkaLogging;
import io.groundwork.controller.component.kafka.process.KafkaProcess;
import io.groundwork.controller.component.kafka.process.KeyRefusal;
import io.groundwork.controller.component.kafka.process.KraftProperties;
import io.groundwork.controller.component.kafka.process.Plugins;
import io.groundwork.controller.component.kafka.process.StorageFormat;
import io.groundwork.controller.component.kafka.tiered.MetadataClient;
import io.groundwork.controller.component.metrics.JmxAgent;
import io.groundwork.controller.component.security.EnsembleCertificates;
import io.groundwork.controller.component.security.PlainPasswords;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.component.shared.service.LoginPath;
import io.groundwork.controller.component.shared.service.ProgramDirectory;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.shared.service.TarballService;
import io.groundwork.controller.component.shared.service.UnitSandbox;
import io.groundwork.controller.component.shared.setting.JvmOptions;
import io.groundwork.controller.component.zookeeper.ZooKeeper;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.value.Version;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Defines what is installed for each broker.
 *
 * @param storageFormat how data directories are formatted; null for a cluster with ZooKeeper, whose
 *     brokers do that themselves
 */
public record BrokerService(
    PlanContext planContext, Brokers brokers, @Nullable StorageFormat storageFormat) {
  private static final String NAME = Broker.NAME;
  private static final String PROPERTIES = Broker.PROPERTIES;
  private static final int STOP_SECONDS = 300;

  /**
   * If the other voters stop first, Kafka waits five minutes for their consent. Only then does it
   * close its logs.
   */
  private static final int COMBINED_STOP_SECONDS = 540;

  public static BrokerService of(PlanContext planContext, Brokers brokers) {
    return new BrokerService(
        planContext,
        brokers,
        !brokers.stage().hasZooKeeperBrokers()
            ? Controllers.of(planContext).map(c -> StorageFormat.of(planContext, c)).orElse(null)
            : null);
  }

  /**
   * Returns the service of a broker.
   *
   * @param protocol the inter-broker protocol of a cluster with ZooKeeper
   */
  TarballService service(Broker broker, Version protocol) {
    KafkaProcess process =
        KafkaProcess.ofBroker(broker.settings().version(), planContext.facts(broker.host()));
    ArchiveFile archive = planContext.archive(broker.settings().archive());
    KafkaLogging logging =
        new KafkaLogging(process, broker.host(), planContext.facts(broker.host()));
    return new TarballService(
            NAME, broker.settings().version(), archive, unit(broker, process, protocol, archive))
        .data(MetadataDirectory.planned(broker.settings(), planContext.facts(broker.host())))
        .otherData(controllerData(broker.host()))
        .configuration(files(broker, process, protocol))
        .logging(logging.log(), logging.levelChange(brokers.servers(), broker.id()))
        .storage(storage(broker))
        .completion(List.of(LoginPath.of(ProgramDirectory.of(planContext, broker.host(), NAME))))
        .takingOver(planContext.facts(broker.host()));
  }

  private List<Resource> files(Broker broker, KafkaProcess process, Version protocol) {
    Host host = broker.host();
    List<Resource> files =
        new ArrayList<>(
            process.files(
                planContext,
                host,
                properties(broker, protocol),
                JmxAgent.of(planContext, host, NAME)));
    files.addAll(new PlainPasswords(planContext).files(host, broker.listeners().wanted()));
    files.addAll(broker.keptFiles().copies());
    files.addAll(new BrokerLogins(planContext, broker).files());
    if (brokers.stage().usesZooKeeper() && host.has(SecuritySettings.NAME)) {
      EnsembleIdentity identity = new EnsembleIdentity(NAME);
      files.addAll(EnsembleCertificates.files(planContext, host, identity, NAME));
    }
    return files.stream().distinct().toList();
  }

  private static List<String> controllerData(Host host) {
    return host.has(Controllers.NAME) ? List.of(Controllers.settings(host).dataDir()) : List.of();
  }

  private List<Resource> storage(Broker broker) {
    return storageFormat == null
        ? List.of()
        : List.of(storageFormat.storage(planContext, broker, PROPERTIES));
  }

  private File properties(Broker broker, Version protocol) {
    String text = text(broker, protocol);
    return new File(
        PROPERTIES, text, "root", NAME, "0640", InventorySecrets.in(text, planContext.inventory()));
  }

  /** Returns the content of a broker's server.properties. */
  public String text(Broker broker, Version protocol) {
    if (brokers.stage().hasZooKeeperBrokers()) {
      return Templates.render(
          "kafka/server.properties", ServerProperties.of(planContext, brokers, broker, protocol));
    }

    return Templates.render(
        "kafka/kraft.properties",
        new KraftProperties(
            broker.settings().combined() ? "broker,controller" : "broker",
            broker.id(),
            ServerProperties.kraftLines(planContext, brokers, broker)));
  }

  private ServiceUnit unit(
      Broker broker, KafkaProcess process, Version protocol, ArchiveFile archive) {
    HostJdk jdk = HostJdk.of(planContext, broker.host());
    JmxAgent agent = JmxAgent.of(planContext, broker.host(), NAME);
    List<String> options =
        new ArrayList<>(Launch.options(ServerProperties.lines(brokers, broker, protocol)));
    BrokerLogins logins = new BrokerLogins(planContext, broker);
    options.addAll(logins.jvmOptions());
    KafkaSettings settings = broker.settings();
    LogFile log = LogFile.of(broker.host(), NAME, planContext.facts(broker.host()));
    List<String> inputs = new ArrayList<>(process.inputs(PROPERTIES, agent));
    if (PlainPasswords.areUsed(broker.host(), broker.listeners().wanted())) {
      inputs.add(PlainPasswords.PATH);
    }
    inputs.addAll(MetadataClient.files(broker, () -> text(broker, protocol)));
    return process
        .unit("Kafka broker " + broker.id(), jdk, PROPERTIES, agent)
        .inputs(inputs)
        .after(after())
        .disks(settings.logDirs(), log)
        .openFiles(128_000)
        .arguments(
            process.arguments(
                settings.heap(),
                options,
                agent,
                process.withLanguage(
                    planContext.facts(broker.host()),
                    broker.keptFiles().rewrite(settings.jvmOptions())),
                new KeyRefusal(planContext, broker.host(), NAME)
                    .classPath(
                        logins.classPath(Plugins.classPath(planContext, broker.host())),
                        broker.listeners()),
                PROPERTIES))
        .sandbox(
            UnitSandbox.lines(
                planContext.facts(broker.host()),
                Broker.UNIT,
                log.writtenWith(settings.logDirs()),
                JvmOptions.withValuesOf(settings.properties(), settings.jvmOptions())))
        .preparation(process.preparation(planContext, broker.host(), broker.listeners()))
        .reading(broker.keptFiles())
        .logging(log, jdk.feature())
        .stopSeconds(settings.combined() ? COMBINED_STOP_SECONDS : STOP_SECONDS)
        .build(List.of(jdk.identity(), archive.digest()));
  }

  /** Returns the units that a broker needs, if they are on its host. */
  private List<String> after() {
    return switch (brokers.stage()) {
      case ZOOKEEPER -> List.of(ZooKeeper.UNIT);
      case BRIDGED -> List.of(ZooKeeper.UNIT, Controllers.UNIT);
      case MIGRATING, KRAFT -> List.of(Controllers.UNIT);
    };
  }
}
