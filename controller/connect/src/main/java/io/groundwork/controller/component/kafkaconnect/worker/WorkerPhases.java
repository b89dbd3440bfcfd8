package io.groundwork.controller.component.kafkaconnect.worker;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.ConnectorState;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.Directory;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.MirrorAdminJar;
import io.groundwork.agent.resource.Resource;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeTrials;
import io.groundwork.controller.component.Phase;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.PlanContext.ArchiveFile;
import io.groundwork.controller.component.Templates;
import io.groundwork.controller.component.TrialGate;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.kafka.cluster.Broker;
import io.groundwork.controller.component.kafka.process.KafkaLogging;
import io.groundwork.controller.component.kafka.process.KafkaProcess;
import io.groundwork.controller.component.kafka.topics.TopicPhases;
import io.groundwork.controller.component.kafkaconnect.cluster.ConnectSettings;
import io.groundwork.controller.component.kafkaconnect.cluster.Worker;
import io.groundwork.controller.component.kafkaconnect.cluster.WorkerRelease;
import io.groundwork.controller.component.kafkaconnect.cluster.Workers;
import io.groundwork.controller.component.kafkaconnect.plugins.PluginSet;
import io.groundwork.controller.component.metrics.JmxAgent;
import io.groundwork.controller.component.metrics.MetricsEndpoint;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.service.JavaUnitBuilder;
import io.groundwork.controller.component.shared.service.LogFile;
import io.groundwork.controller.component.shared.service.ServiceUnit;
import io.groundwork.controller.component.shared.service.TarballService;
import io.groundwork.controller.component.shared.service.UnitSandbox;
import io.groundwork.controller.component.shared.setting.JvmOptions;
import io.groundwork.controller.report.Format;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Defines what is installed on workers, and in which order: see {@link #all}. */
public record WorkerPhases(PlanContext planContext, Workers workers) {
  private static final String NAME = Worker.NAME;
  private static final String MAIN = "org.apache.kafka.connect.cli.ConnectDistributed";

  /**
   * Returns all phases.
   *
   * @param beforeRestarts further phases before any worker gets new files
   * @param afterStart further phases once all workers run
   * @param withNewSecrets the connectors whose secrets change before the restarts
   * @param hasFormerBrokers whether a connector reaches its brokers only with its new settings
   */
  public List<Phase> all(
      List<Phase> beforeRestarts,
      List<Phase> afterStart,
      Set<String> withNewSecrets,
      BiPredicate<String, ConnectorState> hasFormerBrokers) {
    Map<String, TarballService> services = new LinkedHashMap<>();
    List<Gate> gates = new ArrayList<>();
    for (Worker worker : workers.reachable()) {
      services.put(worker.name(), service(worker));
      gates.add(new WorkerServing(worker));
      MetricsEndpoint.addGate(worker.host(), NAME, gates);
    }
    TaskWatch watch = new TaskWatch(workers, System::nanoTime);
    watch.excuse(withNewSecrets);
    watch.ignore(hasFormerBrokers);
    gates.add(new WorkersJoined(workers));
    gates.add(new TasksResumed(workers, watch));
    gates.add(new LeaderReached(workers));
    return TopicPhases.insertBeforeRestarts(
        beforeRestarts,
        TarballService.phases(
            NAME, services, new WorkerRollingRestart(workers, watch), gates, afterStart));
  }

  private TarballService service(Worker worker) {
    WorkerRelease release = worker.release();
    KafkaProcess process = new KafkaProcess(NAME, release.version());
    PluginSet plugins = PluginSet.of(planContext, worker);
    JmxAgent agent = JmxAgent.of(planContext, worker.host(), NAME);

    List<Resource> files = new ArrayList<>();
    files.add(WorkerProperties.file(planContext.inventory(), workers, worker, plugins));
    KafkaLogging logging = new KafkaLogging(process, worker.host(), worker.facts());
    files.add(logging.file(NAME));
    if (agent != null) {
      String rules = Templates.render("kafkaconnect/jmx.yaml", agent);
      files.add(new File(agent.configPath(), rules, "root", "root", "0644", false));
    }
    if (worker.host().has(SecuritySettings.NAME)) {
      files.addAll(WorkerIdentity.files(planContext.inventory(), worker));
    }
    ArchiveFile archive = planContext.archive(release.archive().location());
    List<Resource> directories =
        List.of(
            new Directory(Worker.SECRETS, "root", NAME, "0750", false),
            new Directory(MirrorAdminJar.DIRECTORY, "root", "root", "0755", false),
            new MirrorAdminJar(MirrorAdminJar.PATH));
    ServiceUnit unit = unit(worker, process, plugins, agent);
    var levels =
        logging.levelChange(
            all -> new ConnectQuery.SetWorkerLevels(worker.endpoint(), all, Worker.REST_MILLIS));
    return new TarballService(NAME, release.version(), archive, unit)
        .sharingProgram(release.product())
        .data(List.of(Worker.DATA))
        .logging(logging.log(), levels)
        .directories(directories)
        .configuration(files)
        .takingOver(worker.facts());
  }

  private ServiceUnit unit(
      Worker worker, KafkaProcess process, PluginSet plugins, @Nullable JmxAgent agent) {
    ConnectSettings settings = worker.settings();
    List<String> inputs = new ArrayList<>(process.inputs(Worker.PROPERTIES, agent));
    if (worker.login() == Worker.Login.SCRAM) {
      inputs.addAll(WorkerIdentity.INPUTS);
    }
    List<String> arguments =
        process.javaOptions(
            settings.heap(),
            Stream.concat(Stream.of(plugins.option()), worker.loginOptions().stream()).toList(),
            agent,
            process.withLanguage(worker.facts(), settings.jvmOptions()));
    String classPath = worker.home() + "/libs/*:" + MirrorAdminJar.PATH;
    arguments.addAll(List.of("-cp", classPath, MAIN, Worker.PROPERTIES));
    LogFile log = LogFile.of(worker.host(), NAME, worker.facts());
    return new JavaUnitBuilder(NAME, NAME)
        .describedAs("Kafka Connect worker", "https://kafka.apache.org/documentation/#connect")
        .after(worker.host().has(Broker.NAME) ? List.of(Broker.UNIT) : List.of())
        .java(HostJdk.of(planContext, worker.host()).home(), process.tmp())
        .disks(List.of(Worker.DATA), log)
        .inputs(inputs)
        .arguments(arguments)
        .sandbox(
            UnitSandbox.lines(
                worker.facts(),
                Worker.UNIT,
                log.writtenWith(List.of(Worker.DATA)),
                JvmOptions.withValuesOf(settings.properties(), settings.jvmOptions())))
        .logging(log, HostJdk.of(planContext, worker.host()).feature())
        .build(plugins.digests());
  }

  /** Passes when each worker can forward a request to the leader, as every change needs. */
  private record LeaderReached(Workers workers) implements WorkersGate, TrialGate {
    @Override
    public String name() {
      return "workers reach their leader";
    }

    @Override
    public Verdict attempt(NodeTrials nodeTrials) {
      for (Worker worker : workers.reachable()) {
        QueryResult<Answer.Text> result =
            worker.ask(at ->
                nodeTrials.attempt(
                    worker.name(), new ConnectQuery.ReachLeader(at, Worker.REST_MILLIS)));
        if (!result.isAnswered()) {
          return new Verdict.NotYet(worker.name() + ": " + result.why());
        }
      }
      return new Verdict.Pass(
          Format.shortList(workers.reachable().stream().map(Worker::name).toList()));
    }
  }
}
