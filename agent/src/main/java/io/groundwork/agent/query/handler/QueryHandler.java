package io.groundwork.agent.query.handler;

import io.groundwork.agent.damage.DamagedFileSearch;
import io.groundwork.agent.data.ExpiredSegments;
import io.groundwork.agent.data.ReplicaLogs;
import io.groundwork.agent.data.UnservedReplicaSearch;
import io.groundwork.agent.diagnosis.ProcessHealthReader;
import io.groundwork.agent.diagnosis.ProcessWorkReader;
import io.groundwork.agent.download.HostDownloader;
import io.groundwork.agent.former.FormerProcessFinder;
import io.groundwork.agent.former.FormerQueries;
import io.groundwork.agent.guard.Confirmation;
import io.groundwork.agent.logs.ServiceLogs;
import io.groundwork.agent.node.CommandRunner.CommandResult;
import io.groundwork.agent.node.LiveView;
import io.groundwork.agent.node.Slowness;
import io.groundwork.agent.node.SystemCommands;
import io.groundwork.agent.node.UserCommand;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.DamagedFiles;
import io.groundwork.agent.query.DownloadQuery;
import io.groundwork.agent.query.EnsembleIdentity;
import io.groundwork.agent.query.EtcdQuery;
import io.groundwork.agent.query.ExecResult;
import io.groundwork.agent.query.FormerMembers;
import io.groundwork.agent.query.FormerProcesses;
import io.groundwork.agent.query.FormerQuery;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.KubernetesQuery;
import io.groundwork.agent.query.LogPage;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NfsMountStates;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.PluginScan;
import io.groundwork.agent.query.PortResults;
import io.groundwork.agent.query.ProcessHealth;
import io.groundwork.agent.query.ProcessWork;
import io.groundwork.agent.query.RebootQuery;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.agent.query.ReinstallQuery;
import io.groundwork.agent.query.ServiceQuery;
import io.groundwork.agent.query.SourceQuery;
import io.groundwork.agent.query.ToolQuery;
import io.groundwork.agent.recovery.RecoveryQueries;
import io.groundwork.agent.resource.FormerMemberSearch;
import io.groundwork.agent.resource.TrialInstallation;
import io.groundwork.agent.tool.ToolQueries;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Answers queries, either in the agent or with the probe. */
public final class QueryHandler implements AutoCloseable {
  private static final Path ROOT = Path.of("/");

  /** Up to this number, the start of a second probe costs more than it saves. */
  private static final int FEW_PASSWORDS = 64;

  /** What the agent answers itself, by the type of a query or of its family. */
  private final Map<Class<?>, Function<NodeQuery<?>, Answer>> handlers = new LinkedHashMap<>();

  private final PatientQueries patient = new PatientQueries(Slowness.MACHINE, this::dispatch);
  private final ClientLogRelay clientLog = new ClientLogRelay();
  private final UserCommand userCommand = new UserCommand();
  private final Path probeDirectory;
  private final ProbeProcess probe;

  /** Has Java's optimizing compiler, with which a password is hashed three times as fast. */
  private final ProbeProcess hashing;

  private final HostDownloader downloader;
  private final PluginScanner plugins = new PluginScanner(new SystemCommands());
  private final DecompressingProbes decompressing;
  private final NfsMounts mounts = new NfsMounts(Path.of("/run"), new SystemCommands());

  /**
   * @param probe directory of the probe's program
   */
  public QueryHandler(Path probe, HostDownloader downloader) {
    this.probeDirectory = probe;
    this.probe = new ProbeProcess(probe, clientLog);
    this.hashing =
        new ProbeProcess(probe, clientLog, List.of("-XX:TieredStopAtLevel=4"), List.of());
    this.decompressing = new DecompressingProbes(probe, clientLog);
    this.downloader = downloader;
  }

