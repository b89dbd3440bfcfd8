package io.groundwork.probe.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.groundwork.agent.query.Answer;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.LoginQuery.SaslListener;
import io.groundwork.probe.client.QueryDeadline;
import java.nio.file.Path;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shows forged tokens to brokers that check them badly. */
class TokenLoginsTest {
  private static FakeListener.Identity identity;

  @BeforeAll
  static void createCertificate(@TempDir Path folder) throws Exception {
    identity = FakeListener.Identity.create(folder);
  }

  private static Answer forge(Predicate<String> accepts) throws Exception {
    FakeListener.Login login =
        message -> {
          String token = new String(message, UTF_8).replaceAll("(?s).*Bearer |\1", "");
          return (accepts.test(token) ? "" : "{\"status\":\"invalid_token: not signed\"}")
              .getBytes(UTF_8);
        };
    try (var broker = new FakeListener(identity, "OAUTHBEARER", () -> login)) {
      SaslListener listener =
          new SaslListener("127.0.0.1", broker.port(), identity.authority().toString());
      return TokenLogins.forged(
          new LoginQuery.ForgedTokens(listener, "https://login", "kafka", "sub", 0),
          new QueryDeadline(60_000));
    }
  }

  @Test
  void aBrokerThatRefusesBothIsQuoted() throws Exception {
    assertThat(forge(token -> false)).isEqualTo(new Answer.Text("not signed"));
  }

  @Test
  void aBrokerThatAcceptsOneFailsForGood() throws Exception {
    assertThat(forge(token -> token.endsWith(".")))
        .isEqualTo(new Answer.Failure("the broker accepts a token without a signature", true));
    assertThat(forge(token -> !token.endsWith(".")))
        .isEqualTo(new Answer.Failure("the broker accepts a token of another signer", true));
  }
}
