package io.groundwork.probe.cluster;

import io.groundwork.agent.query.AccountReview;
import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.ConnectNames;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.agent.query.WantedAccounts;
import io.groundwork.probe.client.AdminFutures;
import io.groundwork.probe.client.AdminPages;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import io.groundwork.probe.login.PasswordLogins;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FinalizedVersionRange;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AclBinding;

/** Reads and changes the users and rights of a Kafka cluster. */
public final class KafkaAccountChanges {
  private static final String GRANTED = "granted";

  /** Rights for each request. A controller refuses an operation with more than 10,000 records. */
  private static final int CHANGES = 1000;

  /** Passwords for each request. Its time limit runs while the client hashes them. */
  private static final int PASSWORDS = 50;

  /** The metadata.version 3.9-IV0. */
  private static final int LAST_LEVEL_OF_KAFKA_3 = 21;

  private final Admin admin;
  private final QueryDeadline deadline;

  public KafkaAccountChanges(Admin admin, QueryDeadline deadline) {
    this.admin = admin;
    this.deadline = deadline;
  }

  public ClusterAnswer.Accounts read(KafkaQuery.Accounts query)
      throws UnansweredException, InterruptedException {
    StoredAccounts stored = StoredAccounts.read(admin, deadline);
    Map<String, String> found = new TreeMap<>();
    Map<String, String> known = new TreeMap<>(query.passwords());
    known.keySet().retainAll(stored.passwords().keySet());
    for (String user : stored.passwords().keySet()) {
      found.put(KafkaQuery.Accounts.USER + user, "not listed");
    }
    if (!known.isEmpty()) {
      found.putAll(PasswordLogins.at(query.logins(), deadline).compare(known));
    }
    stored.acls().forEach(acl -> found.put(AclBindings.describe(acl), GRANTED));
    return new ClusterAnswer.Accounts(found);
  }

  public AccountReview review(WantedAccounts wanted)
      throws UnansweredException, InterruptedException {
    return compare(wanted, StoredAccounts.read(admin, deadline)).review();
  }

  private AccountComparison compare(WantedAccounts wanted, StoredAccounts stored)
      throws UnansweredException, InterruptedException {
    return new AccountComparison(
        wanted, stored, wanted.removesOthers() ? Set.of() : inUse(wanted, stored));
  }

  /**
   * Returns the accounts of workers and connectors that the inventory lacks, but that may still
   * exist. Workers may only be stopped, so Connect counts as given up once its config topic is
   * gone.
   */
  private Set<String> inUse(WantedAccounts wanted, StoredAccounts stored)
      throws UnansweredException, InterruptedException {
    Set<String> unlisted = stored.ownUsers();
    unlisted.removeAll(wanted.all());
    unlisted.removeAll(wanted.deletedConnectors());
    unlisted.removeIf(user -> !ConnectNames.isAccount(user));
    return unlisted.isEmpty()
            || wanted.users().contains(ConnectNames.WORKERS_ACCOUNT)
            || hasConfigTopic()
        ? unlisted
        : Set.of();
  }

  private boolean hasConfigTopic() throws UnansweredException, InterruptedException {
    return AdminFutures.get(admin.listTopics().names(), "listing topics", deadline)
        .contains(ConnectNames.CONFIG_TOPIC);
  }

  /**
   * Changes the cluster in an order that a killed run can continue: the record gains an entry
   * before, and loses it after, what it stands for. ACLs are granted before others are removed, so
   * that a client whose rights are only written differently is never refused. A password comes
   * last, when the rights of an earlier user are gone.
   */
  public Answer.Text change(KafkaQuery.ChangeAccounts query)
      throws UnansweredException, InterruptedException {
    StoredAccounts stored = StoredAccounts.read(admin, deadline);
    AccountComparison comparison = compare(query.wanted(), stored);
    refuseInheritance(comparison.review().inherited());
    AccountRecord record = stored.record();
    Set<AclBinding> entries = comparison.wantedRecord();
    create(comparison.newClaims());
    create(entries.stream().filter(e -> !record.has(e) && !e.equals(AccountRecord.BEGUN)).toList());
    if (!record.has(AccountRecord.BEGUN) && entries.contains(AccountRecord.BEGUN)) {
      create(List.of(AccountRecord.BEGUN));
    }
    create(comparison.missingAcls());
    delete(comparison.removedAcls());
    for (ScramMechanism mechanism : ScramMechanism.values()) {
      deletePasswords(comparison.removedUsers(), mechanism, stored);
    }
    Map<String, String> passwords = new TreeMap<>(query.passwords());
    passwords.keySet().removeIf(comparison::keepsPassword);
    // The warning about former logins advises the operator to delete them by hand.
    boolean mayBeDeletedByHand = !comparison.review().formerLogins().isEmpty();
    if (mayBeDeletedByHand
        || passwords.keySet().stream().anyMatch(PlaceholderUser::sharesBucketWith)) {
      PlaceholderUser placeholder =
          stored.placeholder().isAlone() && isKraftForGood()
              ? new PlaceholderUser(true, true)
              : stored.placeholder();
      alter(List.of(placeholder.newPassword(StoredAccounts.OWN_KIND.mechanism())));
    }
    if (query.mechanisms().contains(SaslMechanism.SCRAM_SHA_256)) {
      setPasswords(passwords, ScramMechanism.SCRAM_SHA_256);
    } else {
      // A retired password would be valid again if this mechanism returned.
      deletePasswords(passwords.keySet(), ScramMechanism.SCRAM_SHA_256, stored);
    }
    setPasswords(passwords, StoredAccounts.OWN_KIND.mechanism());
    delete(record.entries().stream().filter(entry -> !entries.contains(entry)).toList());
    return new Answer.Text("changed users and ACLs");
  }