  /** Linking the handlers takes a tenth of an agent's start, so it waits for the first query. */
  private synchronized void registerHandlers() {
    if (!handlers.isEmpty()) {
      return;
    }
    on(NodeQuery.Connect.class, q -> SocketQueries.connect(q));
    on(PortResults.Query.class, q -> PortTests.answer(q));
    on(
        ProcessHealth.Query.class,
        q -> new ProcessHealthReader(ROOT, new SystemCommands()).answer(q));
    on(
        ProcessWork.Query.class,
        q -> new ProcessWorkReader(ROOT, new SystemCommands()).answer(q, System.nanoTime()));
    on(LogPage.Query.class, q -> ServiceLogs.answer(q));
    on(ExecResult.Query.class, q -> userCommand.answer(q));
    on(ToolQuery.class, new ToolQueries(probe::ask)::answer);
    on(ServiceQuery.class, q -> ServiceQueries.answer(q, new LiveView()));
    on(NodeQuery.TlsServer.class, q -> TlsHandshake.answer(q));
    on(NodeQuery.TlsClient.class, q -> TlsHandshake.answer(q));
    on(NodeQuery.HttpStatus.class, q -> SocketQueries.status(q));
    on(LoginQuery.Document.class, q -> ProviderHttp.answer(q));
    on(NodeQuery.Metric.class, q -> SocketQueries.metric(q));
    on(NodeQuery.Srvr.class, q -> SocketQueries.srvr(q, EnsembleIdentity::ofThisHost));
    on(NodeQuery.NfsRoundTrip.class, q -> mounts.answer(q));
    on(NfsMountStates.Query.class, q -> new NfsMountProbe(new SystemCommands()).answer(q));
    on(
        NodeQuery.AdmittedSources.class,
        q -> new FirewalldSources(Path.of("/"), new SystemCommands()).answer(q));
    on(NodeQuery.Guarded.class, q -> confirmation().state(q.guard()));
    on(NodeQuery.Confirm.class, q -> confirmation().confirm(q.guard()));
    on(NodeQuery.Clock.class, q -> new Answer.Numeric(System.currentTimeMillis()));
    on(NodeQuery.OwnPrograms.class, q -> ownPrograms());
    on(NodeQuery.MainProcess.class, q -> mainProcess(q.unit()));
    on(NodeQuery.Names.class, q -> DirectoryListing.of(q.directories(), new LiveView()));
    on(NodeQuery.Classes.class, q -> ClassSearch.answer(q));
    on(PluginScan.class, q -> plugins.answer(q));
    on(
        NodeQuery.DiskUsage.class,
        q -> new DiskFree(new LiveView(), new SystemCommands()).answer(q));
    on(NodeQuery.DeletedReplicas.class, q -> DeletedReplicaSizes.answer(q, new LiveView()));
    on(NodeQuery.ExpiredBytes.class, q -> ExpiredSegments.answer(q, new LiveView()));
    on(NodeQuery.UnservedReplicas.class, q -> UnservedReplicaSearch.answer(q, new LiveView()));
    on(NodeQuery.ReplicaEnds.class, q -> ReplicaLogs.answer(q, new LiveView()));
    on(RecoveryQuery.EpochEnds.class, q -> ReplicaLogs.epochEnds(q, new LiveView()));
    on(DamagedFiles.Query.class, q -> DamagedFileSearch.answer(q, new LiveView()));
    Stream.of(
            RecoveryQuery.Replicas.class,
            RecoveryQuery.ReadPiece.class,
            RecoveryQuery.StagePiece.class)
        .forEach(type -> on(type, q -> new RecoveryQueries(ROOT, new LiveView()).answer(q)));
    on(NodeQuery.TopicIds.class, q -> StoredTopicIds.answer(q, new LiveView()));
    on(NodeQuery.ConfigurationText.class, q -> ConfigurationTextReader.answer(q, new LiveView()));
    on(NodeQuery.SysctlOverrides.class, q -> new SysctlFiles(new LiveView()).answer(q));
    on(NodeQuery.Uncopied.class, q -> DirectoryCopies.answer(q, new LiveView()));
    on(NodeQuery.UnitWork.class, q -> new ServiceActivity(ROOT, new SystemCommands()).of(q.unit()));
    on(
        FormerMembers.Query.class,
        q -> FormerMemberSearch.answer(q, new LiveView().withQueries(this::answer)));
    on(RebootQuery.class, q -> new RebootQueries(ROOT, new SystemCommands()).answer(q));
    on(ReinstallQuery.class, q -> new ReinstallQueries(ROOT, new SystemCommands()).answer(q));
    on(
        FormerProcesses.Query.class,
        q -> new FormerProcessFinder(ROOT, new SystemCommands()).answer());
    on(FormerQuery.class, q -> new FormerQueries(ROOT).answer(q));
    on(NodeQuery.ExitCode.class, q -> exitCode(q));
    on(NodeQuery.Output.class, q -> output(q));
    on(NodeQuery.KubeadmPreflight.class, q -> KubeadmPreflightQuery.ask(q));
    on(
        SourceQuery.PackageTrial.class,
        q -> new TrialInstallation(ROOT, new SystemCommands()).answer(q));
    on(SourceQuery.RegistryLogin.class, q -> new ImageSources(ROOT, new SystemCommands()).logIn(q));
    on(SourceQuery.ImageSearch.class, q -> new ImageSources(ROOT, new SystemCommands()).answer(q));
    on(DownloadQuery.class, q -> new DownloadQueries(downloader).answer(q));
    on(EtcdQuery.class, q -> new EtcdQueries(ROOT, new SystemCommands()).answer(q));
    on(KubernetesQuery.class, q -> new KubernetesCommands(ROOT, new SystemCommands()).answer(q));
  }

