package io.groundwork.controller.component.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.ConnectNames;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.QueryResult;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.agent.resource.Resource;
import io.groundwork.agent.resource.drift.Difference;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.RecordKeeper.Planned;
import io.groundwork.controller.component.security.UserSettings.Login;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a plan does to the cluster's passwords and keys. Only what the plan contains counts: a run
 * that leaves the brokers out retires nothing.
 */
final class CredentialChange {

  /** The kinds of secrets in the record. */
  static final String AUTHORITY = "authority ";

  static final String SIGNER = "signer ";
  static final String PASSWORDS_KEY = "passwords-key ";
  static final String GIVEN = "given ";

  private static final String USER = KafkaQuery.Accounts.USER;
  private static final int FINGERPRINT_LENGTH = 24;

  private final PlanContext planContext;
  private final Inventory inventory;
  private final List<Planned> plan;
  private final NodeQueries nodeQueries;
  private final Credentials credentials;
  private final Map<String, UserSettings> listed;
  private final Optional<Planned> accounts;

  CredentialChange(PlanContext planContext, List<Planned> plan, NodeQueries nodeQueries) {
    this.planContext = planContext;
    this.inventory = planContext.inventory();
    this.plan = plan;
    this.nodeQueries = nodeQueries;
    this.credentials = Credentials.of(planContext);
    this.listed = ServiceAccounts.with(Credentials.users(inventory), inventory);
    this.accounts =
        plan.stream().filter(each -> each.resource() instanceof KafkaAccounts).findFirst();
  }

  /** Returns all accounts of the inventory, by name. */
  Map<String, UserSettings> listed() {
    return listed;
  }

  boolean setsPasswords() {
    return accounts.isPresent();
  }

  /** Checks whether the plan gives Kafka exactly the inventory's users, as only install does. */
  boolean setsAllPasswords() {
    return accounts.filter(each -> !((KafkaAccounts) each.resource()).onlyAdds()).isPresent();
  }

  /** Returns the hosts on which the plan has a component. */
  Set<String> hostsWith(String component) {
    return plan.stream()
        .filter(each -> each.component().equals(component))
        .map(Planned::host)
        .collect(Collectors.toSet());
  }

  /** Returns the hosts that were reached, and whose component the plan lacks. */
  List<Host> leftOut(String component) {
    Set<String> planned = hostsWith(component);
    return planContext.hostsWith(component).stream()
        .filter(host -> !planned.contains(host.name()))
        .toList();
  }

  /** Returns the accounts whose password the plan sets, or may set because Kafka is stopped. */
  Set<String> set() {
    return accountsThat(each -> !isRemoval(each));
  }

  /** Returns the accounts that the plan deletes. */
  Set<String> removed() {
    return accountsThat(CredentialChange::isRemoval);
  }

  /** Returns the accounts that Kafka has with another password. */
  Set<String> replaced() {
    return accountsThat(
        each -> !isRemoval(each) && !each.seen().isEmpty() && !each.couldNotBeRead());
  }

  private static boolean isRemoval(Difference difference) {
    return difference.kind() == Difference.Kind.REMOVAL;
  }

