package io.groundwork.probe.cluster;

import io.groundwork.probe.client.ClientErrors.UnansweredException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The record of the users and ACLs that Groundwork has created. It is stored among the ACLs, so it
 * lasts as long as they do, on whichever hosts, and moves with them from ZooKeeper to KRaft.
 *
 * <p>Each entry denies something to a principal that does not exist, {@code
 * User:groundwork-record:KIND:USER}. The kinds {@code granted} and {@code denied} have the resource
 * and the operation of the ACL that they stand for. The other kinds share one transactional id.
 */
final class AccountRecord {
  private static final String PREFIX = "User:groundwork-record:";
  private static final String FORMAT = "format";
  private static final String GRANTED = "granted";
  private static final String DENIED = "denied";
  private static final String PASSWORD = "password";
  private static final String SUBJECT = "subject-";
  private static final String OLDER = "older";
  private static final String CLAIMED = "claimed";
  private static final ResourcePattern PLACE =
      new ResourcePattern(ResourceType.TRANSACTIONAL_ID, "groundwork-record", PatternType.LITERAL);

  /** Has the number of the format. It is written last when a record begins. */
  static final AclBinding BEGUN = entry(FORMAT, "1");

  private final Map<String, Set<AclBinding>> byUser = new HashMap<>();
  private final Set<AclBinding> entries = new HashSet<>();
  private final Set<AclBinding> claims = new HashSet<>();

  /**
   * Finds the record among all ACLs of a cluster.
   *
   * @throws UnansweredException if it has a newer format
   */
  AccountRecord(Collection<AclBinding> all) throws UnansweredException {
    for (AclBinding each : all.stream().filter(AccountRecord::isEntry).toList()) {
      entries.add(each);
      String[] parts = each.entry().principal().substring(PREFIX.length()).split(":", 2);
      if (parts[0].equals(CLAIMED)) {
        claims.add(each);
      } else if (!parts[0].equals(FORMAT)) {
        byUser.computeIfAbsent(parts[parts.length - 1], user -> new HashSet<>()).add(each);
      } else if (!each.equals(BEGUN)) {
        throw new UnansweredException(
            "the record of ACLs has format "
                + parts[parts.length - 1]
                + ", which only a newer Groundwork reads",
            true);
      }
    }
  }

  static boolean isEntry(AclBinding binding) {
    return binding.entry().principal().startsWith(PREFIX)
        && binding.entry().permissionType() == AclPermissionType.DENY;
  }

  /** Returns the entry that says that Groundwork has created an ACL of this user. */
  static AclBinding granted(String user, AclBinding acl) {
    return entry(acl.pattern(), acl.entry().operation(), kind(acl.entry().permissionType()), user);
  }

  private static String kind(AclPermissionType permission) {
    return permission == AclPermissionType.DENY ? DENIED : GRANTED;
  }

  /** Returns the entry that says that Groundwork has set a user's password. */
  static AclBinding password(String user) {
    return entry(PASSWORD, user);
  }

  /** Returns the entry that says who a user without a password is. */
  static AclBinding subject(String user, String digest) {
    return entry(SUBJECT + digest, user);
  }

  /** Returns the entry that says that a user has ACLs or a password from before the record. */
  static AclBinding older(String user) {
    return entry(OLDER, user);
  }

  /**
   * Returns the entry that says that Groundwork has recorded or removed an ACL that it has not
   * created. The entry stays for good, because a backup may hold that ACL as another's.
   */
  static AclBinding claimed(AclBinding acl) {
    return entry(CLAIMED, AclBindings.saved(acl).digest());
  }

  private static AclBinding entry(String kind, String user) {
    return entry(PLACE, AclOperation.DESCRIBE, kind, user);
  }

  private static AclBinding entry(
      ResourcePattern resource, AclOperation operation, String kind, String user) {
    return new AclBinding(
        resource,
        new AccessControlEntry(PREFIX + kind + ":" + user, "*", operation, AclPermissionType.DENY));
  }

  boolean has(AclBinding entry) {
    return entries.contains(entry);
  }

  Set<AclBinding> entries() {
    return entries;
  }

  Set<AclBinding> claims() {
    return claims;
  }

  List<String> claimedDigests() {
    return claims.stream()
        .map(each -> each.entry().principal().substring((PREFIX + CLAIMED + ":").length()))
        .sorted()
        .toList();
  }

  /**
   * Returns the ACLs that the entries of the kinds {@code granted} and {@code denied} stand for.
   */
  List<AclBinding> grantedAcls() {
    return Stream.of(AclPermissionType.ALLOW, AclPermissionType.DENY).flatMap(this::acls).toList();
  }

  private Stream<AclBinding> acls(AclPermissionType permission) {
    String kind = PREFIX + kind(permission) + ":";
    return entries.stream()
        .filter(each -> each.entry().principal().startsWith(kind))
        .map(each ->
            new AclBinding(
                each.pattern(),
                new AccessControlEntry(
                    AclBindings.USER + each.entry().principal().substring(kind.length()),
                    AclBindings.ANY,
                    each.entry().operation(),
                    permission)));
  }

  Set<String> users() {
    return byUser.keySet();
  }

  Set<AclBinding> entriesOf(String user) {
    return byUser.getOrDefault(user, Set.of());
  }

  /** Returns the entries with a user's subject; two while it is being replaced. */
  List<AclBinding> subjectsOf(String user) {
    return entriesOf(user).stream()
        .filter(each -> each.entry().principal().startsWith(PREFIX + SUBJECT))
        .toList();
  }
}
