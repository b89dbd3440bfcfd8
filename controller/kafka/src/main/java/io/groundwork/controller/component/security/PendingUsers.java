package io.groundwork.controller.component.security;

import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.security.UserSettings.Login;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Host;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds edits of users that only a complete install applies. */
public final class PendingUsers {
  private PendingUsers() {}

  /**
   * Refuses an inventory that lacks a user with a certificate or a company login, for a command
   * that must take no user away. Brokers accept such users from their files, which the command
   * writes.
   */
  public static List<Finding> refuseUnlisted(PlanContext planContext) {
    if (!SecuritySettings.wanted(planContext.inventory()).isEncrypted()) {
      return List.of();
    }
    Map<String, String> unlisted = CompanyUsers.unlisted(planContext);
    Map<String, UserSettings> listed = Credentials.users(planContext.inventory());
    String prefix = CredentialRecord.key(Login.CERTIFICATE, "");
    Credentials.of(planContext)
        .installed()
        .accounts()
        .forEach((key, each) -> {
          if (key.startsWith(prefix) && each.exists()) {
            String name = key.substring(prefix.length());
            UserSettings user = listed.get(name);
            if (user == null || user.login() != Login.CERTIFICATE) {
              unlisted.put(name, Login.CERTIFICATE.word());
            }
          }
        });
    return unlisted.entrySet().stream()
        .map(each -> refusal(each.getKey(), each.getValue()))
        .toList();
  }

  private static Finding refusal(String name, String login) {
    return Finding.error(
        null,
        SecurityChecklist.RETIRED_CREDENTIALS,
        "the user " + name + " has login: " + login + " in the cluster, but not in this inventory",
        "this command would lock that user out, which only install may do",
        "Restore security.users."
            + name
            + " with login: "
            + login
            + ". To delete the user, run install.");
  }

  /**
   * Warns of the passwords and certificates that the inventory replaces, and a plan leaves valid.
   */
  static Optional<Finding> warnOfStillValid(PlanContext planContext, CredentialChange change) {
    Set<String> users = new TreeSet<>();
    if (!change.setsPasswords()) {
      Credentials.users(planContext.inventory())
          .forEach((name, user) -> {
            if (user.login() == Login.PASSWORD && hasNewPassword(planContext, name, user)) {
              users.add(name);
            }
          });
    }
    for (Host broker : change.leftOut(EncryptedServices.BROKER)) {
      planContext
          .facts(broker)
          .answer(AcceptedUsers.REQUEST)
          .optionalText()
          .ifPresent(accepted -> users.addAll(AcceptedUsers.retiredIn(accepted, planContext)));
    }
    return users.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.warning(
                null,
                SecurityChecklist.RETIRED_CREDENTIALS,
                "this run does not apply the edited password or certificate of "
                    + Format.shortList(List.copyOf(users)),
                "it leaves brokers out, so a former one stays valid",
                "Run install without --only and --limit."));
  }

  private static boolean hasNewPassword(PlanContext planContext, String name, UserSettings user) {
    CredentialRecord installed = Credentials.of(planContext).installed();
    AccountRenewal before = installed.account(CredentialRecord.key(Login.PASSWORD, name));
    if (user.password() == null) {
      return before.exists() && user.renewal() > before.renewal();
    }
    // The record does not say whose given passwords it has.
    Map<String, String> given = Credentials.givenPasswords(planContext.inventory());
    return !installed.used().contains(given.get(name))
        && (before.exists()
            || installed.used().stream()
                .anyMatch(
                    each -> each.startsWith(CredentialChange.GIVEN) && !given.containsValue(each)));
  }
}
