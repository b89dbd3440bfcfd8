package io.groundwork.probe;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QuotaQuery;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.KafkaAdmins;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.PartitionSnapshot;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.client.SharedReadings;
import io.groundwork.probe.cluster.ClusterContents;
import io.groundwork.probe.cluster.ClusterSettings;
import io.groundwork.probe.cluster.ConsumerLagReader;
import io.groundwork.probe.cluster.KafkaAccountChanges;
import io.groundwork.probe.cluster.KafkaMetadataReader;
import io.groundwork.probe.cluster.ProcessReports;
import io.groundwork.probe.cluster.UserQuotas;
import io.groundwork.probe.connect.ConnectReader;
import io.groundwork.probe.connect.ConnectorChanges;
import io.groundwork.probe.connect.ConnectorWatch;
import io.groundwork.probe.connect.WorkerGroupReader;
import io.groundwork.probe.login.KdcTime;
import io.groundwork.probe.login.TicketLogins;
import io.groundwork.probe.login.TokenLogins;
import io.groundwork.probe.mirror.MirrorQueries;
import io.groundwork.probe.mirror.WriteBlocks;
import io.groundwork.probe.moves.KafkaMoves;
import io.groundwork.probe.moves.OwnThrottles;
import io.groundwork.probe.moves.PreferredLeaders;
import io.groundwork.probe.moves.ReplicaDirectories;
import io.groundwork.probe.moves.RunningReassignments;
import io.groundwork.probe.quorum.ControllerClient;
import io.groundwork.probe.quorum.MetadataLogEpochs;
import io.groundwork.probe.quorum.MetadataLogMigration;
import io.groundwork.probe.quorum.MetadataLogVoters;
import io.groundwork.probe.quorum.QuorumChanges;
import io.groundwork.probe.quorum.StaticQuorumReader;
import io.groundwork.probe.topics.KafkaLayouts;
import io.groundwork.probe.topics.KafkaRoundTripper;
import io.groundwork.probe.topics.KafkaUsageReader;
import io.groundwork.probe.topics.TopicChanges;
import io.groundwork.probe.topics.TopicMeasurement;
import io.groundwork.probe.topics.TopicStates;
import io.groundwork.probe.zookeeper.MigrationZnodes;
import io.groundwork.probe.zookeeper.PartitionReader;
import io.groundwork.probe.zookeeper.ZkReconfigurer;
import io.groundwork.probe.zookeeper.ZkRoundTripper;
import io.groundwork.probe.zookeeper.ZkSessions;
import io.groundwork.probe.zookeeper.ZkTreeReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;

/**
 * Passes each query to the class that answers it. Kafka's client classes are loaded only for
 * queries to Kafka.
 */
public final class QueryDispatcher {
  private final ZkSessions sessions = new ZkSessions();
  private final KafkaAdmins admins = new KafkaAdmins();
  private final SharedReadings<Map.Entry<MetadataSource, Boolean>, PartitionSnapshot> snapshots =
      new SharedReadings<>();

  private final Map<Class<?>, Handler<NodeQuery>> handlers = new HashMap<>();

  /** Answers one type of query. */
  private interface Handler<Q> {
    Answer answer(Q query, QueryDeadline deadline) throws UnansweredException, InterruptedException;
  }

  public QueryDispatcher() {
    addZooKeeper();
    addContents();
    addMembers();
    addPartitions();
    addTopics();
    addSettings();
    addLogins();
    addMirrors();
    addConnect();
  }

  private void addZooKeeper() {
    on(NodeQuery.ZkTree.class, (q, time) -> ZkTreeReader.read(sessions, q, time));
    on(NodeQuery.ZkRoundTrip.class, (q, time) -> ZkRoundTripper.run(sessions, q, time));
    on(NodeQuery.ZkMembers.class, (q, time) -> ZkReconfigurer.run(q, time));
    on(MigrationQuery.Log.class, (q, time) -> MetadataLogMigration.read(q.directory()));
    on(
        MigrationQuery.Znodes.class,
        (q, time) -> MigrationZnodes.in(q.connect(), q.chroot(), time, MigrationZnodes::read));
    on(
        MigrationQuery.OtherZnodes.class,
        (q, time) -> MigrationZnodes.in(q.connect(), "", time, at -> at.others(q.clusterId())));
    on(
        MigrationQuery.MoveController.class,
        (q, time) ->
            MigrationZnodes.in(q.connect(), q.chroot(), time, at -> at.moveController(q.broker())));
    on(
        MigrationQuery.RaiseEpochs.class,
        (q, time) -> {
          Map<String, Map<Integer, Integer>> epochs = MetadataLogEpochs.read(q.directory());
          return MigrationZnodes.in(q.connect(), q.chroot(), time, at -> at.raiseEpochs(epochs));
        });
    on(
        MigrationQuery.ReturnController.class,
        (q, time) ->
            MigrationZnodes.in(q.connect(), q.chroot(), time, MigrationZnodes::returnController));
  }

