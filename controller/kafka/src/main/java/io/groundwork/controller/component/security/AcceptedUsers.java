package io.groundwork.controller.component.security;

import io.groundwork.agent.facts.FactRequest.FileLines;
import io.groundwork.controller.component.HexDigest;
import io.groundwork.controller.component.PlanContext;
import io.groundwork.controller.component.jdk.HostJdk;
import io.groundwork.controller.component.security.CertificateAuthority.Subject;
import io.groundwork.controller.component.security.UserSettings.Login;
import io.groundwork.inventory.value.Version;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The certificates of the inventory's users, as brokers accept them: each one by itself. If brokers
 * trusted the cluster's authority instead, they would accept all that it has ever signed.
 *
 * @param renewals of the users who log in with a certificate, by name
 * @param roots the cluster's authority, and the one that it replaces
 */
record AcceptedUsers(Map<String, AccountRenewal> renewals, List<CertificateAuthority> roots) {

  /** Requests the lines that name the users whom a broker accepts. */
  static final FileLines REQUEST = new FileLines("/etc/kafka/accepted.pem", "User ");

  private static final Pattern LINE =
      Pattern.compile("User (.+), renewal ([0-9]{1,9}), valid until .*");

  /** Also matches the lines of a user that was deleted before. */
  private static final Pattern LINE_WITH_ANY_RENEWAL =
      Pattern.compile("User (.+), renewal (.+), valid until .*");

  /** Years before and after this one whose certificates are valid until the hosts' expire. */
  private static final int YEARS = 2;

  /**
   * A broker names every accepted certificate in one message of the handshake, and Java clients
   * refuse messages above 32 KiB.
   */
  private static final int NAME_BYTES = 30_000;

  private static final int BYTES_AROUND_NAME = 15;

  static AcceptedUsers of(PlanContext planContext, Authorities authorities) {
    return new AcceptedUsers(renewals(planContext), authorities.all());
  }

  private static Map<String, AccountRenewal> renewals(PlanContext planContext) {
    Credentials credentials = Credentials.of(planContext);
    Map<String, AccountRenewal> renewals = new TreeMap<>();
    Credentials.users(planContext.inventory()).entrySet().stream()
        .filter(user -> user.getValue().login() == Login.CERTIFICATE)
        .forEach(user ->
            renewals.put(user.getKey(), credentials.numbers(user.getKey(), user.getValue())));
    return renewals;
  }

  /** Returns the renewals in a broker's list, without those of users that were deleted before. */
  static CredentialRecord listedIn(String lines) {
    Map<String, AccountRenewal> renewals = new TreeMap<>();
    lines
        .lines()
        .map(LINE::matcher)
        .filter(Matcher::matches)
        .forEach(line ->
            renewals.put(
                CredentialRecord.key(Login.CERTIFICATE, line.group(1)),
                new AccountRenewal(0, Integer.parseInt(line.group(2)))));
    return CredentialRecord.ofAccounts(renewals);
  }

  /** Returns the users of whom a broker's list has a certificate that the inventory has retired. */
  static List<String> retiredIn(String lines, PlanContext planContext) {
    Map<String, AccountRenewal> wanted = renewals(planContext);
    return lines
        .lines()
        .map(LINE_WITH_ANY_RENEWAL::matcher)
        .filter(Matcher::matches)
        .filter(line ->
            !line.group(2).equals(wanted.getOrDefault(line.group(1), AccountRenewal.NONE).text()))
        .map(line -> line.group(1))
        .toList();
  }

  /** Returns why a broker must trust the cluster's authority after all; null if it need not. */
  @Nullable String obstacle(HostJdk java) {
    int names = renewals.keySet().stream().mapToInt(u -> u.length() + BYTES_AROUND_NAME).sum();
    if (names * (2 * YEARS + 1) * roots.size() > NAME_BYTES) {
      return "the names of " + renewals.size() + " mTLS users do not fit a TLS handshake";
    }
    return renewals.isEmpty() || checksAuthorities(java)
        ? null
        : "Java " + java.version() + " may accept what a user signs with its own key";
  }

  /** Checks whether Java refuses signatures of a trusted certificate that is no authority. */
  private static boolean checksAuthorities(HostJdk jdk) {
    if (jdk.archive() == null && List.of(8, 11).contains(jdk.feature())) {
      return true; // JavaLink refuses a package with an earlier update.
    }
    Version java = jdk.version();
    return switch (java.number(0)) {
      case 1 -> Version.parse(java.toString().replace('_', '.')).atLeast("1.8.0.241");
      case 11 -> java.atLeast("11.0.6");
      default -> java.atLeast("13.0.2");
    };
  }

  /** Returns the certificates that a broker must trust, each as PEM. */
  List<String> certificates(Instant now) throws IOException {
    if (renewals.isEmpty()) {
      return List.of();
    }
    List<String> certificates = new ArrayList<>();
    for (CertificateAuthority root : roots) {
      for (Instant year : root.yearsAround(now, YEARS)) {
        for (Map.Entry<String, AccountRenewal> user : renewals.entrySet()) {
          certificates.add(issued(root, Subject.user(user.getKey(), user.getValue()), year));
        }
      }
    }
    // A running broker shows only names. This one changes with the list, so that a plan sees
    // whether the broker has read it.
    String digest =
        HexDigest.sha256(String.join("", certificates).getBytes(StandardCharsets.UTF_8));
    certificates.add(roots.get(0).derive("users " + digest.substring(0, 16)).certificate());
    for (CertificateAuthority root : roots) {
      certificates.add(root.namesake().certificate());
    }
    return certificates;
  }

  private static String issued(CertificateAuthority root, Subject user, Instant year)
      throws IOException {
    HostCertificate issued = root.issue(user, year);
    return "User %s, renewal %s, valid until %s\n%s"
        .formatted(user.name(), user.renewal().text(), issued.end(), issued.certificate());
  }
}
