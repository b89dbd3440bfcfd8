package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.store.RecordKind;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.shared.installed.InstalledCluster;
import io.groundwork.controller.component.shared.installed.InstalledMachine;
import io.groundwork.controller.report.InvalidInputException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The record, on every host, of the passwords and keys that the cluster has and had. All its values
 * only move forward, so the records of several hosts can be merged, and one host is enough.
 *
 * @param generation the highest number of a generation of hosts' keys
 * @param renewal the highest security.renewal that services got; 0 if unknown
 * @param base up to this security.renewal, connectors keep the passwords of version 1.2.0, which do
 *     not depend on it; 0 if unknown
 * @param accounts by {@link #key}
 * @param used the secrets in use that are not computed, each as its kind and a fingerprint
 * @param retired those that were in use
 * @param reinstatements how often a given password was reinstated. A record that knows fewer of
 *     them cannot retire it
 */
record CredentialRecord(
    int generation,
    int renewal,
    int base,
    Map<String, AccountRenewal> accounts,
    Set<String> used,
    Set<String> retired,
    Map<String, Integer> reinstatements) {

  static final String PATH = RecordKind.CREDENTIALS.path();

  static final FileLines REQUEST = FileLines.all(PATH);

  static final CredentialRecord NONE = ofAccounts(Map.of());

  private static final Function<PlanContext, CredentialRecord> READ = CredentialRecord::read;

  /** Shows that the file was read to its end. */
  private static final String END = "end";

  private static final String NUMBER = "([0-9]{1,10})";
  private static final Pattern NUMBERS =
      Pattern.compile("generation=" + NUMBER + " renewal=" + NUMBER + " base=" + NUMBER);
  private static final Pattern ACCOUNT =
      Pattern.compile(
          "account=%1$s %1$s(?: reinstated=%1$s,%1$s)?(?: former=%1$s,%1$s)? (.+)"
              .formatted(NUMBER));
  private static final Pattern REINSTATED = Pattern.compile("reinstated=" + NUMBER + " (.+)");
  private static final String USED = "used=";
  private static final String RETIRED = "retired=";
  private static final String IF_UNREADABLE =
      "Use the version that last changed the cluster. If the file is damaged and another host has it, delete it: install writes it again.";

  CredentialRecord(
      int generation,
      int renewal,
      int base,
      Map<String, AccountRenewal> accounts,
      Set<String> used,
      Set<String> retired) {
    this(generation, renewal, base, accounts, used, retired, Map.of());
  }

  static CredentialRecord ofAccounts(Map<String, AccountRenewal> accounts) {
    return new CredentialRecord(0, 0, 0, accounts, Set.of(), Set.of());
  }

  static String key(UserSettings.Login login, String name) {
    return login.word() + " " + name;
  }

  /**
   * Returns what the hosts have recorded, taken together.
   *
   * @throws InvalidInputException if a record cannot be read
   */
  static CredentialRecord of(PlanContext planContext) {
    return planContext.once(READ);
  }

  /**
   * A host that was reset keeps its record with its data. That record does not count if the other
   * hosts show that it is another cluster's: by their cluster's name, or by sharing no key with it.
   */
  private static CredentialRecord read(PlanContext planContext) {
    String cluster = planContext.inventory().cluster();
    Predicate<InstalledMachine> hasName = machine -> machine.belongsTo(cluster);
    Predicate<InstalledMachine> isReset = InstalledMachine::hasOnlyKeptData;
    boolean isNameKnown =
        planContext.facts().values().stream().map(InstalledMachine::new).anyMatch(hasName);
    CredentialRecord installed =
        read(planContext, isReset.negate()).stream().reduce(NONE, CredentialRecord::and);
    return read(planContext, isReset.and(each -> !isNameKnown || hasName.test(each))).stream()
        .filter(each -> !each.hasOtherKeysThan(installed))
        .reduce(installed, CredentialRecord::and);
  }

  private static List<CredentialRecord> read(
      PlanContext planContext, Predicate<InstalledMachine> hosts) {
    return InstalledCluster.of(planContext)
        .copies(REQUEST, hosts, CredentialRecord::parse, IF_UNREADABLE);
  }

  private boolean hasOtherKeysThan(CredentialRecord other) {
    return !used.isEmpty()
        && !other.used.isEmpty()
        && Stream.concat(used.stream(), retired.stream())
            .noneMatch(each -> other.used.contains(each) || other.retired.contains(each));
  }

  /**
   * Reads the text of a record.
   *
   * @param place for the message
   * @throws InvalidInputException if it is damaged, or has a later format
   */
  static CredentialRecord parse(String place, String text) {
    try {
      return parse(text);
    } catch (IOException e) {
      throw new InvalidInputException(place, String.valueOf(e.getMessage()), IF_UNREADABLE);
    }
  }

  private static CredentialRecord parse(String text) throws IOException {
    List<String> lines = RecordKind.CREDENTIALS.lines(text);
    Matcher numbers = NUMBERS.matcher(lines.size() < 2 ? "" : lines.get(0));
    if (!numbers.matches() || !lines.get(lines.size() - 1).equals(END)) {
      throw RecordKind.damaged();
    }
    Map<String, AccountRenewal> accounts = new TreeMap<>();
    Set<String> used = new TreeSet<>();
    Set<String> retired = new TreeSet<>();
    Map<String, Integer> reinstatements = new TreeMap<>();
    for (String line : lines.subList(1, lines.size() - 1)) {
      Matcher account = ACCOUNT.matcher(line);
      Matcher reinstated = REINSTATED.matcher(line);
      if (account.matches()) {
        accounts.put(
            account.group(7),
            new AccountRenewal(
                number(account, 1), number(account, 2), earlier(account, 3), earlier(account, 5)));
      } else if (reinstated.matches()) {
        reinstatements.put(reinstated.group(2), number(reinstated, 1));
      } else if (line.startsWith(USED)) {
        used.add(line.substring(USED.length()));
      } else if (line.startsWith(RETIRED)) {
        retired.add(line.substring(RETIRED.length()));
      } else {
        throw RecordKind.damaged();
      }
    }
    return new CredentialRecord(
        number(numbers, 1),
        number(numbers, 2),
        number(numbers, 3),
        accounts,
        used,
        retired,
        reinstatements);
  }

  private static @Nullable AccountRenewal earlier(Matcher line, int group) throws IOException {
    return line.group(group) == null
        ? null
        : new AccountRenewal(number(line, group), number(line, group + 1));
  }

  private static int number(Matcher line, int group) throws IOException {
    long number = Long.parseLong(line.group(group));
    if (number > Integer.MAX_VALUE) {
      throw RecordKind.damaged();
    }
    return (int) number;
  }

  AccountRenewal account(String key) {
    return accounts.getOrDefault(key, AccountRenewal.NONE);
  }

  /** Returns what this record and another one know together. */
  CredentialRecord and(CredentialRecord other) {
    Map<String, AccountRenewal> allAccounts = new TreeMap<>(accounts);
    other.accounts.forEach((key, each) -> allAccounts.merge(key, each, AccountRenewal::orLater));
    Map<String, Integer> counts = new TreeMap<>(reinstatements);
    other.reinstatements.forEach((secret, count) -> counts.merge(secret, count, Math::max));
    Set<String> allRetired = new TreeSet<>();
    for (CredentialRecord each : List.of(this, other)) {
      each.retired.stream()
          .filter(secret -> Objects.equals(each.reinstatements.get(secret), counts.get(secret)))
          .forEach(allRetired::add);
    }
    Set<String> allUsed = new TreeSet<>(used);
    allUsed.addAll(other.used);
    allUsed.removeAll(allRetired);
    return new CredentialRecord(
        Math.max(generation, other.generation),
        Math.max(renewal, other.renewal),
        base == 0 || other.base == 0 ? base + other.base : Math.min(base, other.base),
        allAccounts,
        allUsed,
        allRetired,
        counts);
  }

  /** Returns the record in which a given password is no longer retired. */
  CredentialRecord reinstate(String secret) {
    return retired.contains(secret)
        ? and(
            new CredentialRecord(
                0,
                0,
                0,
                Map.of(),
                Set.of(secret),
                Set.of(),
                Map.of(secret, reinstatements.getOrDefault(secret, 0) + 1)))
        : this;
  }

  /** Returns the file with this record. */
  File file() {
    List<String> lines = new ArrayList<>();
    lines.add("generation=" + generation + " renewal=" + renewal + " base=" + base);
    new TreeMap<>(accounts)
        .forEach((key, each) ->
            lines.add(
                "account=" + each.deletions() + " " + each.renewal() + history(each) + " " + key));
    new TreeSet<>(used).forEach(each -> lines.add(USED + each));
    new TreeSet<>(retired).forEach(each -> lines.add(RETIRED + each));
    new TreeMap<>(reinstatements)
        .forEach((secret, count) -> lines.add("reinstated=" + count + " " + secret));
    lines.add(END);
    String about = "which passwords and keys are retired. It holds no secret.";
    return File.ofRecord(PATH, RecordKind.CREDENTIALS.text(about, lines));
  }

  private static String history(AccountRenewal account) {
    return field("reinstated", account.reinstated()) + field("former", account.former());
  }

  private static String field(String name, @Nullable AccountRenewal numbers) {
    return numbers == null ? "" : " " + name + "=" + numbers.deletions() + "," + numbers.renewal();
  }
}