  private void addContents() {
    on(
        MigrationQuery.Contents.class,
        (q, time) -> contents(q.brokers(), time, ClusterContents::read));
    on(
        MigrationQuery.ListNames.class,
        (q, time) -> contents(q.brokers(), time, ClusterContents::names));
    on(
        MigrationQuery.Topics.class,
        (q, time) -> contents(q.brokers(), time, of -> of.topics(q.names())));
    on(MigrationQuery.Offsets.class, (q, time) -> contents(q.brokers(), time, of -> of.offsets(q)));
  }

  private void addMembers() {
    on(KafkaQuery.Registry.class, (q, time) -> reader(q.brokers(), time).readRegistry());
    on(KafkaQuery.Quorum.class, (q, time) -> controllers(q.controllers(), time).read());
    on(KafkaQuery.StaticQuorum.class, (q, time) -> StaticQuorumReader.read(q.controllers(), time));
    on(KafkaQuery.StoredVoters.class, (q, time) -> MetadataLogVoters.read(q.directory()));
    on(KafkaQuery.AddVoter.class, (q, time) -> controllers(q.controllers(), time).add(q));
    on(KafkaQuery.RemoveVoter.class, (q, time) -> controllers(q.controllers(), time).remove(q));
    on(
        KafkaQuery.Members.class,
        (q, time) -> WorkerGroupReader.read(admin(q.brokers()), q.group(), time));
    on(KafkaQuery.UnregisterBroker.class, this::unregister);
    on(KafkaQuery.RoundTrip.class, (q, time) -> KafkaRoundTripper.run(q, time));
    on(
        KafkaQuery.OfflineDirectories.class,
        (q, time) -> new ProcessReports(admin(q.servers()), time).offlineDirectories(q.brokers()));
  }

  private void addPartitions() {
    on(KafkaQuery.Partitions.class, this::countByHealth);
    on(
        KafkaQuery.Assignments.class,
        (q, time) ->
            q.source().isZooKeeper()
                ? PartitionReader.listAssignments(sessions, q, time)
                : reader(q.source().brokers(), time).listAssignments(q));
    on(KafkaQuery.Layout.class, (q, time) -> KafkaLayouts.read(q, time));
    on(
        KafkaQuery.Reassignments.class,
        (q, time) -> RunningReassignments.read(admin(q.brokers()), time));
    on(KafkaQuery.Reassign.class, (q, time) -> KafkaMoves.reassign(q, time));
    on(KafkaQuery.ElectLeaders.class, (q, time) -> KafkaMoves.elect(q, time));
    on(
        KafkaQuery.ReturnLeaders.class,
        (q, time) -> new PreferredLeaders(admin(q.servers()), time).returnNext(q));
    on(
        ReplicaQuery.Directories.class,
        (q, time) -> new ReplicaDirectories(admin(q.servers()), time).read(q.broker()));
    on(
        ReplicaQuery.Place.class,
        (q, time) -> new ReplicaDirectories(admin(q.servers()), time).place(q.places()));
    on(
        ReplicaQuery.ReadOwnThrottles.class,
        (q, time) -> new OwnThrottles(admin(q.servers()), time).read());
    on(
        ReplicaQuery.SetOwnThrottles.class,
        (q, time) -> new OwnThrottles(admin(q.servers()), time).set(q));
  }

  private void addTopics() {
    on(TopicQuery.Describe.class, (q, time) -> new TopicStates(admin(q.brokers()), time).read(q));
    on(
        TopicQuery.Measure.class,
        (q, time) -> new TopicMeasurement(admin(q.brokers()), time).read(q));
    on(
        TopicQuery.Validate.class,
        (q, time) -> new TopicChanges(admin(q.brokers()), time).validate(q.changes()));
    on(TopicQuery.Usage.class, (q, time) -> new KafkaUsageReader(admin(q.brokers()), time).read(q));
    on(TopicQuery.Change.class, QueryDispatcher::change);
    on(
        TopicQuery.Delete.class,
        (q, time) -> new TopicChanges(admin(q.brokers()), time).delete(q.name()));
    on(
        KafkaQuery.Groups.class,
        (q, time) -> new ConsumerLagReader(admin(q.brokers()), time).read(q.names()));
  }

