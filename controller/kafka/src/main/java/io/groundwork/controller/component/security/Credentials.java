package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.Facts;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import io.groundwork.controller.component.security.UserSettings.Login;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.inventory.Host;
import io.groundwork.inventory.Inventory;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Computes the passwords and certificates of a cluster's accounts. The inventory can only raise the
 * numbers that enter them: the {@link CredentialRecord} has the highest that were installed.
 *
 * <p>Every service account also follows security.renewal, so that one edit renews all that a lost
 * worker held.
 */
public final class Credentials {

  /** The JVM property with which a service's unit records the {@link #renewal} of its login. */
  public static final String STARTED_RENEWAL = "groundwork.renewal";

  private static final Function<PlanContext, Credentials> READ = Credentials::read;

  private final Inventory inventory;
  private final CredentialRecord installed;
  private final Set<String> services;
  private final int renewal;

  private Credentials(Inventory inventory, CredentialRecord installed) {
    this.inventory = inventory;
    this.installed = installed;
    this.services = ServiceAccounts.components(inventory);
    this.renewal = Math.max(installed.renewal(), listedRenewal(inventory));
  }

  /** Returns those that the cluster has once the inventory is installed. */
  public static Credentials of(PlanContext planContext) {
    return planContext.once(READ);
  }

  /** Returns those of the users without asking the hosts, as the last install has noted them. */
  public static Credentials ofUsers(Inventory inventory) {
    return new Credentials(inventory, AuthorityFolder.of(inventory).renewals(inventory.cluster()));
  }

  /** Completes the record from what runs, because version 1.2.0 kept none. */
  private static Credentials read(PlanContext planContext) {
    CredentialRecord record = CredentialRecord.of(planContext);
    int running = startedRenewals(planContext).stream().max(Integer::compare).orElse(0);
    if (record.base() == 0) {
      int base = running > 0 ? running : ClusterKeys.of(planContext).startedRenewal();
      record = record.and(new CredentialRecord(0, base, base, Map.of(), Set.of(), Set.of()));
    }
    record = record.and(new CredentialRecord(0, running, 0, Map.of(), Set.of(), Set.of()));
    for (Facts facts : planContext.facts().values()) {
      String accepted = facts.answer(AcceptedUsers.REQUEST).optionalText().orElse(null);
      if (accepted != null) {
        record = record.and(AcceptedUsers.listedIn(accepted));
      }
    }
    return new Credentials(
        planContext.inventory(), Reinstatement.apply(planContext.inventory(), record));
  }

  /** Returns the renewal of each service that was started with an account. */
  static List<Integer> startedRenewals(PlanContext planContext) {
    List<Integer> renewals = new ArrayList<>();
    for (String service : ServiceAccounts.components(planContext.inventory())) {
      for (Host host : planContext.hostsWith(service)) {
        String number =
            new InstalledMachine(planContext.facts(host))
                .startedProperty(service + ".service", STARTED_RENEWAL);
        if (number != null && number.matches("[0-9]{1,9}")) {
          renewals.add(Integer.parseInt(number));
        }
      }
    }
    return renewals;
  }

  /** Returns the highest security.renewal that the inventory gives any host. */
  public static int listedRenewal(Inventory inventory) {
    return inventory.with(SecuritySettings.NAME).stream()
        .mapToInt(host -> SecuritySettings.of(host).renewal())
        .max()
        .orElse(1);
  }

  /** Returns the users of the cluster, which all brokers share. */
  static Map<String, UserSettings> users(Inventory inventory) {
    return inventory.with(EncryptedServices.BROKER).stream()
        .findFirst()
        .filter(host -> host.has(SecuritySettings.NAME))
        .map(host -> SecuritySettings.of(host).users())
        .orElse(Map.of());
  }

  /** Returns the fingerprints of the passwords that the inventory gives, by user. */
  static Map<String, String> givenPasswords(Inventory inventory) {
    Map<String, String> given = new TreeMap<>();
    ServiceAccounts.with(users(inventory), inventory)
        .forEach((name, account) -> {
          if (account.login() == Login.PASSWORD && account.password() != null) {
            try {
              UserPasswords key = AuthorityFolder.of(inventory).passwords();
              given.put(
                  name,
                  CredentialChange.GIVEN + key.fingerprint(name, account.password().reveal()));
            } catch (IOException e) {
              throw new IllegalStateException("cannot read the key of the passwords", e);
            }
          }
        });
    return given;
  }

  CredentialRecord installed() {
    return installed;
  }

  /** Returns the security.renewal of the services: the highest that any host has, or has had. */
  public int renewal() {
    return renewal;
  }

  /** Returns the numbers of an account with a computed password, or with a certificate. */
  AccountRenewal numbers(String name, UserSettings account) {
    AccountRenewal numbers =
        installed
            .account(CredentialRecord.key(account.login(), name))
            .atLeast(isOfComponent(name) ? renewal : account.renewal());
    return account.login() == Login.PASSWORD && isUser(name) ? numbers : numbers.withoutFormer();
  }

  /** Checks whether this is the account of a service itself, which has no renewal of its own. */
  boolean isOfComponent(String name) {
    return services.contains(name) && !isUser(name);
  }

  boolean isUser(String name) {
    return users(inventory).containsKey(name);
  }

  /** Checks whether the computed passwords are made up, because the run lacks their key. */
  public static boolean areMadeUp(Inventory inventory) {
    return AuthorityFolder.of(inventory).isMadeUp();
  }

  /** Checks whether the cluster has the user's login already, and this machine can write it. */
  public boolean isUsable(String name, UserSettings account) {
    if (account.login().isOutside() || !AuthorityFolder.of(inventory).exists()) {
      return false;
    }
    return isComputed(account)
        ? installed.account(CredentialRecord.key(account.login(), name)).renewal()
            >= account.renewal()
        : installed.used().contains(givenPasswords(inventory).getOrDefault(name, ""));
  }

  static boolean isComputed(UserSettings account) {
    return account.login() == Login.CERTIFICATE
        || (account.login() == Login.PASSWORD && account.password() == null);
  }

  /**
   * Returns the password of an account: the given one, or one that only the operator can compute.
   */
  public String password(String name, UserSettings account) {
    if (account.password() != null) {
      return account.password().reveal();
    }
    boolean follows = !isUser(name) && !isOfComponent(name);
    return password(name, numbers(name, account).text() + (follows ? following(renewal) : ""));
  }

  /**
   * Returns the password that the account of a connector has now, whichever renewals the inventory
   * has raised since the last install.
   */
  public String installedPassword(String name) {
    AccountRenewal numbers = installed.account(CredentialRecord.key(Login.PASSWORD, name));
    return password(name, numbers.atLeast(1).text() + following(installed.renewal()));
  }

  private String following(int services) {
    return services > installed.base() ? " with " + services : "";
  }

  String password(String name, String numbers) {
    try {
      return AuthorityFolder.of(inventory).passwords().password(name, numbers);
    } catch (IOException e) {
      throw new IllegalStateException("cannot compute the password of " + name, e);
    }
  }

  /** Returns the key and the certificate of a user as PEM. */
  public String certificate(String user, UserSettings settings) {
    try {
      HostCertificate certificate =
          AuthorityFolder.of(inventory)
              .authorities()
              .issue(Subject.user(user, numbers(user, settings)), Instant.now());
      return certificate.key() + certificate.certificate();
    } catch (IOException e) {
      throw new IllegalStateException("cannot issue the certificate of " + user, e);
    }
  }
}