  private <Q> void on(Class<Q> type, Function<Q, Answer> handler) {
    handlers.put(type, query -> handler.apply(type.cast(query)));
  }

  /** Returns the answer; a {@link Answer.Failure} if the query failed. */
  public Answer answer(NodeQuery<?> query) {
    return patient.answer(query);
  }

  private Answer dispatch(NodeQuery<?> query) {
    registerHandlers();
    for (Map.Entry<Class<?>, Function<NodeQuery<?>, Answer>> each : handlers.entrySet()) {
      if (each.getKey().isInstance(query)) {
        return each.getValue().apply(query);
      }
    }
    return query instanceof MirrorQuery.Decompressing<?> reading
        ? decompressing.ask(query, reading.libraries())
        : (hashesManyPasswords(query) ? hashing : probe).ask(query);
  }

  private static boolean hashesManyPasswords(NodeQuery<?> query) {
    return (query instanceof KafkaQuery.Accounts read && read.passwords().size() > FEW_PASSWORDS)
        || (query instanceof KafkaQuery.ChangeAccounts change
            && change.passwords().size() > FEW_PASSWORDS)
        || (query instanceof LoginQuery.Passwords logins
            && logins.passwords().size() > FEW_PASSWORDS);
  }

  private Answer ownPrograms() {
    String probe = MemoryUploads.locate(probeDirectory).toString();
    String locale = System.getenv().getOrDefault("LC_ALL", "C.UTF-8");
    return new Answer.Text(String.join("\n", System.getProperty("java.home"), probe, locale));
  }

  private static Confirmation confirmation() {
    return new Confirmation(ROOT, new SystemCommands());
  }

  private static Answer mainProcess(String unit) {
    try {
      return new Answer.Numeric(new LiveView().unit(unit).mainPid());
    } catch (IOException e) {
      return new Answer.Failure("systemd did not report the state: " + e.getMessage(), false);
    }
  }

  private static Answer exitCode(NodeQuery.ExitCode query) {
    if (SystemCommands.locate(query.command().get(0)) == null) {
      return new Answer.Numeric(127);
    }
    try {
      Duration limit = Duration.ofMillis(query.timeoutMillis());
      return new Answer.Numeric(new SystemCommands().run(limit, query.command()).exitCode());
    } catch (IOException e) {
      return new Answer.Failure(String.valueOf(e.getMessage()), false);
    }
  }

  private static Answer output(NodeQuery.Output query) {
    try {
      CommandResult result =
          new SystemCommands().run(Duration.ofMillis(query.timeoutMillis()), query.command());
      return result.ok()
          ? new Answer.Text(result.output())
          : new Answer.Failure(result.output(), true);
    } catch (IOException e) {
      return new Answer.Failure(String.valueOf(e.getMessage()), false);
    }
  }

  public ClientLogRelay clientLog() {
    return clientLog;
  }

  /** Starts the probe in advance, so that the first query need not wait for it. */
  public void startProbe() {
    probe.start();
  }

  public void stopUserCommand() {
    userCommand.stop();
  }

  @Override
  public void close() {
    probe.close();
    hashing.close();
    decompressing.close();
  }
}
