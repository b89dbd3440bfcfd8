package io.groundwork.probe;

import io.groundwork.agent.query.ConnectQuery;
import io.groundwork.agent.query.MirrorQuery;
import io.groundwork.probe.client.KafkaAdmins;
import io.groundwork.probe.connect.ConnectReader;
import io.groundwork.probe.connect.ConnectorChanges;
import io.groundwork.probe.connect.ConnectorWatch;
import io.groundwork.probe.mirror.ConfigReader;
import io.groundwork.probe.mirror.ConfigTopic;
import io.groundwork.probe.mirror.MirrorAdminPacker;
import io.groundwork.probe.mirror.MirrorQueries;
import io.groundwork.probe.mirror.OffsetsTopic;
import io.groundwork.probe.mirror.WriteBlocks;

/** Says which class answers each query about Kafka Connect and its mirrors. */
final class ConnectHandlers {
  private final QueryTable table;
  private final KafkaAdmins admins;

  ConnectHandlers(QueryTable table, KafkaAdmins admins) {
    this.table = table;
    this.admins = admins;
  }

  void addAll() {
    addConnect();
    addMirrors();
  }

  private void addMirrors() {
    table.on(MirrorQuery.PackAdmin.class, (q, time) -> MirrorAdminPacker.pack());
    table.on(MirrorQuery.ReadSource.class, (q, time) -> new MirrorQueries(time).source(q));
    table.on(MirrorQuery.ReadTarget.class, (q, time) -> new MirrorQueries(time).target(q));
    table.on(
        MirrorQuery.FindOwnMessages.class, (q, time) -> new MirrorQueries(time).ownMessages(q));
    table.on(MirrorQuery.ReadConnectors.class, (q, time) -> new MirrorQueries(time).connectors(q));
    table.on(MirrorQuery.StoreRecord.class, (q, time) -> new MirrorQueries(time).store(q));
    table.on(MirrorQuery.ReadConfigs.class, ConfigReader::read);
    table.on(MirrorQuery.Compare.class, (q, time) -> new MirrorQueries(time).compare(q));
    table.on(MirrorQuery.ReadBacklog.class, (q, time) -> new MirrorQueries(time).backlog(q));
    table.on(MirrorQuery.ReadAcls.class, (q, time) -> new MirrorQueries(time).acls(q));
    table.on(MirrorQuery.WatchClients.class, (q, time) -> new MirrorQueries(time).clients(q));
    table.on(MirrorQuery.Translate.class, (q, time) -> new MirrorQueries(time).translate(q));
    table.on(
        MirrorQuery.ReadCheckpoints.class, (q, time) -> new MirrorQueries(time).checkpoints(q));
    table.on(MirrorQuery.ReadCopies.class, (q, time) -> new MirrorQueries(time).copies(q));
    table.on(MirrorQuery.SetPositions.class, (q, time) -> new MirrorQueries(time).setPositions(q));
    table.on(
        MirrorQuery.CheckPositions.class, (q, time) -> new MirrorQueries(time).checkPositions(q));
    table.on(
        MirrorQuery.ReadBlocks.class,
        (q, time) -> new WriteBlocks(admins.ofBrokers(q.brokers()), time).read());
    table.on(
        MirrorQuery.PlanBlock.class,
        (q, time) -> new WriteBlocks(admins.ofBrokers(q.brokers()), time).scope(q.selection()));
    table.on(
        MirrorQuery.SetBlock.class,
        (q, time) ->
            new WriteBlocks(admins.ofBrokers(q.brokers()), time).set(q.name(), q.selection()));
    table.on(
        MirrorQuery.LiftBlock.class,
        (q, time) -> new WriteBlocks(admins.ofBrokers(q.brokers()), time).lift(q.name()));
    table.on(
        ConnectQuery.DeleteOffsets.class,
        (q, time) -> new ConnectorChanges(q.worker(), time).deleteOffsets(q.name()));
  }

  private void addConnect() {
    table.on(
        ConnectQuery.SetWorkerLevels.class,
        (q, time) -> new ConnectorChanges(q.worker(), time).setLogLevels(q.levels()));
    table.on(MirrorQuery.ReadConfigTopic.class, ConfigTopic::answer);
    table.on(MirrorQuery.FindPosition.class, OffsetsTopic::answer);
    table.onUnchecked(ConnectQuery.Await.class, ConnectorWatch::await);
    table.on(ConnectQuery.Health.class, (q, time) -> new ConnectReader(q.worker(), time).health());
    table.on(
        ConnectQuery.Plugins.class, (q, time) -> new ConnectReader(q.worker(), time).plugins());
    table.on(
        ConnectQuery.Connectors.class,
        (q, time) -> new ConnectReader(q.worker(), time).connectors());
    table.on(
        ConnectQuery.Validate.class,
        (q, time) -> new ConnectReader(q.worker(), time).validate(q.settings()));
    table.on(
        ConnectQuery.Offsets.class,
        (q, time) -> new ConnectReader(q.worker(), time).offsets(q.name()));
    table.on(
        ConnectQuery.ReachLeader.class,
        (q, time) -> new ConnectorChanges(q.worker(), time).reachLeader());
    table.on(
        ConnectQuery.Put.class,
        (q, time) ->
            new ConnectorChanges(q.worker(), time).put(q.name(), q.settings(), q.initial()));
    table.on(
        ConnectQuery.SetState.class,
        (q, time) -> new ConnectorChanges(q.worker(), time).setState(q.name(), q.state()));
    table.on(
        ConnectQuery.Restart.class,
        (q, time) -> new ConnectorChanges(q.worker(), time).restart(q.name()));
    table.on(
        ConnectQuery.Delete.class,
        (q, time) -> new ConnectorChanges(q.worker(), time).delete(q.name()));
  }
}
