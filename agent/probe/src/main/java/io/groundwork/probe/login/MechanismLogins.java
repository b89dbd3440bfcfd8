package io.groundwork.probe.login;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.QueryDeadline;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.TreeMap;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.AuthenticationException;
import javax.security.sasl.SaslClient;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.apache.kafka.common.utils.Utils;

/** Tries passwords with one SASL mechanism at one broker. */
public record MechanismLogins(LoginQuery.Passwords query, QueryDeadline deadline) {
  public ClusterAnswer.Accounts answer() throws UnansweredException {
    Map<String, String> states = new TreeMap<>();
    try {
      for (Map.Entry<String, String> user : query.passwords().entrySet()) {
        states.put(KafkaQuery.Accounts.USER + user.getKey(), state(user.getKey(), user.getValue()));
      }
    } catch (IOException | NoSuchAlgorithmException e) {
      throw new UnansweredException(query.logins() + ": " + e, false);
    }
    return new ClusterAnswer.Accounts(states);
  }

  private String state(String user, String password) throws IOException, NoSuchAlgorithmException {
    String mechanism = query.mechanism().text();
    var broker =
        new InetSocketAddress(Utils.getHost(query.logins()), Utils.getPort(query.logins()));
    try (SaslConnection connection =
        SaslConnection.open(
            broker, KafkaClientProperties.authoritiesForClients(), mechanism, deadline)) {
      if (query.mechanism() == SaslMechanism.PLAIN) {
        byte[] unused =
            connection.exchange(("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8));
      } else {
        SaslClient client =
            new ScramSaslClient(ScramMechanism.forMechanismName(mechanism), login(user, password));
        byte[] message = client.evaluateChallenge(new byte[0]);
        while (!client.isComplete()) {
          message = client.evaluateChallenge(connection.exchange(message));
        }
      }
      return KafkaAccounts.GRANTED;
    } catch (AuthenticationException e) {
      return "refused";
    } catch (ProtocolException e) {
      return "not offered";
    }
  }

  private static CallbackHandler login(String user, String password) {
    return callbacks -> {
      for (Callback each : callbacks) {
        if (each instanceof NameCallback name) {
          name.setName(user);
        } else if (each instanceof PasswordCallback secret) {
          secret.setPassword(password.toCharArray());
        }
      }
    };
  }
}
