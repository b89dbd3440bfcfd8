package io.groundwork.probe;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.QuotaQuery;
import io.groundwork.agent.query.ReplicaQuery;
import io.groundwork.agent.query.TopicQuery;
import io.groundwork.probe.ClientErrors.UnansweredException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.BrokerIdNotRegisteredException;

/**
 * Passes each query to the class that answers it. Kafka's client classes are loaded only for
 * queries to Kafka.
 */
final class QueryDispatcher {
  private final ZkSessions sessions = new ZkSessions();
  private final KafkaAdmins admins = new KafkaAdmins();

  /** Closes the sessions, so that servers need not wait until they expire. */
  void close() throws InterruptedException {
    sessions.dropAll();
    admins.close();
  }

  Answer answer(NodeQuery query) {
    QueryDeadline deadline = new QueryDeadline(query.timeoutMillis());
    try {
      if (query instanceof NodeQuery.ZkTree) {
        return ZkTreeReader.read(sessions, (NodeQuery.ZkTree) query, deadline);
      }
      if (query instanceof KafkaQuery
          || query instanceof TopicQuery
          || query instanceof ReplicaQuery
          || query instanceof QuotaQuery) {
        return answerWithUsableClient(query, deadline);
      }
      if (query instanceof MigrationQuery migration) {
        return MigrationQueries.answer(migration, admins, deadline);
      }
      if (query instanceof NodeQuery.ZkRoundTrip) {
        return ZkRoundTripper.run(sessions, (NodeQuery.ZkRoundTrip) query, deadline);
      }
      if (query instanceof NodeQuery.ZkMembers) {
        return ZkReconfigurer.run((NodeQuery.ZkMembers) query, deadline);
      }
      return new Answer.Failure(query.getClass().getSimpleName() + " needs no probe", true);
    } catch (UnansweredException e) {
      return new Answer.Failure(e.reason(), e.isPermanent());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer.Failure("interrupted", false);
    } catch (RuntimeException | LinkageError e) {
      return new Answer.Failure("the probe failed: " + ClientErrors.describe(e), false);
    }
  }

  /**
   * Answers with a new client if the present one cannot be used any more. After a timeout, the next
   * query gets a new one: a connection to a host that has just gone may hang.
   */
  private Answer answerWithUsableClient(NodeQuery query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    try {
      return answerKafka(query, deadline);
    } catch (UnansweredException e) {
      if (e.isClientUnusable() || deadline.isExpired()) {
        admins.forgetAll();
      }
      if (!e.isClientUnusable() || deadline.isExpired()) {
        throw e;
      }
      return answerKafka(query, deadline);
    } finally {
      admins.release();
    }
  }

