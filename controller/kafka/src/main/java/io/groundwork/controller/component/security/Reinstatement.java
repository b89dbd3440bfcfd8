package io.groundwork.controller.component.security;

import io.groundwork.controller.component.Findings;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.security.UserSettings.Login;
import io.groundwork.controller.report.Advice;
import io.groundwork.controller.report.AdviceStep;
import io.groundwork.controller.report.Event.Finding;
import io.groundwork.controller.report.InvalidInputException;
import io.groundwork.inventory.Inventory;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lets a user's retired password come back, but only if {@code --reinstate} names the user. */
record Reinstatement(PlanContext planContext, Findings findings) {
  private static final String OPTION = "--reinstate";

  /**
   * @throws InvalidInputException if the option names anything but a user with a password
   */
  static void validate(Inventory inventory) {
    for (String name : inventory.reinstated()) {
      if (!named(inventory).containsKey(name)) {
        throw new InvalidInputException(
            OPTION + " " + name,
            "the inventory has no such user with login: password, or no encryption",
            "List the user under security.users. A certificate, a key or a CA is never reinstated.");
      }
    }
  }

  private static Map<String, UserSettings> named(Inventory inventory) {
    Map<String, UserSettings> named = new TreeMap<>();
    for (String name : inventory.reinstated()) {
      UserSettings user = Credentials.users(inventory).get(name);
      if (user != null
          && user.login() == Login.PASSWORD
          && SecuritySettings.wanted(inventory).isEncrypted()) {
        named.put(name, user);
      }
    }
    return named;
  }

  /** Returns the record with the named users' passwords. A second time changes nothing. */
  static CredentialRecord apply(Inventory inventory, CredentialRecord recorded) {
    CredentialRecord record = recorded;
    for (Map.Entry<String, UserSettings> user : named(inventory).entrySet()) {
      String key = CredentialRecord.key(Login.PASSWORD, user.getKey());
      if (Credentials.isComputed(user.getValue())) {
        record =
            record.and(
                CredentialRecord.ofAccounts(
                    Map.of(key, record.account(key).reinstate(user.getValue().renewal()))));
      } else if (!record.retired().isEmpty()) {
        record =
            record.reinstate(
                Objects.requireNonNull(Credentials.givenPasswords(inventory).get(user.getKey())));
      }
    }
    return record;
  }

  /** Refuses a retired password that is not named, and a name that would bring none back. */
  void check(CredentialChange change) {
    Credentials credentials = Credentials.of(planContext);
    Map<String, String> given = change.givenPasswords();
    List<String> retired =
        change.set().stream()
            .filter(name ->
                given.containsKey(name)
                    && credentials.installed().retired().contains(given.get(name)))
            .toList();
    Stream<String> options =
        Stream.concat(planContext.inventory().reinstated().stream(), retired.stream())
            .flatMap(name -> Stream.of(OPTION, name));
    Advice advice =
        Advice.when(
            Advice.Premise.RETIRED_BY_MISTAKE,
            new AdviceStep.RunCommand(Stream.concat(Stream.of("install"), options).toList()));
    for (String name : retired) {
      findings.add(
          Finding.error(
              null,
              SecurityChecklist.RETIRED_CREDENTIALS,
              "the user " + name + " would get a password again that was retired",
              "an old copy of it would be valid, unless security.users."
                  + name
                  + ".password gets its present value, or a new one",
              advice));
    }
    named(planContext.inventory())
        .forEach((name, user) -> {
          if (!change.setsAllPasswords()) {
            refuse(
                name,
                "this run leaves Kafka's users out",
                "Run install without --only and --limit.");
          } else if (Credentials.isComputed(user)
              && credentials.numbers(name, user).reinstated() == null) {
            refuse(
                name,
                "the hosts know no computed password to return to",
                "Restore the user's former password or renewal in the inventory, or omit the option.");
          } else if (given.containsKey(name)
              && !credentials.installed().used().contains(given.get(name))) {
            refuse(
                name,
                "the hosts do not know security.users." + name + ".password as a former one",
                "Correct its value. To set a new password, omit the option.");
          }
        });
  }

  private void refuse(String name, String why, String action) {
    findings.add(
        Finding.error(
            null,
            SecurityChecklist.RETIRED_CREDENTIALS,
            "the password of " + name + " cannot be reinstated",
            why,
            action));
  }
}
