package io.groundwork.probe;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.MetadataSource;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.QuotaQuery;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.agent.query.RegistrationQuery;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.agent.query.TopicAnswer;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.agent.resource.KafkaLogLevels;
import io.groundwork.probe.client.AdminBootstrap;
import io.groundwork.probe.client.AdminFutures;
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
import io.groundwork.probe.connect.WorkerGroupReader;
import io.groundwork.probe.login.PasswordLogins;
import io.groundwork.probe.moves.CordonedDirectories;
import io.groundwork.probe.moves.KafkaMoves;
import io.groundwork.probe.moves.OwnThrottles;
import io.groundwork.probe.moves.PreferredLeaders;
import io.groundwork.probe.moves.ReplicaDirectories;
import io.groundwork.probe.moves.RunningReassignments;
import io.groundwork.probe.quorum.ControllerClient;
import io.groundwork.probe.quorum.MetadataLog;
import io.groundwork.probe.quorum.MetadataLogCopy;
import io.groundwork.probe.quorum.QuorumChanges;
import io.groundwork.probe.quorum.RegistrationChanges;
import io.groundwork.probe.quorum.RegistrationRecords;
import io.groundwork.probe.quorum.StaticQuorumReader;
import io.groundwork.probe.topics.KafkaLayouts;
import io.groundwork.probe.topics.KafkaRoundTripper;
import io.groundwork.probe.topics.KafkaUsageReader;
import io.groundwork.probe.topics.RemoteLogReader;
import io.groundwork.probe.topics.TopicChanges;
import io.groundwork.probe.topics.TopicMeasurement;
import io.groundwork.probe.topics.TopicStates;
import io.groundwork.probe.zookeeper.PartitionReader;
import io.groundwork.probe.zookeeper.ZkSessions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;

/** Says which class answers each query about a Kafka cluster. */
final class KafkaHandlers {
  private final QueryTable table;
  private final KafkaAdmins admins;
  private final ZkSessions sessions;
  private final SharedReadings<Map.Entry<MetadataSource, Boolean>, PartitionSnapshot> snapshots =
      new SharedReadings<>();

  KafkaHandlers(QueryTable table, KafkaAdmins admins, ZkSessions sessions) {
    this.table = table;
    this.admins = admins;
    this.sessions = sessions;
  }

  void addAll() {
    addContents();
    addMembers();
    addRegistrations();
    addPartitions();
    addTopics();
    addSettings();
  }

  private void addContents() {
    table.on(
        MigrationQuery.Contents.class,
        (q, time) -> contents(q.brokers(), time, ClusterContents::read));
    table.on(
        MigrationQuery.ListNames.class,
        (q, time) -> contents(q.brokers(), time, ClusterContents::names));
    table.on(
        MigrationQuery.Topics.class,
        (q, time) -> contents(q.brokers(), time, of -> of.topics(q.names())));
    table.on(
        MigrationQuery.Offsets.class,
        (q, time) -> contents(q.brokers(), time, of -> of.offsets(q)));
  }

  private void addMembers() {
    table.on(KafkaQuery.Registry.class, (q, time) -> reader(q.brokers(), time).readRegistry());
    table.on(KafkaQuery.Quorum.class, (q, time) -> controllers(q.controllers(), time).read());
    table.on(
        KafkaQuery.StaticQuorum.class, (q, time) -> StaticQuorumReader.read(q.controllers(), time));
    table.on(KafkaQuery.StoredVoters.class, (q, time) -> MetadataLog.in(q.directory()).voters());
    table.on(KafkaQuery.StoredTopics.class, (q, time) -> MetadataLogCopy.topics(q.directory()));
    table.on(RecoveryQuery.MetadataLog.class, (q, time) -> MetadataLogCopy.read(q.directory()));
    table.on(KafkaQuery.AddVoter.class, (q, time) -> controllers(q.controllers(), time).add(q));
    table.on(
        KafkaQuery.RemoveVoter.class, (q, time) -> controllers(q.controllers(), time).remove(q));
    table.on(
        KafkaQuery.Members.class,
        (q, time) -> WorkerGroupReader.read(admin(q.brokers()), q.group(), time));
    table.on(KafkaQuery.UnregisterBroker.class, this::unregister);
    table.on(KafkaQuery.RoundTrip.class, (q, time) -> KafkaRoundTripper.run(q, time));
    table.on(
        KafkaQuery.OfflineDirectories.class,
        (q, time) -> new ProcessReports(admin(q.servers()), time).offlineDirectories(q.brokers()));
  }