  private Set<String> accountsThat(Predicate<Difference> kind) {
    return accounts.stream()
        .flatMap(each -> each.drift().differences().stream())
        .filter(each -> each.what().startsWith(USER) && kind.test(each))
        .map(each -> each.what().substring(USER.length()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Asks Kafka for its accounts, and lets it try these passwords. */
  QueryResult<ClusterAnswer.Accounts> ask(Map<String, String> passwords) {
    Planned planned = accounts.orElseThrow();
    KafkaAccounts resource = (KafkaAccounts) planned.resource();
    return nodeQueries.ask(planned.host(), resource.trying(passwords));
  }

  /**
   * Returns the fingerprints of what the authority's folder has, as far as the plan installs it.
   */
  Set<String> keys() {
    Set<String> keys = new TreeSet<>();
    Stream<String> services =
        Stream.concat(
            ClusterKeys.of(planContext).services().stream(),
            ServiceAccounts.components(inventory).stream());
    if (!SecuritySettings.wanted(inventory).isEncrypted()
        || services.allMatch(each -> hostsWith(each).isEmpty())) {
      return keys;
    }
    AuthorityFolder folder = AuthorityFolder.of(inventory);
    try {
      Authorities authorities = folder.authorities();
      keys.add(SIGNER + fingerprint(authorities.current().certificate()));
      for (CertificateAuthority each : authorities.all()) {
        keys.add(AUTHORITY + fingerprint(each.certificate()));
      }
      if (listed.values().stream().anyMatch(each -> each.login() == Login.PASSWORD)) {
        keys.add(PASSWORDS_KEY + folder.passwords().fingerprint("", ""));
      }
    } catch (IOException e) {
      throw new IllegalStateException("cannot encode the keys of " + folder.path(), e);
    }
    return keys;
  }

  private static String fingerprint(String certificate) {
    return HexDigest.sha256(certificate.getBytes(UTF_8)).substring(0, FINGERPRINT_LENGTH);
  }

  /** Returns the fingerprints of the given passwords that the plan sets, by user. */
  Map<String, String> givenPasswords() {
    return setsPasswords() ? Credentials.givenPasswords(inventory) : Map.of();
  }

  /** Returns the record once the plan counts as applied. */
  CredentialRecord next() {
    CredentialRecord installed = credentials.installed();
    Map<String, AccountRenewal> numbers = new TreeMap<>();
    Set<String> used = new TreeSet<>(keys());
    if (!setsPasswords()) {
      used.removeIf(each -> each.startsWith(PASSWORDS_KEY));
    }
    Set<String> kinds = new TreeSet<>();
    used.forEach(each -> kinds.add(kind(each)));
    if (setsAllPasswords()) {
      numbers.putAll(numbers(Login.PASSWORD));
      used.addAll(givenPasswords().values());
      kinds.add(GIVEN);
    } else if (accounts.isPresent()) {
      for (String name : ((KafkaAccounts) accounts.get().resource()).passwords().keySet()) {
        UserSettings account = listed.get(name);
        if (account != null && Credentials.isComputed(account)) {
          numbers.put(
              CredentialRecord.key(Login.PASSWORD, name), credentials.numbers(name, account));
        }
      }
    }
    if (kinds.contains(SIGNER) && !hostsWith(EncryptedServices.BROKER).isEmpty()) {
      numbers.putAll(numbers(Login.CERTIFICATE));
    }
    Set<String> retired = new TreeSet<>(installed.used());
    retired.removeIf(each -> used.contains(each) || !kinds.contains(kind(each)));
    return installed.and(
        new CredentialRecord(
            ClusterKeys.of(planContext).stage().used().number(),
            setsPasswords() ? credentials.renewal() : 0,
            0,
            numbers,
            used,
            retired,
            installed.reinstatements()));
  }

  private static String kind(String secret) {
    return secret.substring(0, secret.indexOf(' ') + 1);
  }

  /** Returns the numbers of the accounts with this login, also of those that the plan deletes. */
  private Map<String, AccountRenewal> numbers(Login login) {
    CredentialRecord installed = credentials.installed();
    String prefix = CredentialRecord.key(login, "");
    Set<String> gone = new TreeSet<>();
    installed
        .accounts()
        .forEach((key, each) -> {
          if (key.startsWith(prefix) && each.exists()) {
            gone.add(key.substring(prefix.length()));
          }
        });
    Map<String, AccountRenewal> numbers = new TreeMap<>();
    listed.forEach((name, account) -> {
      if (account.login() == login && Credentials.isComputed(account)) {
        numbers.put(prefix + name, credentials.numbers(name, account));
        gone.remove(name);
      }
    });
    if (login == Login.PASSWORD) {
      // Kafka keeps the account of a connector that is not listed, but still exists.
      ClusterAnswer.Accounts kafka = gone.isEmpty() ? null : ask(Map.of()).optional().orElse(null);
      if (kafka != null) {
        gone.removeIf(name -> kafka.states().containsKey(USER + name) && !hasGivenPassword(name));
      } else {
        // While Kafka is stopped that is unknown, and the next run counts those that it has
        // deleted.
        gone.removeIf(ConnectNames::isAccount);
      }
      // Also accounts that only version 1.2.0 has installed. A repeated run counts none twice.
      Stream.concat(removed().stream(), replaced().stream().filter(this::hasGivenPassword))
          .filter(name ->
              installed.account(prefix + name).exists()
                  || !installed.accounts().containsKey(prefix + name))
          .forEach(gone::add);
    }
    for (String name : gone) {
      AccountRenewal deleted = installed.account(prefix + name).deleted();
      numbers.put(prefix + name, login == Login.PASSWORD ? deleted : deleted.withoutFormer());
    }
    return numbers;
  }

  private boolean hasGivenPassword(String name) {
    UserSettings account = listed.get(name);
    return account != null && account.password() != null;
  }

  /** Returns the record for the hosts of the plan that have another one. */
  Map<String, Resource> records(CredentialRecord next) {
    Set<String> planned = plan.stream().map(Planned::host).collect(Collectors.toSet());
    var file = next.file();
    Map<String, Resource> records = new TreeMap<>();
    for (Host host : planContext.hostsWith(SecuritySettings.NAME)) {
      String own = planContext.facts(host).text(CredentialRecord.REQUEST).orElse("");
      if (planned.contains(host.name()) && !own.strip().equals(file.content().strip())) {
        records.put(host.name(), file);
      }
    }
    return records;
  }

  /** Returns the users' numbers that do not follow from the inventory alone. */
  CredentialRecord beyondInventory() {
    Map<String, AccountRenewal> numbers = new TreeMap<>();
    Credentials.users(inventory)
        .forEach((name, user) -> {
          AccountRenewal own = credentials.numbers(name, user).withoutFormer();
          if (Credentials.isComputed(user) && !own.equals(new AccountRenewal(0, user.renewal()))) {
            numbers.put(CredentialRecord.key(user.login(), name), own);
          }
        });
    return CredentialRecord.ofAccounts(numbers);
  }
}
