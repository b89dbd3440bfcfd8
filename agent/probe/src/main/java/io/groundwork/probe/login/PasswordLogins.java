package io.groundwork.probe.login;

import io.groundwork.agent.query.ClusterAnswer;
import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.agent.query.handler.ProviderHttp;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.probe.client.ClientErrors;
import io.groundwork.probe.client.ClientErrors.UnansweredException;
import io.groundwork.probe.client.KafkaClientProperties;
import io.groundwork.probe.client.QueryDeadline;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLSocketFactory;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.AuthenticationException;
import javax.security.sasl.SaslClient;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.apache.kafka.common.utils.Utils;

/**
 * Tries the passwords of users at one broker, because Kafka does not show them.
 *
 * @param logins SSL://host:port of the broker's listener for passwords
 * @param tls shared by all logins, so that later ones resume a session
 */
public record PasswordLogins(String logins, SSLSocketFactory tls, QueryDeadline deadline) {
  /** Logins are mostly hashing. More threads than processors would starve Java's compiler. */
  private static final int AT_ONCE = Math.min(8, Runtime.getRuntime().availableProcessors());

  private static final int LOGIN_MILLIS = 30_000;
  private static final int PAUSE_MILLIS = 100;

  private interface Login {
    String state(String user, String password) throws Exception;
  }

  /** Trusts the CAs that this host's broker has. */
  public static PasswordLogins at(String logins, QueryDeadline deadline)
      throws UnansweredException {
    try {
      var tls = ProviderHttp.trusting(KafkaClientProperties.authoritiesForClients());
      return new PasswordLogins(logins, tls, deadline);
    } catch (IOException e) {
      throw new UnansweredException(logins + ": " + e, false);
    }
  }

  /** Says for each user whether the mechanism works now. */
  public ClusterAnswer.Accounts answer(LoginQuery.Passwords query)
      throws UnansweredException, InterruptedException {
    return new ClusterAnswer.Accounts(
        states(
            query.passwords(),
            (user, password) -> {
              try {
                return accepts(query.mechanism(), user, password, deadline.atMost(LOGIN_MILLIS))
                    ? KafkaAccounts.GRANTED
                    : "refused";
              } catch (ProtocolException e) {
                return "not offered";
              }
            }));
  }

  /** Returns the entries of {@link KafkaQuery.Accounts}. It waits for a broker that is starting. */
  public Map<String, String> compare(Map<String, String> passwords)
      throws UnansweredException, InterruptedException {
    return states(passwords, this::compare);
  }

  private String compare(String user, String password)
      throws IOException, NoSuchAlgorithmException, InterruptedException {
    QueryDeadline limit = deadline.atMost(LOGIN_MILLIS);
    while (true) {
      try {
        return accepts(SaslMechanism.SCRAM_SHA_512, user, password, limit)
            ? KafkaAccounts.GRANTED
            : KafkaAccounts.OTHER_PASSWORD;
      } catch (IOException e) {
        if (!isLoss(e) || limit.remainingMillis() <= 2 * PAUSE_MILLIS) {
          throw e;
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    }
  }

  private static boolean isLoss(IOException e) {
    Throwable cause = ClientErrors.root(e);
    return cause instanceof SocketException || cause instanceof EOFException;
  }

  private Map<String, String> states(Map<String, String> passwords, Login login)
      throws UnansweredException, InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    try {
      Map<String, Future<String>> running = new TreeMap<>();
      new TreeMap<>(passwords)
          .forEach((user, password) ->
              running.put(user, threads.submit(() -> login.state(user, password))));
      Map<String, String> states = new TreeMap<>();
      for (Map.Entry<String, Future<String>> each : running.entrySet()) {
        try {
          states.put(KafkaQuery.Accounts.USER + each.getKey(), each.getValue().get());
        } catch (ExecutionException e) {
          throw new UnansweredException(
              "logging in as %s at %s failed: %s".formatted(each.getKey(), logins, e.getCause()),
              false);
        }
      }
      return states;
    } finally {
      threads.shutdownNow();
    }
  }

  private boolean accepts(
      SaslMechanism mechanism, String user, String password, QueryDeadline limit)
      throws IOException, NoSuchAlgorithmException {
    var broker = new InetSocketAddress(Utils.getHost(logins), Utils.getPort(logins));
    try (SaslConnection connection =
        SaslConnection.verified(broker, tls, mechanism.text(), limit)) {
      if (mechanism == SaslMechanism.PLAIN) {
        byte[] unused =
            connection.exchange(("\0" + user + "\0" + password).getBytes(StandardCharsets.UTF_8));
      } else {
        SaslClient client =
            new ScramSaslClient(
                ScramMechanism.forMechanismName(mechanism.text()), login(user, password));
        byte[] message = client.evaluateChallenge(new byte[0]);
        while (!client.isComplete()) {
          message = client.evaluateChallenge(connection.exchange(message));
        }
      }
      return true;
    } catch (AuthenticationException e) {
      return false;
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
