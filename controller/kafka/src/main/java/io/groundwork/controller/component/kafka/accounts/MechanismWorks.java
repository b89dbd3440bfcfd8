package io.groundwork.controller.component.kafka.accounts;

import io.groundwork.agent.query.KafkaQuery;
import io.groundwork.agent.query.LoginQuery;
import io.groundwork.agent.query.SaslMechanism;
import io.groundwork.agent.resource.KafkaAccounts;
import io.groundwork.controller.component.Gate;
import io.groundwork.controller.component.NodeQueries;
import io.groundwork.controller.component.Verdict;
import io.groundwork.controller.component.kafka.cluster.Brokers;
import io.groundwork.controller.component.kafka.cluster.KafkaGate;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Passes when a user logs in with a SASL mechanism. It asks only the broker through which the
 * accounts change, because {@code --limit} may leave the others as they were.
 *
 * @param user null if there is none, or if the run does not set the passwords
 */
record MechanismWorks(
    Brokers brokers, SaslMechanism mechanism, KafkaAccounts accounts, @Nullable String user)
    implements KafkaGate {
  private static final int LOGIN_MILLIS = 15_000;

  @Override
  public String name() {
    return "login with " + mechanism.text();
  }

  @Override
  public Gate withoutChanges() {
    return new MechanismWorks(brokers, mechanism, accounts, null);
  }

  @Override
  public Verdict check(NodeQueries nodeQueries) {
    if (user == null) {
      return new Verdict.Pass("not tried: this run has no user's password");
    }
    Map<String, String> password = Map.of(user, accounts.passwords().getOrDefault(user, ""));
    var query = new LoginQuery.Passwords(accounts.logins(), mechanism, password, LOGIN_MILLIS);
    return Verdict.of(
        nodeQueries.ask(brokers.queryHost(), query),
        answer -> {
          String state = answer.states().get(KafkaQuery.Accounts.USER + user);
          return KafkaAccounts.GRANTED.equals(state)
              ? new Verdict.Pass("as " + user)
              : new Verdict.NotYet("as " + user + ": " + state + ". Run 'groundwork install'");
        });
  }

  /** Leaves the passwords out. */
  @Override
  public String toString() {
    return name();
  }
}
