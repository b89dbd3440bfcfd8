package io.groundwork.probe.login;

import static io.groundwork.agent.resource.KafkaAccounts.GRANTED;
import static io.groundwork.agent.resource.KafkaAccounts.OTHER_PASSWORD;
import static org.apache.kafka.common.security.scram.internals.ScramMechanism.SCRAM_SHA_512;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.agent.query.handler.ProviderHttp;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.QueryDeadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.Map;
import javax.security.auth.callback.Callback;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramSaslServer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Logs in at Kafka's own SCRAM server, at which every user has the password "right". */
class PasswordLoginsTest {
  private static FakeListener.Identity identity;
  private static ScramCredential credential;

  @BeforeAll
  static void createCredentials(@TempDir Path folder) throws Exception {
    identity = FakeListener.Identity.create(folder);
    credential = new ScramFormatter(SCRAM_SHA_512).generateCredential("right", 4096);
  }

  private static FakeListener broker(String mechanism) throws IOException {
    return new FakeListener(
        identity,
        mechanism,
        () -> {
          try {
            return new ScramSaslServer(SCRAM_SHA_512, Map.of(), PasswordLoginsTest::lookUp)
                ::evaluateResponse;
          } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
          }
        });
  }

  private static void lookUp(Callback[] callbacks) {
    for (Callback each : callbacks) {
      if (each instanceof ScramCredentialCallback wanted) {
        wanted.scramCredential(credential);
      }
    }
  }

  private static PasswordLogins at(String host, FakeListener broker) throws IOException {
    var tls = ProviderHttp.trusting(Files.readString(identity.authority()));
    return new PasswordLogins(
        "SSL://" + host + ":" + broker.port(), tls, new QueryDeadline(60_000));
  }

  @Test
  void eachOfMoreUsersThanLogInAtOnceGetsItsOwnState() throws Exception {
    Map<String, String> passwords = new HashMap<>();
    Map<String, String> states = new HashMap<>();
    for (int i = 0; i < 10; i++) {
      passwords.put("app" + i, i % 3 == 0 ? "wrong" : "right");
      states.put("user app" + i, i % 3 == 0 ? OTHER_PASSWORD : GRANTED);
    }
    try (var broker = broker("SCRAM-SHA-512")) {
      assertThat(at("127.0.0.1", broker).compare(passwords)).isEqualTo(states);
    }
  }

  @Test
  void aComparisonWaitsForABrokerThatDropsConnections() throws Exception {
    try (var broker = broker("SCRAM-SHA-512")) {
      broker.drops.set(2);

      assertThat(at("127.0.0.1", broker).compare(Map.of("app", "right")))
          .containsEntry("user app", GRANTED);
    }
  }

  @Test
  void aMissingMechanismIsNotTakenForAnotherPassword() throws Exception {
    try (var broker = broker("PLAIN")) {
      PasswordLogins logins = at("127.0.0.1", broker);
      var query =
          new LoginQuery.Passwords("", SaslMechanism.SCRAM_SHA_512, Map.of("app", "right"), 0);

      assertThat(logins.answer(query).states()).containsEntry("user app", "not offered");
      assertThatThrownBy(() -> logins.compare(query.passwords()))
          .isInstanceOf(UnansweredException.class)
          .hasMessageContainingAll("logging in as app", "not SCRAM-SHA-512");
    }
  }

  @Test
  void aBrokerWithTheCertificateOfAnotherAddressGetsNoLogin() throws Exception {
    try (var broker = broker("SCRAM-SHA-512")) {
      assertThatThrownBy(() -> at("localhost", broker).compare(Map.of("app", "right")))
          .isInstanceOf(UnansweredException.class)
          .hasMessageContaining("matching localhost");
    }
  }
}
