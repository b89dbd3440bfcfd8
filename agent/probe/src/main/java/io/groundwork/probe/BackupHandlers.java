package io.groundwork.probe;

import io.groundwork.agent.query.BackupQuery;
import io.groundwork.probe.client.KafkaAdmins;
import io.groundwork.probe.cluster.AccountBackup;
import io.groundwork.probe.topics.OffsetBackup;

/** Says which class answers each {@link BackupQuery}. */
record BackupHandlers(QueryTable table, KafkaAdmins admins) {
  void addAll() {
    table.on(
        BackupQuery.ReadCatalog.class,
        (q, time) -> new OffsetBackup(admins.ofBrokers(q.brokers()), time).catalog());
    table.on(
        BackupQuery.ReadOffsets.class,
        (q, time) -> new OffsetBackup(admins.ofBrokers(q.brokers()), time).offsets(q));
    table.on(
        BackupQuery.ReadAccounts.class,
        (q, time) -> new AccountBackup(admins.ofBrokers(q.brokers()), time).read());
    table.on(
        BackupQuery.CreateAcls.class,
        (q, time) -> new AccountBackup(admins.ofBrokers(q.brokers()), time).createAcls(q.acls()));
    table.on(
        BackupQuery.SetQuotas.class,
        (q, time) -> new AccountBackup(admins.ofBrokers(q.brokers()), time).setQuotas(q.quotas()));
  }
}
