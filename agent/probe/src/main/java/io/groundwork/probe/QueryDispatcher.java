package io.groundwork.probe;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.MigrationQuery;
import io.groundwork.agent.query.NodeQuery;
import io.groundwork.agent.query.RecoveryQuery;
import io.groundwork.agent.query.ToolQuery;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.KafkaAdmins;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.login.KdcTime;
import io.groundwork.probe.login.TicketLogins;
import io.groundwork.probe.login.TokenLogins;
import io.groundwork.probe.quorum.MetadataLog;
import io.groundwork.probe.quorum.MetadataLogCopy;
import io.groundwork.probe.zookeeper.MigrationHold;
import io.groundwork.probe.zookeeper.MigrationZnodes;
import io.groundwork.probe.zookeeper.ZkDataFiles;
import io.groundwork.probe.zookeeper.ZkReconfigurer;
import io.groundwork.probe.zookeeper.ZkRoundTripper;
import io.groundwork.probe.zookeeper.ZkSessions;
import io.groundwork.probe.zookeeper.ZkTreeReader;
import java.util.Map;
import java.util.Set;

/**
 * Passes each query to the class that answers it. Kafka's client classes are loaded only for
 * queries to Kafka.
 */
public final class QueryDispatcher {
  private final ZkSessions sessions = new ZkSessions();
  private final MigrationHold migrationHold = new MigrationHold();
  private final KafkaAdmins admins = new KafkaAdmins();
  private final QueryTable table = new QueryTable();

  public QueryDispatcher() {
    addZooKeeper();
    addLogins();
    new KafkaHandlers(table, admins, sessions).addAll();
    new BackupHandlers(table, admins).addAll();
    new ConnectHandlers(table, admins).addAll();
  }

  private void addZooKeeper() {
    table.on(NodeQuery.ZkTree.class, (q, time) -> ZkTreeReader.read(sessions, q, time));
    table.on(NodeQuery.ZkRoundTrip.class, (q, time) -> ZkRoundTripper.run(sessions, q, time));
    table.on(NodeQuery.ZkMembers.class, (q, time) -> ZkReconfigurer.run(q, time));
    table.on(RecoveryQuery.ZooKeeperData.class, (q, time) -> ZkDataFiles.read(q));
    table.on(MigrationQuery.Log.class, (q, time) -> MetadataLog.in(q.directory()).migration());
    table.on(
        MigrationQuery.Znodes.class,
        (q, time) -> MigrationZnodes.in(q.connect(), q.chroot(), time, MigrationZnodes::read));
    table.onUnchecked(
        MigrationQuery.OtherZnodes.class,
        (q, time) -> MigrationZnodes.in(q.connect(), "", time, at -> at.others(q.clusterId())));
    table.onUnchecked(
        MigrationQuery.MoveController.class,
        (q, time) ->
            MigrationZnodes.in(q.connect(), q.chroot(), time, at -> at.moveController(q.broker())));
    table.on(MigrationQuery.HoldCopy.class, migrationHold::hold);
    table.on(MigrationQuery.ReleaseCopy.class, (q, time) -> migrationHold.release());
    table.on(
        MigrationQuery.RaiseEpochs.class,
        (q, time) -> {
          Map<String, Map<Integer, Integer>> epochs =
              MetadataLogCopy.partitionEpochs(q.directory());
          return MigrationZnodes.in(q.connect(), q.chroot(), time, at -> at.raiseEpochs(epochs));
        });
    table.on(
        MigrationQuery.ReturnController.class,
        (q, time) ->
            MigrationZnodes.in(q.connect(), q.chroot(), time, MigrationZnodes::returnController));
  }

  private void addLogins() {
    table.on(ToolQuery.KeptLogin.class, (q, time) -> KafkaClientProperties.ofMember(q.listener()));
    table.onUnchecked(LoginQuery.ForgedTokens.class, (q, time) -> TokenLogins.forged(q, time));
    table.onUnchecked(LoginQuery.RealToken.class, (q, time) -> TokenLogins.real(q, time));
    table.onUnchecked(LoginQuery.KdcClock.class, (q, time) -> KdcTime.compare(q));
    table.onUnchecked(LoginQuery.KeyAccepted.class, (q, time) -> TicketLogins.key(q));
    table.onUnchecked(LoginQuery.RealTicket.class, (q, time) -> TicketLogins.real(q, time));
  }

  /** Returns the types of the queries that it answers. */
  Set<Class<?>> types() {
    return table.types();
  }

  /** Closes the sessions, so that servers need not wait until they expire. */
  public void close() throws InterruptedException {
    migrationHold.release();
    sessions.dropAll();
    admins.close();
  }

  public Answer answer(NodeQuery<?> query) {
    QueryTable.Handler<NodeQuery<?>, ?> handler = table.handler(query);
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
      QueryTable.Handler<NodeQuery<?>, ?> handler, NodeQuery<?> query, QueryDeadline deadline)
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
}
