package io.groundwork.agent.query;

import java.util.List;

/** Reads what a backup holds of a Kafka cluster, or puts a part of it back. */
public sealed interface BackupQuery<A extends Answer> extends NodeQuery<A>, NodeQuery.Probed {
  /** Returns host:port of the brokers, separated by commas. */
  String brokers();

  /** Lists the topics and groups, which are then read in pages. */
  record ReadCatalog(String brokers, int timeoutMillis)
      implements BackupQuery<BackupAnswer.Catalog>, ReadOnly<BackupAnswer.Catalog> {}

  /** Reads the ACLs with Groundwork's record of them, the users, and all quotas. */
  record ReadAccounts(String brokers, int timeoutMillis)
      implements BackupQuery<BackupAnswer.Accounts>, ReadOnly<BackupAnswer.Accounts> {}

  /**
   * Reads the offsets of as many of the first groups as fill a page, at least of one.
   *
   * @param partitions the number of the cluster's partitions, which bounds a group's offsets
   */
  record ReadOffsets(String brokers, List<String> groups, int partitions, int timeoutMillis)
      implements BackupQuery<BackupAnswer.Groups>, ReadOnly<BackupAnswer.Groups> {}

  /** Creates ACLs. Those that exist stay as they are. */
  record CreateAcls(String brokers, List<BackupAnswer.Acl> acls, int timeoutMillis)
      implements BackupQuery<Answer.Text> {}

  /** Sets these quotas, and keeps all others. */
  record SetQuotas(String brokers, List<BackupAnswer.Quota> quotas, int timeoutMillis)
      implements BackupQuery<Answer.Text> {}
}
