package io.groundwork.probe.cluster;

import io.groundwork.agent.resource.KafkaAccounts;
import java.util.UUID;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/**
 * A user without ACLs, with a random password that is not stored. It keeps a starting KRaft member
 * from losing all passwords after a user was deleted.
 *
 * <p>The member applies all changes since its last snapshot at once, in the order of a HashMap of
 * the users' names. If a deletion leaves a mechanism without users at that point, Kafka's
 * ScramDelta also drops the users that follow. The placeholder comes first in that order, except
 * for older users in the same bucket.
 */
final class PlaceholderUser {
  static final String NAME = KafkaAccounts.PLACEHOLDER;

  private static final int FEWEST_BUCKETS = 16;

  private PlaceholderUser() {}

  /** Within a bucket the older user comes first, so such a user must be created after this one. */
  static boolean sharesBucketWith(String user) {
    int hash = user.hashCode();
    return (hash ^ (hash >>> 16)) % FEWEST_BUCKETS == 0;
  }

  static UserScramCredentialAlteration newPassword(ScramMechanism mechanism) {
    return new UserScramCredentialUpsertion(
        NAME,
        new ScramCredentialInfo(mechanism, StoredAccounts.OWN_KIND.iterations()),
        UUID.randomUUID().toString());
  }
}