  private void addMirrors() {
    on(MirrorQuery.ReadSource.class, (q, time) -> new MirrorQueries(time).source(q));
    on(MirrorQuery.ReadTarget.class, (q, time) -> new MirrorQueries(time).target(q));
    on(MirrorQuery.StoreRecord.class, (q, time) -> new MirrorQueries(time).store(q));
    on(MirrorQuery.Compare.class, (q, time) -> new MirrorQueries(time).compare(q));
    on(MirrorQuery.ReadBacklog.class, (q, time) -> new MirrorQueries(time).backlog(q));
    on(MirrorQuery.ReadRights.class, (q, time) -> new MirrorQueries(time).rights(q));
    on(MirrorQuery.WatchClients.class, (q, time) -> new MirrorQueries(time).clients(q));
    on(MirrorQuery.Translate.class, (q, time) -> new MirrorQueries(time).translate(q));
    on(MirrorQuery.ReadCheckpoints.class, (q, time) -> new MirrorQueries(time).checkpoints(q));
    on(MirrorQuery.ReadCopies.class, (q, time) -> new MirrorQueries(time).copies(q));
    on(MirrorQuery.SetPositions.class, (q, time) -> new MirrorQueries(time).setPositions(q));
    on(MirrorQuery.CheckPositions.class, (q, time) -> new MirrorQueries(time).checkPositions(q));
    on(MirrorQuery.ReadBlocks.class, (q, time) -> new WriteBlocks(admin(q.brokers()), time).read());
    on(
        MirrorQuery.SetBlock.class,
        (q, time) -> new WriteBlocks(admin(q.brokers()), time).set(q.name(), q.selection()));
    on(
        MirrorQuery.LiftBlock.class,
        (q, time) -> new WriteBlocks(admin(q.brokers()), time).lift(q.name()));
    on(
        ConnectQuery.DeleteOffsets.class,
        (q, time) -> new ConnectorChanges(q.worker(), time).deleteOffsets(q.name()));
  }

  private void addSettings() {
    on(
        KafkaQuery.Settings.class,
        (q, time) ->
            new ProcessReports(admin(q.servers(), q.isController()), time).settings(q.nodes()));
    on(
        KafkaQuery.ClusterSettings.class,
        (q, time) -> new ClusterSettings(admin(q.brokers()), time).read());
    on(
        KafkaQuery.ChangeClusterSettings.class,
        (q, time) -> new ClusterSettings(admin(q.brokers()), time).change(q));
    on(
        KafkaQuery.Accounts.class,
        (q, time) -> new KafkaAccountChanges(admin(q.brokers()), time).read(q));
    on(
        KafkaQuery.ChangeAccounts.class,
        (q, time) -> new KafkaAccountChanges(admin(q.brokers()), time).change(q));
    on(
        KafkaQuery.ReloadCertificates.class,
        (q, time) -> reload(admin(q.servers(), q.isController()), q, time));
    on(QuotaQuery.Read.class, (q, time) -> UserQuotas.read(admin(q.brokers()), time));
    on(
        QuotaQuery.Change.class,
        (q, time) -> UserQuotas.change(q.quotas(), admin(q.brokers()), time));
  }

  private void addConnect() {
    on(ConnectQuery.Await.class, ConnectorWatch::await);
    on(ConnectQuery.Health.class, (q, time) -> new ConnectReader(q.worker(), time).health());
    on(ConnectQuery.Plugins.class, (q, time) -> new ConnectReader(q.worker(), time).plugins());
    on(
        ConnectQuery.Connectors.class,
        (q, time) -> new ConnectReader(q.worker(), time).connectors());
    on(
        ConnectQuery.Validate.class,
        (q, time) -> new ConnectReader(q.worker(), time).validate(q.settings()));
    on(
        ConnectQuery.Offsets.class,
        (q, time) -> new ConnectReader(q.worker(), time).offsets(q.name()));
    on(
        ConnectQuery.ReachLeader.class,
        (q, time) -> new ConnectorChanges(q.worker(), time).reachLeader());
    on(
        ConnectQuery.Put.class,
        (q, time) ->
            new ConnectorChanges(q.worker(), time).put(q.name(), q.settings(), q.initial()));
    on(
        ConnectQuery.SetState.class,
        (q, time) -> new ConnectorChanges(q.worker(), time).setState(q.name(), q.state()));
    on(
        ConnectQuery.Restart.class,
        (q, time) -> new ConnectorChanges(q.worker(), time).restart(q.name()));
    on(
        ConnectQuery.Delete.class,
        (q, time) -> new ConnectorChanges(q.worker(), time).delete(q.name()));
  }

  private void addLogins() {
    on(LoginQuery.ForgedTokens.class, (q, time) -> TokenLogins.forged(q, time));
    on(LoginQuery.RealToken.class, (q, time) -> TokenLogins.real(q, time));
    on(LoginQuery.KdcClock.class, (q, time) -> KdcTime.compare(q));
    on(LoginQuery.KeyAccepted.class, (q, time) -> TicketLogins.key(q));
    on(LoginQuery.RealTicket.class, (q, time) -> TicketLogins.real(q, time));
  }