  private void addRegistrations() {
    table.on(
        RegistrationQuery.LiftCordons.class,
        (q, time) -> registrations(q.source(), time).liftCordons(q.kept()));
    table.on(
        RegistrationQuery.Read.class,
        (q, time) -> RegistrationRecords.read(q.source().directory()).answer());
    table.on(
        RegistrationQuery.RenewController.class,
        (q, time) -> registrations(q.source(), time).renewController(q.id()));
    table.on(
        RegistrationQuery.ForgetController.class,
        (q, time) -> registrations(q.source(), time).forgetController(q.id()));
    table.on(
        RegistrationQuery.DeleteBrokerSettings.class,
        (q, time) -> registrations(q.source(), time).deleteBrokerSettings(q.id()));
  }

  private void addPartitions() {
    table.on(KafkaQuery.Partitions.class, this::countByHealth);
    table.on(
        KafkaQuery.Assignments.class,
        (q, time) ->
            q.source().isZooKeeper()
                ? PartitionReader.listAssignments(sessions, q, time)
                : reader(q.source().brokers(), time).listAssignments(q));
    table.on(KafkaQuery.Layout.class, (q, time) -> KafkaLayouts.read(q, time));
    table.on(
        KafkaQuery.Reassignments.class,
        (q, time) -> RunningReassignments.read(admin(q.brokers()), time));
    table.on(KafkaQuery.Reassign.class, (q, time) -> KafkaMoves.reassign(q, time));
    table.on(KafkaQuery.ElectSurvivors.class, (q, time) -> KafkaMoves.elect(q, time));
    table.on(KafkaQuery.ElectLeaders.class, (q, time) -> KafkaMoves.elect(q, time));
    table.on(
        KafkaQuery.ReturnLeaders.class,
        (q, time) ->
            new PreferredLeaders(admin(q.servers()), admins::forgetAll, time).returnNext(q));
    table.on(
        ReplicaQuery.Directories.class,
        (q, time) -> new ReplicaDirectories(admin(q.servers()), time).read(q.broker()));
    table.on(
        ReplicaQuery.Place.class,
        (q, time) -> new ReplicaDirectories(admin(q.servers()), time).place(q.places()));
    table.on(
        ReplicaQuery.Cordon.class,
        (q, time) -> new CordonedDirectories(admin(q.servers()), time).add(q));
    table.on(
        ReplicaQuery.ReadOwnThrottles.class,
        (q, time) -> new OwnThrottles(admin(q.servers()), time).read());
    table.on(
        ReplicaQuery.SetOwnThrottles.class,
        (q, time) -> new OwnThrottles(admin(q.servers()), time).set(q));
  }

  private void addTopics() {
    table.on(
        TopicQuery.Describe.class, (q, time) -> new TopicStates(admin(q.brokers()), time).read(q));
    table.on(
        TopicQuery.Measure.class,
        (q, time) -> new TopicMeasurement(admin(q.brokers()), time).read(q));
    table.on(
        TopicQuery.Validate.class,
        (q, time) -> new TopicChanges(admin(q.brokers()), time).validate(q.changes()));
    table.on(
        TopicQuery.Usage.class,
        (q, time) -> new KafkaUsageReader(admin(q.brokers()), time).read(q));
    table.on(TopicQuery.Leaders.class, (q, time) -> reader(q.brokers(), time).countLeaders());
    table.on(
        TopicQuery.Transactions.class, (q, time) -> transactionalIds(admin(q.brokers()), time));
    table.on(
        TopicQuery.ReadRemote.class,
        (q, time) -> RemoteLogReader.read(admin(q.brokers()), q, time));
    table.on(TopicQuery.Change.class, KafkaHandlers::change);
    table.onUnchecked(
        TopicQuery.Delete.class,
        (q, time) -> new TopicChanges(admin(q.brokers()), time).delete(q.name()));
    table.on(
        KafkaQuery.Groups.class,
        (q, time) -> new ConsumerLagReader(admin(q.brokers()), time).read(q.names()));
  }

  private void addSettings() {
    table.on(
        KafkaQuery.Settings.class,
        (q, time) ->
            new ProcessReports(admin(q.servers(), q.isController()), time).settings(q.nodes()));
    table.on(
        KafkaQuery.TopicValues.class,
        (q, time) -> new TopicStates(admin(q.servers(), q.isController()), time).values(q));
    table.on(
        KafkaQuery.ClusterSettings.class,
        (q, time) -> new ClusterSettings(admin(q.brokers()), time).read());
    table.on(
        KafkaQuery.ChangeClusterSettings.class,
        (q, time) -> new ClusterSettings(admin(q.brokers()), time).change(q));
    table.on(
        KafkaQuery.Accounts.class,
        (q, time) -> new KafkaAccountChanges(admin(q.brokers()), time).read(q));
    table.on(
        LoginQuery.Passwords.class, (q, time) -> PasswordLogins.at(q.logins(), time).answer(q));
    table.on(
        KafkaQuery.ReviewAccounts.class,
        (q, time) -> new KafkaAccountChanges(admin(q.brokers()), time).review(q.wanted()));
    table.on(
        KafkaQuery.ClearForNewUsers.class,
        (q, time) ->
            new KafkaAccountChanges(admin(q.brokers()), time).clearForNewUsers(q.wanted()));
    table.on(
        KafkaQuery.ChangeAccounts.class,
        (q, time) -> new KafkaAccountChanges(admin(q.brokers()), time).change(q));
    table.on(
        KafkaQuery.ReloadCertificates.class,
        (q, time) -> reload(admin(q.servers(), q.isController()), q, time));
    table.on(
        KafkaQuery.SetLogLevels.class,
        (q, time) -> setLogLevels(admin(q.servers(), q.isController()), q, time));
    table.on(QuotaQuery.Read.class, (q, time) -> UserQuotas.read(admin(q.brokers()), time));
    table.on(
        QuotaQuery.Change.class,
        (q, time) -> UserQuotas.change(q.quotas(), admin(q.brokers()), time));
  }

