package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.Facts;
import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.ConnectNames;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.security.UserSettings.Login;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.Format;
import io.groundwork.inventory.Inventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Says where the inventory asks for a retired password or key. A computed one stays retired by
 * itself, which is a warning. One that the operator supplies can only be refused.
 */
final class CredentialChecks {

  /** How many higher renewals are tried for an account that has no record yet. */
  private static final int TRIED_RENEWALS = 5;

  private final PlanContext planContext;
  private final Inventory inventory;
  private final Credentials credentials;
  private final CredentialRecord installed;
  private final Findings findings;

  CredentialChecks(PlanContext planContext, Findings findings) {
    this.planContext = planContext;
    this.inventory = planContext.inventory();
    this.credentials = Credentials.of(planContext);
    this.installed = credentials.installed();
    this.findings = findings;
  }

  /** Warns of the numbers of the inventory that have no effect, and of users that return. */
  void checkInventory() {
    checkSecurityRenewal();
    ServiceAccounts.with(Credentials.users(inventory), inventory)
        .forEach((name, account) -> {
          if (Credentials.isComputed(account) && !credentials.isOfComponent(name)) {
            checkAccount(name, account);
          }
        });
  }

  private void checkSecurityRenewal() {
    int inForce = credentials.renewal();
    int listed = Credentials.listedRenewal(inventory);
    String raise = " To renew them, set it to " + (inForce + 1L) + ".";
    if (listed < inForce) {
      warn(
          "security.renewal is " + listed + ", but " + inForce + " was installed",
          "keys and passwords that were locked out stay out, so the services keep their present ones",
          "Set components.security.renewal to " + inForce + "." + raise);
    } else if (installed.renewal() == inForce
        && !ServiceAccounts.hosts(inventory).isEmpty()
        && inventory.with(SecuritySettings.NAME).stream()
            .anyMatch(host -> SecuritySettings.of(host).renewal() < inForce)
        && ClusterKeys.of(planContext).due() == ClusterKeys.Reason.RENEWAL) {
      warn(
          "hosts get new keys, but the passwords of workers and connectors follow only the highest security.renewal",
          "they already have those of " + inForce + ", from a host's own block",
          "Set the number only under components.security." + raise);
    }
  }

  private void checkAccount(String name, UserSettings account) {
    AccountRenewal before = installed.account(CredentialRecord.key(account.login(), name));
    String kind = account.login().word();
    if (account.renewal() < before.renewal()) {
      warn(
          "the renewal of "
              + name
              + " is "
              + account.renewal()
              + ", but "
              + before.renewal()
              + " was installed",
          "a " + kind + " that was locked out stays out, so the account keeps its present one",
          "Set its renewal to "
              + before.renewal()
              + ", or to "
              + (before.renewal() + 1L)
              + " for a new "
              + kind
              + ".");
    } else if (!before.exists() && before.deletions() > 0 && credentials.isUser(name)) {
      warn(
          "the user " + name + " gets another " + kind + " than the earlier user of that name",
          "a " + kind + " that was locked out stays out",
          (account.login() == Login.PASSWORD
                  ? "To keep the earlier one, run install with --reinstate "
                      + name
                      + ". Otherwise, after"
                  : "After")
              + " install, give its clients new files: groundwork client "
              + name);
    }
  }

  /** Refuses a plan that makes a retired secret valid, or leaves a service a dead password. */
  void checkPlan(CredentialChange change) {
    Set<String> keys = change.keys();
    checkFolder(keys);
    checkUnrecorded(change);
    checkScope(change, keys);
    if (change.setsPasswords() && credentials.renewal() > installed.renewal()) {
      checkUnlisted(change);
    }
  }

  /** Names the accounts that a worker holds, and that a renewal misses. */
  private void checkUnlisted(CredentialChange change) {
    String user = KafkaQuery.Accounts.USER;
    Set<String> removed = change.removed();
    List<String> missed =
        change.ask(Map.of()).map(ClusterAnswer.Accounts::states).orElse(Map.of()).keySet().stream()
            .filter(each ->
                each.startsWith(user + ConnectNames.ACCOUNT_PREFIX)
                    || each.equals(user + ConnectNames.WORKERS_ACCOUNT))
            .map(each -> each.substring(user.length()))
            .filter(name -> !change.listed().containsKey(name) && !removed.contains(name))
            .sorted()
            .toList();
    if (!missed.isEmpty()) {
      warn(
          "security.renewal does not change the passwords of " + Format.shortList(missed),
          "the inventory does not list their connectors or workers",
          "List or remove them, then run install.");
    }
  }

  private void checkFolder(Set<String> keys) {
    String present = "Use the folder with which the cluster was last installed.";
    String folder = AuthorityFolder.of(inventory).path().toString();
    if (isRetired(keys, CredentialChange.SIGNER)) {
      refuse(
          "the CA in " + folder + " was replaced by a newer one",
          "members would accept its certificates, and drop the newer CA",
          present);
    } else if (isRetired(keys, CredentialChange.AUTHORITY)) {
      refuse(
          "the former CA in " + folder + " was retired",
          "members would accept its certificates again",
          "Remove former.key and former.crt from that folder.");
    }
    if (isRetired(keys, CredentialChange.PASSWORDS_KEY)) {
      refuse(
          "passwords.key in " + folder + " was replaced by a newer one",
          "all retired passwords would be valid again",
          present);
    }
  }