  private <Q extends NodeQuery> void on(Class<Q> type, Handler<Q> handler) {
    handlers.put(type, (query, deadline) -> handler.answer(type.cast(query), deadline));
  }

  /** Returns the types of the queries that it answers. */
  Set<Class<?>> types() {
    return Set.copyOf(handlers.keySet());
  }

  /** Closes the sessions, so that servers need not wait until they expire. */
  public void close() throws InterruptedException {
    sessions.dropAll();
    admins.close();
  }

  public Answer answer(NodeQuery query) {
    Handler<NodeQuery> handler = handlers.get(query.getClass());
    if (handler == null) {
      return new Answer.Failure(query.getClass().getSimpleName() + " needs no probe", true);
    }
    try {
      return answerWithUsableClient(handler, query, new QueryDeadline(query.timeoutMillis()));
    } catch (UnansweredException e) {
      return new Answer.Failure(e.reason(), e.isPermanent());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer.Failure("interrupted", false);
    } catch (OutOfMemoryError e) {
      return new Answer.Failure("the cluster is too large for the memory of the probe", false);
    } catch (RuntimeException | LinkageError e) {
      return new Answer.Failure("the probe failed: " + ClientErrors.describe(e), false);
    }
  }

  /**
   * Answers with a new client if the present one cannot be used any more. After a timeout, the next
   * query gets a new one: a connection to a host that has just gone may hang.
   */
  private Answer answerWithUsableClient(
      Handler<NodeQuery> handler, NodeQuery query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    try {
      return handler.answer(query, deadline);
    } catch (UnansweredException e) {
      if (e.isClientUnusable() || deadline.isExpired()) {
        admins.forgetAll();
      }
      if (!e.isClientUnusable() || deadline.isExpired()) {
        throw e;
      }
      return handler.answer(query, deadline);
    } finally {
      admins.release();
    }
  }

  /** status asks a dozen times at once, each time with other brokers counted separately. */
  private Answer countByHealth(KafkaQuery.Partitions query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    MetadataSource source = query.source();
    return snapshots
        .read(
            Map.entry(source, query.minimums()),
            deadline,
            () ->
                source.isZooKeeper()
                    ? PartitionReader.snapshot(sessions, source, query.minimums(), deadline)
                    : reader(source.brokers(), deadline).snapshot(query.minimums()))
        .countByHealth(query);
  }

  private Answer contents(String brokers, QueryDeadline deadline, ClusterContents.Part part)
      throws UnansweredException, InterruptedException {
    try {
      return part.read(new ClusterContents(admin(brokers), deadline));
    } catch (UnansweredException e) {
      admins.forgetAll(); // Brokers answer other requests after each stage.
      throw e;
    }
  }

  /** Uses a client of its own: the shared one would give up on a large request, and repeat it. */
  private static Answer change(TopicQuery.Change query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Admin own = Admin.create(KafkaClientProperties.admin(query.brokers(), deadline));
    try {
      return new TopicChanges(own, deadline).apply(query.changes());
    } finally {
      own.close(Duration.ZERO);
    }
  }

  private Answer unregister(KafkaQuery.UnregisterBroker query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    AdminFutures.await(
        admin(query.brokers()).unregisterBroker(query.id()).all(),
        "unregistering broker " + query.id(),
        BrokerIdNotRegisteredException.class,
        deadline);
    return new Answer.Text("broker " + query.id() + " is not registered");
  }

  /** Sets the same paths again, which makes the process read the files. */
  private static Answer reload(
      Admin admin, KafkaQuery.ReloadCertificates query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    List<AlterConfigOp> operations = new ArrayList<>();
    for (String listener : query.listeners()) {
      Map.of("ssl.keystore.location", query.key(), "ssl.truststore.location", query.trusted())
          .forEach(
              (setting, file) ->
                  operations.add(
                      new AlterConfigOp(
                          new ConfigEntry("listener.name." + listener + "." + setting, file),
                          AlterConfigOp.OpType.SET)));
    }
    ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "" + query.node());
    Void unused =
        AdminFutures.get(
            admin.incrementalAlterConfigs(Map.of(node, operations)).all(),
            "loading the certificates",
            deadline);
    return new Answer.Text("certificates loaded");
  }

  private Admin admin(String brokers) {
    return admins.ofBrokers(brokers);
  }

  private Admin admin(String servers, boolean isController) {
    return isController ? admins.ofControllers(servers) : admins.ofBrokers(servers);
  }

  private KafkaMetadataReader reader(String brokers, QueryDeadline deadline) {
    return new KafkaMetadataReader(admins.ofBrokers(brokers), deadline);
  }

  private QuorumChanges controllers(String controllers, QueryDeadline deadline) {
    return new QuorumChanges(
        new ControllerClient(
            admins.ofControllers(controllers), () -> admins.newForControllers(controllers)),
        deadline);
  }
}