  private Answer answerKafka(NodeQuery query, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    if (query instanceof TopicQuery topics) {
      return TopicQueries.answer(topics, admins, deadline);
    }
    if (query instanceof QuotaQuery quotas) {
      return UserQuotas.answer(quotas, admins.ofBrokers(quotas.brokers()), deadline);
    }
    if (query instanceof KafkaQuery.Partitions) {
      KafkaQuery.Partitions partitions = (KafkaQuery.Partitions) query;
      return partitions.source().isZooKeeper()
          ? PartitionReader.countByHealth(sessions, partitions, deadline)
          : reader(partitions.source().brokers(), deadline).countByHealth(partitions);
    }
    if (query instanceof KafkaQuery.Assignments) {
      KafkaQuery.Assignments assignments = (KafkaQuery.Assignments) query;
      return assignments.source().isZooKeeper()
          ? PartitionReader.listAssignments(sessions, assignments, deadline)
          : reader(assignments.source().brokers(), deadline).listAssignments(assignments);
    }
    if (query instanceof KafkaQuery.Registry) {
      return reader(((KafkaQuery.Registry) query).brokers(), deadline).readRegistry();
    }
    if (query instanceof KafkaQuery.Quorum) {
      return controllers(((KafkaQuery.Quorum) query).controllers(), deadline).read();
    }
    if (query instanceof KafkaQuery.StaticQuorum quorum) {
      return StaticQuorumReader.read(quorum.controllers(), deadline);
    }
    if (query instanceof KafkaQuery.StoredVoters) {
      return MetadataLogVoters.read(((KafkaQuery.StoredVoters) query).directory());
    }
    if (query instanceof KafkaQuery.Reassignments) {
      return RunningReassignments.read(
          admins.ofBrokers(((KafkaQuery.Reassignments) query).brokers()), deadline);
    }
    if (query instanceof KafkaQuery.AddVoter) {
      KafkaQuery.AddVoter addVoter = (KafkaQuery.AddVoter) query;
      return controllers(addVoter.controllers(), deadline).add(addVoter);
    }
    if (query instanceof KafkaQuery.RemoveVoter) {
      KafkaQuery.RemoveVoter removeVoter = (KafkaQuery.RemoveVoter) query;
      return controllers(removeVoter.controllers(), deadline).remove(removeVoter);
    }
    if (query instanceof KafkaQuery.ReturnLeaders) {
      KafkaQuery.ReturnLeaders returnLeaders = (KafkaQuery.ReturnLeaders) query;
      return new PreferredLeaders(admins.ofBrokers(returnLeaders.servers()), deadline)
          .returnNext(returnLeaders);
    }
    if (query instanceof KafkaQuery.UnregisterBroker) {
      KafkaQuery.UnregisterBroker unregister = (KafkaQuery.UnregisterBroker) query;
      AdminFutures.await(
          admins.ofBrokers(unregister.brokers()).unregisterBroker(unregister.id()).all(),
          "unregistering broker " + unregister.id(),
          BrokerIdNotRegisteredException.class,
          deadline);
      return new Answer.Text("broker " + unregister.id() + " is not registered");
    }
    if (query instanceof KafkaQuery.Settings) {
      KafkaQuery.Settings settings = (KafkaQuery.Settings) query;
      Admin admin =
          settings.isController()
              ? admins.ofControllers(settings.servers())
              : admins.ofBrokers(settings.servers());
      return new ProcessReports(admin, deadline).settings(settings.nodes());
    }
    if (query instanceof KafkaQuery.OfflineDirectories) {
      KafkaQuery.OfflineDirectories offline = (KafkaQuery.OfflineDirectories) query;
      return new ProcessReports(admins.ofBrokers(offline.servers()), deadline)
          .offlineDirectories(offline.brokers());
    }
    if (query instanceof KafkaQuery.ClusterSettings) {
      Admin admin = admins.ofBrokers(((KafkaQuery.ClusterSettings) query).brokers());
      return new ClusterSettings(admin, deadline).read();
    }
    if (query instanceof KafkaQuery.ChangeClusterSettings) {
      KafkaQuery.ChangeClusterSettings change = (KafkaQuery.ChangeClusterSettings) query;
      return new ClusterSettings(admins.ofBrokers(change.brokers()), deadline).change(change);
    }
    if (query instanceof KafkaQuery.Accounts) {
      KafkaQuery.Accounts accounts = (KafkaQuery.Accounts) query;
      return new KafkaAccountChanges(admins.ofBrokers(accounts.brokers()), deadline).read(accounts);
    }
    if (query instanceof KafkaQuery.ChangeAccounts) {
      KafkaQuery.ChangeAccounts change = (KafkaQuery.ChangeAccounts) query;
      return new KafkaAccountChanges(admins.ofBrokers(change.brokers()), deadline).change(change);
    }
    if (query instanceof KafkaQuery.ReloadCertificates) {
      KafkaQuery.ReloadCertificates reload = (KafkaQuery.ReloadCertificates) query;
      return reload(
          reload.isController()
              ? admins.ofControllers(reload.servers())
              : admins.ofBrokers(reload.servers()),
          reload,
          deadline);
    }
    if (query instanceof KafkaQuery.RoundTrip) {
      return KafkaRoundTripper.run((KafkaQuery.RoundTrip) query, deadline);
    }
    if (query instanceof KafkaQuery.Groups) {
      KafkaQuery.Groups groups = (KafkaQuery.Groups) query;
      return new ConsumerLagReader(admins.ofBrokers(groups.brokers()), deadline)
          .read(groups.names());
    }
    if (query instanceof ReplicaQuery) {
      ReplicaQuery replicas = (ReplicaQuery) query;
      return ReplicaDirectories.answer(admins.ofBrokers(replicas.servers()), replicas, deadline);
    }
    if (query instanceof KafkaQuery.Layout) {
      return KafkaLayouts.read((KafkaQuery.Layout) query, deadline);
    }
    if (query instanceof KafkaQuery.Reassign) {
      return KafkaMoves.reassign((KafkaQuery.Reassign) query, deadline);
    }
    if (query instanceof KafkaQuery.ElectLeaders) {
      return KafkaMoves.elect((KafkaQuery.ElectLeaders) query, deadline);
    }
    throw new IllegalArgumentException("unknown query " + query);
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