  private boolean isRetired(Set<String> keys, String kind) {
    return keys.stream().anyMatch(key -> key.startsWith(kind) && installed.retired().contains(key));
  }

  /** Only a login can show that version 1.2.0 has installed a higher renewal. */
  private void checkUnrecorded(CredentialChange change) {
    Map<String, Integer> listed = new TreeMap<>();
    for (String name : change.replaced()) {
      UserSettings account = change.listed().get(name);
      if (account != null
          && Credentials.isComputed(account)
          && !installed.accounts().containsKey(CredentialRecord.key(Login.PASSWORD, name))) {
        listed.put(name, credentials.numbers(name, account).renewal());
      }
    }
    for (int step = 1; step <= TRIED_RENEWALS && !listed.isEmpty(); step++) {
      Map<String, String> passwords = new TreeMap<>();
      for (Map.Entry<String, Integer> each : listed.entrySet()) {
        String higher = String.valueOf(each.getValue() + (long) step);
        passwords.put(each.getKey(), credentials.password(each.getKey(), higher));
      }
      QueryResult<ClusterAnswer.Accounts> kafka = change.ask(passwords);
      if (!kafka.isAnswered()) {
        refuse(
            "the present passwords of "
                + Format.shortList(List.copyOf(listed.keySet()))
                + " cannot be tried",
            "Kafka does not answer, and the inventory may have retired ones",
            "Run the command again.");
        return;
      }
      for (String name : passwords.keySet()) {
        if ("granted".equals(kafka.answer().states().get(KafkaQuery.Accounts.USER + name))) {
          int inForce = Objects.requireNonNull(listed.remove(name)) + step;
          refuse(
              name + " has the password of renewal " + inForce + ", and would get an earlier one",
              "an old copy of that would be valid again",
              "Set "
                  + (credentials.isOfComponent(name)
                      ? "components.security.renewal"
                      : "its renewal")
                  + " to "
                  + inForce
                  + ".");
        }
      }
    }
  }

  /** Kafka has one password for an account, so Kafka and all its holders must change together. */
  private void checkScope(CredentialChange change, Set<String> keys) {
    Set<String> included = new TreeSet<>();
    List<String> leftOut = new ArrayList<>();
    for (String service : ServiceAccounts.components(inventory)) {
      included.addAll(change.hostsWith(service));
      change.leftOut(service).forEach(host -> leftOut.add(service + " on " + host.name()));
    }
    boolean isPartial = change.setsPasswords() ? !leftOut.isEmpty() : !included.isEmpty();
    if (isPartial
        && !Credentials.startedRenewals(planContext).isEmpty()
        && renewsServices(change, keys)) {
      findings.add(
          Finding.error(
              null,
              SecurityChecklist.RENEWAL_SCOPE,
              "passwords of workers or connectors change, but this run leaves out "
                  + (change.setsPasswords() ? Format.shortList(leftOut) : "Kafka's accounts"),
              "they would have a password that Kafka does not accept",
              "Run install without --only and --limit."));
    }
  }

  private boolean renewsServices(CredentialChange change, Set<String> keys) {
    String kind = CredentialChange.PASSWORDS_KEY;
    boolean hasOtherKey =
        installed.used().stream().anyMatch(key -> key.startsWith(kind) && !keys.contains(key));
    Set<String> replaced = change.replaced();
    return credentials.renewal() > installed.renewal()
        || followsInterruptedRenewal(change)
        || hasOtherKey
        || ServiceAccounts.with(Map.of(), inventory).entrySet().stream()
            .anyMatch(each ->
                replaced.contains(each.getKey()) || isRaised(each.getKey(), each.getValue()));
  }

  /**
   * A killed run may have recorded a renewal without giving it to Kafka. A reinstalled worker has
   * no working password to lose, and install may need its host rebuilt first.
   */
  private boolean followsInterruptedRenewal(CredentialChange change) {
    boolean hasStartedWorker =
        ServiceAccounts.components(inventory).stream()
            .anyMatch(service ->
                change.hostsWith(service).stream()
                    .map(host -> planContext.facts().getOrDefault(host, Facts.NONE))
                    .anyMatch(
                        facts -> new InstalledMachine(facts).hasStarted(service + ".service")));
    return !change.setsPasswords()
        && hasStartedWorker
        && Credentials.startedRenewals(planContext).stream()
            .allMatch(each -> each < credentials.renewal());
  }

  private boolean isRaised(String name, UserSettings account) {
    AccountRenewal before = installed.account(CredentialRecord.key(Login.PASSWORD, name));
    return before.exists() && account.renewal() > before.renewal();
  }

  private void warn(String seen, String why, String action) {
    findings.add(Finding.warning(null, SecurityChecklist.RETIRED_CREDENTIALS, seen, why, action));
  }

  private void refuse(String seen, String why, String action) {
    findings.add(Finding.error(null, SecurityChecklist.RETIRED_CREDENTIALS, seen, why, action));
  }
}
