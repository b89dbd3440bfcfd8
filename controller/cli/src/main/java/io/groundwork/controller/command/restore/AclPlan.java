package io.groundwork.controller.command.restore;

import io.groundwork.agent.query.BackupAnswer;
import io.groundwork.agent.query.BackupAnswer.Acl;
import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.controller.command.backup.Backup;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.kafka.accounts.ClusterAccounts;
import io.groundwork.controller.component.kafka.cluster.KafkaListeners;
import io.groundwork.controller.component.security.SecuritySettings;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides which of the missing ACLs come back. None does that Groundwork has taken away since the
 * backup, even if the inventory is as old as the backup.
 *
 * @param listed the rights in the inventory, by user
 * @param isInstalled whether that inventory is the one that was installed last
 * @param removesOthers whether it has {@code other_users: remove}
 */
record AclPlan(
    Backup.Kafka saved,
    BackupAnswer.Accounts present,
    Map<String, List<KafkaAcl>> listed,
    boolean isInstalled,
    boolean removesOthers) {
  private static final String USER = "User:";

  /** What happens to a missing ACL. */
  enum Fate {
    RESTORED("", ""),
    NO_AUTHORIZER(
        "the brokers have no authorizer",
        "Set components.security.encryption, run install, then run the command again."),
    TAKEN_AWAY(
        "Groundwork manages them, and the installed inventory does not grant them",
        "To grant one again, list it under security.users, and run install."),
    USER_REMOVED(
        "their users have been removed from the inventory",
        "To grant one again, list the user with it under security.users, and run install."),
    OTHERS_REMOVED(
        "with other_users: remove, the next install would delete them",
        "List them under security.users, or set other_users: keep.");

    final String why;
    final String next;

    Fate(String why, String next) {
      this.why = why;
      this.next = next;
    }
  }

  static AclPlan of(Backup.Kafka saved, BackupAnswer.Accounts present, PlanContext hosts) {
    Inventory inventory = hosts.inventory();
    boolean removesOthers =
        inventory.with(SecuritySettings.NAME).stream()
            .anyMatch(host ->
                KafkaListeners.settings(host).otherUsers() == SecuritySettings.Others.REMOVE);
    return new AclPlan(
        saved,
        present,
        ClusterAccounts.acls(hosts),
        InstalledCluster.of(hosts).isInventoryCurrent(),
        removesOthers);
  }

  /** Returns the ACLs that the cluster lacks, by what happens to them. */
  Map<Fate, List<Acl>> missing() {
    Set<Acl> existing = Set.copyOf(Objects.requireNonNullElse(present.acls(), List.<Acl>of()));
    Set<Acl> granted = Set.copyOf(present.granted());
    Set<String> claimed = Set.copyOf(present.claimed());
    return saved.acls().stream()
        .filter(acl -> !existing.contains(acl))
        .collect(
            Collectors.groupingBy(
                acl -> fate(acl, granted, claimed), TreeMap::new, Collectors.toList()));
  }

  private Fate fate(Acl acl, Set<Acl> granted, Set<String> claimed) {
    String user = acl.principal().startsWith(USER) ? acl.principal().substring(USER.length()) : "";
    if (present.acls() == null) {
      return Fate.NO_AUTHORIZER;
    }
    if (isListed(user, acl) && (isInstalled || granted.contains(acl))) {
      return Fate.RESTORED;
    }
    // The record does not say whether an ACL was removed a second time. In doubt, access is denied.
    boolean isRecreatedDeny = acl.isDeny() && saved.claimed().contains(acl.digest());
    if (saved.granted().contains(acl) || (claimed.contains(acl.digest()) && !isRecreatedDeny)) {
      return Fate.TAKEN_AWAY;
    }
    if (removesOthers) {
      return Fate.OTHERS_REMOVED;
    }
    boolean isUserGone =
        saved.ownUsers().contains(user)
            && !present.ownUsers().contains(user)
            && !(isInstalled && listed.containsKey(user));
    return isUserGone && !acl.isDeny() ? Fate.USER_REMOVED : Fate.RESTORED;
  }

  private boolean isListed(String user, Acl acl) {
    boolean isPrefix = acl.patternType().equals("PREFIXED");
    boolean isLiteralStar = !isPrefix && acl.name().length() > 1 && acl.name().endsWith("*");
    String name = acl.name() + (isPrefix ? "*" : "");
    KafkaAcl right = new KafkaAcl(user, acl.operation(), acl.resourceType(), name, acl.isDeny());
    return !isLiteralStar
        && acl.host().equals("*")
        && listed.getOrDefault(user, List.of()).contains(right);
  }
}
