package io.groundwork.probe.cluster;

import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.mirror.WriteBlocks;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;

/**
 * The users and ACLs that a cluster has.
 *
 * @param passwords the kinds of each user's passwords, without the placeholder and removed ones
 * @param acls without the record, and without the deny-write ACLs of fail-overs
 */
record StoredAccounts(
    Map<String, List<ScramCredentialInfo>> passwords,
    Set<AclBinding> acls,
    AccountRecord record,
    PlaceholderUser placeholder) {

  /**
   * The kind of password that every release sets. It has twice Kafka's least number of iterations:
   * a stolen hash costs more to guess, a login still takes ms.
   */
  static final ScramCredentialInfo OWN_KIND =
      new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 8192);

  static StoredAccounts read(Admin admin, QueryDeadline deadline)
      throws UnansweredException, InterruptedException {
    return of(
        AdminFutures.get(admin.describeUserScramCredentials().all(), "listing users", deadline),
        AdminFutures.get(
            admin.describeAcls(AclBindingFilter.ANY).values(), "listing ACLs", deadline));
  }

  static StoredAccounts of(
      Map<String, UserScramCredentialsDescription> users, Collection<AclBinding> all)
      throws UnansweredException {
    Map<String, List<ScramCredentialInfo>> passwords = new TreeMap<>();
    users.forEach((user, description) -> passwords.put(user, description.credentialInfos()));
    PlaceholderUser placeholder = PlaceholderUser.of(passwords);
    passwords.replaceAll((user, kinds) ->
        kinds.stream().filter(each -> !PlaceholderUser.isRemoved(user, each)).toList());
    passwords.values().removeIf(List::isEmpty);
    passwords.remove(PlaceholderUser.NAME);
    Set<AclBinding> acls = new HashSet<>(WriteBlocks.without(all));
    acls.removeIf(AccountRecord::isEntry);
    return new StoredAccounts(passwords, acls, new AccountRecord(all), placeholder);
  }

  boolean hasOwnKindOfPassword(String user) {
    return passwords.getOrDefault(user, List.of()).contains(OWN_KIND);
  }

  /** Returns the users that Groundwork has created, or may have created before the record. */
  Set<String> ownUsers() {
    Set<String> users = new HashSet<>(record.users());
    if (!record.has(AccountRecord.BEGUN)) {
      passwords.keySet().stream().filter(this::hasOwnKindOfPassword).forEach(users::add);
    }
    return users;
  }
}