  /**
   * Kafka 3 may still go back to ZooKeeper, and its brokers do not show that. The next migration
   * would copy the placeholder's mark, but not the order of the users.
   */
  private boolean isKraftForGood() throws UnansweredException, InterruptedException {
    FinalizedVersionRange version =
        AdminFutures.get(
                admin.describeFeatures().featureMetadata(), "reading the features", deadline)
            .finalizedFeatures()
            .get("metadata.version");
    return version != null && version.maxVersionLevel() > LAST_LEVEL_OF_KAFKA_3;
  }

  /** Removes only the ACLs that new users without a password must not get from earlier ones. */
  public Answer.Text clearForNewUsers(WantedAccounts wanted)
      throws UnansweredException, InterruptedException {
    AccountComparison comparison = compare(wanted, StoredAccounts.read(admin, deadline));
    refuseInheritance(comparison.review().inherited());
    List<AclBinding> acls = comparison.aclsOfReplacedUsers();
    create(comparison.newClaims());
    delete(acls);
    return new Answer.Text("ACLs removed: " + acls.size());
  }

  private static void refuseInheritance(List<AccountReview.Acl> inherited)
      throws UnansweredException {
    if (!inherited.isEmpty()) {
      throw new UnansweredException(
          "a new user would inherit an ACL that the inventory lacks: "
              + inherited.get(0).text()
              + "; 'groundwork plan' shows how to remove it",
          true);
    }
  }

  private void create(List<AclBinding> acls) throws UnansweredException, InterruptedException {
    for (List<AclBinding> page : AdminPages.split(acls, CHANGES)) {
      Void unused = AdminFutures.get(admin.createAcls(page).all(), "creating ACLs", deadline);
    }
  }

  private void delete(List<AclBinding> acls) throws UnansweredException, InterruptedException {
    for (List<AclBinding> page : AdminPages.split(acls, CHANGES)) {
      Collection<AclBinding> unused =
          AdminFutures.get(
              admin.deleteAcls(page.stream().map(AclBinding::toFilter).toList()).all(),
              "deleting ACLs",
              deadline);
    }
  }

  /** A controller refuses a request that names a user twice, so each mechanism has its own. */
  private void deletePasswords(Set<String> users, ScramMechanism mechanism, StoredAccounts stored)
      throws UnansweredException, InterruptedException {
    List<UserScramCredentialAlteration> deletions = new ArrayList<>();
    for (String user : users) {
      if (stored.passwords().getOrDefault(user, List.of()).stream()
          .anyMatch(kind -> kind.mechanism() == mechanism)) {
        deletions.add(stored.placeholder().removal(user, mechanism));
      }
    }
    if (!deletions.isEmpty()) {
      alter(List.of(stored.placeholder().newPassword(mechanism)));
      alter(deletions);
    }
  }

  private void setPasswords(Map<String, String> passwords, ScramMechanism mechanism)
      throws UnansweredException, InterruptedException {
    var kind = new ScramCredentialInfo(mechanism, StoredAccounts.OWN_KIND.iterations());
    List<UserScramCredentialAlteration> changes = new ArrayList<>();
    passwords.forEach(
        (user, password) -> changes.add(new UserScramCredentialUpsertion(user, kind, password)));
    for (List<UserScramCredentialAlteration> page : AdminPages.split(changes, PASSWORDS)) {
      alter(page);
    }
  }

  private void alter(List<UserScramCredentialAlteration> alterations)
      throws UnansweredException, InterruptedException {
    if (!alterations.isEmpty()) {
      Void unused =
          AdminFutures.get(
              admin.alterUserScramCredentials(alterations).all(), "changing users", deadline);
    }
  }
}
