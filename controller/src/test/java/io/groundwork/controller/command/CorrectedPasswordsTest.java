package io.groundwork.controller.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.resource.Drift;
import io.groundwork.agent.resource.File;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.inventory.Secret;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CorrectedPasswordsTest {
  private static final String OTHER = "has another password";

  private final CorrectedPasswords passwords =
      new CorrectedPasswords(List.of(new Secret("märked-1", true), new Secret("plain-2")));

  private List<String> changes(String user, String seen) {
    Map<String, String> users = Map.of("orders", "märked-1", "audit", "plain-2");
    return passwords.changes(
        new KafkaAccounts("kafka.service", "", "", users, List.of(), false),
        Drift.of(KafkaQuery.Accounts.USER + user, seen, "granted"));
  }

  @Test
  void aUserWhosePasswordLosesTheMarkIsNamed() {
    assertThat(changes("orders", OTHER))
        .singleElement()
        .asString()
        .contains("the password of orders changes", "byte order mark")
        .doesNotContain("rked-1");
  }

  @Test
  void newUsersAndOtherChangesAreNotNamed() {
    assertThat(changes("orders", "")).isEmpty();
    assertThat(changes("orders", "unknown until the broker runs")).isEmpty();
    assertThat(changes("audit", OTHER)).isEmpty();
  }

  @Test
  void aFileWithThePasswordIsNamedOnlyIfItsContentIsReplaced() {
    File file = new File("/etc/a", "key.password=m\\u00e4rked-1\n", "root", "root", "0600", true);

    assertThat(passwords.changes(file, Drift.of("content", "masked", "masked")))
        .singleElement()
        .asString()
        .contains("/etc/a", "byte order mark");
    assertThat(passwords.changes(file, Drift.of("content", "", "masked"))).isEmpty();
    assertThat(passwords.changes(file, Drift.of("mode", "0644", "0600"))).isEmpty();
  }
}
