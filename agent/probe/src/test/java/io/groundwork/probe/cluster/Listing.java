package io.groundwork.probe.cluster;

import io.groundwork.agent.query.KafkaAcl;
import io.groundwork.agent.resource.KafkaAccounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The accounts that an inventory lists. */
final class Listing {
  private Listing() {}

  /**
   * Each line is a right, or the name of a user. A user has a password, unless a line {@code
   * NAME=SUBJECT} names it.
   */
  static KafkaAccounts keeping(String... lines) {
    return of(false, lines);
  }

  /** Does the same with {@code other_users: remove}. */
  static KafkaAccounts removing(String... lines) {
    return of(true, lines);
  }

  private static KafkaAccounts of(boolean removesOthers, String... lines) {
    Map<String, String> passwords = new TreeMap<>();
    Map<String, String> subjects = new TreeMap<>();
    List<String> rights = new ArrayList<>();
    for (String line : lines) {
      if (line.contains(" may ")) {
        rights.add(line);
        passwords.put(KafkaAcl.parse(line).user(), "secret");
      } else if (line.contains("=")) {
        subjects.put(line.split("=", 2)[0], line.split("=", 2)[1]);
      } else {
        passwords.put(line, "secret");
      }
    }
    passwords.keySet().removeAll(subjects.keySet());
    return new KafkaAccounts(
        "", "", "", passwords, rights, removesOthers, subjects, List.of("libs"), List.of(), false);
  }
}