  /** status asks a dozen times at once, each time with other brokers counted separately. */
  private Answer.Partitions countByHealth(KafkaQuery.Partitions query, QueryDeadline deadline)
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

  private <A> A contents(String brokers, QueryDeadline deadline, ClusterContents.Part<A> part)
      throws UnansweredException, InterruptedException {
    try {
      return part.read(new ClusterContents(admin(brokers), deadline));
    } catch (UnansweredException e) {
      admins.forgetAll(); // Brokers answer other requests after each stage.
      throw e;
    }
  }

  /** Uses a client of its own: the shared one would give up on a large request, and repeat it. */
  private static Answer.Text change(TopicQuery.Change query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    Admin own = AdminBootstrap.admin(KafkaClientProperties.admin(query.brokers(), deadline));
    try {
      return new TopicChanges(own, deadline).apply(query.changes());
    } finally {
      own.close(Duration.ZERO);
    }
  }

  private Answer.Text unregister(KafkaQuery.UnregisterBroker query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    AdminFutures.await(
        admin(query.brokers()).unregisterBroker(query.id()).all(),
        "unregistering broker " + query.id(),
        BrokerIdNotRegisteredException.class,
        deadline);
    return new Answer.Text("broker " + query.id() + " is not registered");
  }

  private static TopicAnswer.TransactionalIds transactionalIds(Admin admin, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    var all = AdminFutures.get(admin.listTransactions().all(), "listing transactions", deadline);
    return new TopicAnswer.TransactionalIds(
        all.size(), all.stream().map(each -> each.transactionalId()).sorted().limit(3).toList());
  }

  /** Sets the same paths again, which makes the process read the files. */
  private static Answer.Text reload(
      Admin admin, KafkaQuery.ReloadCertificates query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    List<AlterConfigOp> operations = new ArrayList<>();
    for (String listener : query.listeners()) {
      Map.of("ssl.keystore.location", query.key(), "ssl.truststore.location", query.trusted())
          .forEach((setting, file) ->
              operations.add(
                  new AlterConfigOp(
                      new ConfigEntry("listener.name." + listener + "." + setting, file),
                      AlterConfigOp.OpType.SET)));
    }
    operations.removeIf(operation -> operation.configEntry().value().isEmpty());
    ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, "" + query.node());
    Void unused =
        AdminFutures.get(
            admin.incrementalAlterConfigs(Map.of(node, operations)).all(),
            "loading the certificates",
            deadline);
    return new Answer.Text("certificates loaded");
  }

  /** Kafka refuses a logger that it has not created, such as most packages. */
  private static Answer.Text setLogLevels(
      Admin admin, KafkaQuery.SetLogLevels query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    var node = new ConfigResource(ConfigResource.Type.BROKER_LOGGER, "" + query.node());
    String action = "setting log levels";
    var present = AdminFutures.get(admin.describeConfigs(List.of(node)).all(), action, deadline);
    List<AlterConfigOp> changes =
        present.values().stream()
            .flatMap(loggers -> loggers.entries().stream())
            .map(each ->
                new ConfigEntry(each.name(), KafkaLogLevels.inherited(query.levels(), each.name())))
            .filter(each -> each.value() != null)
            .map(each -> new AlterConfigOp(each, AlterConfigOp.OpType.SET))
            .toList();
    Void unused =
        AdminFutures.get(
            admin.incrementalAlterConfigs(Map.of(node, changes)).all(), action, deadline);
    return new Answer.Text("levels set");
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
    return new QuorumChanges(client(controllers), deadline);
  }

  private RegistrationChanges registrations(RegistrationQuery.Source source, QueryDeadline deadline)
      throws UnansweredException {
    return new RegistrationChanges(source, client(source.controllers()), deadline);
  }

  private ControllerClient client(String controllers) {
    return new ControllerClient(
        admins.ofControllers(controllers), () -> admins.newForControllers(controllers));
  }
}
