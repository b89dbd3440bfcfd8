package io.groundwork.probe.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.agent.resource.KafkaAccounts;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.junit.jupiter.api.Test;

class ScramMechanismsTest {
  private final FakeAccounts cluster = new FakeAccounts();

  @Test
  void aPasswordIsStoredForBothMechanisms() throws Exception {
    cluster.install(withSha256("orders"));

    assertThat(cluster.passwords.get("orders"))
        .containsOnlyKeys(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);
  }

  @Test
  void aNewPasswordLeavesNoFormerOneForAMechanismThatIsOff() throws Exception {
    cluster.install(withSha256("orders"));
    cluster.install(Listing.keeping("orders"));

    assertThat(cluster.passwords.get("orders")).containsOnlyKeys(ScramMechanism.SCRAM_SHA_512);
  }

  @Test
  void aRestartAfterADeletionKeepsTheOtherUsers() throws Exception {
    cluster.install(withSha256("orders"));
    cluster.install(withSha256("bob"));

    assertThat(cluster.usersAfterRestart(ScramMechanism.SCRAM_SHA_256)).containsExactly("bob");
  }

  @Test
  void moreUsersThanOneRequestTakesGetTheirPasswordsAndTheTimeToTryThem() throws Exception {
    String[] users =
        IntStream.rangeClosed(0, FakeAccounts.MOST_CHANGES)
            .mapToObj(i -> "app" + i)
            .toArray(String[]::new);
    KafkaAccounts accounts = Listing.keeping(users);

    cluster.install(accounts);

    assertThat(cluster.users()).isEqualTo(Set.of(users));
    assertThat(accounts.trying(accounts.passwords()).timeoutMillis())
        .isGreaterThan(100 * users.length);
  }

  private static KafkaAccounts withSha256(String user) {
    return new KafkaAccounts(
        "",
        "",
        "",
        Map.of(user, "secret"),
        List.of(),
        false,
        Map.of(),
        List.of(),
        List.of(SaslMechanism.values()),
        false);
  }
}
